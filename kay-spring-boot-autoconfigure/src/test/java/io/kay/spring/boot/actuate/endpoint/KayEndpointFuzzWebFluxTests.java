package io.kay.spring.boot.actuate.endpoint;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;

@FromTier(Tier.CI)
class KayEndpointFuzzWebFluxTests extends KayEndpointFuzzTests {

    @Override
    String webApplicationType() {
        return "reactive";
    }
}
