package io.kay.web;

import io.kay.fixtures.Slow;

@Slow
class ProblemDetailsWebFluxTests extends ProblemDetailsTests {

    @Override
    String webApplicationType() {
        return "reactive";
    }
}
