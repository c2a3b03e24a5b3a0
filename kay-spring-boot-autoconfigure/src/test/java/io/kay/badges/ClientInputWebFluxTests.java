package io.kay.badges;

import io.kay.fixtures.Slow;

@Slow
class ClientInputWebFluxTests extends ClientInputTests {

    @Override
    String webApplicationType() {
        return "reactive";
    }
}
