package io.kay.spring.boot.actuate.endpoint;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;

/** The same answers over WebFlux. */
@FromTier(Tier.CI)
class KayInspectionWebFluxTests extends KayInspectionWebTests {

    @Override
    String webApplicationType() {
        return "reactive";
    }
}
