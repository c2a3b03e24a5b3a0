package io.kay.web;

import io.kay.fixtures.Slow;

@Slow
class KeyRequestWebFluxTests extends KeyRequestTests {

    @Override
    String webApplicationType() {
        return "reactive";
    }
}
