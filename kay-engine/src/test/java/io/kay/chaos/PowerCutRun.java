package io.kay.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.JournalException;
import io.kay.KayException;
import io.kay.PanicScope;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.route.GuestType;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.save.Snapshots;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.CrashingSystem;
import io.kay.simulation.Simulation;

/** One simulated life of a system with {@link Clients}, through crashes and failures of its disk. One thread. */
final class PowerCutRun implements AutoCloseable {

    static final String OPEN_PANIC = "a start with an open panic";
    static final String FAILED_START = "a start that fails";
    static final String RECOVERY = "a recovery without a restart";

    private static final int CALLS = 60;
    private static final int MAX_STEPS = 200_000;

    /** The outputs that a crash has followed at once, the calls that failed, the routes taken, and the texts above. */
    final Set<Object> covered = new HashSet<>();

    private final SplittableRandom random;
    private final Simulation simulation;
    private final Clients clients;
    private final CrashingSystem system;
    private @Nullable Engine connected;
    private @Nullable Page page;
    private int outputs;
    private int failuresLeft;

    /** A small system has few files, and so few moments at which it can crash. */
    PowerCutRun(long seed, boolean small) {
        random = new SplittableRandom(seed);
        simulation = Simulation.seeded(seed);
        clients = new Clients(random.split());
        Wallet.Outside outside = new Wallet.Outside(Clients.WALLETS, random.split(), clients::learn);
        int partitions = small ? 1 : 1 << random.nextInt(2);
        PanicScope scope = random.nextBoolean() ? PanicScope.INSTANCE : any(PanicScope.values());
        system = new CrashingSystem(simulation, directory -> {
            ActorSystemBuilder builder = Wallet.builder(outside);
            return (small ? builder : builder.actorType(Voucher.class).actorType(Seat.class))
                    .guests(List.of(GuestType.of(Screen.class)))
                    .workers(1 + random.nextInt(3))
                    .partitions(partitions)
                    .blockBytes(1024)
                    .chunkBytes(4 << 10)
                    .panicScope(scope)
                    .snapshots(SnapshotSettings.in(directory)
                            .keep(1 + random.nextInt(2))
                            .onShutdown(small || random.nextBoolean()));
        });
        simulation.faults().delay(0.1).reorder(0.1);
    }

    /** For a caller with other classes. */
    static List<String> violations(long seed) {
        try (PowerCutRun run = new PowerCutRun(seed, false)) {
            return run.atRandom();
        }
    }

    List<Fact> facts() {
        return clients.facts;
    }

    private <T> T any(T[] values) {
        return values[random.nextInt(values.length)];
    }

    /** Makes random calls among random faults, and returns the violations. */
    List<String> atRandom() {
        openWallets();
        pass(Duration.ofSeconds(2));
        boolean diskFails = random.nextBoolean();
        system.inject(this::crashesNow, call -> diskFails && failsNow(call));
        for (int i = 0; i < CALLS; i++) {
            provoke(random.nextInt(8) == 0 ? Output.RESUME : any(Output.values()));
            if (crashesNow()) {
                system.crash();
            }
            switch (random.nextInt(60)) {
                case 0 -> snapshot();
                case 1 -> stop();
                case 2, 3 -> pass(Duration.ofMillis(random.nextInt(3_000)));
                case 4, 5, 6, 7, 8, 9 -> pass(Duration.ofMillis(random.nextInt(30)));
                default -> run(random.nextInt(12));
            }
        }
        return verdict();
    }

    /** Mostly just after an output, when a crash is most likely to contradict it. */
    private boolean crashesNow() {
        List<Output> fresh = List.copyOf(clients.learnt.subList(outputs, clients.learnt.size()));
        outputs += fresh.size();
        boolean crashes = random.nextInt(fresh.isEmpty() ? 600 : 12) == 0;
        if (crashes) {
            covered.addAll(fresh);
        }
        return crashes;
    }

    private boolean failsNow(Disk.Call call) {
        if (failuresLeft == 0 && random.nextInt(250) == 0) {
            failuresLeft = random.nextBoolean() ? 1 : 1 + random.nextInt(6);
        }
        if (failuresLeft == 0) {
            return false;
        }
        failuresLeft--;
        covered.add(call);
        return true;
    }

    /** A first start, commits, a snapshot, a start after a crash and a stop, among given faults. */
    List<String> byScript(BooleanSupplier crashes, Predicate<Disk.Call> fails) {
        system.inject(crashes, fails);
        openWallets();
        Stream.of(Output.ANSWER_TO_REQUEST, Output.SEND, Output.READ).forEach(this::provoke);
        snapshot();
        Stream.of(Output.SET_TIMER, Output.PANIC, Output.BROADCAST).forEach(this::provoke);
        system.crash();
        Stream.of(Output.RESUME, Output.SEND, Output.ANSWER).forEach(this::provoke);
        stop();
        return verdict();
    }

    /** Starts the system until it runs, as a supervisor would. Only a failing disk excuses a failed start. */
    private Engine engine() {
        while (true) {
            try {
                Engine engine = system.engine();
                if (engine.equals(connected)) {
                    return engine;
                }
                if (clients.checkPanics(engine) > 0) {
                    covered.add(OPEN_PANIC);
                }
                page = new Page(engine, clients::learn);
                connected = engine;
            } catch (KayException e) {
                excuse(e);
            }
        }
    }

    private void excuse(KayException failure) {
        if (!String.valueOf(failure.getMessage()).contains("(simulated)")) {
            throw failure;
        }
        covered.add(FAILED_START);
    }

    private void openWallets() {
        for (int i = 0; !clients.hasWallets(); i++) {
            assertThat(i).as("attempts to open wallets").isLessThan(100);
            attempt(clients::openWallet);
            pass(Duration.ofMillis(100));
        }
    }

    private void provoke(Output output) {
        attempt(engine -> clients.provoke(output, engine, Objects.requireNonNull(page)));
    }

    private void snapshot() {
        attempt(engine -> {
            var _ = engine.snapshot();
        });
    }

    private void stop() {
        attempt(engine -> engine.stop(Duration.ofMillis(random.nextInt(2) * 20L)));
        system.crash();
    }

    private void attempt(Consumer<Engine> call) {
        Engine engine = engine();
        try {
            call.accept(engine);
        } catch (KayException e) {
            // A call that fails promises nothing.
            covered.add(e instanceof JournalException ? JournalException.class : e.getClass());
        }
    }

    /** Returns whether the system has come to rest. */
    private boolean run(int steps) {
        for (int i = 0; i < steps; i++) {
            var _ = engine();
            Objects.requireNonNull(page).receive();
            try {
                if (!simulation.step()) {
                    return true;
                }
            } catch (KayException e) {
                excuse(e);
            }
        }
        return false;
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            assertThat(run(MAX_STEPS)).as("the system comes to rest").isTrue();
        } while (simulation.moveToTimer(end));
    }

    /** Ends the faults, lets the system recover by itself, and lets all money arrive. */
    private List<String> verdict() {
        system.inject(() -> false, _ -> false);
        pass(Duration.ofSeconds(5));
        if (engine().snapshots().flatMap(Snapshots::commits).orElseThrow().failures() > 0) {
            covered.add(RECOVERY);
        }
        for (int i = 0; i < CALLS && engine().isPanicked(); i++) {
            clients.resume(engine());
            pass(Duration.ofSeconds(1));
        }
        clients.repeatRequests(engine());
        pass(Duration.ofSeconds(10));
        ClockProbe.skip(simulation, Clients.LATE);
        pass(Duration.ofSeconds(10));
        clients.checkPromises(engine());
        List<Wallet.Statement> statements = Wallet.statements(engine());
        covered.addAll(Oracle.routes(statements));
        clients.violations.addAll(Oracle.violations(Clients.WALLETS, statements, clients.facts));
        return List.copyOf(clients.violations);
    }

    @Override
    public void close() {
        system.close();
    }
}
