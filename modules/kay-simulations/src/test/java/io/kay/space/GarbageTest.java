package io.kay.space;

import static io.kay.space.Fills.fill;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;

/**
 * Only the JIT's second tier dissolves objects, so this runs in a JVM of its own. There, {@code -Xbatch} makes the one
 * thread wait for each compilation, so that load does not change what is inlined.
 */
@Slow
class GarbageTest {

    @Test
    void putsQueriesAndSortsMakeNoObjectsEvenWithManyTypesOfRecords(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        Process process = Jvm.ordinary("-Xbatch", "-XX:+UseSerialGC", "-Xmx128m")
                .main(Model.class)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    /** Succeeds once a tick allocates less than four bytes for each agent. One object would take sixteen. */
    static final class Model {

        private static final int AGENTS = 2500;
        private static final int SIDE = 50;
        private static final int MOST_TICKS = 500;

        record Heading(double vx, double vy) {}

        record State(int number, Thread.State state) {}

        record Ticket(int lot) {}

        record Scent(float strength, boolean fresh) {}

        private final Plane<Heading> sky = Plane.of(Heading.class, SIDE, SIDE, 2).wrapped();
        private final Plane<State> town = Plane.of(State.class, SIDE, SIDE, 2);
        private final Grid<Ticket> meadow = Grid.of(Ticket.class, SIDE / 2, SIDE / 2).wrapped();
        private final Grid<Scent> trail = Grid.of(Scent.class, SIDE, SIDE);
        private double sum;

        static void main() {
            ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
            Model model = new Model();
            long bytes = Long.MAX_VALUE;
            for (int tick = 0; tick < MOST_TICKS && bytes >= 4 * AGENTS; tick++) {
                long before = threads.getCurrentThreadAllocatedBytes();
                model.tick();
                bytes = threads.getCurrentThreadAllocatedBytes() - before;
            }
            System.out.println(bytes + " bytes in the last tick, and a sum of " + model.sum);
            System.exit(bytes < 4 * AGENTS ? 0 : 1);
        }

        private void tick() {
            fill(sky, () -> forAll(this::fly));
            fill(town, () -> forAll(this::infect));
            fill(meadow, () -> forAll(this::graze));
            fill(trail, () -> forAll(this::sniff));
        }

        private interface Handler {
            void at(int x, int y);
        }

        private static void forAll(Handler handler) {
            for (int agent = 0; agent < AGENTS; agent++) {
                handler.at(agent % SIDE, agent / SIDE);
            }
        }

        private void fly(int x, int y) {
            for (var other : sky.near(x, y, 2)) {
                sum += other.dx() * other.value().vx() + other.dy() * other.value().vy();
            }
            sky.put(x - 0.5, y, new Heading(x, y));
        }

        private void infect(int x, int y) {
            for (var other : town.near(x, y, 3)) {
                if (other.value().state() == Thread.State.NEW && other.distance() > 2) {
                    sum += other.value().number() + town.count(x, y, 1);
                    break;
                }
            }
            town.put(x, y, new State(x, y % 5 == 0 ? Thread.State.NEW : Thread.State.BLOCKED));
        }

        private void graze(int x, int y) {
            sum += meadow.rank(x, y, new Ticket(x * y)) + meadow.count(x, y) + meadow.count(x, y, 1);
            meadow.put(x, y, new Ticket(x * y));
        }

        private void sniff(int x, int y) {
            for (var other : trail.near(x, y, 1)) {
                for (var further : trail.near(x + other.dx(), y + other.dy(), 0)) {
                    sum += further.value().fresh() ? other.value().strength() : 0;
                }
            }
            trail.put(x, y, new Scent(x, y % 2 == 0));
        }
    }
}
