package io.kay.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.kay.Id;
import io.kay.internal.turn.run.Partition;
import io.kay.query.Query;
import io.kay.query.Row;
import io.kay.simulation.CallHistory.Operation;
import io.kay.simulation.LeasedDomains.Owner;
import io.kay.simulation.Tally.Reading;

/** Reads and writes {@link Tally}s in each way that a client has, and records that in a {@link CallHistory}. */
final class TallyClients {

    /** The tallies with lower numbers exist from the beginning. */
    static final int TALLIES = 12;

    private static final List<String> FIELDS = List.of("number", "count", "last");

    final CallHistory history = new CallHistory();
    /** The outcomes of all calls since the list was last cleared. */
    final List<CompletableFuture<?>> calls = new ArrayList<>();
    private final LeasedDomains cluster;
    private final SplittableRandom random;
    private final Set<LeaseEvent> seen;
    private final Map<Integer, Id<Tally>> ids = new HashMap<>();
    /** The number of a tally that the next call may have to create. */
    private int newest = TALLIES;

    TallyClients(LeasedDomains cluster, SplittableRandom random, Set<LeaseEvent> seen) {
        this.cluster = cluster;
        this.random = random;
        this.seen = seen;
    }

    void createTallies(Owner asker) {
        for (int tally = 0; tally < TALLIES; tally++) {
            asker.tallies.of(tally).open();
            ids.put(tally, asker.tallies.find(tally).join().orElseThrow());
        }
    }

    int homeOf(int tally) {
        return Id.domain(idOf(tally).bits());
    }

    private Id<Tally> idOf(int tally) {
        return Objects.requireNonNull(ids.get(tally));
    }

    List<Integer> talliesOf(int domain) {
        return IntStream.range(0, TALLIES).filter(tally -> homeOf(tally) == domain).boxed().toList();
    }

    /** The tally, and up to so many others, in any order. */
    private List<Integer> withOthers(int tally, int most) {
        List<Integer> all = new ArrayList<>(List.of(tally));
        random.ints(most, 0, TALLIES).filter(other -> !all.contains(other)).forEachOrdered(all::add);
        Collections.shuffle(all, random);
        return all;
    }

    private int otherThan(int tally) {
        return (tally + 1 + random.nextInt(TALLIES - 1)) % TALLIES;
    }

    // Reads

    void readInAnyWay(Owner asker, int tally) {
        switch (random.nextInt(11)) {
            case 0, 1, 2 -> call(asker, tally);
            case 3, 4 -> callWithBirth(asker, tally);
            case 5, 6 -> query(asker, "a query by keys",
                    Query.from(asker.tallies).withKeys(withOthers(tally, random.nextInt(2))));
            case 7 -> query(asker, "a scan",
                    Query.from(asker.tallies).in(random.nextBoolean() ? homeOf(tally) : Id.EVERYWHERE));
            default -> readInTransaction(asker, withOthers(tally, random.nextInt(4)), () -> true);
        }
    }

    void call(Owner asker, int tally) {
        boolean remote = homeOf(tally) != asker.domain;
        Partition partition = remote ? null : asker.execution().partitions().of(idOf(tally).bits());
        long lastChange = partition == null ? 0 : partition.turn().watermark().commit();
        Runnable early = withoutStatement(remote ? LeaseEvent.A_CLEARED_ANSWER_REACHES_ANOTHER_DOMAIN
                : LeaseEvent.A_CALL_IS_ANSWERED_WITHOUT_A_STATEMENT);
        Owner home = cluster.owners.stream()
                .filter(owner -> owner.domain == homeOf(tally) && owner.isLinked())
                .findAny()
                .orElse(asker);
        boolean ofFormer = (remote ? home : asker).isFormer();
        Operation read = history.invoke("a call at " + asker, List.of());
        track(() -> asker.tallies.ask(idOf(tally), Tally::read), reading -> {
            read.answer(List.of(reading));
            early.run();
            if (lastChange > asker.member().durableCommit()) {
                seen.add(LeaseEvent.A_READ_LEAVES_WHILE_ANOTHER_ROW_IS_UNCOMMITTED);
            }
            if (ofFormer && !remote) {
                seen.add(LeaseEvent.A_FORMER_OWNER_ANSWERS_WHILE_ITS_SUCCESSOR_WAITS);
            } else if (ofFormer && home.domain != asker.domain && home.isLinked() && cluster.owners.contains(home)) {
                seen.add(LeaseEvent.A_FORMER_OWNER_ANSWERS_ANOTHER_DOMAIN);
            }
        });
    }

    /** A call by key creates the tally if it is missing. */
    private void callWithBirth(Owner asker, int tally) {
        Runnable early = withoutStatement(
                homeOf(tally) == asker.domain ? LeaseEvent.A_CALL_WITH_A_BIRTH_IS_ANSWERED_WITHOUT_A_STATEMENT
                        : LeaseEvent.A_CLEARED_ANSWER_FOLLOWS_A_BIRTH);
        Operation read = history.invoke("a call by key at " + asker, List.of());
        track(() -> asker.tallies.ask(tally, Tally::read), reading -> {
            read.answer(List.of(reading));
            early.run();
        });
    }

    /** Each new tally gets only a few calls, so no later one makes up for a birth that was shown and then lost. */
    void callNewTally(Owner asker) {
        newest += random.nextInt(2);
        int tally = newest;
        Operation read = history.invoke("a first call at " + asker, List.of());
        track(() -> asker.tallies.run(tally, Tally::open), _ -> read.answer(List.of(new Reading(tally, 0, 0))));
    }

    private void query(Owner asker, String what, Query<Tally> query) {
        Runnable early = withoutStatement(LeaseEvent.A_QUERY_IS_ANSWERED_WITHOUT_A_STATEMENT);
        Operation read = history.invoke(what + " at " + asker, List.of());
        track(() -> query.select(FIELDS).list(), rows -> {
            read.answerRowByRow(readingsOf(rows));
            early.run();
        });
    }

    private static List<Reading> readingsOf(List<Row<Tally>> rows) {
        return rows.stream()
                .map(row -> new Reading((int) value(row, "number"), (int) value(row, "count"), value(row, "last")))
                .toList();
    }

    private static long value(Row<Tally> row, String field) {
        return ((Number) Objects.requireNonNull(row.get(field))).longValue();
    }

    private void collect(Owner asker) {
        Operation read = history.invoke("a question to all at " + asker, List.of());
        track(() -> asker.engine.collect(asker.tallies.all(), asker.tallies.question(Tally::read), Collectors.toList()),
                read::answerRowByRow);
    }

    /** @param mayReadLast the transaction waits for this before its last read */
    void readInTransaction(Owner asker, List<Integer> tallies, BooleanSupplier mayReadLast) {
        boolean queries = random.nextInt(3) == 0;
        Runnable early = withoutStatement(LeaseEvent.A_TRANSACTION_READS_TWO_DOMAINS_WITHOUT_A_STATEMENT);
        Operation read = history.invoke("a read-only transaction at " + asker, List.of());
        Supplier<List<Reading>> lambda = () -> {
            List<Reading> readings = new ArrayList<>();
            for (int tally : tallies) {
                if (tally == tallies.getLast()) {
                    cluster.clients.await(mayReadLast);
                }
                readings.addAll(queries
                        ? readingsOf(Query.from(asker.tallies).withKeys(List.of(tally)).select(FIELDS).list().join())
                        : List.of(asker.tallies.of(tally).read()));
            }
            return readings;
        };
        track(() -> cluster.clients.start(() -> asker.engine.transactions().read(lambda)), readings -> {
            read.answer(readings);
            if (spansDomains(tallies)) {
                early.run();
            }
        });
    }

    private boolean spansDomains(List<Integer> tallies) {
        return tallies.stream().map(this::homeOf).distinct().count() > 1;
    }

    /** Returns what notes an event, unless a statement of any pod has returned in between. */
    private Runnable withoutStatement(LeaseEvent event) {
        List<Long> before = statements();
        return () -> {
            if (statements().equals(before)) {
                seen.add(event);
            }
        };
    }

    private List<Long> statements() {
        return cluster.pods.stream().map(pod -> pod.store.answers()).toList();
    }

    // Writes

    /** A first call and a question to all mark nothing, but need commits as writes do. */
    void writeInAnyWay(Owner asker, int tally) {
        switch (random.nextInt(10)) {
            case 0, 1, 2 -> mark(asker, tally);
            case 3 -> markIfEven(asker, tally);
            case 4 -> markAndSend(asker, tally, otherThan(tally));
            case 5 -> markInHandler(asker, tally, otherThan(tally));
            case 6 -> callNewTally(asker);
            case 7 -> collect(asker);
            default -> markInLambda(asker, withOthers(tally, 2));
        }
    }

    void mark(Owner asker, int tally) {
        Operation write = history.invoke("a call at " + asker, List.of(tally));
        long mark = write.mark;
        Object address = random.nextBoolean() ? idOf(tally) : tally;
        track(() -> asker.tallies.ask(address, it -> it.mark(mark)), before -> write.answer(List.of(before)));
    }

    private void markIfEven(Owner asker, int tally) {
        Operation write = history.invoke("a conditional call at " + asker, List.of(tally));
        long mark = write.mark;
        track(() -> asker.tallies.ask(tally, it -> it.markIfEven(mark)), before -> {
            write.answer(List.of(before));
            if (before.count() % 2 != 0) {
                write.declined();
            }
        });
    }

    private void markAndSend(Owner asker, int tally, int other) {
        Operation write = history.invoke("a sending call at " + asker, List.of(tally));
        long mark = write.mark;
        long markOfOther = write.sends(other).mark;
        track(() -> asker.tallies.ask(tally, it -> it.markAndSend(mark, other, markOfOther)),
                before -> write.answer(List.of(before)));
    }

    private void markInHandler(Owner asker, int tally, int other) {
        Operation write = history.invoke("a handler's transaction at " + asker, List.of(tally, other));
        long mark = write.mark;
        track(() -> asker.tallies.ask(tally, it -> it.markWith(mark, other)), write::answer);
    }

    /** The transaction may only read its first tally. */
    private void markInLambda(Owner asker, List<Integer> tallies) {
        List<Integer> written = tallies.subList(random.nextInt(Math.min(2, tallies.size())), tallies.size());
        Operation write = history.invoke("a transaction at " + asker, written);
        Supplier<List<Reading>> lambda = () -> tallies.stream()
                .map(tally -> written.contains(tally) ? asker.tallies.of(tally).mark(write.mark)
                        : asker.tallies.of(tally).read())
                .toList();
        track(() -> cluster.clients.start(() -> asker.engine.transactions().get(lambda)), readings -> {
            write.answer(readings);
            if (spansDomains(written)) {
                seen.add(LeaseEvent.A_TRANSACTION_WRITES_TO_TWO_DOMAINS);
            }
        });
    }

    /** An owner that has lost its domain may refuse a call at once. */
    private <T> void track(Supplier<CompletableFuture<T>> call, Consumer<T> answered) {
        calls.add(CompletableFuture.completedFuture(call).thenCompose(Supplier::get).thenAccept(answered));
    }
}
