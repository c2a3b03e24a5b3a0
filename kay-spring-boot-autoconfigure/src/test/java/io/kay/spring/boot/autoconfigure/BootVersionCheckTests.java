package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BootVersionCheckTests {

    @ParameterizedTest
    @ValueSource(strings = {"4.0.9", "4.1.12", "4.1.3-SNAPSHOT"})
    void anOlderSpringBootIsRefused(String version) {
        assertThatIllegalStateException().isThrownBy(() -> BootVersionCheck.require(version))
                .withMessageContainingAll("Spring Boot 4.2 or later", version);
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.2.0", "4.2.0-SNAPSHOT", "4.10.1", "5.0.0-M1"})
    void aLaterOneIsAccepted(String version) {
        assertThatNoException().isThrownBy(() -> BootVersionCheck.require(version));
    }
}
