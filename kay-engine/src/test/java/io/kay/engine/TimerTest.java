package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.Timer;
import io.kay.engine.Clerk.Count;
import io.kay.engine.Clerk.Office;
import io.kay.engine.Clerk.Perform;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.Simulation;

/** Repeated messages, and what becomes of the times at which they could not be sent. */
@Timeout(60)
class TimerTest {

    private static final Duration PERIOD = Duration.ofMillis(100);

    @TempDir private Path directory;

    private final Office office = new Office();
    private Simulation simulation = Simulation.inOrder();

    private Engine start() {
        simulation = Simulation.inOrder();
        return simulation.drive(Clerk.in(directory, office)).start();
    }

    private void run() {
        while (simulation.step()) {
            // continues
        }
    }

    /** Time passes for a process that runs. */
    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            run();
        } while (simulation.moveToTimer(end));
    }

    /** Time passes while the process is suspended; then it continues. */
    private void suspend(Duration time) {
        ClockProbe.skip(simulation, time);
        run();
    }

    private long count(Id<Clerk> clerk) {
        return (long) simulation.instance(clerk).orElseThrow().state().get("count");
    }

    /** After a suspension of fifty periods one message comes at once and the next one at its time, not fifty at once. */
    @Test
    void aSuspensionLeavesTimesOut() {
        Engine system = start();
        Id<Clerk> clerk = system.spawn(new Clerk.Hire());
        system.sendEvery(PERIOD, clerk, new Count());
        pass(Duration.ofSeconds(1));
        assertThat(count(clerk)).isEqualTo(10);

        suspend(Duration.ofMillis(5050));

        assertThat(count(clerk)).isEqualTo(11);
        pass(Duration.ofMillis(49));
        assertThat(count(clerk)).isEqualTo(11);
        pass(Duration.ofMillis(1));
        assertThat(count(clerk)).as("at a multiple of the period, as before").isEqualTo(12);
        system.close();
    }

    /** Each message is larger than a block, so it needs memory of its own. */
    @Test
    void atAFixedRateALackOfMemoryIsCaughtUp() {
        AtomicBoolean exhausted = new AtomicBoolean();
        simulation = Simulation.inOrder();
        ActorSystemBuilder builder = simulation.drive(Clerk.in(directory, office).blockBytes(1024));
        builder.launcher().allocations(bytes -> {
            if (exhausted.get()) {
                throw new OutOfMemoryError("planned, for " + bytes + " bytes");
            }
        });
        Engine system = builder.start();
        Id<Clerk> clerk = system.spawn(new Clerk.Hire());
        system.sendAtFixedRate(PERIOD, clerk, new Clerk.Note("x".repeat(5000)));
        pass(Duration.ofSeconds(1));

        exhausted.set(true);
        pass(Duration.ofSeconds(1));
        assertThat(count(clerk)).isEqualTo(10);
        exhausted.set(false);
        pass(Duration.ofSeconds(1));

        assertThat(count(clerk)).isEqualTo(30);
        system.close();
    }

    @Test
    void atAFixedRateASuspensionIsCaughtUp() {
        Engine system = start();
        Id<Clerk> clerk = system.spawn(new Clerk.Hire());
        system.sendAtFixedRate(PERIOD, clerk, new Count());
        pass(Duration.ofSeconds(1));

        suspend(Duration.ofMillis(5050));

        assertThat(count(clerk)).isEqualTo(60);
        pass(Duration.ofMillis(50));
        assertThat(count(clerk)).isEqualTo(61);
        system.close();
    }

    @Test
    void aRestartedTimerLeavesOutOrCatchesUpAsBefore() {
        Engine before = start();
        Id<Clerk> some = before.spawn(new Clerk.Hire());
        Id<Clerk> all = before.spawn(new Clerk.Hire());
        before.sendEvery(PERIOD, some, new Count());
        before.sendAtFixedRate(PERIOD, all, new Count());
        pass(Duration.ofMillis(150));
        before.close();

        Engine system = start();
        suspend(Duration.ofMillis(1050));

        assertThat(count(some)).isEqualTo(2);
        assertThat(count(all)).isEqualTo(1 + 11);
        system.close();
    }

    @Test
    void aCancelledTimerSendsNoMore() {
        Engine system = start();
        Id<Clerk> clerk = system.spawn(new Clerk.Hire());
        Timer timer = system.sendAtFixedRate(PERIOD, clerk, new Count());
        pass(Duration.ofMillis(250));

        timer.cancel();
        suspend(Duration.ofSeconds(5));

        assertThat(count(clerk)).isEqualTo(2);
        system.close();
    }

    /** A period of a nanosecond fills no memory: to a full inbox nothing is sent. */
    @Test
    void aTimerThatIsFasterThanItsRecipientStopsAtTheInboxLimit() throws Exception {
        int limit = 16 << 10;
        int block = 1024;
        office.deed = _ -> office.linger();
        Engine system = Clerk.of(office).inboxLimit(limit).blockBytes(block).start();
        Id<Clerk> clerk = system.spawn(new Clerk.Hire());
        system.send(clerk, new Perform());
        office.entered.await();

        system.sendEvery(Duration.ofNanos(1), clerk, new Count());

        await().until(() -> queued(system) >= limit);
        await().during(Duration.ofMillis(200)).until(() -> queued(system) < limit + 64 * block);
        office.go.countDown();
        await().until(() -> queued(system) < limit);
        system.close();
    }

    private static long queued(Engine system) {
        return system.inspector()
                .type("Clerk")
                .orElseThrow()
                .partitions()
                .stream()
                .mapToLong(partition -> partition.counters().inboxBytes())
                .max()
                .orElseThrow();
    }
}
