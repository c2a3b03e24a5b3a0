package io.kay.spring.boot.actuate.endpoint;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;

/** The same answers over WebFlux. */
@FromTier(Tier.SOAK)
class DataRoutesWebFluxTests extends DataRoutesTests {

    @Override
    String webApplicationType() {
        return "reactive";
    }
}
