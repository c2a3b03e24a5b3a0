package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.value.GeneratedKey;

/** No generated key comes twice when the tables go back to an older state, or one process grows into pods. */
@Slow
@Promise(page = "docs/keys.md",
        value = "No key is generated twice when the tables go back, or one process grows into pods")
class RestoredKeysTest extends StoreFixture {

    @ActorType
    static class Customer {
        @Key @GeneratedKey private Long id;

        @Spawn
        public void open() {}

        public Fate leave() { return Fate.DIE; }
    }

    private JdbcStore store(boolean pods) {
        return pods ? store(database, settings().domains(Shelves.DOMAINS)) : store();
    }

    /** Closes the store too. One that is left open may notice the older tables later, and mark them as having lost commits. */
    private <R> R run(boolean pods, Function<Actors<Customer>, R> work) {
        if (pods) {
            try (JdbcStore store = store(true); ClusteredSystem pod = Shelves.pod(store, Customer.class, LONG)) {
                return work.apply(pod.system().actors(Customer.class));
            }
        }
        try (JdbcStore store = store(); Engine system = Shelves.builder(Customer.class).store(store).start()) {
            return work.apply(system.actors(Customer.class));
        }
    }

    private static List<Long> create(Actors<Customer> customers) {
        return LongStream.range(0, 20).mapToObj(_ -> customers.create(Long.class, Customer::open)).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOlderExportWithTheNewerIdsFreesNoKey(boolean pods) throws IOException {
        Path older = temp.resolve("older");
        Path newer = temp.resolve("newer");
        List<Long> kept = run(pods, RestoredKeysTest::create);
        store(pods).exportTo(older);
        List<Long> lost = run(pods, RestoredKeysTest::create);
        store(pods).exportTo(newer);

        for (Path file : files(newer)) {
            if (file.endsWith("ids")) {
                Files.copy(file, older.resolve(newer.relativize(file)), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        sql("drop schema " + schema + " cascade");
        assertThat(store(pods).importFrom(older)).isTrue();

        List<Long> after = run(pods, customers -> {
            assertThat(customers.count()).isEqualTo(kept.size());
            return create(customers);
        });
        assertThat(after).doesNotContainAnyElementsOf(lost).doesNotContainAnyElementsOf(kept);
    }

    @Test
    void podsKnowTheDeadKeysOfTheProcessFromWhichTheyHaveGrown() {
        run(false, customers -> LongStream.rangeClosed(1, 30).mapToObj(key -> {
            customers.of(key).open();
            return customers.of(key).leave();
        }).toList());

        assertThat(run(true, RestoredKeysTest::create)).allMatch(key -> key > 30);
    }
}
