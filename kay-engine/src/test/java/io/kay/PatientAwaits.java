package io.kay;

import java.time.Duration;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets Awaitility wait for a minute by default. A busy machine may stand still for more than its usual ten seconds. JUnit
 * finds this class in {@code META-INF/services}.
 */
public final class PatientAwaits implements BeforeAllCallback {

    /** For tests that wait hundreds of times. By default, Awaitility sleeps for 100 ms before each look. */
    public static ConditionFactory awaitSoon() {
        return Awaitility.await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    }
}
