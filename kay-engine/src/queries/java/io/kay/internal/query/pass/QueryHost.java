package io.kay.internal.query.pass;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.InspectionException;
import io.kay.internal.door.Ingress;
import io.kay.internal.guard.PlaceWarnings;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.panic.Panics;
import io.kay.internal.query.heap.HeapBudget;
import io.kay.internal.reply.Results;
import io.kay.internal.route.Operation;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.Timers;
import io.kay.internal.transaction.DomainQueries;
import io.kay.internal.transaction.ReadViews;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.query.InvalidQueryException;
import io.kay.query.QuerySource.Scope;

/** What queries use of their domain. It ends those that take too long, or outlive the system. Any thread. */
public final class QueryHost {

    static final String UNDECIDED = "It has waited for a transaction that may have changed its instances, and whose"
            + " domain has not told the decision; see that all domains run";

    private static final Logger LOG = LoggerFactory.getLogger(QueryHost.class);

    public final Registry registry;
    public final Partitions partitions;
    public final Ingress ingress;
    final Panics panics;
    final Results results;
    public final Callbacks callbacks;
    public final Timers timers;
    public final TimeSource time;
    final Courtesy courtesy;
    public final HeapBudget budget;
    private final Supplier<DomainQueries> transactions;
    private final BooleanSupplier hasTransactions;
    public final PlaceWarnings warnings = new PlaceWarnings();
    private final LifeCycle lifeCycle;
    private final AtomicBoolean hasRefused = new AtomicBoolean();
    private final Deadlines passes;
    private final Deadlines shortPasses;
    private final Deadlines waits;

    public QueryHost(Partitions partitions, Ingress ingress, Panics panics, Results results, Callbacks callbacks,
            Timers timers, LifeCycle lifeCycle, TimeSource time, Courtesy courtesy, HeapBudget budget,
            Supplier<DomainQueries> transactions, BooleanSupplier hasTransactions) {
        this.registry = ingress.routing().registry();
        this.partitions = partitions;
        this.ingress = ingress;
        this.panics = panics;
        this.results = results;
        this.callbacks = callbacks;
        this.timers = timers;
        this.lifeCycle = lifeCycle;
        this.time = time;
        this.courtesy = courtesy;
        this.budget = budget;
        this.transactions = transactions;
        this.hasTransactions = hasTransactions;
        this.passes = new Deadlines(timers, time);
        this.shortPasses = new Deadlines(timers, time);
        this.waits = new Deadlines(timers, time);
    }

    /** A result that fails after a time, and then says what it waited for. */
    public <T> CompletableFuture<T> result(RegisteredType<?> type, Duration timeout, Supplier<String> missing) {
        CompletableFuture<T> result = results.of("a query of " + type.name(), type.mailboxes());
        if (passes.results().isEmpty()) {
            courtesy.forgetEarlierAsks();
        }
        return limited(result, passes, type, timeout, timeout, missing);
    }

    /** The same for a {@link ShortPass}. It takes nothing from the share of passes. */
    <T> CompletableFuture<T> shortResult(RegisteredType<?> type, Duration timeout, Supplier<String> missing) {

        return limited(results.of("a query of " + type.name(), type.mailboxes()), shortPasses, type, timeout, timeout,
                missing);
    }

    /** Puts the marker of a query behind the messages of a partition, unless it has waited for them. Its owner only. */
    void post(Partition partition, Operation marker, boolean inTransaction) {
        if (marker.hasWaitedForMessages()) {
            partition.mailbox().execute(() -> afterDecisions(partition.turn(), marker), marker::abandon, true);
        } else if (inTransaction) {
            transactions.get()
                    .postPastLocks(partition.mailbox(), marker, past -> ingress.post(partition.mailbox(), past));
        } else {
            ingress.post(partition.mailbox(), marker);
        }
    }

    /** It is a task, so a broadcast that began before the view has ended. */
    private static void afterDecisions(TurnState turn, Operation marker) {
        if (turn.isEnlisted() && turn.locks().delaysQueries()) {
            turn.locks().delay(marker);
        } else {
            marker.run();
        }
    }

    ReadViews views() {
        return transactions.get().views();
    }

    /**
     * Begins to read. A transaction must find all changes of those whose locks it has taken over, and a query that sees
     * transactions whole must not find a decision in only some partitions.
     */
    void begin(Scope scope, Sight sight, Runnable reading) {
        if (scope.transaction() == null && !(sight.isWhole() && hasTransactions.getAsBoolean())) {
            reading.run();
        } else {
            transactions.get().afterAnnouncements(reading);
        }
    }

    /** Has the passes make room for a short one, as for an ask. */
    void expectShortPass() {
        if (!passes.results().isEmpty()) {
            courtesy.expectAsks();
        }
    }

    public boolean isRunning() {
        return !isStarting() && lifeCycle.phase().compareTo(LifeCycle.Phase.STOPPING) < 0;
    }

    /** A domain whose own disk fails may still read the others. A front refuses only without the store of all. */
    public @Nullable
            Throwable whyNotOthers() {
        return registry.fronts().contains(registry.domain()) ? ingress.gate().refusal() : null;
    }

    /** A wait that fails once the query has waited for its timeout in all. */
    CompletableFuture<Boolean> waitForHeap(RegisteredType<?> type, Duration timeout, Duration waited, String reason) {
        Duration left = timeout.minus(waited);
        return limited(new CompletableFuture<>(), waits, type, timeout, left.isNegative() ? Duration.ZERO : left,
                () -> reason);
    }

    /** Completes after a time, unless the system stops or another completes it first. */
    public CompletableFuture<Boolean> period(Duration length) {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        waits.add(end, length, () -> callbacks.complete(end, true));
        return end;
    }

    private <T> CompletableFuture<T> limited(CompletableFuture<T> result, Deadlines known, RegisteredType<?> type,
            Duration timeout, Duration left, Supplier<String> missing) {
        known.add(result, left, () -> callbacks.fail(result, new InspectionException("The query of " + type.name()
                + " did not end within " + timeout + "; try again, or allow it more time. " + missing.get())));
        if (lifeCycle.phase().compareTo(LifeCycle.Phase.STOPPING) >= 0) { // new queries must not hold up the stop
            result.completeExceptionally(lifeCycle.stopped());
        }
        return result;
    }

    /** The first one is logged, as a web client gets status 400 without the message, and the application no exception. */
    public InvalidQueryException refusal(String message) {
        if (!hasRefused.getAndSet(true)) {
            UserCode.log(() -> LOG.warn("{}. Further queries that are too large are not logged", message));
        }
        return new InvalidQueryException(message, null);
    }

    /** Whether the instances may still lack what the journal has. */
    public boolean isStarting() {
        return lifeCycle.phase().compareTo(LifeCycle.Phase.RUNNING) < 0;
    }

    /** At least the number of passes under way, and at least 1. */
    int load() {
        return Math.max(1, passes.results().size());
    }

    /** Abandons all queries, after the system has stopped. */
    public void abandonAll(Throwable reason, List<Runnable> abandonments) {
        Stream.of(waits, passes, shortPasses)
                .flatMap(known -> known.results().stream())
                .forEach(result -> abandonments.add(() -> result.completeExceptionally(reason)));
    }
}
