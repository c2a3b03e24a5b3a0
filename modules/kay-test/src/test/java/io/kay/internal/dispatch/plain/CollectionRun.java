package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.CrashingDomains.Domain;
import io.kay.simulation.Simulation;

/**
 * One seeded run in which the collections of a few {@link Hoard}s on two domains grow and shrink, through refusals,
 * transactions, deaths, crashes, an upgrade and a full memory. Answers, contents and queries must be those of ordinary
 * objects, and what was removed must leave the files.
 */
final class CollectionRun implements AutoCloseable {

    private static final int KEYS = 4;
    private static final int STEPS = 40;
    private static final int MAX_STEPS = 1_000_000;

    /** The paths by which queries reach the elements of some fields. */
    private static final Map<Integer, String> PATHS = Map.of(4, "linesByName", 5, "numbers", 6, "texts", 7, "names",
            8, "votes", 9, "tokens", 10, "readings", 12, "textsByNumber");

    @ActorType
    public static class Ballast {
        @Key private long key;
        private byte[] bytes = new byte[0];

        public void load(int size) { bytes = new byte[size]; }

        public Fate drop() { return Fate.DIE; }
    }

    private final SplittableRandom random;
    private final Simulation simulation;
    private final CrashingDomains domains;
    private final RecordedParts parts = new RecordedParts();
    private final List<Hoard> models = new ArrayList<>();

    /** A run keeps to a few fields, so that each has a long life. Five seeds in a row have all. */
    private final int[] fields;

    private Class<? extends Hoard> type = Hoard.First.class;
    private boolean full;
    private int crashes;

    private CollectionRun(long seed) throws IOException {
        random = new SplittableRandom(seed);
        simulation = Simulation.seeded(seed);
        fields = IntStream.range(0, Hoard.FIELDS).filter(field -> field % 5 == seed % 5).toArray();
        domains = new CrashingDomains(simulation, 2, builder -> builder.actorType(type)
                .actorType(Ballast.class)
                .launcher(it -> it.events(parts))
                .partitions(1)
                .memoryLimit(20 << 20)
                .blockBytes(4 << 10)
                .failurePolicy(FailurePolicy.UNDO));
        IntStream.range(0, KEYS).forEach(_ -> models.add(new Hoard.First()));
    }

    static void run(long seed) throws IOException {
        try (CollectionRun run = new CollectionRun(seed)) {
            run.act();
            run.editInAFullMemory();
            run.auditFiles();
            run.upgrade();
            run.act();
            run.auditFiles();
        }
    }

    private Engine system() {
        return domains.all().getFirst().engine();
    }

    private Actors<? extends Hoard> hoards() {
        return system().actors(type);
    }

    private void act() {
        auditContents();
        for (int step = 0; step < STEPS; step++) {
            Domain domain = domains.all().get(random.nextInt(2));
            switch (random.nextInt(25)) {
                case 0, 1 -> edit(() -> crash(domain));
                case 2 -> edit(() -> {
                    var _ = domain.engine().snapshot();
                });
                case 3 -> {
                    int key = random.nextInt(KEYS);
                    hoards().of((long) key).die();
                    models.set(key, new Hoard.First());
                }
                default -> edit(() -> {});
            }
        }
        auditContents();
    }

    private Hoard.Edit someEdit(long key, int field) {
        return new Hoard.Edit(key, field, random.nextLong(), random.nextInt(6) == 0);
    }

    private void edit(Runnable meanwhile) {
        int field = fields[random.nextInt(fields.length)];
        Hoard.Edit own = someEdit(random.nextInt(KEYS), field);
        List<Hoard.Edit> calls = Stream.generate(() -> someEdit((own.key() + random.nextInt(1, KEYS)) % KEYS, field))
                .limit(random.nextBoolean() ? 0 : random.nextInt(4))
                .toList();
        Set<Object> before = elements(field);
        int earlierCrashes = crashes;
        CompletableFuture<Long> answer = hoards().ask(own.key(), hoard -> hoard.editAfter(calls, own));
        var _ = step(random.nextInt(60));
        meanwhile.run();
        pass(Duration.ofSeconds(full || crashes > earlierCrashes ? 40 : 0));

        boolean answered = answer.isDone() && !answer.isCompletedExceptionally();
        boolean applied = hoards().of(own.key()).version() != model(own).version();
        if (answered || own.refuses() || (!full && crashes == earlierCrashes)) {
            assertThat(applied).as("the effect of %s, with %s", own, answer).isEqualTo(!own.refuses());
        } else if (full) {
            assertThat(answer.exceptionNow().toString()).contains("No room");
        }
        if (applied) {
            long expected = calls.stream().mapToLong(call -> call.refuses() ? 1 : model(call).edit(call)).sum()
                    + model(own).edit(own);
            assertThat(answered ? answer.resultNow() : expected).as("%s after %s", own, calls).isEqualTo(expected);
        }
        assertThat(parts.wrong).as("the parts that a history gets of %s after %s", own, calls).isEmpty();
        auditQueries(field, before);
    }

    private Hoard model(Hoard.Edit edit) {
        return models.get((int) edit.key());
    }

    private void crash(Domain domain) {
        crashes++;
        domain.crash();
        domain.resume(domains.all().indexOf(domain));
    }

    private void editInAFullMemory() {
        Actors<Ballast> ballast = system().actors(Ballast.class);
        int refused = 0;
        for (long key = 0; key < 80; key++) {
            int size = (int) ((3 << 20) * Math.pow(0.92, (double) key));
            CompletableFuture<Void> load = ballast.run(key, each -> each.load(size));
            pass(Duration.ZERO);
            refused += load.isCompletedExceptionally() ? 1 : 0;
        }
        assertThat(refused).as("ballast that has found no room").isPositive();
        full = true;
        IntStream.range(0, STEPS / 3).forEach(_ -> edit(() -> {}));
        full = false;
        ballast.send(ballast.all(), Ballast::drop);
        pass(Duration.ofSeconds(40));
        auditContents();
    }

    private void upgrade() {
        type = Hoard.Upgraded.class;
        domains.all().forEach(domain -> domain.resume(domains.all().indexOf(domain)));
    }

    private void auditContents() {
        for (int key = 0; key < KEYS; key++) {
            assertThat(hoards().of((long) key).digests()).as("the fields of %d", key)
                    .isEqualTo(models.get(key).digests());
        }
    }

    /** Only an edit that succeeds creates an instance, and each counts as a version. */
    private Stream<Collection<?>> collections(int field) {
        return models.stream()
                .filter(model -> model.version() > 0)
                .map(model -> model.fields().get(field))
                .map(value -> value instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) value);
    }

    private Set<Object> elements(int field) {
        return collections(field).flatMap(Collection::stream).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Asks for elements that have come, gone and stayed. */
    private void auditQueries(int field, Set<Object> before) {
        String path = PATHS.get(field);
        if (path == null || random.nextInt(4) == 0) {
            return;
        }
        Set<Object> after = elements(field);
        for (List<Object> group : List.of(List.copyOf(after),
                after.stream().filter(each -> !before.contains(each)).toList(),
                before.stream().filter(each -> !after.contains(each)).toList())) {
            for (int i = 0; i < Math.min(4, group.size()); i++) {
                Object element = group.get(random.nextInt(group.size()));
                assertThat(count(hoards(), path, Operator.CONTAINS, element)).as("%s with %s", path, element)
                        .isEqualTo(collections(field).filter(each -> each.contains(element)).count());
            }
        }
        int size = collections(field).mapToInt(Collection::size).max().orElse(0);
        assertThat(count(hoards(), "size(" + path + ")", Operator.IN, size)).as("the size of %s", path)
                .isEqualTo(collections(field).filter(each -> each.size() == size).count());
    }

    private <A> long count(Actors<A> actors, String path, Operator operator, Object value) {
        return await(Query.from(actors).where(Condition.of(path, operator, value)).count());
    }

    /** Stops the domains. */
    private void auditFiles() throws IOException {
        pass(Duration.ofSeconds(40));
        Set<String> stored = new HashSet<>();
        for (Domain domain : domains.all()) {
            var _ = await(domain.engine().snapshot());
            domain.stop();
            try (Stream<Path> files = Files.walk(domain.directory())) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    stored.addAll(texts(Files.readString(file, StandardCharsets.ISO_8859_1)));
                }
            }
        }
        Set<String> living = texts(models.stream().map(Hoard::fields).toList().toString());
        assertThat(stored.size()).as("texts in the files").isGreaterThanOrEqualTo(living.size() / 2);
        stored.removeAll(living);
        assertThat(stored).as("removed texts in the files").isEmpty();
    }

    private static Set<String> texts(String content) {
        return Hoard.TEXT.matcher(content).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    /** Returns whether the domains have come to rest. */
    private boolean step(int most) {
        return IntStream.range(0, most).anyMatch(_ -> !simulation.step());
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            assertThat(step(MAX_STEPS)).as("the domains come to rest").isTrue();
        } while (simulation.moveToTimer(end));
    }

    private <T> T await(CompletableFuture<T> future) {
        pass(Duration.ZERO);
        assertThat(future).isDone();
        return future.join();
    }

    @Override
    public void close() throws IOException {
        domains.close();
    }
}
