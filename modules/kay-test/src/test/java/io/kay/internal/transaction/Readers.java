package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.KayException;
import io.kay.query.Query;

/**
 * The queries that run beside the transactions of a {@link TransactionRun}, and their oracle. Each result must be that
 * of a {@link History.Cut} which has all that was answered before the query began, and nothing that ran after its end.
 */
final class Readers {

    static final String WRONG = "A query sees no state of whole transactions";

    private final LongSupplier runs;
    private final long idle;
    private final List<Asked> all = new ArrayList<>();
    private boolean inTrouble;

    private static final class Asked {

        final Reading reading;
        final int domain;
        final Set<String> answeredBefore;
        final long runsBefore;
        final CompletableFuture<?> result;
        long runsAtEnd;
        boolean metTrouble;
        boolean lostDomain;

        Asked(Reading reading, int domain, Set<String> answeredBefore, long runsBefore, CompletableFuture<?> result) {
            this.reading = reading;
            this.domain = domain;
            this.answeredBefore = answeredBefore;
            this.runsBefore = runsBefore;
            this.result = result;
        }

        boolean follows(History.Writer writer) {
            return answeredBefore.contains(writer.root().name());
        }

        boolean precedes(History.Writer writer) {
            return writer.root().lastRun() > runsAtEnd;
        }

        @Override
        public String toString() {
            return reading + " from domain " + domain + " between the runs " + runsBefore + " and " + runsAtEnd;
        }
    }

    /**
     * Asks nothing yet.
     *
     * @param runs counts the runs of roots, as {@link Serial.Root} does
     * @param idle the number of cells that never change
     */
    Readers(LongSupplier runs, long idle) {
        this.runs = runs;
        this.idle = idle;
    }

    /** Begins a query. Without trouble, now or before its end, it has to succeed. */
    void ask(Reading reading, int domain, Query<?> cells, Set<String> answeredRoots) {
        Asked asked = new Asked(reading, domain, answeredRoots, runs.getAsLong(), reading.ask(cells));
        asked.metTrouble = inTrouble;
        all.add(asked);
        var _ = asked.result.whenComplete((_, _) -> asked.runsAtEnd = runs.getAsLong());
    }

    /** Any fault. The retries that it causes go on for long, so later queries may time out too. */
    void trouble() {
        inTrouble = true;
        running().forEach(asked -> asked.metTrouble = true);
    }

    void troubleIsOver() {
        inTrouble = false;
    }

    /** A domain crashes or moves. */
    void domainEnds() {
        trouble();
        running().forEach(asked -> asked.lostDomain = true);
    }

    boolean hasOutlivedADomain() {
        return succeeded().anyMatch(asked -> asked.lostDomain);
    }

    private Stream<Asked> running() {
        return all.stream().filter(asked -> !asked.result.isDone());
    }

    private Stream<Asked> succeeded() {
        return all.stream().filter(asked -> !asked.result.isCompletedExceptionally());
    }

    void requireEnded() {
        for (Asked asked : all) {
            assertThat(asked.result.isDone()).as("%s ends", asked).isTrue();
            if (asked.result.isCompletedExceptionally()) {
                Throwable failure = asked.result.exceptionNow();
                if (!asked.metTrouble || !(failure instanceof KayException)) {
                    throw new AssertionError(asked + " has failed without a reason: " + failure, failure);
                }
            }
        }
    }

    /** Describes the first result that a history does not explain. */
    Optional<String> wrongResult(History history) {
        List<History.Cut> cuts = all.isEmpty() ? List.of() : history.cuts();
        return succeeded().flatMap(asked -> objection(asked, history, cuts).stream()).findFirst();
    }

    private Optional<String> objection(Asked asked, History history, List<History.Cut> cuts) {
        Object result = asked.result.resultNow();
        List<History.Writer> earlier = history.writers().stream().filter(asked::follows).toList();
        List<History.Writer> later = history.writers().stream().filter(asked::precedes).toList();
        Set<Object> right = new LinkedHashSet<>();
        for (History.Cut cut : cuts) {
            if (earlier.stream().allMatch(cut::includes) && later.stream().noneMatch(cut::includes)) {
                right.add(asked.reading.expect(history.rows(cut), idle));
                if (right.contains(result)) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(WRONG + ": " + asked + " gives\n" + result + ", and not one of " + right.size()
                + ", such as\n" + right.stream().limit(50).map(String::valueOf).collect(Collectors.joining("\n")));
    }
}
