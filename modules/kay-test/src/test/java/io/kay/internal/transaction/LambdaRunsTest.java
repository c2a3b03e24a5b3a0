package io.kay.internal.transaction;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;

@Promise(page = "kay-engine/src/main/java/io/kay/transaction/package-info.java",
        value = "A repeated lambda takes effect once")
class LambdaRunsTest {

    @Test
    void eachOrderHasOneOutcomeAndItsEffectsOnce() {
        Seeds.of(LambdaRunsTest.class, 1, 4).forEach(LambdaRun::run);
    }
}
