package io.kay.inspect;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.Instance;
import io.kay.KeyAddress;
import io.kay.NoSuchInstanceException;
import io.kay.Panic;
import io.kay.SlowCall;
import io.kay.api.Internal;
import io.kay.index.IndexView;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Overload;
import io.kay.internal.inspect.MemoryView;
import io.kay.internal.inspect.Scans;
import io.kay.internal.inspect.SlowBroadcast;
import io.kay.internal.inspect.diagnosis.InstanceProbe;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.FieldIndex;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.SlotCursor;
import io.kay.internal.memory.SlotScan;
import io.kay.internal.panic.Panics;
import io.kay.internal.query.heap.HeapBudget;
import io.kay.internal.query.heap.HeapSize;
import io.kay.internal.query.pass.BackgroundScan;
import io.kay.internal.reply.Results;
import io.kay.internal.route.DeadLetters;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.row.IndexedType;
import io.kay.internal.storage.save.Snapshots;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.Watch;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.internal.turn.run.QueuedMessages;
import io.kay.internal.worker.SlowCalls;
import io.kay.internal.worker.Workers;

/** The parts of an engine that {@code io.kay.inspect} may see. Any thread. */
@Internal
public final class Inspection {

    /** A page of instances may be this many times as large as that of a query's cursor, as nobody holds it for long. */
    private static final int PAGES_OF_CURSOR = 4;

    private final LifeCycle lifeCycle;
    private final Registry registry;
    private final Partitions partitions;
    private final Workers workers;
    private final SlowCalls slowCalls;
    private final DeadLetters deadLetters;
    private final Panics panics;
    private final ChunkStorage storage;
    private final Timers timers;
    private final Callbacks callbacks;
    private final Results results;
    private final Ingress sender;
    private final Scans scans;
    private final HeapBudget budget;
    private final TimeSource time;
    private final @Nullable Snapshots snapshots;
    private final PartitionCounters counters;
    private final Sampler sampler;

    /**
     * The inspection of one system.
     *
     * @param lifeCycle the phase of the system
     * @param registry its actor types
     * @param partitions its partitions
     * @param workers its workers
     * @param slowCalls the calls that take too long
     * @param deadLetters counts dead letters
     * @param panics the unresolved panics
     * @param storage the memory of instances and messages
     * @param timers end watches and scans in time
     * @param callbacks complete results of users
     * @param results makes the futures of inspections
     * @param sender sends what is ordered with messages
     * @param scans the scans under way
     * @param budget the heap of queries
     * @param time the time of the system
     * @param snapshots null if the system has no directory
     */
    public Inspection(LifeCycle lifeCycle, Registry registry, Partitions partitions, Workers workers,
            SlowCalls slowCalls,
            DeadLetters deadLetters, Panics panics, ChunkStorage storage, Timers timers, Callbacks callbacks,
            Results results,
            Ingress sender, Scans scans, HeapBudget budget, TimeSource time, @Nullable Snapshots snapshots) {
        this.lifeCycle = lifeCycle;
        this.registry = registry;
        this.partitions = partitions;
        this.workers = workers;
        this.slowCalls = slowCalls;
        this.deadLetters = deadLetters;
        this.panics = panics;
        this.storage = storage;
        this.timers = timers;
        this.callbacks = callbacks;
        this.results = results;
        this.sender = sender;
        this.scans = scans;
        this.budget = budget;
        this.time = time;
        this.snapshots = snapshots;
        this.counters = new PartitionCounters(workers, time);
        this.sampler = new Sampler(timers, time, counters, deadLetters, scans);
    }

    /** Name, phase and start of the system. */
    LifeCycle lifeCycle() {
        return lifeCycle;
    }

    /** The unresolved panics, oldest first. */
    List<Panic> panics() {
        return panics.all();
    }

    /** The snapshots, empty if the system has no directory for them. */
    Optional<Snapshots> snapshots() {
        return Optional.ofNullable(snapshots);
    }

    /** Statistics of the commits, empty if the system makes none. */
    Optional<CommitsView> commits() {
        return snapshots().flatMap(Snapshots::commits).map(log -> new CommitsView(log, sender.gate().statistics()));
    }

    /** The actor types by name. */
    List<ActorTypeDefinition<?>> types() {
        return registry.types().stream().<ActorTypeDefinition<?>>map(RegisteredType::definition).toList();
    }

    List<SlowBroadcast> slowBroadcasts(ActorTypeDefinition<?> type) {
        return SlowBroadcast.of(registered(type));
    }

    /** The partitions of an actor type, in order. */
    List<PartitionView> partitions(ActorTypeDefinition<?> type) {
        return registered(type).mailboxes()
                .stream()
                .map(mailbox -> new PartitionView(mailbox.index(), !mailbox.isIdle(), counters.of(mailbox)))
                .toList();
    }

    /** Calls of handlers, and of callbacks on workers, now running for longer than {@code kay.slow-handler}. */
    List<SlowCall> slowCalls() {
        return slowCalls.now();
    }

    /** The number of calls since the start, in turns of an actor type, that exceeded {@code kay.slow-handler}. */
    long slowCalls(ActorTypeDefinition<?> type) {
        return slowCalls.count(type.name());
    }

    List<IndexView> indexes(ActorTypeDefinition<?> type) {
        List<IndexView> views = new ArrayList<>();
        for (String field : IndexedType.fieldsOf(type)) {
            List<FieldIndex> parts = partitions.all()
                    .stream()
                    .filter(partition -> partition.type().name().equals(type.name()))
                    .map(partition -> partition.store().indexes().get(views.size()))
                    .toList();
            views.add(new IndexView(field, parts.stream().mapToLong(FieldIndex::shownBytes).sum(),
                    parts.stream().allMatch(FieldIndex::shownReady)));
        }
        return List.copyOf(views);
    }

    /** The number of calls of an actor type since the start that have failed and are undone. */
    long failures(ActorTypeDefinition<?> type) {
        return registry.types()
                .stream()
                .filter(each -> each.name().equals(type.name()))
                .flatMap(each -> each.mailboxes().stream())
                .mapToLong(mailbox -> mailbox.counters().failures())
                .sum();
    }

    /** The workers, in order. */
    List<WorkerView> workers() {
        return workers.all()
                .stream()
                .map(worker -> new WorkerView(worker.ownName(), worker.isParked(), worker.turns()))
                .toList();
    }

    /** Messages sent to ids that belong to no actor type. */
    long deadToNobody() {
        return deadLetters.toNobody();
    }

    /** Off-heap memory, in bytes, of the stores and messages of the whole system. */
    long allocatedBytes() {
        return storage.allocatedBytes();
    }

    MemoryView memory() {
        return new MemoryView(storage.machineBytes(), storage.machineLimit(), storage.room(),
                storage.isFull());
    }

    Overload overload() {
        return sender.overload();
    }

    /**
     * One instance, read by its owner between two turns.
     *
     * @param <A> the actor type
     * @param id the id of the instance
     * @return the image of the instance; empty if the id is dead
     */
    public <A> CompletableFuture<Optional<Instance<A>>> instance(Id<A> id) {
        requireNoFront(id);
        Partition partition = partitions.of(id.bits());
        if (partition == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return lookAt(partition, id, owner -> owner.image(id));
    }

    /**
     * The instance of this domain with a key, also if its birth is still under way. It overtakes queued messages.
     *
     * @param <A> the actor type
     * @param address the key of the instance
     * @return the id of the instance; empty if no instance has the key
     */
    public <A> CompletableFuture<Optional<Id<A>>> find(KeyAddress<A> address) {
        KeyedRecipient key = registry.possibleRecipient(address);
        if (key == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        long here = Id.bits(registry.domain(), Id.type(key.to()), Id.slot(key.to()), 0);
        Partition partition = Objects.requireNonNull(partitions.of(here));
        return lookAt(partition, "the " + partition.type().name() + " with a key", owner -> !owner.find(key).isNone(),
                owner -> Optional.of(owner.<A>find(key)).filter(id -> !id.isNone()));
    }

    CompletableFuture<Boolean> remembers(Id<?> id, String requestId) {
        requireNoFront();
        Partition partition = partitions.of(id.bits());
        return partition == null ? CompletableFuture.completedFuture(false)
                : lookAt(partition, id, owner -> owner.requests().remembers(id, requestId));
    }

    /** Reads about an id of this domain. */
    InstanceProbe probe(Id<?> id) {
        requireNoFront();
        return probe(id.bits(), id, null);
    }

    /** Reads what this domain has about a key. */
    InstanceProbe probe(KeyAddress<?> address) {
        requireNoFront();
        KeyedRecipient key = registry.recipient(address);
        return probe(Id.bits(registry.domain(), Id.type(key.to()), Id.slot(key.to()), 0), Id.none(), key);
    }

    private InstanceProbe probe(long place, Id<?> id, @Nullable KeyedRecipient key) {
        Partition partition = partitions.of(place);
        if (partition == null) {
            throw new IllegalArgumentException(id + " is no id of this domain");
        }
        return new InstanceProbe(partition, id, key, panics, timers, time,
                looking -> read(partition.type().definition(), partition.mailbox().index(), looking));
    }

    /** The domain to which messages with a key go first. */
    int homeOf(KeyAddress<?> address) {
        return Id.domain(registry.recipient(address).to());
    }

    /** Looks at an instance, after its birth if that is still under way. */
    private <V> CompletableFuture<V> lookAt(Partition partition, Id<?> id, Function<Partition, V> looking) {
        return lookAt(partition, id, owner -> !owner.store().unborn(id.bits()), looking);
    }

    /**
     * Looks at an instance.
     *
     * @param what names it
     * @param isBorn whether its birth is no longer under way
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the inner one is composed with the outer one
    private <V> CompletableFuture<V> lookAt(Partition partition, Object what, Predicate<Partition> isBorn,
            Function<Partition, V> looking) {
        CompletableFuture<CompletableFuture<V>> sight =
                result("a look at " + what, partition);
        look(partition, sight, owner -> {
            if (isBorn.test(owner) || owner.mailbox().isPaused()) {
                return CompletableFuture.completedFuture(looking.apply(owner));
            }
            owner.fetchFromIngress(); // operations posted after this come after the birth
            CompletableFuture<V> again = new CompletableFuture<>();
            InspectOperation<V> later = new InspectOperation<>(owner, again, looking);
            long all = registry.here(owner.type().type()).bits();
            if (panics.reasonNowOrLater(all, again, _ -> look(owner, again, looking)) == null) {
                sender.post(owner.mailbox(), later);
            } else {
                later.run();
            }
            return again;
        });
        return sight.thenCompose(Function.identity());
    }

    private <V> CompletableFuture<V> result(String what, Partition partition) {
        return results.of(what, List.of(partition.mailbox()));
    }

    /** Has the owner of a partition look at it between two turns. */
    private <V> void look(Partition partition, CompletableFuture<V> future, Function<Partition, V> looking) {
        if (lifeCycle.isStopped()) {
            future.completeExceptionally(lifeCycle.stopped());
            return;
        }
        InspectOperation<V> look = new InspectOperation<>(partition, future, looking);
        partition.mailbox().execute(look::run, look::abandon);
        if (lifeCycle.isStopped()) {
            future.completeExceptionally(lifeCycle.stopped()); // there may be no thread left to run or abandon it
        }
    }

    /**
     * Instances of a type in slot order, read by the owner of one partition between two turns. Large ones end
     * the page early.
     *
     * @param cursor as in {@link AnswerPage}
     * @throws IllegalArgumentException if the cursor does not belong to this type
     */
    CompletableFuture<AnswerPage<Instance<?>>> instances(ActorTypeDefinition<?> type, long cursor, int limit) {
        requireNoFront();
        List<Partition> ofType = partitions.of(registered(type));
        SlotCursor from = SlotCursor.decode(cursor, ofType.size());
        if (from.equals(SlotCursor.END)) {
            return CompletableFuture.completedFuture(new AnswerPage<>(List.of(), AnswerPage.END));
        }
        CompletableFuture<AnswerPage<Instance<?>>> page =
                result("a page of instances", ofType.get(from.partition()));
        look(ofType.get(from.partition()), page, owner -> {
            SlotScan scan = new SlotScan(owner.store(), from.slot());
            List<Instance<?>> instances = new ArrayList<>();
            int row;
            long room = PAGES_OF_CURSOR * budget.pageBytes();
            while (instances.size() < limit && room > 0 && (row = scan.next()) != InstanceStore.NONE) {
                instances.add(owner.image(row));
                room -= HeapSize.of(instances.getLast().state());
            }
            return new AnswerPage<>(instances, scan.cursor(from, ofType.size()).encoded());
        });
        return page;
    }

    /**
     * Reads all instances of a type, in slices between turns.
     *
     * @param within maximum time of the scan, more than zero
     * @return the result of the reading; cancelling it ends the scan. Fails with an {@link InspectionException} if too many
     *     scans are under way or the time is over
     */
    <V> CompletableFuture<V> scan(ActorTypeDefinition<?> type, Function<BackgroundScan, CompletableFuture<V>> reading,
            Duration within) {
        requireNoFront();
        return scans.start(registered(type), reading, within);
    }

    /**
     * Watches the messages that an instance handles from now on: until it dies, for a time, and up to a number of
     * messages.
     *
     * @param signal called whenever calls can be taken or the watch has ended; must not block the calling thread
     * @return the watch, once it has begun; cancelling it ends the watch. Fails with a {@link NoSuchInstanceException}
     *     if the instance is dead, with an {@link InspectionException} if too many instances are watched
     */
    CompletableFuture<Watch> watch(Id<?> id, Duration within, long messages, Runnable signal) {
        requireNoFront(id);
        Partition partition = partitions.of(id.bits());
        if (partition == null) {
            return CompletableFuture.failedFuture(new NoSuchInstanceException("No instance has the id " + id));
        }
        Watch watch = new Watch(partition.turn(), registry, time, id.bits(), messages, signal);
        sampler.accompany(watch);
        CompletableFuture<Watch> begun = lookAt(partition, id, owner -> {
            owner.turn().watches().add(watch);
            // The partition keeps an active watch. The clock must not keep a closed one, with its calls and its reader.
            WeakReference<Watch> active = new WeakReference<>(watch);
            timers.after(within, () -> callbacks
                    .run(() -> Optional.ofNullable(active.get()).ifPresent(late -> late.end(Watch.End.TIME_OVER))));
            return watch;
        });
        var _ = begun.whenComplete((_, failure) -> {
            if (failure != null) {
                watch.close();
            }
        });
        return begun;
    }

    /** Has the owner of a partition read its rows between two turns. */
    <V> CompletableFuture<V> read(ActorTypeDefinition<?> type, int partition, Function<Partition, V> looking) {
        Partition owner = partitions.of(registered(type)).get(partition);
        CompletableFuture<V> seen = result("a look at the slots of " + type.name(), owner);
        look(owner, seen, looking);
        return seen;
    }

    long nanoTime() {
        return time.nanoTime();
    }

    /**
     * The queued messages of a partition, read by its owner between two turns.
     *
     * @param looking called on the owner's thread
     * @throws IllegalArgumentException if the type has no such partition
     */
    <V> CompletableFuture<V> queue(ActorTypeDefinition<?> type, int partition,
            Function<QueuedMessages, V> looking) {
        List<Partition> ofType = partitions.of(registered(type));
        if (partition < 0 || partition >= ofType.size()) {
            throw new IllegalArgumentException(
                    type.name() + " has no partition " + partition + "; use 0 to " + (ofType.size() - 1));
        }
        CompletableFuture<V> seen = result("a look at what is queued", ofType.get(partition));
        look(ofType.get(partition), seen, owner -> looking.apply(owner.queued()));
        return seen;
    }

    private RegisteredType<?> registered(ActorTypeDefinition<?> type) {
        return registry.types()
                .stream()
                .filter(known -> known.definition().equals(type))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(type.name() + " belongs to another system"));
    }

    Sampler sampler() {
        return sampler;
    }

    Timers timers() {
        return timers;
    }

    /** An empty result would say that there are no instances. */
    private void requireNoFront() {
        if (!registry.holdsInstances()) {
            throw new InspectionException("With kay.cluster.domains, the application's own system has no instances."
                    + " Use a query, or the inspectors of ClusteredSystem.systems()");
        }
    }

    private void requireNoFront(Id<?> id) {
        if (registry.isReachable(id.bits())) {
            requireNoFront();
        }
    }
}
