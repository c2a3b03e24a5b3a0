package io.kay.web;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;

@FromTier(Tier.CI)
class KeyRequestWebFluxTests extends KeyRequestTests {

    @Override
    String webApplicationType() {
        return "reactive";
    }
}
