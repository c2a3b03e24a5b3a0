package io.kay.internal.transaction;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Seeds;

class LambdaRunsTest {

    @Test
    void eachOrderHasOneOutcomeAndItsEffectsOnce() {
        Seeds.of(LambdaRunsTest.class, 1, 4).forEach(LambdaRun::run);
    }
}
