package io.kay.badges;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;

@FromTier(Tier.SOAK)
class ClientInputWebFluxTests extends ClientInputTests {

    @Override
    String webApplicationType() {
        return "reactive";
    }
}
