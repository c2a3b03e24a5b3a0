package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.Id;
import io.kay.index.Explanation;
import io.kay.query.Condition;
import io.kay.query.Matches;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.QueryCursor;
import io.kay.query.Row;
import io.kay.simulation.Builds.Build;
import io.kay.simulation.Search.Life;

/** Checks what queries find by an index: against the model of their {@link Search}, and against a scan. */
final class IndexOracle {

    /** What the runs of a test have compared. A test that has only compared scans with scans has shown nothing. */
    static final class Tally {

        /** At rest, with a condition that an index can serve. */
        long indexable;
        long indexed;
        long indexedMatches;
        /** Listings that an ordered index has ended at their limit. */
        long endedEarly;
        /** Among other events. */
        long racing;
        long racingIndexed;
        long restarts;
        long upgrades;
        final AtomicLong refusedAllocations = new AtomicLong();

        @Override
        public String toString() {
            return indexed + " of " + indexable + " comparisons at rest used an index, and found " + indexedMatches
                    + " instances; so did " + racingIndexed + " of " + racing + " racing queries; " + endedEarly
                    + " listings ended early; " + restarts
                    + " restarts, " + upgrades + " of them upgrades; " + refusedAllocations + " allocations refused";
        }
    }

    /** A query that runs while instances change. */
    record Race(Search search, CompletableFuture<List<Row<Object>>> rows, CompletableFuture<Explanation> explanation) {}

    /** An instance that has the same of these twice has had the same indexed values in between. */
    private static final List<String> HISTORY = List.of("serial", "deeds", "picks");

    private final SplittableRandom random;
    private final Deployment deployment;
    private final Tally tally;

    IndexOracle(SplittableRandom random, Deployment deployment, Tally tally) {
        this.random = random;
        this.deployment = deployment;
        this.tally = tally;
    }

    /** All instances in the order of their ids, by a query without a condition. */
    List<Row<Object>> list(Query<Object> all, Build build) {
        List<String> fields = new ArrayList<>(HISTORY);
        build.fields().forEach(field -> fields.add(field.field()));
        return deployment.answer(all.select(fields).list());
    }

    /** Compares some queries, unless instances change meanwhile, as threads and clocks may make them. */
    void compareAtRest(Query<Object> all, Build build, List<Row<Object>> living) {
        List<Runnable> checks = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            checks.add(compare(all, build, Search.random(random, build, living), living));
        }
        for (int i = 0; i < 3; i++) {
            checks.add(compare(all, Listing.random(random, build, living)));
        }
        checks.add(compareElements(all, random.nextBoolean() ? "labels" : "numbers"));
        // An instance that the index has lost may be one among thousands, so these ask for all.
        Palette field = Search.any(random, build.fields());
        List<Object> values = living.stream().map(row -> Search.value(row, field)).distinct().toList();
        for (int from = 0, step = Math.ceilDiv(values.size(), 2); from < values.size(); from += step) {
            Search search = Search.in(build, field, values.subList(from, Math.min(from + step, values.size())));
            checks.add(compareMatches(all, search, living));
        }
        if (history(deployment.answer(all.select(HISTORY).list())).equals(history(living))) {
            checks.forEach(Runnable::run);
        }
    }

    private static List<?> history(List<Row<Object>> rows) {
        return rows.stream().map(row -> List.of(row.id(), row.values().subList(0, HISTORY.size()))).toList();
    }

    private Runnable compare(Query<Object> all, Build build, Search search, List<Row<Object>> living) {
        Function<Query<Object>, CompletableFuture<?>> result = anyResult(build);
        Object found = deployment.answer(result.apply(all.where(search.condition())));
        Query<Object> scan = all.where(search.scanning());
        Object scanned = deployment.answer(result.apply(scan));
        boolean scanUsedIndex = random.nextInt(8) == 0 && deployment.answer(scan.explain()).usedIndex();
        Runnable matches = compareMatches(all, search, living);
        return () -> {
            matches.run();
            assertThat(scanUsedIndex).as("the scan for %s uses an index", search).isFalse();
            assertThat(found).as("the result of %s", search).isEqualTo(scanned);
        };
    }

    private Runnable compareMatches(Query<Object> all, Search search, List<Row<Object>> living) {
        List<Id<Object>> found = deployment.answer(all.where(search.condition()).ids());
        Explanation explanation = deployment.answer(all.where(search.condition()).explain());
        return () -> {
            List<Id<Object>> expected =
                    living.stream().filter(row -> search.model().test(Life.at(row))).map(Row::id).toList();
            assertThat(found).as("the matches of %s", search).isEqualTo(expected);
            assertThat(explanation.matches()).as("the number of matches of %s", search).isEqualTo(expected.size());
            if (search.isIndexed()) {
                tally.indexable++;
                tally.indexed += explanation.usedIndex() ? 1 : 0;
                tally.indexedMatches += explanation.usedIndex() ? found.size() : 0;
            }
        };
    }

    private Function<Query<Object>, CompletableFuture<?>> anyResult(Build build) {
        String field = Search.any(random, build.fields()).field();
        Ordering<Object> order = new Ordering<>(field, random.nextBoolean());
        List<String> shown = List.of(field, "serial");
        int skip = random.nextInt(3) * random.nextInt(20);
        int limit = random.nextBoolean() ? random.nextInt(30) : Integer.MAX_VALUE;
        return switch (random.nextInt(6)) {
            case 0 -> Query::count;
            case 1 -> query -> query.groups(List.of(field), List.of("serial"));
            case 2 -> query -> query.select(shown).skip(skip).limit(limit).page();
            case 3 -> query -> query.select(shown).orderBy(order).skip(skip).limit(limit).page();
            case 4 -> query -> drain(query.select(shown).skip(skip).limit(limit).cursor(), new ArrayList<>());
            default -> query -> drain(query.select(shown).orderBy(order).limit(limit).cursor(), new ArrayList<>());
        };
    }

    private static CompletableFuture<List<Row<Object>>> drain(QueryCursor<Object> cursor, List<Row<Object>> rows) {
        return !cursor.hasNext() ? CompletableFuture.completedFuture(rows) : cursor.next().thenCompose(page -> {
            rows.addAll(page);
            return drain(cursor, rows);
        });
    }

    Race begin(Query<Object> all, Search search) {
        List<String> fields = new ArrayList<>(HISTORY);
        search.condition().fields().forEach(fields::add);
        Query<Object> query = all.where(search.condition()).select(fields);
        return new Race(search, random.nextInt(3) == 0 ? drain(query.cursor(), new ArrayList<>()) : query.list(),
                query.explain());
    }

    /** Whatever has happened, a result has only matches, and none twice. */
    void checkFound(Race race) {
        List<Row<Object>> rows = race.rows.resultNow();
        assertThat(ids(rows)).as("the different instances in the result of %s", race.search).hasSize(rows.size());
        assertThat(rows).as("the result of %s", race.search).allMatch(row -> race.search.model().test(Life.at(row)));
    }

    /** As a scan would, it finds each instance that has lived and matched throughout, also with changing values. */
    void checkNoneIsMissed(Race race, List<Row<Object>> before, List<Row<Object>> after) {
        Map<Id<Object>, Row<Object>> earlier = before.stream().collect(Collectors.toMap(Row::id, row -> row));
        Set<Id<Object>> found = ids(race.rows.resultNow());
        List<Life> missed = after.stream()
                .filter(row -> earlier.containsKey(row.id()) && !found.contains(row.id()))
                .map(row -> new Life(Objects.requireNonNull(earlier.get(row.id())), row))
                .filter(life -> life.isKnown() && race.search.model().test(life))
                .toList();
        assertThat(missed).as("the instances that %s has missed", race.search).isEmpty();
        if (race.search.isIndexed() && race.explanation.state() == Future.State.SUCCESS) {
            tally.racing++;
            tally.racingIndexed += race.explanation.resultNow().usedIndex() ? 1 : 0;
        }
    }

    private static Set<Id<Object>> ids(List<Row<Object>> rows) {
        return rows.stream().map(Row::id).collect(Collectors.toSet());
    }

    /** Compares a first page, its total, and the page that follows its last row. */
    private Runnable compare(Query<Object> all, Listing listing) {
        Query<Object> query = listing.of(all);
        Matches<Object> scanned = deployment.answer(listing.scanning().of(all).page());
        Matches<Object> page = deployment.answer(query.page());
        List<Row<Object>> first = deployment.answer(query.list());
        List<Row<Object>> both = new ArrayList<>(first);
        if (!first.isEmpty()) {
            both.addAll(
                    deployment
                            .answer(query.skip(0)
                                    .listAfter(listing.order(), Stream
                                            .concat(first.getLast().values().stream(), Stream.of(first.getLast().id()))
                                            .toList())));
        }
        tally.endedEarly += deployment.answer(query.explain()).rowsRead() < scanned.total() ? 1 : 0;
        return () -> {
            assertThat(both).as("two pages of %s", listing).isEqualTo(scanned.rows());
            assertThat(page).as("the counted page of %s", listing).isEqualTo(new Matches<>(first, scanned.total()));
        };
    }

    private Runnable compareElements(Query<Object> all, String list) {
        List<Row<Object>> rows = deployment.answer(all.select(List.of(list)).list());
        List<?> wanted = rows.stream()
                .flatMap(row -> ((List<?>) row.get(list)).stream())
                .distinct()
                .filter(_ -> random.nextBoolean())
                .toList();
        List<Id<Object>> found =
                deployment.answer(all.where(Condition.of(list + ".value", Operator.IN, wanted.toArray())).ids());
        return () -> assertThat(found).as("those with %s among their %s", wanted, list)
                .isEqualTo(rows.stream()
                        .filter(row -> !Collections.disjoint(wanted, (List<?>) row.get(list)))
                        .map(Row::id)
                        .toList());
    }
}
