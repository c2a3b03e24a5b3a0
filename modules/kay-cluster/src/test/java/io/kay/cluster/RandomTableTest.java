package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;

import io.kay.cluster.ClusterTable.Outcome;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** What holds after any entries. */
@Slow
class RandomTableTest {

    private static final int ENTRIES = 1_000;

    @Test
    void afterAnyEntriesEachDomainHasOneOwnerAndNoNumberIsUsedAgain() {
        Seeds.of(RandomTableTest.class, 5, 10).forEach(RandomTableTest::run);
    }

    private static void run(long seed) {
        RandomEntries entries = new RandomEntries(new Random(seed));
        ClusterTable table = ClusterTable.EMPTY;
        ClusterTable copy = table;
        int accepted = 0;

        for (int i = 0; i < ENTRIES; i++) {
            ClusterEntry entry = entries.next(table);
            Outcome outcome = table.apply(entry);
            accepted += outcome.table().version() > table.version() ? 1 : 0;
            checkStep(table, outcome);
            checkTable(outcome.table());
            assertThat(outcome.table().apply(entry).table()).as("%s applied twice", entry)
                    .isEqualTo(outcome.table());
            table = outcome.table();
            copy = ClusterCodec.table(ClusterCodec.write(copy))
                    .apply(ClusterCodec.entry(ClusterCodec.write(entry)))
                    .table();
            assertThat(copy).isEqualTo(table);
        }

        assertThat(accepted).isGreaterThan(ENTRIES / 20);
    }

    private static void checkStep(ClusterTable before, Outcome outcome) {
        ClusterTable after = outcome.table();
        if (!outcome.accepted()) {
            assertThat(after).isSameAs(before);
        }
        before.domains().forEach((number, domain) -> {
            ClusterDomain next = after.domains().get(number);
            assertThat(next.epoch()).isBetween(domain.epoch(), domain.epoch() + 1);
            assertThat(next.incarnation()).isGreaterThanOrEqualTo(domain.incarnation());
            if (domain.state() == ClusterDomain.State.LOST) {
                assertThat(next).isEqualTo(domain);
            }
            if (next.isRunning() && !next.owner().equals(domain.owner())) {
                assertThat(next.epoch()).isGreaterThan(domain.epoch());
            }
        });
        assertThat(after.numbers().types()).containsAllEntriesOf(before.numbers().types());
    }

    private static void checkTable(ClusterTable table) {
        table.domains().values().forEach(domain -> {
            assertThat(domain.target().isEmpty())
                    .isEqualTo(!domain.isRestoring() && domain.state() != ClusterDomain.State.MOVING);
            if (domain.isRunning()) {
                assertThat(table.machines()).containsKey(domain.owner());
            }
            if (!domain.target().isEmpty()) {
                assertThat(table.machines()).containsKey(domain.target());
            }
        });
        List<Integer> numbers = List.copyOf(table.numbers().types().values());
        assertThat(numbers).doesNotHaveDuplicates().doesNotContain(AgreedNumbers.ANY);
    }
}
