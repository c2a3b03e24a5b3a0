package io.kay.spring.boot.actuate.endpoint;

import io.kay.fixtures.Slow;

/** The same answers over WebFlux. */
@Slow
class DataRoutesWebFluxTests extends DataRoutesTests {

    @Override
    String webApplicationType() {
        return "reactive";
    }
}
