package io.kay.inspect;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.Instance;
import io.kay.KeyAddress;
import io.kay.NoSuchInstanceException;
import io.kay.Panic;
import io.kay.SlowCall;
import io.kay.Snapshot;
import io.kay.api.Internal;
import io.kay.index.IndexView;
import io.kay.inspect.TypeView.Counters;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.Spelling;
import io.kay.internal.inspect.FieldTypes;
import io.kay.internal.inspect.MemoryView;
import io.kay.internal.inspect.SlowBroadcast;
import io.kay.internal.inspect.diagnosis.InstanceProbe;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.storage.save.SnapshotProgress;
import io.kay.internal.storage.save.Snapshots;
import io.kay.internal.turn.Watch;

/**
 * Inspects one system. Any thread may use it. It costs nothing while it is not used.
 *
 * <p>It is a bean in a Spring application; elsewhere, call {@code engine.inspector()}. It also works while a panic
 * pauses the system. Types and fields are given by name, and values are not masked as those of the endpoint are.
 * Methods that read instances or queues return a future, because a partition is read by its worker between two turns.
 * {@link #statistics} and {@link #top} read in slices, so their result is not of one instant. For 100 million instances
 * they need about a minute.
 *
 * <h2>Limits</h2>
 *
 * <table class="striped">
 * <caption>Limits</caption>
 * <tr><th>what</th> <th>limit</th> <th>beyond it</th></tr>
 * <tr><td>instances in one listing or in {@code top}</td> <td>1,000</td> <td>an
 *     {@code IllegalArgumentException}</td></tr>
 * <tr><td>buckets of a histogram</td> <td>200</td> <td>the same</td></tr>
 * <tr><td>decoded messages of a queue</td> <td>100</td> <td>the same</td></tr>
 * <tr><td>time of a watch, {@code top} or {@code statistics}</td> <td>10 minutes</td> <td>the same</td></tr>
 * <tr><td>{@code top} and {@code statistics} at a time</td> <td>4</td> <td>an {@code InspectionException}</td></tr>
 * <tr><td>heap of {@code top}</td> <td>what is left for one query</td> <td>the same</td></tr>
 * <tr><td>watches in one partition</td> <td>16</td> <td>the same</td></tr>
 * <tr><td>heap of one listing</td> <td>a sixteenth of the budget of queries</td> <td>it ends early</td></tr>
 * <tr><td>watched messages that nobody has taken</td> <td>1,024, or 16 MiB</td> <td>the oldest are dropped</td></tr>
 * <tr><td>a value shown</td> <td>100 elements, or 1,000 characters</td> <td>an {@code Excerpt} is shown</td></tr>
 * </table>
 */
public final class Inspector {

    private static final int MAX_PAGE = 1000;
    private static final int MAX_BUCKETS = 200;
    private static final int MAX_DECODED = 100;
    private static final Duration LONGEST = Duration.ofMinutes(10);
    /** Maximum number of empty pages to skip, so that a result is rarely empty. */
    private static final int MAX_EMPTY_STEPS = 16;

    /** For descriptions and counters. Before a late claim it is that of the preview. */
    private final Supplier<Inspection> shown;
    /** For all that reads instances or messages. */
    private final Supplier<Inspection> claimed;
    private final boolean deferred;

    /**
     * Inspects a system, which need not run; see {@code Engine.inspector()}.
     *
     * @param inspection reads the system
     */
    @Internal
    public Inspector(Inspection inspection) {
        this.shown = () -> inspection;
        this.claimed = shown;
        this.deferred = false;
    }

    /**
     * Inspects a system that claims its state late.
     *
     * @param shown reads the system as it is, without a claim
     * @param claimed reads the system after its claim, which it makes if need be
     */
    @Internal
    public Inspector(Supplier<Inspection> shown, Supplier<Inspection> claimed) {
        this.shown = shown;
        this.claimed = claimed;
        this.deferred = true;
    }

    /** {@return whether the system claims late, so that it has commits even if {@link #commits} is still empty} */
    @Internal
    public boolean isDeferred() {
        return deferred;
    }

    /** {@return the memory of this process outside the heap} */
    @Internal
    public MemoryView memory() {
        return shown.get().memory();
    }

    /**
     * {@return whether one-way messages of a class are refused at present, as they would add to something that is full}
     *
     * @param message the class
     */
    @Internal
    public boolean isBlocked(Class<?> message) {
        return shown.get().overload().whyBlocked(message) != null;
    }

    /** {@return the number of timers that are set} */
    public long timerCount() {
        return shown.get().timers().count(false);
    }

    /** {@return the memory that timers take outside the heap, in bytes} */
    public long timerBytes() {
        return shown.get().timers().bytes();
    }

    /** {@return the views of rates, flow, handlers, dead letters and due times} */
    public Sampler sampler() {
        return inspection().sampler();
    }

    /**
     * {@return what diagnoses an instance of this domain}
     *
     * @param id its id
     */
    @Internal
    public InstanceProbe probe(Id<?> id) {
        return inspection().probe(id);
    }

    /**
     * {@return what diagnoses the instance with a key in this domain}
     *
     * @param key its key
     */
    @Internal
    public InstanceProbe probe(KeyAddress<?> key) {
        return inspection().probe(key);
    }

    /**
     * {@return whether an instance of this domain would take a request for a repetition}
     *
     * @param id the instance
     * @param requestId the id of the request
     */
    @Internal
    public CompletableFuture<Boolean> remembers(Id<?> id, String requestId) {
        return inspection().remembers(id, requestId);
    }

    /**
     * {@return the domain to which messages with a key go first}
     *
     * @param key the key
     */
    @Internal
    public int homeOf(KeyAddress<?> key) {
        return inspection().homeOf(key);
    }

    /** What it reads. */
    Inspection inspection() {
        return claimed.get();
    }

    /** {@return the whole system} */
    public SystemView system() {
        LifeCycle system = shown.get().lifeCycle();
        return new SystemView(system.system(), state(), system.started(), shown.get().allocatedBytes(),
                shown.get().deadToNobody(), types(), workers(), panics());
    }

    /** {@return the unresolved panics, oldest first} */
    public List<Panic> panics() {
        return shown.get().panics();
    }

    private SystemView.State state() {
        return switch (shown.get().lifeCycle().phase()) {
            case NEW, STARTING -> SystemView.State.NEW;
            case RUNNING -> !panics().isEmpty() ? SystemView.State.PANICKED : SystemView.State.RUNNING;
            case STOPPING -> SystemView.State.STOPPING;
            case STOPPED -> SystemView.State.STOPPED;
        };
    }

    /** {@return what the system keeps on disk, empty if nothing} */
    public Optional<PersistenceView> persistence() {
        return shown.get()
                .snapshots()
                .map(snapshots -> new PersistenceView(snapshots.settings().directory(), snapshots.last(),
                        snapshots.failure(), snapshots.isUnderWay(), snapshots.taken(), snapshots.failures()));
    }

    /** {@return how far the current snapshot is, or the removal of what an earlier one has replaced; else empty} */
    @Internal
    public Optional<SnapshotProgress> snapshotProgress() {
        return shown.get().snapshots().flatMap(Snapshots::progress);
    }

    /** {@return the part of the last snapshot's age that snapshots have spent in rests} */
    @Internal
    public Duration snapshotRests() {
        return shown.get().snapshots().map(Snapshots::rested).orElse(Duration.ZERO);
    }

    /** {@return the figures of the commits, empty if the system makes none} */
    public Optional<CommitsView> commits() {
        return shown.get().commits();
    }

    /**
     * {@return the complete snapshots on disk, newest first}
     *
     * @throws io.kay.SnapshotException if the directory cannot be read
     */
    public List<Snapshot> snapshots() {
        return shown.get().snapshots().map(Snapshots::all).orElse(List.of());
    }

    /** {@return all actor types by name} */
    public List<TypeView> types() {
        return shown.get().types().stream().map(this::view).toList();
    }

    /**
     * One actor type, empty if none has that name.
     *
     * @param name name of the actor type
     * @return the actor type
     */
    public Optional<TypeView> type(String name) {
        return definition(name).map(this::view);
    }

    /**
     * Why broadcasts to an actor type would miss the fast loop.
     *
     * @param name name of the actor type
     * @return the reasons, in the order of the handlers; none if no type has that name
     */
    @Internal
    public List<SlowBroadcast> slowBroadcasts(String name) {
        return definition(name).map(shown.get()::slowBroadcasts).orElse(List.of());
    }

    private Optional<ActorTypeDefinition<?>> definition(String name) {
        return shown.get().types().stream().filter(type -> type.name().equals(name)).findFirst();
    }

    private TypeView view(ActorTypeDefinition<?> type) {
        KeyDefinition key = type.key();
        List<PartitionView> partitions = shown.get().partitions(type);
        Counters sum = partitions.stream().map(PartitionView::counters).reduce(Counters.NONE, Counters::plus);
        return new TypeView(type.name(), type.type().getName(), type.traits().stream().map(Class::getName).toList(),
                type.handled().stream().map(codec -> codec.name()).toList(),
                type.layout()
                        .fields()
                        .stream()
                        .filter(field -> !field.isHidden() || field.isOfEngine())
                        .map(field -> field.name() + ": " + FieldTypes.javaNameOrKind(field))
                        .toList(),
                key == null ? null : key.name(), type.layout().stride(), sum, partitions);
    }

    /**
     * Calls of handlers, and of callbacks on workers, that currently run for longer than {@code kay.slow-handler}.
     *
     * @return the calls
     */
    public List<SlowCall> slowCalls() {
        return shown.get().slowCalls();
    }

    /**
     * {@return the number of calls in turns of an actor type that took longer than {@code kay.slow-handler}; 0 for an
     * unknown type}
     *
     * @param type name of the actor type
     */
    public long slowCalls(String type) {
        return definition(type).map(shown.get()::slowCalls).orElse(0L);
    }

    /**
     * {@return the number of calls of an actor type that have failed under the policy undo; 0 for an unknown type} A
     * refusal counts only if nobody learns of it, so that its message is kept.
     *
     * @param type name of the actor type
     */
    public long failures(String type) {
        return definition(type).map(shown.get()::failures).orElse(0L);
    }

    /**
     * {@return the indexes of an actor type; none for an unknown type}
     *
     * @param type name of the actor type
     */
    public List<IndexView> indexes(String type) {
        return definition(type).map(shown.get()::indexes).orElse(List.of());
    }

    /** {@return the workers} */
    public List<WorkerView> workers() {
        return shown.get().workers();
    }

    /**
     * A page of instances of a type, in slot order. An instance that is alive from the first to the last page is seen
     * exactly once.
     *
     * @param type name of the actor type
     * @param cursor null for the first page, then {@link InstancePage#next()}
     * @param limit maximum number of instances, 1 to 1000
     * @return a page of instances
     * @throws IllegalArgumentException if there is no such type, or cursor or limit are invalid
     */
    public CompletableFuture<InstancePage> instances(String type, @Nullable String cursor, int limit) {
        ActorTypeDefinition<?> definition = named(type);
        requireRange("limit", limit, MAX_PAGE);
        return page(definition, cursor == null ? AnswerPage.START : parse(cursor), limit, 0);
    }

    ActorTypeDefinition<?> named(String type) {
        return definition(type).orElseThrow(() -> new IllegalArgumentException("No actor type is named " + type
                + Spelling.hint(type, shown.get().types().stream().map(ActorTypeDefinition::name).toList())));
    }

    private static void requireRange(String what, int value, int max) {
        if (value < 1 || value > max) {
            throw new IllegalArgumentException(what + " is " + value + "; use 1 to " + max);
        }
    }

    private CompletableFuture<InstancePage> page(ActorTypeDefinition<?> type, long cursor, int limit, int steps) {
        return inspection().instances(type, cursor, limit).thenCompose(page -> {
            if (page.answers().isEmpty() && page.next() != AnswerPage.END && steps < MAX_EMPTY_STEPS) {
                return page(type, page.next(), limit, steps + 1);
            }
            return CompletableFuture.completedFuture(new InstancePage(type.name(), page.answers(),
                    page.next() == AnswerPage.END ? null : Long.toString(page.next())));
        });
    }

    private static long parse(String cursor) {
        try {
            long parsed = Long.parseLong(cursor);
            if (parsed >= 0) {
                return parsed;
            }
        } catch (NumberFormatException e) {
            throw notACursor(cursor, e);
        }
        throw notACursor(cursor, null);
    }

    private static IllegalArgumentException notACursor(String cursor, @Nullable NumberFormatException cause) {
        return new IllegalArgumentException(
                "Not a cursor: \"" + cursor + "\"; omit it for the first page, then use the value of \"next\"",
                cause);
    }

    /**
     * One instance, empty if the id is dead.
     *
     * @param id the instance
     * @return the instance, empty if it is not alive
     */
    public CompletableFuture<Optional<Instance<?>>> instance(Id<?> id) {
        return inspection().instance(id).thenApply(found -> found.<Instance<?>>map(instance -> instance));
    }

    /**
     * Count, range, mean and histogram of a numeric field over all instances of a type. Works also while the system is
     * panicked. The field is read in slices between turns, with pauses. Meanwhile this takes a few percent of one
     * worker.
     *
     * @param type name of the actor type
     * @param field the accessor's name; components of a record follow after dots: {@code position.x}
     * @param buckets number of buckets of the histogram, 1 to 200
     * @param within timeout
     * @return fails with an {@link InspectionException} if too many inspections are running, or on timeout; cancelling
     *     it ends the reading
     * @throws IllegalArgumentException if there is no such type or field, or the field is not numeric
     */
    public CompletableFuture<FieldStatistics> statistics(String type, String field, int buckets, Duration within) {
        ActorTypeDefinition<?> definition = named(type);
        requireRange("buckets", buckets, MAX_BUCKETS);
        FieldSummary summary = new FieldSummary(type, NumericField.of(definition, field), buckets);
        return inspection().scan(definition, summary::read, requireTime(within));
    }

    /**
     * The instances with the highest or lowest values of a numeric field, in that order. Each has the state it had when
     * it was chosen. The field is read as in {@link #statistics}.
     *
     * @param type name of the actor type
     * @param field name of an accessor of a number
     * @param limit maximum number of instances, 1 to 1000
     * @param order which values come first
     * @param within timeout
     * @return as {@link #statistics}
     * @throws IllegalArgumentException if there is no such type or field, or the field is not numeric
     */
    public CompletableFuture<List<Instance<?>>> top(String type, String field, int limit, Order order,
            Duration within) {
        ActorTypeDefinition<?> definition = named(type);
        requireRange("limit", limit, MAX_PAGE);
        NumericField ranked = NumericField.of(definition, field);
        int partitions = inspection().partitions(definition).size();
        return inspection().scan(definition, scan -> new TopInstances(scan, ranked, limit, order, partitions).read(),
                requireTime(within));
    }

    /**
     * The messages queued for a partition, in the order in which they will be handled. The queues are not changed.
     *
     * @param type name of the actor type
     * @param partition its number within the type
     * @param messages number of messages of each queue to decode, 0 to 100
     * @return the two inboxes
     * @throws IllegalArgumentException if there is no such type or partition
     */
    public CompletableFuture<PartitionQueues> queues(String type, int partition, int messages) {
        ActorTypeDefinition<?> definition = named(type);
        if (messages < 0 || messages > MAX_DECODED) {
            throw new IllegalArgumentException("messages is " + messages + "; use 0 to " + MAX_DECODED);
        }
        return inspection().queue(definition, partition,
                queued -> new PartitionQueues(type, partition, QueueWalk.of(queued, false, messages),
                        QueueWalk.of(queued, true, messages)));
    }

    /**
     * Watches the messages that an instance handles from now on, with the state before and after: single messages,
     * questions and its part in broadcasts. The watch ends when the instance dies, its time has expired or enough
     * messages were seen. It costs two copies of the instance's state for each message, and other instances nothing.
     *
     * @param id the instance
     * @param time how long to watch, more than zero, up to 10 minutes
     * @param messages number of messages after which it ends, 1 or more
     * @param signal called whenever there is a message to take or the watch has ended, usually by a worker; it must
     *     neither block nor throw
     * @return the watch once it has begun; cancelling it ends the watch. Fails with a {@link NoSuchInstanceException}
     *     if the instance is dead, or with an {@link InspectionException} if too many are watched
     */
    public CompletableFuture<InstanceWatch> watch(Id<?> id, Duration time, long messages, Runnable signal) {
        if (messages < 1) {
            throw new IllegalArgumentException("messages is " + messages + "; use 1 or more");
        }
        CompletableFuture<Watch> begun = inspection().watch(id, requireTime(time), messages, signal);
        CompletableFuture<InstanceWatch> watch = begun.thenApply(InstanceWatch::new);
        var _ = watch.exceptionally(failure -> {
            begun.cancel(false);
            var _ = begun.thenAccept(Watch::close); // it may have begun before the cancellation
            return null;
        });
        return watch;
    }

    /** Inspectors of the same system are equal. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Inspector that && shown.get().equals(that.shown.get());
    }

    @Override
    public int hashCode() {
        return shown.get().lifeCycle().system().hashCode(); // the claim must not change it
    }

    private static Duration requireTime(Duration within) {
        return Durations.requirePositive("time", within, LONGEST);
    }
}
