package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.KayException;
import io.kay.internal.door.Lease;
import io.kay.remote.ClaimedDomain;
import io.kay.simulation.LeasedDomains.Owner;
import io.kay.simulation.Tally.Marks;

/**
 * Reads and writes on three pods whose owners read by leases. A run consists of episodes, in most of which a successor runs
 * beside a former owner that has not noticed. The episodes only arrange what happens; a {@link CallHistory} judges it.
 *
 * <p>The clocks keep the assumption of {@link Lease}, and go to its limit. No monotonic clock is faster than the true time,
 * and no clock is more than a fifth slower. Beyond that, an episode disturbs either wall clocks or monotonic ones, and more
 * than a lease passes before the next.
 */
final class LeaseRun implements AutoCloseable {

    private static final int MOST_STEPS = 200_000;
    private static final int NONE = -1;
    private static final long MILLIS = 1_000_000;
    private static final int SLOWEST = ProcessClocks.EXACT * 4 / 5;
    private static final int FASTEST_WALL = ProcessClocks.EXACT * 6 / 5;

    private final SplittableRandom random;
    private final Set<LeaseEvent> seen = EnumSet.noneOf(LeaseEvent.class);
    private final LeasedDomains cluster;
    private final Simulation simulation;
    private final TallyClients clients;

    // Of the episode under way
    private double shareOfWrites;
    /** Whether clients only read, one after the other. Any change that a former owner cannot commit would silence it. */
    private boolean quiet;
    /** The tally that a {@link LongRead} has locked. A call that waits for a lock counts as a change. */
    private int locked = NONE;
    private boolean wallClocksJump;
    /** The owner whose tallies most calls are for; null if calls are spread evenly. */
    private @Nullable Owner focus;
    /** The pod whose wall clock is set back by all the time that passes; null if there is none. */
    private @Nullable SteppedPod heldBack;

    /** Why a former owner does not notice its successor. */
    private enum Hindrance {
        /** It notices as soon as it makes a statement. */
        NONE,
        /** Its statements hang. */
        CUT_OFF,
        /** Its statements hang, and both its clocks are as slow as they may be. */
        SLOW_CLOCKS,
        /** Its statements hang, and its wall clock is set back again and again. */
        WALL_CLOCK_SET_BACK,
        /** The database has confirmed its claim, and that answer arrives late. */
        LATE_ANSWER,
        FROZEN,
        /** It is frozen, and its monotonic clock stands still. */
        SUSPENDED
    }

    @FunctionalInterface
    private interface Episode {

        void run() throws IOException;
    }

    /** Throws if a seed shows a fault; else returns what has happened. */
    static Set<LeaseEvent> run(long seed, Path directory) throws IOException {
        try (LeaseRun run = new LeaseRun(seed, directory)) {
            run.run();
            return run.seen;
        }
    }

    private LeaseRun(long seed, Path directory) throws IOException {
        random = new SplittableRandom(seed).split();
        cluster = new LeasedDomains(seed, directory, this::setUp);
        simulation = cluster.simulation;
        clients = new TallyClients(cluster, random, seen);
    }

    private void setUp(ProcessClocks clocks) {
        clocks.beginAt(random.nextBoolean() ? random.nextLong() : Long.MAX_VALUE - random.nextLong(3000 * MILLIS));
        clocks.sleepBy(this::whileASuccessorWaits);
    }

    private void run() throws IOException {
        clients.createTallies(anyOwner());
        simulation.faults().delay(random.nextInt(2) * 0.1).reorder(random.nextInt(2) * 0.1);
        List<Episode> episodes = new ArrayList<>(List.of(this::calm, this::slowStatements, this::crash, this::crash,
                this::handovers, () -> takeover(Hindrance.CUT_OFF, true)));
        EnumSet.allOf(Hindrance.class)
                .forEach(hindrance -> episodes.add(() -> takeover(hindrance, random.nextInt(4) == 0)));
        Collections.shuffle(episodes, random);
        for (Episode episode : episodes) {
            shareOfWrites = random.nextBoolean() ? 0.1 : 0.4;
            wallClocksJump = random.nextBoolean();
            for (SteppedPod pod : cluster.pods) {
                pod.store.failure = random.nextInt(5) == 0 ? 0.2 : 0;
                pod.clocks.drift(rateUpTo(ProcessClocks.EXACT), rateUpTo(FASTEST_WALL));
            }
            episode.run();
            settle();
        }
        cluster.crashAll();
        resumeAll();
        settle();
        audit();
    }

    private int rateUpTo(int fastest) {
        return Search.any(random, List.of(SLOWEST, fastest, random.nextInt(SLOWEST, fastest)));
    }

    // Episodes

    private void calm() {
        for (int i = 0; i < 4; i++) {
            traffic(8);
            rest();
            read(anyOwner(), 4);
            pass(random.nextLong(400 * MILLIS));
        }
        passUntilAllIsAnswered();
        assertThat(clients.calls).as("calls that no failure has met").allMatch(LeaseRun::isAcknowledged);
    }

    private void slowStatements() {
        for (int i = 0; i < 8; i++) {
            SteppedPod pod = anyOwner().pod();
            pod.store.hangs = !pod.store.hangs;
            traffic(5);
            pass(random.nextLong(300 * MILLIS));
        }
    }

    /** Clients read beside changes that never reach the database. */
    private void crash() throws IOException {
        Owner victim = anyOwner();
        renewLeases();
        focus = victim;
        traffic(random.nextInt(4));
        victim.pod().store.hangs = true;
        int tally = anyTallyOf(victim);
        clients.mark(victim, tally);
        Future<?> write = clients.calls.getLast();
        rest();
        clients.call(anyOwner(), tally);
        read(victim, 6);
        traffic(8);
        cluster.crash(victim.pod);
        if (!isAcknowledged(write)) {
            seen.add(LeaseEvent.A_CRASH_MEETS_AN_UNCOMMITTED_CHANGE);
        }
        resumeAll();
        traffic(4);
    }

    private void handovers() throws IOException {
        Owner owner = anyOwner();
        for (int i = 0; i < 2; i++) {
            focus = owner;
            traffic(6);
            owner.handOver();
            if (random.nextInt(3) == 0) {
                claimBriefly(owner.domain, podOtherThan(owner.pod));
            }
            long before = simulation.time();
            owner = cluster.succeed(owner.domain, podOtherThan(owner.pod), usesLease());
            if (simulation.time() == before) {
                seen.add(LeaseEvent.A_SUCCESSOR_STARTS_AT_ONCE_AFTER_A_HANDOVER);
            }
            owner.start();
            owner.link();
        }
        traffic(6);
    }

    /** @param chained whether other claims come between the former owner and its successor */
    private void takeover(Hindrance hindrance, boolean chained) throws IOException {
        Owner former = anyOwner();
        int pod = podOtherThan(former.pod);
        focus = former;
        traffic(4);
        renewLeases();
        quiet = random.nextInt(4) > 0;
        LongRead longRead = new LongRead(former);
        boolean hasRead = longRead.waits;
        hinder(former, hindrance, cluster.pods.get(pod));
        for (int i = chained ? 1 + random.nextInt(2) : 0; i > 0; i--) {
            claimBriefly(former.domain, podOtherThan(former.pod));
        }

        boolean usesLease = usesLease();
        long before = simulation.time();
        Owner successor = cluster.succeed(former.domain, pod, usesLease);
        if (!usesLease && simulation.time() > before) {
            seen.add(LeaseEvent.A_SUCCESSOR_WITHOUT_A_LEASE_WAITS);
        }
        successor.start();
        if (random.nextInt(4) == 0) {
            successor.link();
        }
        clients.talliesOf(former.domain).forEach(each -> clients.mark(successor, each));
        Future<?> write = clients.calls.getLast();
        rest();
        boolean overtaken = isAcknowledged(write);

        wake(former, hindrance, overtaken);
        if (overtaken && former.engine.whyEnded().isEmpty()) {
            seen.add(LeaseEvent.A_FORMER_OWNER_IS_ASKED_AFTER_A_WRITE_OF_ITS_SUCCESSOR);
        }
        read(former, 6);
        longRead.endAfterAWrite();
        if (hasRead && overtaken) {
            seen.add(LeaseEvent.A_TRANSACTION_READS_BEFORE_AND_AFTER_A_TAKEOVER);
        }

        former.pod().store.hangs = random.nextBoolean();
        quiet = false;
        traffic(4);
        if (!successor.isLinked()) {
            successor.link();
        }
        traffic(4);
        if (random.nextBoolean()) {
            former.abort();
        } else {
            former.stop();
        }
    }

    /** A read-only transaction that reads a tally of one domain at once, and one of another domain when it is told to. */
    private final class LongRead {

        private final int lastTally;
        private boolean waits;
        private boolean goesOn;

        LongRead(Owner owner) {
            List<Owner> others = cluster.owners.stream().filter(other -> other.domain != owner.domain).toList();
            lastTally = anyTallyOf(Search.any(random, others));
            locked = anyTallyOf(owner);
            clients.readInTransaction(anyOwner(), List.of(locked, lastTally), () -> {
                waits = true;
                return goesOn;
            });
            rest();
        }

        /** The write makes it wrong to answer with a first tally that has changed before. */
        void endAfterAWrite() {
            clients.mark(ownerOf(clients.homeOf(lastTally)), lastTally);
            rest();
            goesOn = true;
            locked = NONE;
            rest();
        }
    }

    private void hinder(Owner former, Hindrance hindrance, SteppedPod ofSuccessor) {
        SteppedPod pod = former.pod();
        switch (hindrance) {
            case NONE, CUT_OFF -> {}
            case SLOW_CLOCKS -> {
                wallClocksJump = false;
                pod.clocks.drift(SLOWEST, SLOWEST);
                ofSuccessor.clocks.drift(ProcessClocks.EXACT, ProcessClocks.EXACT);
                seen.add(LeaseEvent.A_SLOW_OWNER_HAS_A_FAST_SUCCESSOR);
            }
            case WALL_CLOCK_SET_BACK -> heldBack = pod;
            case LATE_ANSWER -> {
                pass(Lease.LENGTH.toNanos() * 3 / 5); // so that the next read asks for a renewal
                clients.call(former, anyTallyOf(former));
                steps(MOST_STEPS, pod.store::awaitsAnswer);
            }
            case FROZEN -> {
                cluster.freeze(former.pod, true);
                seen.add(LeaseEvent.A_PROCESS_IS_FROZEN_DURING_A_TAKEOVER);
            }
            case SUSPENDED -> {
                wallClocksJump = false;
                cluster.freeze(former.pod, true);
                pod.clocks.suspend(true);
                seen.add(LeaseEvent.A_MONOTONIC_CLOCK_STANDS_STILL_DURING_A_TAKEOVER);
            }
        }
        pod.store.hangs = hindrance != Hindrance.NONE;
    }

    /** The former owner goes on, but its further statements still hang. */
    private void wake(Owner former, Hindrance hindrance, boolean overtaken) {
        cluster.freeze(former.pod, false);
        former.pod().clocks.suspend(false);
        if (hindrance == Hindrance.LATE_ANSWER && former.pod().store.awaitsAnswer()) {
            former.pod().store.step();
            if (overtaken) {
                seen.add(LeaseEvent.A_STATEMENT_RETURNS_AFTER_A_WRITE_OF_THE_SUCCESSOR);
            }
        }
    }

    /** A process claims a domain, and releases it without having started a system. */
    private void claimBriefly(int domain, int pod) throws IOException {
        try (ClaimedDomain claim = cluster.claim(domain, pod, random.nextBoolean())) {
            if (random.nextInt(4) == 0) {
                Objects.requireNonNull(claim.lease()).awaitPredecessors();
                seen.add(LeaseEvent.A_CLAIM_IS_RELEASED_AFTER_ITS_WAIT);
            } else {
                pass(random.nextLong(100 * MILLIS));
                seen.add(LeaseEvent.A_CLAIM_IS_GIVEN_UP_BEFORE_ITS_WAIT_IS_OVER);
            }
            claim.releaseLease();
        }
    }

    private void resumeAll() throws IOException {
        for (int domain = 0; domain < LeasedDomains.SIZE; domain++) {
            if (!cluster.owners.stream().map(owner -> owner.domain).toList().contains(domain)) {
                Owner owner = cluster.succeed(domain, random.nextInt(LeasedDomains.SIZE), usesLease());
                owner.start();
                owner.link();
            }
        }
    }

    /** A few processes have the lease turned off. */
    private boolean usesLease() {
        return random.nextInt(8) > 0;
    }

    private int podOtherThan(int pod) {
        return (pod + 1 + random.nextInt(LeasedDomains.SIZE - 1)) % LeasedDomains.SIZE;
    }

    // Calls

    private Owner anyOwner() {
        return Search.any(random, awake());
    }

    private List<Owner> awake() {
        return cluster.owners.stream().filter(owner -> !owner.pod().frozen).toList();
    }

    private Owner ownerOf(int domain) {
        return cluster.owners.stream().filter(owner -> owner.domain == domain).toList().getLast();
    }

    private int anyTallyOf(Owner owner) {
        return Search.any(random, clients.talliesOf(owner.domain).stream().filter(tally -> tally != locked).toList());
    }

    private void traffic(int calls) {
        for (int i = 0; i < calls && !awake().isEmpty(); i++) {
            Owner asker = anyOwner();
            int tally = random.nextInt(3) == 0 && !quiet ? random.nextInt(TallyClients.TALLIES)
                    : anyTallyOf(Objects.requireNonNullElse(focus, asker));
            if (!quiet && random.nextDouble() < shareOfWrites) {
                clients.writeInAnyWay(asker, tally);
            } else {
                clients.readInAnyWay(asker, tally);
            }
            steps(quiet ? MOST_STEPS : random.nextInt(40), () -> false);
        }
    }

    /** Reads the tallies of an owner's domain, at that owner and at others. Each read can end before the next begins. */
    private void read(Owner owner, int reads) {
        for (int i = 0; i < reads; i++) {
            Owner asker = random.nextBoolean() ? owner : anyOwner();
            if (i < reads / 2) {
                clients.call(asker, anyTallyOf(owner));
            } else {
                clients.readInAnyWay(asker, anyTallyOf(owner));
            }
            rest();
        }
    }

    /** Any commit grants a new lease. */
    private void renewLeases() {
        passUntilAllIsAnswered();
        cluster.owners.forEach(owner -> clients.mark(owner, anyTallyOf(owner)));
        rest();
    }

    // Steps and time

    /** The sleep ends early, as the lease must expect, and so calls come at several times of the wait. */
    private void whileASuccessorWaits(long nanos) {
        traffic(2);
        pass(Math.min(nanos, random.nextLong(400 * MILLIS)));
    }

    /** Returns whether there is more to do. */
    private boolean steps(int most, BooleanSupplier goal) {
        for (int i = 0; i < most && !goal.getAsBoolean(); i++) {
            if (!simulation.step()) {
                return false;
            }
        }
        return true;
    }

    private void rest() {
        assertThat(steps(MOST_STEPS, () -> false)).as("the domains never come to rest").isFalse();
    }

    /** Work that is under way may be held up for all that time, or may end first. */
    private void pass(long nanos) {
        long end = simulation.time() + nanos;
        boolean timerIsDue = random.nextInt(4) > 0;
        while (timerIsDue) {
            rest();
            timerIsDue = moveClocks(() -> simulation.moveToTimer(end));
        }
        var _ = moveClocks(() -> {
            simulation.clock().moveTo(end);
            return false;
        });
        if (wallClocksJump && random.nextInt(3) == 0) {
            long jump = random.nextLong(-1000 * MILLIS, 1000 * MILLIS) * (random.nextInt(4) == 0 ? 3600 : 1);
            Search.any(random, cluster.pods).clocks.jump(jump);
            seen.add(jump < 0 ? LeaseEvent.A_WALL_CLOCK_IS_SET_BACK : LeaseEvent.A_WALL_CLOCK_IS_SET_AHEAD);
        }
    }

    private boolean moveClocks(BooleanSupplier move) {
        long before = simulation.time();
        boolean result = move.getAsBoolean();
        if (heldBack != null) { // by less than has passed, as a lease knows that it cannot begin in the future
            heldBack.clocks.jump((before - simulation.time()) * 3 / 4);
        }
        return result;
    }

    // Checks

    private void passUntilAllIsAnswered() {
        long end = simulation.time() + 3 * LeasedDomains.ASK_TIMEOUT.toNanos();
        do {
            rest();
        } while (!clients.calls.stream().allMatch(Future::isDone) && simulation.moveToTimer(end));
        assertThat(clients.calls).as("calls without an outcome").allMatch(Future::isDone);
    }

    private void settle() {
        cluster.pods.forEach(pod -> pod.store.hangs = false);
        focus = null;
        heldBack = null;
        wallClocksJump = false;
        passUntilAllIsAnswered();
        for (Future<?> call : clients.calls) {
            if (!isAcknowledged(call) && !(call.exceptionNow() instanceof KayException)) {
                throw new AssertionError("A call has failed in a way that no client expects", call.exceptionNow());
            }
        }
        clients.calls.clear();
        pass(2 * Lease.WAIT.toNanos());
        rest();
    }

    private static boolean isAcknowledged(Future<?> call) {
        return call.state() == Future.State.SUCCESS;
    }

    private void audit() {
        Owner owner = anyOwner();
        CompletableFuture<Map<Integer, List<Long>>> tallies = owner.engine.collect(owner.tallies.all(),
                owner.tallies.question(Tally::marks), Collectors.toMap(Marks::number, Marks::all));
        clients.calls.add(tallies);
        passUntilAllIsAnswered();
        clients.history.check(tallies.join());
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
