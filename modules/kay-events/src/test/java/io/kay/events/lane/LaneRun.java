package io.kay.events.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.events.lane.Account.Changed;
import io.kay.events.runtime.Operated.Repair;
import io.kay.events.stored.StoredEvent;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.extension.EventSink;
import io.kay.internal.extension.Publisher;
import io.kay.simulation.CrashingSystem;
import io.kay.simulation.Simulation;
import io.kay.simulation.Trace;

/** One simulated life of accounts, real lanes and two listeners, through crashes at any step. One thread. */
public final class LaneRun implements EventSink, Delivery, Account.Outside, AutoCloseable {

    public static final String UNDONE = "events of changes that were undone";
    public static final String MISSING = "each committed version arrives once and in order";

    /** What the runs must come across, or they would show little. */
    enum Seen {
        CRASH,
        CRASH_DURING_A_DELIVERY,
        CALL_UNDONE,
        VERDICT_LOST,
        BATCH_RECOGNIZED,
        FAILURE,
        PART_OF_A_BATCH,
        LATER,
        LATE_REPEAT_REFUSED,
        LATE_REPEAT_TAKEN,
        SKIP,
        SKIP_ALL,
        PAGE,
        FULL_BATCH,
        SET_ASIDE,
        RETURN_FROM_SIDE_LANE
    }

    private static final List<String> LISTENERS = List.of("mail", "revenue");
    private static final int ACCOUNTS = 5;
    private static final int BAD_ONE_IN = 7;
    private static final int ACTIONS = 24;
    private static final int RARELY = 600;
    private static final int MAX_STEPS = 100_000;
    /** Four such events fill a page. */
    private static final int LARGE = 50_000;

    private final Set<Seen> seen = EnumSet.noneOf(Seen.class);
    private final SplittableRandom random;
    private final Simulation simulation;
    private final CrashingSystem system;
    private final Duration linger;
    private final Map<String, Ledger> ledgers = Map.of("mail", new Ledger(), "revenue", new Ledger());
    /** All that were offered. A former owner may repeat any of them. */
    private final List<Batch> batches = new ArrayList<>();
    private final Map<Long, UUID> idByStamp = new HashMap<>();
    /** The event at which each lane has failed last. */
    private final Map<Lane.Name, UUID> failing = new LinkedHashMap<>();
    /** A lane would take an exception for a lost verdict, so deliveries note what is wrong. */
    private final List<String> violations = new ArrayList<>();
    private long stamps;
    private boolean faults = true;
    private boolean listenersDown;
    /** The next step crashes once in so many times. */
    private int crashOdds = RARELY;

    private LaneRun(long seed) {
        random = new SplittableRandom(seed);
        simulation = Simulation.seeded(seed);
        linger = Duration.ofMillis(random.nextBoolean() ? 0 : 20);
        system = new CrashingSystem(simulation,
                directory -> builder().snapshots(SnapshotSettings.in(directory).keep(1).onShutdown(false)));
        system.inject(this::crashesNow, _ -> false);
        simulation.faults().delay(0.1).reorder(0.1);
    }

    /** Throws if the seed shows a fault. */
    static Set<Seen> run(long seed) {
        try (LaneRun run = new LaneRun(seed)) {
            run.act(seed);
            run.check();
            return run.seen;
        }
    }

    private ActorSystemBuilder builder() {
        ActorSystemBuilder builder =
                new ActorSystemBuilder().workers(2).partitions(2).chunkBytes(4 << 10).launcher(it -> it.events(this));
        Stream.of(Account.class, Lane.class, Page.class)
                .forEach(type -> builder.actorType(ActorTypeDefinitions.of(type), new Dependencies() {
                    @Override
                    public <T> T get(int index, Class<T> parameter) {
                        return parameter.cast(parameter == Duration.class ? linger : LaneRun.this);
                    }
                }));
        return builder;
    }

    private boolean oneIn(int n) {
        return faults && random.nextInt(n) == 0;
    }

    private boolean crashesNow() {
        boolean crashes = oneIn(crashOdds);
        crashOdds = RARELY;
        return crashes;
    }

    // The publishers

    @Override
    public long stamp() {
        return ++stamps;
    }

    @Override
    public void end() {
        if (oneIn(8)) {
            seen.add(Seen.CALL_UNDONE);
            throw new RefusedException("as the seed says");
        }
    }

    @Override
    public Set<Class<?>> publishers() {
        return Set.of(Account.class);
    }

    @Override
    public void accept(Object event, Publisher from) {
        var stored =
                new StoredEvent(from.world().newUuid(), from.world().now(), "Changed", "",
                        "{\"#2\":\"() " + ((Changed) event).account() + "\"" + ((Changed) event).text());
        LISTENERS.forEach(listener -> Lanes.append(listener, stored, from));
    }

    // The listeners

    @Override
    public Verdict deliver(Batch batch) {
        batches.add(batch);
        batch.events().forEach(this::checkId);
        if (batch.events().size() == Lane.BATCH) {
            seen.add(Seen.FULL_BATCH);
        }
        int crashes = system.crashes();
        if (oneIn(6)) {
            dawdle();
        }
        boolean owner = crashes == system.crashes();
        if (!owner) {
            seen.add(Seen.CRASH_DURING_A_DELIVERY);
        }
        if (oneIn(20)) {
            seen.add(Seen.LATER);
            return Verdict.LATER;
        }
        Ledger ledger = ledger(batch.listener());
        if (ledger.position(batch.lane()).equals(batch.setAside())) {
            return Verdict.setAside(batch, true);
        }
        Optional<Integer> has = ledger.has(batch);
        if (has.isEmpty()) {
            violations.add("Nothing was restored from a backup, but " + ledger.position(batch.lane())
                    + " does not fit the batch after " + batch.after());
            return Verdict.diverged(ledger.position(batch.lane()), "diverged");
        }
        if (has.get() > 0) {
            seen.add(Seen.BATCH_RECOGNIZED);
        }
        // A crash is most likely to contradict the delivery of the newest change.
        crashOdds = Changed.parse(batch.events().getLast().json()).stamp() == stamps && !batch.failedBefore() ? 2 : 30;
        return take(batch, has.get());
    }

    private Ledger ledger(String listener) {
        return Objects.requireNonNull(ledgers.get(listener));
    }

    private void checkId(StoredEvent event) {
        UUID first = idByStamp.putIfAbsent(Changed.parse(event.json()).stamp(), event.id());
        if (first != null && !first.equals(event.id())) {
            violations.add("The id of an event has changed from " + first + " to " + event.id());
        }
    }

    /** While a delivery waits for an answer, the system runs on, and may crash. */
    private void dawdle() {
        try {
            var _ = change(1, 0).join();
        } catch (RuntimeException _) {
            // It was refused, or the system has crashed.
        }
    }

    private Verdict take(Batch batch, int from) {
        int end = batch.events().size();
        if (end - from > 1 && oneIn(4)) {
            seen.add(Seen.PART_OF_A_BATCH);
            end = random.nextInt(from + 1, end);
        }
        int failsAt = listenersDown ? from : oneIn(6) ? random.nextInt(from, end + 1) : end;
        for (int i = from; i < end; i++) {
            boolean bad = faults && Changed.parse(batch.events().get(i).json()).stamp() % BAD_ONE_IN == 0 && !oneIn(5);
            if ((i >= failsAt || bad) && i >= batch.skipped()) {
                if (i == 0 && batch.lastAttempt()) {
                    seen.add(Seen.SET_ASIDE);
                    ledger(batch.listener()).setAside(batch);
                    return Verdict.setAside(batch, true);
                }
                seen.add(Seen.FAILURE);
                failing.put(new Lane.Name(batch.listener(), batch.lane()), batch.events().get(i).id());
                return Verdict.failed(i, true, "as the seed says");
            }
            ledger(batch.listener()).take(batch, i);
        }
        return Verdict.delivered(end, true);
    }

    /** A pod that has lost the lane wakes up. Nobody reads its verdict. */
    private void repeatLate() {
        if (!batches.isEmpty()) {
            Batch old = batches.get(random.nextInt(Math.max(0, batches.size() - 8), batches.size()));
            Optional<Integer> has = ledger(old.listener()).has(old);
            Position before = ledger(old.listener()).position(old.lane());
            has.ifPresent(from -> take(old, from));
            if (has.isEmpty()) {
                seen.add(Seen.LATE_REPEAT_REFUSED);
            } else if (!before.equals(ledger(old.listener()).position(old.lane()))) {
                seen.add(Seen.LATE_REPEAT_TAKEN);
            }
        }
    }

    // The clients and the operator

    private void act(long seed) {
        int backlogAt = seed % 4 == 3 ? random.nextInt(ACTIONS) : -1;
        for (int i = 0; i < ACTIONS; i++) {
            if (i == backlogAt) {
                pileUp(seed % 16 == 7, seed % 8 == 3);
            }
            switch (random.nextInt(12)) {
                case 0, 1 -> repeatLate();
                case 2 -> skip();
                case 3, 4, 5 -> pass(Duration.ofMillis(random.nextInt(300)));
                default -> {
                    var _ = change(1 + random.nextInt(3), 0);
                }
            }
            var _ = run(random.nextInt(25));
        }
    }

    private CompletableFuture<Integer> change(int versions, int padding) {
        return system.engine().ask(new Account.Open(random.nextInt(ACCOUNTS)), new Account.Change(versions, padding));
    }

    /** Lanes need pages for many events, and for large ones. */
    private void pileUp(boolean many, boolean skipped) {
        listenersDown = true;
        for (int i = 0; i < 2; i++) {
            var _ = many ? change(Lane.BATCH + 10, 0) : change(5, LARGE);
            pass(Duration.ofMillis(10));
        }
        if (skipped) {
            skipAll();
        }
        listenersDown = false;
    }

    private void skip() {
        if (!failing.isEmpty()) {
            Lane.Name lane = List.copyOf(failing.keySet()).get(random.nextInt(failing.size()));
            UUID event = Objects.requireNonNull(failing.remove(lane));
            ledger(lane.listener()).allowSkipping(event);
            var _ = system.engine()
                    .ask(new KeyAddress<>(Lane.class, lane), new Lane.Mend(event.toString(), Repair.SKIP))
                    .thenAccept(applied -> note(applied, Seen.SKIP));
        }
    }

    /** Without a crash, so that the oracle knows which events it may have dropped. */
    private void skipAll() {
        faults = false;
        for (Lane.Status lane : lanes()) {
            if (lane.name().listener().equals("mail")) {
                note(system.engine()
                        .ask(new KeyAddress<>(Lane.class, lane.name()), new Lane.Mend("", Repair.SKIP_ALL))
                        .join(), Seen.SKIP_ALL);
            }
        }
        ledger("mail").allowSkippingThrough(stamps);
        faults = true;
    }

    private void note(boolean happened, Seen what) {
        if (happened) {
            seen.add(what);
        }
    }

    private List<Lane.Status> lanes() {
        Engine engine = system.engine();
        return engine.collect(engine.all(Lane.class), new Lane.Look(), Collectors.toList()).join();
    }

    /** Returns whether the system has come to rest. */
    private boolean run(int steps) {
        var _ = system.engine();
        for (int i = 0; i < steps; i++) {
            if (!simulation.step()) {
                return true;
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

    /** Ends the faults, and lets the lanes catch up by themselves. */
    private void check() {
        faults = false;
        pass(Duration.ofMinutes(1));
        for (int account = 0; account < ACCOUNTS; account++) {
            List<Long> committed = system.engine().ask(new Account.Open(account), new Account.Stamps()).join();
            for (String listener : LISTENERS) {
                ledger(listener).check(account, committed);
            }
        }
        assertThat(violations).isEmpty();
        assertThat(idByStamp.values()).doesNotHaveDuplicates();
        assertThat(lanes()).allMatch(lane -> lane.waiting() == 0 && lane.failure().isEmpty());
        assertThat(system.engine().actors(Page.class).count()).as("pages that are left").isZero();
        assertThat(system.engine().panics()).isEmpty();
        note(system.crashes() > 0, Seen.CRASH);
        for (Trace.Event event : simulation.trace().events()) {
            note(event.kind() == Trace.Kind.HANDLED && event.message() instanceof Lane.Interrupted, Seen.VERDICT_LOST);
            note(event.kind() == Trace.Kind.HANDLED && event.message() instanceof Lane.Fetched, Seen.PAGE);
            note(event.kind() == Trace.Kind.HANDLED && event.message() instanceof Lane.Drained,
                    Seen.RETURN_FROM_SIDE_LANE);
        }
    }

    @Override
    public void close() {
        system.close();
    }
}
