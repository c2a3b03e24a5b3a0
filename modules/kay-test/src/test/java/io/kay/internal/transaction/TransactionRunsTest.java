package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

class TransactionRunsTest {

    @Test
    @Promise(page = "docs/transactions.md",
            value = "Transactions are whole and isolated, and unique values keep one owner, through crashes and"
                    + " upgrades")
    void allAgreesWithASerialReplay() {
        Seeds.of(TransactionRunsTest.class, 1, 8).forEach(TransactionRun::run);
    }

    @Test
    @Promise(page = "docs/queries.md#what-a-query-sees", value = "A query sees each transaction whole")
    void eachQuerySeesTheStateAfterWholeTransactions() {
        Seeds.of(TransactionRunsTest.class, 1, 8).forEach(TransactionRun::runWithQueries);
    }

    /** In this run, a partition ends a turn with calls that are ready, and gets no other work. */
    @Test
    @Slow
    void noCallWaitsForATimeoutAfterAViewHasReleasedItsPartition() throws IOException {
        assertThat(TransactionRun.runWithQueries(5000)).isNotEmpty();
    }

    @Test
    @Slow
    void theRunsComeAcrossEachKindOfTrouble() throws IOException {
        Set<TransactionRun.Seen> missing = EnumSet.allOf(TransactionRun.Seen.class);
        for (long seed = 0; seed < 100 && !missing.isEmpty(); seed++) {
            missing.removeAll(TransactionRun.run(seed));
            if (missing.contains(TransactionRun.Seen.QUERY_OUTLIVES_DOMAIN)) {
                missing.removeAll(TransactionRun.runWithQueries(seed));
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void aCallOfAnEarlierAttemptGetsTheLockBeforeItsOwnRoot() {
        record Waiter(String name, long age) implements Lock.Waiter {
            @Override
            public boolean tryRun() {
                return false;
            }
        }
        Lock lock = new Lock(1);
        lock.jobs().add(new Waiter("root", 7));
        lock.calls().add(new Waiter("call", 7));

        assertThat(lock.next()).isEqualTo(new Waiter("call", 7));
    }
}
