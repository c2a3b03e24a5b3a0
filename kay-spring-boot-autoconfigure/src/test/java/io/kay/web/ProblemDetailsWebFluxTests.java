package io.kay.web;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;

@FromTier(Tier.CI)
class ProblemDetailsWebFluxTests extends ProblemDetailsTests {

    @Override
    String webApplicationType() {
        return "reactive";
    }
}
