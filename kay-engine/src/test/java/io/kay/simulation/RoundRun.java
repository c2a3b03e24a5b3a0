package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Question;
import io.kay.commits.CommitException;
import io.kay.engine.Engine;
import io.kay.simulation.PodDomains.Domain;
import io.kay.simulation.Purse.Open;
import io.kay.simulation.Purse.Pay;
import io.kay.simulation.Purse.Read;
import io.kay.simulation.Purse.Statement;

/**
 * Payments between the domains of two pods. A run consists of episodes, each with one kind of disturbance amid rounds.
 * After each one all must be answered without time passing, as a timer could make up for a lost wake-up.
 */
final class RoundRun {

    private static final int PURSES = 12;
    private static final int MOST_STEPS = 200_000;
    /** How often an episode tries to bring a round to the point that it aims at. */
    private static final int ATTEMPTS = 40;
    private static final Set<RoundEvent> CRASHES =
            EnumSet.range(RoundEvent.A_CRASH_BEFORE_THE_CUTS, RoundEvent.A_CRASH_BETWEEN_PUBLICATIONS);

    private final PodDomains cluster;
    private final Simulation simulation;
    private final SplittableRandom random;
    private final Set<RoundEvent> seen;
    /** By the name of a purse. */
    private final List<Domain> homes = new ArrayList<>();
    private final Map<Long, CompletableFuture<Boolean>> payments = new TreeMap<>();
    private final List<CompletableFuture<Statement>> reads = new ArrayList<>();
    private final List<CompletableFuture<?>> ofEpisode = new ArrayList<>();
    /** Questions for a domain whose owner was deposed before they were asked. */
    private final List<CompletableFuture<?>> tooLate = new ArrayList<>();
    private long numbers;

    /** Throws if a seed shows a fault; else returns what has happened. */
    static Set<RoundEvent> run(long seed, Path directory) throws IOException {
        return run(seed, directory, false);
    }

    /** The same with owners that read by leases. */
    static Set<RoundEvent> runWithLeases(long seed, Path directory) throws IOException {
        return run(seed, directory, true);
    }

    private static Set<RoundEvent> run(long seed, Path directory, boolean usesLeases) throws IOException {
        Set<RoundEvent> seen = EnumSet.noneOf(RoundEvent.class);
        try (PodDomains cluster = new PodDomains(seed, directory, usesLeases, seen::add)) {
            new RoundRun(cluster, new SplittableRandom(seed), seen).run();
        }
        return seen;
    }

    @FunctionalInterface
    private interface Episode {

        void run() throws IOException;
    }

    private RoundRun(PodDomains cluster, SplittableRandom random, Set<RoundEvent> seen) {
        this.cluster = cluster;
        this.simulation = cluster.simulation;
        this.random = random;
        this.seen = seen;
    }

    private void run() throws IOException {
        for (long name = 0; name < PURSES; name++) {
            Id<Purse> purse = answer(anyDomain().engine().findOrSpawn(new Open(name)));
            homes.add(cluster.domains.get(Id.domain(purse.bits())));
        }
        List<Episode> episodes = new ArrayList<>(List.of(this::slowHandlers, this::slowHandlers, this::snapshot,
                this::move, this::takeover, this::takeover, this::trickle));
        CRASHES.forEach(point -> episodes.add(() -> crashAt(point)));
        EnumSet.range(RoundEvent.A_CRASH_BEFORE_A_THIN_SNAPSHOT_IS_STORED,
                RoundEvent.A_THIN_SNAPSHOT_FAILS_AFTER_ITS_EFFECT)
                .forEach(fault -> episodes.add(() -> disturbMove(fault)));
        Collections.shuffle(episodes, random);
        for (Episode episode : episodes) {
            double failure = random.nextInt(3) == 0 ? 0.3 : 0;
            cluster.pods.forEach(pod -> pod.store.failure = failure);
            episode.run();
            settle();
            ofEpisode.clear();
            simulation.moveToTimer(simulation.time() + random.nextLong(1_500_000_000));
        }
        cluster.crashAll();
        resumeAll();
        settle();
        audit();
    }

    // Episodes

    /** So few calls that no later one wakes a thread that an earlier one should have woken. */
    private void trickle() {
        for (int i = 0; i < 10; i++) {
            traffic(2);
            requireAllAcknowledged();
        }
    }

    private void slowHandlers() {
        for (int i = 0; i < 3; i++) {
            anyDomain().member().beSlow();
            traffic(6);
        }
        requireAllAcknowledged();
    }

    private void snapshot() {
        for (int i = 0; i < 3; i++) {
            Domain domain = anyDomain();
            aimAt(domain.member()::isBetweenCutAndPublication, RoundEvent.A_SNAPSHOT_BETWEEN_CUT_AND_PUBLICATION);
            ofEpisode.add(domain.engine().snapshot());
            requireAllAcknowledged();
        }
    }

    private void move() throws IOException {
        Domain domain = anyDomain();
        aimAt(domain.member()::isBetweenCutAndPublication, RoundEvent.A_MOVE_BETWEEN_CUT_AND_PUBLICATION);
        domain.move();
        traffic(4);
    }

    /** The fault meets the last snapshot of the old owner, or the first one of the new owner. */
    private void disturbMove(RoundEvent fault) throws IOException {
        Domain domain = anyDomain();
        traffic(4);
        boolean ofNewOwner = random.nextBoolean();
        SteppedStore store = cluster.pods.get((domain.pod() + (ofNewOwner ? 1 : 0)) % PodDomains.PODS).store;
        store.thinFault = fault;
        domain.move();
        store.thinFault = null;
        if (ofNewOwner && fault != RoundEvent.A_THIN_SNAPSHOT_FAILS_AFTER_ITS_EFFECT) {
            domain.abort();
            resumeAll();
        } else if (ofNewOwner) {
            answer(domain.engine().snapshot());
            rest();
        }
        traffic(4);
    }

    private void crashAt(RoundEvent point) throws IOException {
        int pod = anyDomain().pod();
        aimAt(() -> cluster.pods.get(pod).crashPoint() == point, point);
        cluster.crash(pod);
        traffic(3);
        resumeAll();
        traffic(3);
    }

    /** The other domains answer all the while, and the deposed one never again. */
    private void takeover() throws IOException {
        int purse = random.nextInt(PURSES);
        Domain domain = homes.get(purse);
        if (random.nextBoolean()) {
            var _ = reach(domain.member()::isBetweenCutAndPublication);
        } else {
            settle(); // so that the read below is alone in its commit
        }
        domain.depose();
        // The asking domain confirms its own claim. The answer to another domain waits for a commit.
        Domain asker = random.nextBoolean() ? domain : anyDomain();
        reads.add(ask(asker, purse, new Read()));
        seen.add(RoundEvent.A_DEPOSED_OWNER_IS_ASKED);
        steps(random.nextInt(60), () -> false);
        traffic(6);
        List<CompletableFuture<?>> ofOthers = new ArrayList<>();
        for (int other = 0; other < PURSES; other++) {
            if (!homes.get(other).isDeposed()) {
                ofOthers.add(ask(homes.get(other), other, new Read()));
            }
        }
        rest();
        assertThat(ofOthers).as("reads of the other domains").allMatch(RoundRun::isAcknowledged);
        assertThat(tooLate).as("answers of a deposed owner").noneMatch(RoundRun::isAcknowledged);
        tooLate.clear();
        domain.abort();
        resumeAll();
    }

    private void resumeAll() throws IOException {
        for (Domain domain : cluster.domains) {
            if (!domain.isUp()) {
                domain.resume(random.nextInt(4) == 0 ? 1 : 0); // most on one pod, so that rounds have several
            }
        }
    }

    // Calls and steps

    private Domain anyDomain() {
        return cluster.domains.get(random.nextInt(cluster.domains.size()));
    }

    private void traffic(int calls) {
        for (int i = 0; i < calls; i++) {
            call();
            steps(random.nextInt(25), () -> false);
        }
    }

    private void aimAt(BooleanSupplier point, RoundEvent event) {
        if (reach(point)) {
            seen.add(event);
        }
    }

    private boolean reach(BooleanSupplier point) {
        traffic(4);
        for (int i = 0; i < ATTEMPTS && !point.getAsBoolean(); i++) {
            call();
            call();
            steps(random.nextInt(40), point);
        }
        return point.getAsBoolean();
    }

    private void call() {
        int purse = random.nextInt(PURSES);
        Domain asker = random.nextBoolean() ? homes.get(purse) : anyDomain();
        if (!asker.isUp()) {
            return;
        }
        if (random.nextInt(3) == 0) {
            reads.add(ask(asker, purse, new Read()));
        } else {
            long number = ++numbers;
            payments.put(number, ask(asker, purse, new Pay(number, random.nextInt(PURSES))));
        }
    }

    private <R> CompletableFuture<R> ask(Domain asker, int purse, Question<Purse, R> question) {
        CompletableFuture<R> answer;
        try {
            answer = asker.engine().ask(new KeyAddress<>(Purse.class, (long) purse), question);
        } catch (CommitException e) {
            assertThat(asker.isDeposed()).as("only a deposed owner refuses: %s", e).isTrue();
            answer = CompletableFuture.failedFuture(e);
        }
        ofEpisode.add(answer);
        if (homes.get(purse).isDeposed()) {
            tooLate.add(answer);
        }
        return answer;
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

    // Checks

    private <T> T answer(CompletableFuture<T> future) {
        rest();
        assertThat(future).isDone();
        return future.join();
    }

    private void settle() {
        rest();
        assertThat(cluster.domains).as("domains that wait for a commit in vain")
                .noneMatch(domain -> domain.member().awaitsCommit());
        assertThat(ofEpisode).as("calls without an outcome").allMatch(Future::isDone);
    }

    private void requireAllAcknowledged() {
        settle();
        assertThat(ofEpisode).as("calls that no failure has met").allMatch(RoundRun::isAcknowledged);
    }

    private static boolean isAcknowledged(Future<?> call) {
        return call.state() == Future.State.SUCCESS;
    }

    private void audit() {
        Engine system = anyDomain().engine();
        List<Statement> all = answer(system.collect(system.all(Purse.class), new Read(), Collectors.toList()));
        List<Long> debits = all.stream().flatMap(purse -> purse.debits().stream()).toList();
        List<Long> credits = all.stream().flatMap(purse -> purse.credits().stream()).toList();

        assertThat(all).extracting(Statement::name).doesNotHaveDuplicates().hasSize(PURSES);
        assertThat(credits).as("credits").doesNotHaveDuplicates().containsExactlyInAnyOrderElementsOf(debits);
        payments.forEach((number, outcome) -> {
            if (isAcknowledged(outcome)) {
                assertThat(credits.contains(number)).as("payment %d", number).isEqualTo(outcome.join());
            }
        });
        reads.stream().filter(RoundRun::isAcknowledged).map(CompletableFuture::join).forEach(read -> {
            Statement last = all.stream().filter(purse -> purse.name() == read.name()).findAny().orElseThrow();
            assertThat(Collections.indexOfSubList(last.credits(), read.credits())).as("%s", read).isZero();
            assertThat(Collections.indexOfSubList(last.debits(), read.debits())).as("%s", read).isZero();
        });
    }
}
