package io.kay.turn.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Tier;

class TransactionRunsTest {

    @Test
    void allAgreesWithASerialReplay() {
        Seeds.of(TransactionRunsTest.class, 1, 8, 300).forEach(TransactionRun::run);
    }

    @Test
    @FromTier(Tier.SOAK)
    void theRunsComeAcrossEachKindOfTrouble() throws IOException {
        Set<TransactionRun.Seen> missing = EnumSet.allOf(TransactionRun.Seen.class);
        for (long seed = 0; seed < 100 && !missing.isEmpty(); seed++) {
            missing.removeAll(TransactionRun.run(seed));
        }
        assertThat(missing).isEmpty();
    }
}
