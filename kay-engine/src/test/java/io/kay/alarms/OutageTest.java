package io.kay.alarms;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Actor;
import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.JournalException;
import io.kay.Message;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.DirectoryProbe;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.MachineClock;
import io.kay.simulation.Simulation;

/** Time in which calls are refused is not idle time. The systems take their simulated clock for a real one. */
@Slow
class OutageTest {

    enum Stored {
        SNAPSHOT, COMMITS
    }

    @ActorType
    @ExpireWhenIdle("320s")
    abstract static class Cart implements Actor<Cart> {
        record Open() implements Spawning<Cart> {}

        record Fail() implements Message<Cart> {}

        @Spawn
        void open(Open open) {}

        @Receive
        void fail(Fail fail) {
            throw new IllegalStateException("a bug");
        }
    }

    @ActorType
    abstract static class Report implements Actor<Report> {
        record Begin() implements Spawning<Report> {}

        record Print() implements Message<Report> {}

        static final AtomicBoolean FIXED = new AtomicBoolean();

        @Spawn
        void begin(Begin begin) {}

        @Receive
        void print(Print print) {
            if (!FIXED.get()) {
                throw new IllegalStateException("a bug elsewhere");
            }
        }
    }

    private final Simulation simulation = Simulation.inOrder();
    private final MachineClock clock = new MachineClock(simulation);
    @TempDir private Path directory;
    private Stored stored = Stored.SNAPSHOT;
    private PanicScope scope = PanicScope.SYSTEM;
    private volatile boolean diskFails;
    private Engine system;
    private Id<Cart> cart;

    private void start() {
        ActorSystemBuilder builder = clock.drive(new ActorSystemBuilder()
                .failurePolicy(FailurePolicy.PANIC)
                .actorType(Cart.class)
                .actorType(Report.class))
                .partitions(1)
                .inboxLimit(1024)
                .inboxWait(ZERO)
                .panicScope(scope)
                .snapshots(SnapshotSettings.in(directory).onShutdown(stored == Stored.SNAPSHOT))
                .commits(stored == Stored.COMMITS);
        Disk disk = new Disk() {
            @Override
            public void before(Call call) throws IOException {
                if (diskFails && call == Call.FORCE) {
                    throw new IOException("The disk fails on purpose");
                }
            }
        };
        DirectoryProbe.opening(builder, path -> SnapshotDirectory.open(path, disk));
        system = builder.start();
    }

    /** Leaves a cart with 20 to 40 seconds to live. */
    private void begin(Stored kind) {
        Report.FIXED.set(false);
        stored = kind;
        start();
        cart = system.spawn(new Cart.Open());
        pass(ofSeconds(300));
        system.spawn(new Report.Begin()); // so the stored state tells the time
        pass(ZERO);
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private void restart(Duration down) {
        system.close();
        ClockProbe.skip(simulation, down);
        start();
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            for (int steps = 0; simulation.step(); steps++) {
                assertThat(steps).as("steps without rest").isLessThan(10_000);
            }
        } while (simulation.moveToTimer(end));
    }

    private void panicFor(Duration time) {
        system.send(system.spawn(new Report.Begin()), new Report.Print());
        pass(time);
        assertThat(system.isPanicked()).isTrue();
    }

    private void resume() {
        var _ = system.resume();
        pass(ZERO);
    }

    private long carts() {
        return system.actors(Cart.class).count();
    }

    private void assertExpiresBetween(int earliest, int latest) {
        pass(ofSeconds(earliest));
        assertThat(carts()).as("after %d s", earliest).isOne();
        pass(ofSeconds(latest - earliest));
        assertThat(carts()).as("after %d s", latest).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void expiryWaitsAsLongAsAPanicLasted(Stored kind) {
        begin(kind);
        panicFor(ofSeconds(100));
        resume();
        assertExpiresBetween(99, 101);
    }

    @Test
    void itWaitsAtMostOneIdleTime() {
        begin(Stored.SNAPSHOT);
        panicFor(ofHours(1));
        resume();
        assertExpiresBetween(319, 321);
    }

    @Test
    void outagesAddUp() {
        begin(Stored.SNAPSHOT);
        panicFor(ofSeconds(100));
        resume();
        pass(ofSeconds(30));
        panicFor(ofSeconds(100));
        resume();
        assertExpiresBetween(169, 171);
    }

    @Test
    void thePanicOfAnotherTypeIsNoOutage() {
        scope = PanicScope.TYPE;
        begin(Stored.SNAPSHOT);
        panicFor(ZERO);
        assertExpiresBetween(19, 41);
    }

    @ParameterizedTest
    @EnumSource
    void aPausedInstanceStartsAgainAlsoInAReplay(Stored kind) {
        scope = PanicScope.INSTANCE;
        begin(kind);
        system.send(cart, new Cart.Fail());
        pass(ofHours(1));
        resume();
        pass(ofSeconds(1));
        restart(ZERO);
        assertExpiresBetween(315, 345);
    }

    @ParameterizedTest
    @EnumSource
    void downtimeIsAnOutage(Stored kind) {
        begin(kind);
        restart(ofSeconds(100));
        assertExpiresBetween(99, 102);
    }

    @ParameterizedTest
    @EnumSource
    void anOutageSpansARestart(Stored kind) {
        begin(kind);
        panicFor(ofSeconds(100));
        Report.FIXED.set(true);
        restart(ofSeconds(50));
        resume(); // only commits keep the panic open
        assertExpiresBetween(145, 155);
    }

    @Test
    void commitsKeepTheGracePeriod() {
        begin(Stored.COMMITS);
        panicFor(ofSeconds(100));
        resume();
        restart(ofSeconds(50));
        assertExpiresBetween(148, 152);
    }

    /** A cart was idle for 490 seconds, 100 of them in a panic. The second journal goes on for four more minutes. */
    @ParameterizedTest
    @CsvSource({"cart-1, 1", "cart-2, 0"})
    void aStoredJournalKeepsWhatItsRunKeptAndEndsWhatItEnded(String journal, long carts) {
        long ended = Long.parseLong(KilledJournals.unpack(journal, directory).getFirst());
        ClockProbe.skip(simulation, Duration.ofNanos(ended - simulation.time()));
        Report.FIXED.set(true);

        start();
        pass(ZERO);

        assertThat(carts()).isEqualTo(carts);
        pass(ofMinutes(4));
        assertThat(carts()).isZero();
    }

    @Test
    void aFrozenProcessIsAnOutage() {
        begin(Stored.SNAPSHOT);
        ClockProbe.skip(simulation, ofSeconds(100));
        assertExpiresBetween(99, 102);
    }

    @Test
    void aFullInboxIsAnOutage() {
        scope = PanicScope.INSTANCE;
        begin(Stored.SNAPSHOT);
        Id<Cart> paused = system.spawn(new Cart.Open());
        while (catchThrowable(() -> system.send(paused, new Cart.Fail())) == null) {
            pass(ZERO);
        }
        for (int second = 0; second < 100; second++) {
            assertThatThrownBy(() -> system.send(cart, new Cart.Fail())).isInstanceOf(InboxFullException.class);
            pass(ofSeconds(1));
        }
        var _ = system.resume(_ -> true, ResumeAction.KILL_INSTANCE);
        assertExpiresBetween(98, 102);
    }

    @Test
    void failingCommitsAreAnOutage() {
        begin(Stored.COMMITS);
        diskFails = true;
        assertThatThrownBy(() -> system.spawn(new Report.Begin())).isInstanceOf(JournalException.class);
        pass(ofSeconds(100));
        assertThatThrownBy(() -> system.send(cart, new Cart.Fail())).isInstanceOf(JournalException.class);
        diskFails = false;
        assertExpiresBetween(99, 200); // the next attempt to commit comes after a delay
    }
}
