package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.engine.Engine;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.query.Query;

/** Real processes are killed while they migrate, and the next one goes on in the same directory. */
@Slow
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Promise(page = "docs/migrations.md#use-other-instances",
        value = "An online migration takes effect once although its processes are killed")
class KilledMigrationTest {

    private static final int KILLS = Effort.count(2, 2);
    private static final int ITEMS = 200 * KILLS * Stocks.WAREHOUSES;

    /** Reports when so many of the transactions of both migrations are committed, and goes on until it is killed. */
    static final class Child {

        private Child() {}

        public static void main(String[] args) throws IOException {
            Engine system = Stocks.version(Path.of(args[0]), Stocks.Second.class).start();
            awaitCommitted(system, Integer.parseInt(args[1]));
            System.out.println("reached");
            Runtime.getRuntime().halt(System.in.read());
        }
    }

    private static void awaitCommitted(Engine system, int transactions) {
        int done = 0;
        while (done < transactions) {
            done = IntStream.range(0, Stocks.WAREHOUSES)
                    .mapToObj(number -> system.actors(Stocks.Warehouse.class).of(number).counts())
                    .mapToInt(counts -> counts.get(0) + counts.get(1))
                    .sum();
        }
    }

    @Test
    void eachInstanceIsMigratedOnce(@TempDir Path directory) throws Exception {
        Path state = directory.resolve("state");
        try (Engine system = Stocks.version(state, Stocks.First.class).start()) {
            Stocks.fill(system, ITEMS);
        }
        for (int kill = 0; kill < KILLS; kill++) {
            Process child = Jvm.quick("-ea", "-Xmx128m", "-Djava.io.tmpdir=" + directory)
                    .main(Child.class, state.toString(), String.valueOf(100 + 2 * ITEMS * kill / KILLS))
                    .redirectErrorStream(true)
                    .start();
            try {
                List<String> log = new ArrayList<>();
                assertThat(child.inputReader(StandardCharsets.UTF_8).lines().peek(log::add).anyMatch("reached"::equals))
                        .as(log::toString)
                        .isTrue();
            } finally {
                child.destroyForcibly().waitFor();
            }
        }
        try (Engine system = Stocks.version(state, Stocks.Second.class).start()) {
            awaitCommitted(system, 2 * ITEMS);
            Stocks.assertMigratedOnceAndInOrder(system, ITEMS, 0);
            assertThat(Query.from(system.actors(Stocks.Second.class)).count().join()).isZero();
        }
    }
}
