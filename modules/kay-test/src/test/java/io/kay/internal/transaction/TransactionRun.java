package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.AutoCloseable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.assertj.core.api.Assertions;

import io.kay.Actors;
import io.kay.Id;
import io.kay.KayException;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.extension.EventSink;
import io.kay.internal.extension.Publisher;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.internal.turn.UndoableCall;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.CrashingDomains.Domain;
import io.kay.simulation.LossyCalls;
import io.kay.simulation.Simulation;
import io.kay.transaction.Transactions;

/**
 * One seeded run of random transactions on up to three domains, through crashes, moves, freezes, upgrades, lost notes and
 * a full memory. Each root that succeeds sends what it has seen to a sink. So the sinks tell which have been committed,
 * and {@link Serial} must arrive at the same answers, rows, sends and events. A run may also have {@link Readers}.
 */
final class TransactionRun implements AutoCloseable {

    enum Seen {
        CRASH, MOVE, FREEZE, PREPARED_RESTORED, PREPARED_UPGRADED, NO_ROOM, TAKEN, REPETITION, ALARM, BROADCAST, LAMBDA,
        DIVERGENCE, GAVE_WAY, KEPT_RUN, QUERY_OUTLIVES_DOMAIN
    }

    private static final int EVENTS = 80;
    private static final int MAX_STEPS = 2_000_000;
    /** A single step may run a thousand handlers, so the bound of steps alone would end a livelock late. */
    private static final int MAX_RUNS = 100_000;
    private static final int IMMORTAL = Script.KEYS - 3;
    private static final int QUERIES_OF_EVENT = 4;
    /** So many idle cells make a pass over one partition take several turns. */
    private static final int MANY_IDLE = 32;
    private static final Script NOTHING = new Script(0, 3, Script.Mode.READ);

    private final Set<Seen> seen = EnumSet.noneOf(Seen.class);
    private final SplittableRandom random;
    private final Simulation simulation;
    private final CrashingDomains domains;
    private final LossyCalls calls;
    /** Without faults, each transaction must end while the clock stands still. */
    private final boolean calm;
    private final boolean tight;
    private final boolean[] upgraded = new boolean[3];
    private final boolean[] filled = new boolean[3];
    private final Map<String, Serial.Root> roots = new HashMap<>();
    private final Set<String> fickle = new HashSet<>();
    private final Map<CompletableFuture<?>, String> asked = new LinkedHashMap<>();
    private final List<Map.Entry<String, Cells.Once>> repeatable = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();
    private final boolean queries;
    /** How many follow each of the first cells. */
    private final int idleCells;
    private final Readers readers;
    private int queriesLeft;
    private int starting;
    private long runs;
    private int names;

    private TransactionRun(long seed, boolean queries) throws IOException {
        this.queries = queries;
        random = new SplittableRandom(seed);
        simulation = Simulation.seeded(seed);
        calm = seed % 4 == 0;
        tight = seed % 8 == 3;
        domains = new CrashingDomains(simulation, seed % 5 == 1 ? 1 : 2 + random.nextInt(2), this::application);
        calls = new LossyCalls(simulation);
        calls.hurryQueriesIn(domains);
        calls.shareProcess(queries && random.nextInt(3) == 0 ? random.nextInt(2, 4) : 0);
        calls.delayQueries(queries && random.nextInt(4) > 0 ? 0.4 : 0);
        idleCells = !queries ? 0 : random.nextInt(3) == 0 ? MANY_IDLE * domains.all().size() : 1;
        readers = new Readers(() -> runs, idleKeys().count());
        domains.all().forEach(domain -> calls.connect(domain.engine()));
        simulation.faults().delay(0.1).reorder(0.1);
    }

    static Set<Seen> run(long seed) throws IOException {
        return run(seed, false);
    }

    /** Queries shift all that follows, and make the run longer. So the other faults are sought without them. */
    static Set<Seen> runWithQueries(long seed) throws IOException {
        return run(seed, true);
    }

    private static Set<Seen> run(long seed, boolean queries) throws IOException {
        try (TransactionRun run = new TransactionRun(seed, queries)) {
            run.begin();
            for (int i = 0; i < EVENTS; i++) {
                run.act();
            }
            run.settle();
            run.audit();
            return run.seen;
        }
    }

    private void application(ActorSystemBuilder builder) {
        Cells.Witness witness = new Cells.Witness() {
            @Override
            public Script runs(String root, String key, Script.Way way, Script script) {
                return witness(root, key, way, script);
            }

            @Override
            public void returns(String root, World world) {
                ((UndoableCall) Faults.field(Faults.field(world, "world"), "call")).whileHeld(() -> {},
                        () -> resumed(roots.get(root)));
            }
        };
        builder.actorType(ActorTypeDefinitions.of(Cells.at(upgraded[starting], "").type()), new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> parameter) {
                return parameter.cast(witness);
            }
        });
        builder.launcher().events(new EventSink() {
            @Override
            public Set<Class<?>> publishers() {
                return Set.of();
            }

            @Override
            public void accept(Object event, Publisher from) {
                Cells.note(from.world(), ((Cells.Sink.Add) event).text());
            }
        });
        builder.actorType(Cells.Child.class)
                .actorType(Cells.Sink.class)
                .actorType(Cells.Ballast.class)
                .failurePolicy(FailurePolicy.UNDO);
        if (tight && !filled[starting]) { // a start refuses state that has grown into the reserve
            builder.memoryLimit(16 << 20).blockBytes(4 << 10);
        }
    }

    private Script witness(String name, String key, Script.Way way, Script given) {
        Serial.Root before = roots.get(name);
        Script script = before == null || name.startsWith("alarm") ? given : before.script();
        if (before != null && fickle.remove(name)) {
            seen.add(Seen.DIVERGENCE);
            script = new Script(~script.seed(), 0, script.mode());
        }
        runs++;
        roots.put(name, new Serial.Root(name, key, way, script, before == null ? runs : before.lastRun(), runs));
        return script;
    }

    /** A run that was kept for its unique values is put back, which counts as a run in the serial order. */
    private void resumed(Serial.Root root) {
        seen.add(Seen.KEPT_RUN);
        roots.put(root.name(),
                new Serial.Root(root.name(), root.key(), root.way(), root.script(), root.lastRun(), ++runs));
    }

    private void begin() {
        Engine system = domains.all().getFirst().engine();
        var _ = system.findOrSpawn(new Cells.Sink.Open(0));
        for (int key = 0; key < Script.KEYS - 1; key++) {
            var _ = system.trySpawn(new Cells.Open1("k" + key, "first " + key, NOTHING));
            idleKeys(key).forEach(idle -> {
                var _ = system.trySpawn(new Cells.Open1(idle, Cells.CALLED, NOTHING));
            });
        }
        domains.all()
                .forEach(domain -> UniqueRule.of(ActorTypeDefinitions.of(Cells.Cell1.class))
                        .forEach(domain.engine().domainTransactions().getFirst().rules()::isInForce));
        pass(Duration.ofMillis(1));
        if (!calm && !random.nextBoolean()) {
            readers.trouble();
            calls.lose(0.02);
        }
    }

    private Stream<String> idleKeys() {
        return IntStream.range(0, Script.KEYS - 1).boxed().flatMap(this::idleKeys);
    }

    private Stream<String> idleKeys(int after) {
        return IntStream.range(0, idleCells).mapToObj(number -> Cells.IDLE + after + " " + number);
    }

    private void act() {
        int number = random.nextInt(domains.all().size());
        Domain domain = domains.all().get(number);
        int choice = random.nextInt(calm ? 26 : 0, 100);
        queriesLeft = queries ? QUERIES_OF_EVENT : 0;
        if (queries && random.nextInt(8) == 0) {
            var _ = calls.deliverQueries();
        }
        if (!domain.isUp()) {
            resume(number);
        } else if (choice < 9) {
            crash(number, choice % 3);
        } else if (choice < 11) {
            seen.add(Seen.MOVE);
            readers.domainEnds();
            domain.stop();
            disconnect(number);
        } else if (choice < 12) {
            seen.add(Seen.FREEZE);
            readers.trouble();
            simulation.network().freeze(number);
            pass(Duration.ofMillis(random.nextInt(7000)));
            simulation.network().thaw(number);
        } else if (choice < 15 && tight && !filled[number]) {
            filled[number] = true;
            readers.trouble();
            fill(domain.engine());
        } else if (choice < 16) {
            var _ = domain.engine().snapshot();
        } else if (choice < 26) {
            calls.deliverLate();
            pass(Duration.ofMillis(random.nextInt(2500)));
        } else if (choice < 32 && calm) {
            IntStream.range(0, Script.KEYS)
                    .forEach(key -> ask(number, key, new Script(random.nextLong(), 0, Script.Mode.ANY)));
        } else if (choice >= 70 && queries && random.nextBoolean()) { // these always commit
            IntStream.range(0, 3)
                    .forEach(_ -> ask(number, random.nextInt(Script.KEYS),
                            new Script(random.nextLong(), 0, Script.Mode.QUIET)));
        } else {
            try {
                request(domain.engine(), upgraded[number], "r" + names++);
            } catch (KayException | OutOfMemoryError notSent) {
                assertThat(calm).as("%s", notSent).isFalse();
            }
        }
        var _ = run(random.nextInt(random.nextBoolean() ? 20 : 200));
    }

    /** Crashes at any moment, after others have seen state that it loses, or so briefly that their transactions go on. */
    private void crash(int number, int kind) {
        Domain domain = domains.all().get(number);
        if (kind > 0) {
            resumeAll();
            pass(Duration.ofSeconds(2));
        }
        if (kind == 1) {
            domain.stallCommits();
            IntStream.range(0, Script.KEYS)
                    .forEach(key -> ask(number, key, new Script(random.nextLong(), 3, Script.Mode.QUIET)));
        }
        for (int i = 0; kind > 0 && i < 6; i++) {
            var _ = run(kind == 1 ? MAX_STEPS : 0);
            ask((number + 1) % domains.all().size(), random.nextInt(Script.KEYS),
                    new Script(random.nextLong(), 0, kind == 1 && i < 2 ? Script.Mode.READ : Script.Mode.ANY));
        }
        var _ = run(kind == 0 ? 0 : random.nextInt(400));
        seen.add(Seen.CRASH);
        readers.domainEnds();
        disconnect(number);
        domain.crash();
        if (kind == 2) {
            resume(number);
        }
    }

    private void disconnect(int number) {
        calls.disconnect(number);
        if (queries) { // unlike a note, a query waits for its response
            calls.failOwed(number);
        }
    }

    private void query(Reading reading, int number) {
        Domain domain = domains.all().get(number);
        if (domain.isUp()) {
            Set<String> answered = asked.entrySet()
                    .stream()
                    .filter(ask -> ask.getKey().state() == Future.State.SUCCESS)
                    .map(Map.Entry::getValue)
                    .collect(Collectors.toSet());
            readers.ask(reading, number, Query.from(domain.engine().actors(Cells.at(upgraded[number], "").type())),
                    answered);
        }
    }

    private void ask(int domain, int key, Script script) {
        String name = "r" + names++;
        asked.put(domains.all().get(domain).engine().ask(Cells.at(upgraded[domain], "k" + key), step(name, script)),
                name);
    }

    private void resumeAll() {
        IntStream.range(0, domains.all().size())
                .filter(number -> !domains.all().get(number).isUp())
                .forEach(this::resume);
    }

    private void fill(Engine system) {
        for (int bytes = 4 << 20; bytes > 1000; bytes = bytes * 2 / 3) {
            var _ = system.trySpawn(new Cells.Ballast.Load(bytes));
            var _ = system.trySpawn(new Cells.Ballast.Load(bytes));
        }
    }

    private void resume(int number) {
        boolean upgrades = !upgraded[number] && random.nextInt(3) == 0;
        upgraded[number] |= upgrades;
        starting = number;
        Domain domain = domains.all().get(number);
        domain.resume(random.nextInt(domains.all().size()));
        calls.connect(domain.engine());
        if (domain.partitions()
                .all()
                .stream()
                .flatMap(partition -> partition.turn().transactions().image().values().stream())
                .anyMatch(entry -> entry[0] == StoredEntries.PREPARED)) {
            seen.add(upgrades ? Seen.PREPARED_UPGRADED : Seen.PREPARED_RESTORED);
        }
    }

    private void request(Engine system, boolean version, String name) {
        Script script = new Script(random.nextLong(), 0, random.nextInt(5) == 0 ? Script.Mode.READ : Script.Mode.ANY);
        Script quiet = new Script(script.seed(), 0, Script.Mode.QUIET);
        String immortal = "k" + random.nextInt(IMMORTAL);
        String mortal = "k" + random.nextInt(IMMORTAL, Script.KEYS);
        int choice = random.nextInt(100);
        if (choice < 35) {
            if (choice < 8) {
                fickle.add(name);
            }
            asked.put(system.ask(Cells.at(version, random.nextBoolean() ? mortal : immortal), step(name, script)),
                    name);
        } else if (choice < 60) {
            if (choice < 53 || repeatable.isEmpty()) {
                repeatable.add(Map.entry(immortal, new Cells.Once(name, name, script)));
            } else {
                seen.add(Seen.REPETITION);
            }
            Map.Entry<String, Cells.Once> once =
                    repeatable.get(choice < 53 ? repeatable.size() - 1 : random.nextInt(repeatable.size()));
            asked.put(system.ask(Cells.at(version, once.getKey()), once.getValue()), once.getValue().root());
        } else if (choice < 70) {
            asked.put(system.trySpawn(Cells.open(version, mortal, name, script)), name);
        } else if (choice < 75) {
            asked.put(system.ask(Cells.at(version, mortal), new Cells.End(name, script)), name);
        } else if (choice < 88) {
            system.send(Cells.at(version, immortal), step(name, quiet));
            acknowledged.add(name);
        } else if (choice < 90) {
            seen.add(Seen.BROADCAST);
            system.send(system.all(Cells.Playing.class), new Cells.Everybody(name, quiet));
            IntStream.range(0, IMMORTAL).forEach(key -> acknowledged.add(name + " k" + key));
        } else if (choice < 96) {
            asked.put(CompletableFuture.supplyAsync(() -> lambda(system.transactions(), version, name, script),
                    Runnable::run), name);
        }
    }

    private static Cells.Step step(String root, Script script) {
        return new Cells.Step(root, script, new UUID(0, 0), Instant.EPOCH);
    }

    private String lambda(Transactions transactions, boolean version, String name, Script script) {
        Supplier<String> body = () -> {
            try {
                String outcome = script.playCalls(
                        (way, key, inner) -> Cells.call((io.kay.internal.dispatch.plain.CallMaker) transactions,
                                version, way, key, step(Cells.CALLED, inner)));
                if (script.mode() != Script.Mode.READ) {
                    var _ = transactions.call(Cells.at(version, "k0"), new Cells.Emit(name + "=" + outcome));
                }
                return outcome;
            } finally {
                var _ = witness(name, Serial.LAMBDA, Script.Way.STEP, script);
            }
        };
        String outcome = script.mode() == Script.Mode.READ ? transactions.read(body) : transactions.get(body);
        seen.add(Seen.LAMBDA);
        return outcome;
    }

    private boolean run(int steps) {
        for (int i = 0; i < steps; i++) {
            if (queriesLeft > 0 && random.nextInt(25) == 0) {
                queriesLeft--;
                query(Reading.values()[random.nextInt(Reading.values().length)], random.nextInt(domains.all().size()));
            }
            if (!simulation.step()) {
                return true;
            }
            if (runs > MAX_RUNS) {
                throw new AssertionError("Transactions begin again without end");
            }
        }
        return false;
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            assertThat(run(MAX_STEPS)).as("the domains come to rest").isTrue();
        } while (calls.deliverQueries() || simulation.moveToTimer(end));
    }

    private Stream<Engine> engines() {
        return domains.all().stream().map(Domain::engine);
    }

    private void settle() {
        if (calm) {
            do { // messages may wait for a query whose calls are delayed, but nothing may wait for a timeout
                var _ = run(MAX_STEPS);
            } while (calls.deliverQueries());
            requireEnded();
        }
        queriesLeft = 0;
        calls.lose(0);
        calls.deliverLate();
        resumeAll();
        pass(Duration.ofSeconds(1));
        engines().forEach(system -> system.send(system.here(Cells.Ballast.class), new Cells.Ballast.Drop()));
        pass(Duration.ofSeconds(80));
        // A retry would hide that a message has missed its newborn recipient.
        var _ = await(domains.all()
                .getFirst()
                .engine()
                .parked()
                .retry(parked -> !(parked.messageClass().endsWith("Poke")
                        && parked.causeClass().equals(NoSuchInstanceException.class.getName()))));
        pass(Duration.ofSeconds(10));
        if (queries) {
            endQueries();
        }
        requireEnded();
    }

    /** Each kind must succeed once more. Then the idle cells die, as the serial replay does not know them. */
    private void endQueries() {
        readers.troubleIsOver();
        calls.delayQueries(0);
        Stream.of(Reading.values()).forEach(reading -> query(reading, random.nextInt(domains.all().size())));
        pass(Duration.ofSeconds(1));
        readers.requireEnded();
        Engine system = domains.all().getFirst().engine();
        idleKeys().forEach(key -> {
            var _ = system.ask(Cells.at(upgraded[0], key), new Cells.End(Cells.CALLED, NOTHING));
        });
        pass(Duration.ofSeconds(1));
    }

    private void requireEnded() {
        assertThat(engines().flatMap(system -> system.panics().stream())).isEmpty();
        assertThat(asked.keySet()).as("each asker is answered").allMatch(CompletableFuture::isDone);
        assertThat(domains.all().stream().flatMap(domain -> domain.partitions().all().stream()))
                .as("nothing stays locked or undecided")
                .allMatch(partition -> partition.turn().transactions().isIdle());
        assertThat(engines().flatMap(system -> system.domainTransactions().getFirst().promised.keySet().stream()))
                .isEmpty();
    }

    private void audit() {
        Engine system = domains.all().getFirst().engine();
        Map<Serial.Root, String> outcomes = new HashMap<>();
        Map<String, Integer> effects = new HashMap<>();
        for (String text : await(system.collect(system.all(Cells.Sink.class), new Cells.Sink.Read(),
                Collectors.flatMapping(List::stream, Collectors.toList())))) {
            String[] parts = text.split("=", 2);
            if (parts.length == 1) {
                effects.merge(text, 1, Integer::sum);
            } else {
                assertThat(outcomes.put(roots.get(parts[0]), parts[1])).as("%s takes effect once", parts[0]).isNull();
            }
        }
        assertThat(outcomes.keySet().stream().map(Serial.Root::name)).as("acknowledged messages")
                .containsAll(acknowledged);
        asked.forEach((answer, name) -> addAnswer(answer, name, outcomes));
        Set<String> rows = await(system.collect(system.all(Cells.Playing.class), new Cells.Show(), Collectors.toSet()));
        Serial.End end = Serial.replay(outcomes,
                one -> shown(one.state()).equals(rows) && readers.wrongResult(one.history()).isEmpty());
        Serial.State expected = end.state();
        readers.wrongResult(end.history()).ifPresent(Assertions::fail);
        assertThat(rows).as("rows").isEqualTo(shown(expected));
        assertThat(effects).as("sends and events").containsExactlyInAnyOrderEntriesOf(expected.effects());
        assertThat(engines().mapToLong(each -> each.actors(Claim.class).countHere()).sum()).as("claims")
                .isEqualTo(expected.claims().size());
        auditLookups(system.actors(Cells.at(upgraded[0], "").type()), expected);
        note(Seen.QUERY_OUTLIVES_DOMAIN, readers.hasOutlivedADomain());
        note(Seen.TAKEN, outcomes.values().stream().anyMatch(outcome -> outcome.contains("is taken")));
        note(Seen.ALARM, outcomes.keySet().stream().anyMatch(root -> root.name().startsWith("alarm")));
        note(Seen.GAVE_WAY, calm && system.domainTransactions().getFirst().restarted() > 0);
    }

    private void note(Seen what, boolean happened) {
        if (happened) {
            seen.add(what);
        }
    }

    private void addAnswer(CompletableFuture<?> answer, String name, Map<Serial.Root, String> outcomes) {
        Serial.Root root = roots.get(name);
        Throwable failure = answer.isCompletedExceptionally() ? answer.exceptionNow() : null;
        if (failure instanceof RefusedException) {
            assertThat(outcomes.computeIfAbsent(root, _ -> "refused " + failure.getMessage())).as(name)
                    .isEqualTo("refused " + failure.getMessage());
        } else if (failure == null && root.key().equals(Serial.LAMBDA) && root.script().mode() == Script.Mode.READ) {
            outcomes.put(root, (String) answer.resultNow());
        } else if (failure == null) {
            assertThat(outcomes.get(root)).as("the committed outcome of %s", name)
                    .isNotNull()
                    .matches(committed -> answer.resultNow() instanceof Id || committed.equals(answer.resultNow()));
        } else if (calm || !failure.toString().contains("time does not pass")) { // such a lambda has abandoned its transaction
            note(Seen.NO_ROOM, failure.toString().contains("No room"));
            assertThat(failure).isInstanceOf(KayException.class);
            if (!((KayException) failure).mayTakeEffect() && Collections.frequency(asked.values(), name) == 1) {
                assertThat(outcomes.get(root)).as("%s has no effect after %s", name, failure).isNull();
            }
            if (calm) {
                assertThat(failure.toString()).as("a failure without faults")
                        .containsAnyOf("Script$Bug", "NoSuchInstanceException", "KeyTakenException");
            }
        }
    }

    private static Set<String> shown(Serial.State state) {
        Set<String> rows = new HashSet<>();
        state.rows()
                .forEach((key, row) -> rows.add(Serial.Row.show(key, row.value(), row.name(), row.mail(), row.log())));
        return rows;
    }

    private <A> void auditLookups(Actors<A> cells, Serial.State expected) {
        for (Serial.Row row : expected.rows().values()) {
            assertThat(await(Query.from(cells).where(Condition.of("value", Operator.IN, row.value())).count()))
                    .as("by the index")
                    .isEqualTo(expected.rows().values().stream().filter(other -> other.value() == row.value()).count());
        }
        assertThat(await(
                Query.from(cells).select(List.of("value")).orderBy(new Ordering<>("value", false)).limit(3).list()))
                .as("by the order of the index")
                .map(row -> row.get("value"))
                .isEqualTo(expected.rows().values().stream().map(Serial.Row::value).sorted().limit(3).toList());
        expected.rows()
                .values()
                .stream()
                .flatMap(row -> row.log().stream())
                .distinct()
                .limit(20)
                .forEach(entry -> assertThat(
                        await(Query.from(cells).where(Condition.of("log", Operator.CONTAINS, entry)).count()))
                        .as("by the index of a list")
                        .isEqualTo(expected.rows().values().stream().filter(row -> row.log().contains(entry)).count()));
        for (String name : Script.VALUES.subList(1, Script.VALUES.size())) {
            assertThat(await(Query.from(cells).where(Condition.of("name", Operator.IN, name)).count()))
                    .as("by the claim")
                    .isEqualTo(
                            expected.rows().values().stream().filter(row -> row.name().equalsIgnoreCase(name)).count());
        }
    }

    private <T> T await(CompletableFuture<T> future) {
        assertThat(run(MAX_STEPS) && future.isDone()).as("an answer comes").isTrue();
        return future.join();
    }

    @Override
    public void close() throws IOException {
        domains.close();
    }
}
