package io.kay.spring.boot.actuate.endpoint;

import io.kay.fixtures.Slow;

@Slow
class KayEndpointFuzzWebFluxTests extends KayEndpointFuzzTests {

    @Override
    String webApplicationType() {
        return "reactive";
    }
}
