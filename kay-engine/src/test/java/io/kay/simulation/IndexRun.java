package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

import io.kay.AskTimeoutException;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.ResumeAction;
import io.kay.Spawning;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.AllocationProbe;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.query.Query;
import io.kay.query.Row;
import io.kay.simulation.Builds.Build;
import io.kay.simulation.IndexOracle.Race;
import io.kay.simulation.IndexOracle.Tally;
import io.kay.simulation.Specimen.Deed;
import io.kay.simulation.Specimen.Ending;

/**
 * One seeded program on {@link Specimen}s. In each round, queries race with births, writes, failures, deaths and
 * restarts. When all has come to rest, the {@link IndexOracle} checks their results, and compares further queries.
 */
final class IndexRun {

    private static final int ROUNDS = 6;
    /** More than a page of a cursor, and more than the rows that share a group of columns. */
    private static final int CROWD = 2500;
    private static final int ALL_FIELDS = -1;

    enum Storage {
        NONE, SNAPSHOTS, COMMITS
    }

    /** What a seed does besides its program. The divisors are coprime, so a few seeds in a row meet each choice. */
    record Plan(Storage storage, boolean threads, int domains, boolean keyed, boolean undoes, boolean starves) {

        static Plan of(long seed) {
            Storage storage =
                    List.of(Storage.NONE, Storage.COMMITS, Storage.SNAPSHOTS, Storage.SNAPSHOTS, Storage.COMMITS)
                            .get(Math.floorMod(seed, 5));
            boolean threads = Math.floorMod(seed, 7) % 4 == 2;
            return new Plan(storage, threads,
                    threads ? 1 : 1 + Math.floorMod(seed, 11) % 3,
                    Math.floorMod(seed, 2) == 1, Math.floorMod(seed, 3) == 1,
                    Math.floorMod(seed, 13) % 4 == 3);
        }
    }

    private final Plan plan;
    private final Tally tally;
    private final SplittableRandom random;
    private final List<Build> builds;
    private final int partitions;
    private final int chunkBytes;
    private final boolean keepsOrder;
    private final PanicScope scope;
    /** The most births at once. */
    private final int litter;
    private final Deployment deployment;
    private final IndexOracle oracle;
    private int build;
    private long births;
    private long deeds;
    /** Volatile: workers read it when they allocate. */
    private volatile boolean starving;

    // Of the round under way
    private List<Row<Object>> living = List.of();
    private final List<Race> races = new ArrayList<>();
    private final List<CompletableFuture<?>> resolutions = new ArrayList<>();
    private boolean interrupted;
    /** Whether the instances are those of the round's start, changed by nothing but their deeds. */
    private boolean continuous;

    private IndexRun(long seed, Path directory, Tally tally) throws IOException {
        plan = Plan.of(seed);
        this.tally = tally;
        random = new SplittableRandom(seed);
        builds = plan.keyed ? Builds.KEYED : Builds.PLAIN;
        build = plan.storage == Storage.NONE ? random.nextInt(builds.size()) : 0;
        partitions = 1 << random.nextInt(3);
        chunkBytes = random.nextBoolean() ? 4096 : 1 << 20;
        keepsOrder = plan.undoes && random.nextInt(3) == 0;
        // With threads, an alarm could pause the type in the middle of a comparison.
        scope = !plan.threads && random.nextInt(4) == 0 ? PanicScope.TYPE : PanicScope.INSTANCE;
        litter = random.nextInt(40) == 0 ? CROWD : random.nextInt(3) == 0 ? 200 : 30;
        deployment = plan.threads
                ? new Deployment.Single(null, directory, this::application)
                : new Deployment.Cluster(seed, directory, plan.domains, this::application);
        oracle = new IndexOracle(random.split(), deployment, tally);
    }

    /** Throws an {@link AssertionError} if the seed shows a fault. */
    static void run(long seed, Path directory) throws IOException {
        run(seed, directory, new Tally());
    }

    static void run(long seed, Path directory, Tally tally) throws IOException {
        PrintStream log = System.err;
        // Handlers throw on purpose. Their loggers must stay on, as other tests read their lines.
        System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        try {
            Specimen.THROWN.clear();
            IndexRun run = new IndexRun(seed, directory, tally);
            try (Deployment _ = run.deployment) {
                run.run();
            }
        } finally {
            System.setErr(log);
        }
    }

    private ActorSystemBuilder application(ActorSystemBuilder builder) {
        if (plan.storage == Storage.NONE) {
            builder.snapshots(null);
        }
        return AllocationProbe.observing(builder, _ -> refuseIfStarving())
                .commits(plan.storage == Storage.COMMITS)
                .actorType(build().type())
                .partitions(partitions)
                .chunkBytes(chunkBytes)
                .inboxLimit(1 << 22)
                .failurePolicy(plan.undoes ? FailurePolicy.UNDO : FailurePolicy.PANIC)
                .keepOrder("Specimen", keepsOrder)
                .panicScope(scope)
                .deadLetters(_ -> {});
    }

    private void refuseIfStarving() {
        if (starving && StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().endsWith(".FieldIndex")))) {
            tally.refusedAllocations.incrementAndGet();
            throw new OutOfMemoryError("No room for an index, on purpose");
        }
    }

    private Build build() {
        return builds.get(build);
    }

    private void run() throws IOException {
        for (int round = 0; round < (litter == CROWD ? ROUNDS / 2 : ROUNDS); round++) {
            starving = plan.starves && random.nextInt(3) == 0;
            interrupted = false;
            continuous = true;
            if (living.size() < litter / 2) {
                deployment.systems().forEach(system -> breed(system, litter / plan.domains));
            }
            for (int left = 1 + random.nextInt(16); left > 0; left--) {
                act();
                deployment.steps(random.nextInt(random.nextInt(4) == 0 ? 100 : 10));
            }
            endRound();
        }
        if (!plan.threads) {
            dieOut();
        }
    }

    private void act() throws IOException {
        if (deployment.systems().isEmpty() || random.nextInt(3) == 0) {
            deployment.resume();
        }
        Engine system = anySystem();
        switch (random.nextInt(24)) {
            case 0, 1, 2, 3 -> races.add(oracle.begin(all(system), Search.random(random, build(), living)));
            case 4 -> raceWithSwaps(system);
            case 5 -> breed(system, random.nextInt(random.nextInt(3) == 0 && living.size() < litter ? litter : 5));
            case 6, 7 -> bearOne(system);
            case 8, 9, 10 -> system.send(system.all(Specimen.class), anyMessage(true));
            case 11 -> collect(system);
            case 12 -> system.send(system.all(Specimen.class), new Specimen.Write(
                    new Deed(++deeds, random.nextInt(), anyPick(), 1, Ending.DIES, 1 + random.nextInt(8))));
            case 13, 14 -> resolveSome(system);
            case 15 -> deployment.pass(Duration.ofMillis(random.nextInt(random.nextInt(3) == 0 ? 30_000 : 50)));
            case 16 -> snapshot(system);
            case 17 -> interrupt(system);
            default -> address(system);
        }
    }

    private Engine anySystem() {
        return Search.any(random, deployment.systems());
    }

    @SuppressWarnings("unchecked") // conditions name their fields, so one class serves for all builds
    private Query<Object> all(Engine system) {
        return (Query<Object>) (Query<?>) Query.from(system.actors(build().type()));
    }

    private int anyPick() {
        return random.nextBoolean() ? Palette.OF_FEW + random.nextInt(2) : random.nextInt(Palette.OF_FEW);
    }

    /** Only a few of many recipients fail, as a hundred paused instances would pause their type. */
    private Deed anyDeed(boolean forAll) {
        int fields = switch (random.nextInt(3)) {
            case 0 -> 1 << random.nextInt(Palette.values().length);
            case 1 -> random.nextInt();
            default -> ALL_FIELDS;
        };
        Ending ending = random.nextBoolean() ? Ending.RETURNS : Search.any(random, List.of(Ending.values()));
        return new Deed(++deeds, fields, anyPick(), forAll ? 1 << random.nextInt(5) : 1, ending,
                forAll ? (int) (births / 3) | 1 : 1);
    }

    private Message<Specimen> anyMessage(boolean forAll) {
        int pick = random.nextInt(Palette.OF_FEW);
        return switch (random.nextInt(10)) {
            case 0 -> new Specimen.Urge(anyDeed(forAll));
            case 1, 2 -> new Specimen.Wind(anyDeed(forAll), random.nextInt(30));
            case 3 -> new Specimen.Renumber(pick, (Long) Palette.WHOLE.value(pick, 0));
            case 4 -> new Specimen.Rewrite();
            case 5 -> new Specimen.Visit();
            default -> new Specimen.Write(anyDeed(forAll));
        };
    }

    private void breed(Engine system, int count) {
        int pick = anyPick();
        system.together(() -> {
            for (int i = 0; i < count; i++) {
                bear(system, ++births,
                        new Deed(++deeds, ALL_FIELDS, i % 4 == 0 ? anyPick() : pick, 1, Ending.RETURNS, 1));
            }
        });
    }

    /** It may write nothing, fail, or name a key that is taken or was so. */
    private void bearOne(Engine system) {
        Deed deed = anyDeed(false);
        Ending drawn = random.nextBoolean() ? Ending.THROWS_ONCE : deed.ending();
        // A birth that a clock retries, followed by a death, could pass between two listings that are equal.
        Ending ending = plan.threads && drawn == Ending.THROWS_ONCE ? Ending.THROWS : drawn;
        bear(system, plan.keyed && random.nextBoolean() ? random.nextLong(births + 1) : ++births,
                new Deed(deed.number(), random.nextInt(3) == 0 ? 0 : deed.fields(), deed.pick(), 1, ending, 1));
    }

    @SuppressWarnings("unchecked") // each build has the trait
    private void bear(Engine system, long serial, Deed deed) {
        Object birth = build().birth().apply(serial, deed);
        if (plan.keyed && random.nextBoolean()) {
            system.send((KeyedSpawning<Specimen>) birth, new Specimen.Visit());
        } else if (plan.keyed) {
            var _ = system.findOrSpawn((KeyedSpawning<?>) birth);
        } else if (random.nextBoolean()) {
            var _ = system.spawn((Spawning<?>) birth);
        } else {
            var _ = system.trySpawn((Spawning<?>) birth);
        }
    }

    private void collect(Engine system) {
        var _ = system.collect(system.all(Specimen.class),
                random.nextInt(4) == 0 ? new Specimen.Look() : new Specimen.Ask(anyDeed(true)), Collectors.counting());
    }

    /** Prefers paused instances, and sends some messages to many, as these are handled in batches. */
    private void address(Engine system) {
        List<Id<?>> paused = system.panics().stream().<Id<?>>map(Panic::id).toList();
        List<Id<?>> known = !paused.isEmpty() && random.nextInt(3) == 0 ? paused
                : living.stream().<Id<?>>map(Row::id).toList();
        if (known.isEmpty()) {
            return;
        }
        Id<Specimen> recipient = new Id<>(Search.any(random, known).bits());
        switch (random.nextInt(6)) {
            case 0 -> {
                var _ = system.ask(recipient, new Specimen.Ask(anyDeed(false)));
            }
            case 1 -> { // its request table becomes a tombstone
                var _ = system.ask(recipient, new Specimen.Request("r" + deeds, anyDeed(false)));
                system.send(recipient, new Specimen.Write(new Deed(++deeds, 0, 0, 1, Ending.DIES, 2)));
            }
            case 2 -> {
                Message<Specimen> message = anyMessage(true);
                system.sendAll(known.subList(random.nextInt(known.size()), known.size()),
                        id -> new Id<Specimen>(id.bits()), _ -> message);
            }
            case 3 -> system.send(recipient, new Specimen.Urge(anyDeed(false)));
            default -> system.send(recipient, anyMessage(false));
        }
    }

    /** Instances change between the values that a query asks for, and so move in the index while it is read. */
    private void raceWithSwaps(Engine system) {
        Palette field = Search.any(random, build().fields());
        List<Integer> picks = List.of(random.nextInt(Palette.OF_FEW), random.nextInt(Palette.OF_FEW));
        List<Object> values = new ArrayList<>(picks.stream().map(pick -> field.value(pick, 0)).toList());
        living.stream().map(row -> Search.value(row, field)).distinct().limit(20).forEach(values::add);
        races.add(oracle.begin(all(system), Search.in(build(), field, values)));
        for (int swaps = 0; swaps < 4; swaps++) {
            deployment.steps(random.nextInt(8));
            system.send(system.all(Specimen.class), new Specimen.Write(new Deed(++deeds, 1 << field.ordinal(),
                    Search.any(random, picks), 1 + random.nextInt(6), Ending.RETURNS, 1)));
        }
    }

    private void resolveSome(Engine system) {
        system.panics().stream().filter(_ -> random.nextBoolean()).forEach(panic -> resolve(system, panic));
        if (plan.undoes) {
            var _ = random.nextBoolean() ? system.parked().retry(_ -> true) : system.parked().drop(_ -> true);
        }
    }

    private void resolve(Engine system, Panic panic) {
        resolutions.add(switch (random.nextInt(6)) {
            case 0 -> system.resume(panic.number(), ResumeAction.SKIP_MESSAGE);
            case 1 -> system.resume(panic.number(), ResumeAction.KILL_INSTANCE);
            case 2, 3 -> system.resume(panic.number(), ResumeAction.RETRY_MESSAGE);
            default -> system.rollBackAndDrop(panic.number());
        });
    }

    private void snapshot(Engine system) {
        if (plan.storage != Storage.NONE) {
            var _ = system.snapshot();
        }
    }

    /** A crash, a stop as for a move, or an upgrade. */
    private void interrupt(Engine system) throws IOException {
        if (plan.storage == Storage.NONE) {
            return;
        }
        boolean upgrades = build + 1 < builds.size() && random.nextBoolean();
        // A domain of a cluster must not forget what it has told others.
        boolean crash = random.nextBoolean() && (plan.domains == 1 || plan.storage == Storage.COMMITS);
        for (Engine ended : upgrades ? deployment.systems() : List.of(system)) {
            deployment.end(ended, crash);
        }
        tally.restarts++;
        interrupted = true;
        continuous &= !upgrades && (!crash || plan.storage == Storage.COMMITS);
        resolutions.clear();
        if (upgrades) {
            tally.upgrades++;
            build++;
            deployment.resume();
            living = List.of(); // their fields are those of the old build
        }
    }

    private void endRound() throws IOException {
        deployment.resume();
        settle();
        List<Row<Object>> before = living;
        living = oracle.list(all(anySystem()), build());
        for (Race race : races) {
            if (race.rows().state() == Future.State.SUCCESS) {
                oracle.checkFound(race);
                if (continuous) {
                    oracle.checkNoneIsMissed(race, before, living);
                }
            } else if (!interrupted) {
                assertThat(race.rows()).as("%s", race.search()).isDone();
                assertThat(race.rows().exceptionNow()).isInstanceOfAny(PanickedException.class,
                        InspectionException.class, AskTimeoutException.class); // the clock may have jumped
            }
        }
        races.clear();
        oracle.compareAtRest(all(anySystem()), build(), living);
        if (deployment.systems().stream().anyMatch(Engine::isPanicked) && random.nextBoolean()) {
            inspect();
            // The index has what the failed handlers have written, and no later write hides a rollback.
            deployment.systems().forEach(system -> system.panics().forEach(panic -> resolve(system, panic)));
            settle();
            living = oracle.list(all(anySystem()), build());
            oracle.compareAtRest(all(anySystem()), build(), living);
        }
    }

    /** An index returns its memory when the instances have gone. */
    private void dieOut() {
        Engine first = anySystem();
        first.send(first.all(Specimen.class), new Specimen.Urge(new Deed(++deeds, 0, 0, 1, Ending.DIES, 1)));
        settle();
        for (Engine system : deployment.systems()) {
            if (deployment.answer(all(system).in(Id.HERE).count()) == 0 && !system.isPanicked()) {
                assertThat(system.inspector().indexes("Specimen")).as("the indexes without instances")
                        .isNotEmpty()
                        .allMatch(index -> index.bytes() == 0);
            }
        }
    }

    /** Waits for the racing queries, and resolves the panics that would fail all further ones. */
    private void settle() {
        for (int attempt = 0; true; attempt++) {
            assertThat(attempt).as("rounds of resolving panics").isLessThan(500);
            deployment.rest();
            resolutions.forEach(deployment::awaitEnd);
            resolutions.clear();
            if (!interrupted || !plan.threads) {
                races.forEach(race -> deployment.awaitEnd(race.rows()));
            }
            deployment.rest();
            List<Engine> stuck = deployment.systems().stream().filter(IndexRun::mustResolve).toList();
            if (stuck.isEmpty()) {
                return;
            }
            if (!plan.threads && random.nextInt(4) == 0) { // else it could overtake a retry
                inspect();
            }
            stuck.forEach(system -> system.panics().forEach(panic -> resolve(system, panic)));
        }
    }

    private static boolean mustResolve(Engine system) {
        List<Panic> open = system.panics();
        return open.size() > 20 || open.stream().anyMatch(panic -> panic.scope() != PanicScope.INSTANCE);
    }

    /** An inspection reads paused instances as their handlers have left them, so the index needs both values. */
    private void inspect() {
        Query<Object> all = all(anySystem()).inspecting();
        oracle.compareAtRest(all, build(), oracle.list(all, build()));
    }
}
