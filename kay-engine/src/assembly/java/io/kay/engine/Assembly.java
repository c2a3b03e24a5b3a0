package io.kay.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.dispatch.Dependencies;
import io.kay.inspect.Inspection;
import io.kay.internal.commit.CommitPart;
import io.kay.internal.commit.Commits;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.door.Backpressure;
import io.kay.internal.door.Durability;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Lease;
import io.kay.internal.door.OutputGate;
import io.kay.internal.door.outside.AnswerPages;
import io.kay.internal.door.outside.Asks;
import io.kay.internal.emit.Feeds;
import io.kay.internal.emit.SubscriberBudget;
import io.kay.internal.engine.DomainExtension;
import io.kay.internal.engine.DomainParts;
import io.kay.internal.engine.Execution;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inspect.Scans;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.link.endpoint.Rechecks;
import io.kay.internal.link.guest.GuestHost;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.link.subscriber.Subscribers;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.TrackingBudget;
import io.kay.internal.panic.Panics;
import io.kay.internal.query.ClaimLookup;
import io.kay.internal.query.Queries;
import io.kay.internal.query.heap.HeapBudget;
import io.kay.internal.query.pass.Courtesy;
import io.kay.internal.query.pass.QueryHost;
import io.kay.internal.reply.AskExpiry;
import io.kay.internal.reply.Diagnosis;
import io.kay.internal.reply.DomainAnswers;
import io.kay.internal.reply.HeldResults;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.reply.PendingReplies;
import io.kay.internal.reply.Results;
import io.kay.internal.route.DeadLetterSamples;
import io.kay.internal.route.DeadLetters;
import io.kay.internal.route.MisdirectedMessages;
import io.kay.internal.route.Operations;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.internal.sample.Sampling;
import io.kay.internal.step.StepHost;
import io.kay.internal.step.Steps;
import io.kay.internal.storage.copy.NoHandlers;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.image.ClockChanges;
import io.kay.internal.storage.image.PanicChanges;
import io.kay.internal.storage.image.SpentKeyNotes;
import io.kay.internal.storage.image.StateChanges;
import io.kay.internal.storage.image.StreamChanges;
import io.kay.internal.storage.image.StreamsReader;
import io.kay.internal.storage.migration.KeptRefusals;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.storage.mode.Committed;
import io.kay.internal.storage.mode.CommittedAtIntervals;
import io.kay.internal.storage.mode.HeldFrames;
import io.kay.internal.storage.mode.LossWindow;
import io.kay.internal.storage.mode.Peers;
import io.kay.internal.storage.mode.ReadOnly;
import io.kay.internal.storage.mode.Relayed;
import io.kay.internal.storage.mode.Volatile;
import io.kay.internal.storage.save.CommitThread;
import io.kay.internal.storage.save.Committer;
import io.kay.internal.storage.start.Persistence;
import io.kay.internal.timer.Timers;
import io.kay.internal.transaction.CallingTypes;
import io.kay.internal.transaction.DomainQueries;
import io.kay.internal.transaction.DomainTransactions;
import io.kay.internal.transaction.key.GeneratedKeys;
import io.kay.internal.transaction.run.TransactionParts;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.run.CommitWatermarks;
import io.kay.internal.turn.run.PanicResolver;
import io.kay.internal.turn.run.PanicRetries;
import io.kay.internal.turn.run.Partitions;
import io.kay.internal.turn.run.QueueChanges;
import io.kay.internal.turn.world.BlockingTasks;
import io.kay.internal.turn.world.DomainQuestions;
import io.kay.internal.turn.world.Questions;
import io.kay.internal.turn.world.TurnWorld;
import io.kay.internal.worker.AskDiagnosis;
import io.kay.internal.worker.SlowCalls;
import io.kay.internal.worker.Worker;
import io.kay.internal.worker.Workers;
import io.kay.remote.ClaimedDomain;

/**
 * The parts of one system, built in the order in which they need each other, and restored from what is on disk. Each part
 * gets the others that it uses; only the classes of this package see all of them. The {@link Durability} is chosen here,
 * and no other class asks which it is.
 */
final class Assembly {

    final Settings settings;
    final Execution execution;
    final LifeCycle lifeCycle;
    final Commits commits = new Commits();
    final TrackingBudget tracking = TrackingBudget.ofHeap();
    private final OutputGate gate;
    private final HeldFrames heldFrames;
    private final Peers peers;
    final Durability durability;
    final ChunkStorage storage;
    final BlockPool blocks;
    final Workers workers = new Workers();
    final Registry registry;
    final DeadLetters deadLetters;
    final Operations operations = new Operations();
    final Routing routing;
    final Callbacks callbacks;
    final Panics panics;
    final LogLimit logLimit = new LogLimit(this::after);
    final Ingress ingress;
    final Timers timers;
    final Results results;
    final PendingAsks pendingAsks;
    final DomainAnswers domainAnswers;
    final AskExpiry expiry;
    private final DomainCalls calls = new DomainCalls();
    private final long firstAsk;
    private final boolean resumes;
    /** Null until they are needed. Volatile: made under the lock of this object, and read without it. */
    private volatile @Nullable TransactionParts transactions;
    final Partitions partitions;
    final SlowCalls slowCalls;
    final BlockingTasks offloaded;
    final Questions questions;
    final Asks asks;
    final Rechecks rechecks;
    final SubscriberBudget.Account subscriberBudget;
    final Feeds feeds;
    final Subscribers subscribers;
    /** Present if the system belongs to a cluster. */
    final @Nullable LocalEndpoint endpoint;
    /** What other domains sent and received; present under the same condition. */
    final @Nullable DomainStreams streams;
    /** Present if guests can join. */
    final @Nullable GuestHost guests;
    final Steps steps;
    private final StepHost stepHost;
    /** Null until the extensions are installed. Guarded by the lock of this object. */
    private @Nullable DomainParts shared;
    final Scans scans;
    final Queries queries;
    final Inspection inspection;
    final PanicResolver resolver;
    final ParkingSetup parking;
    private final StuckSetup stuck;
    final StoredState stored;
    final Map<ActorTypeDefinition<?>, Dependencies> dependencies;
    /** What a dry run shows of migrated instances. The report of a start has no values. */
    final List<String> examples = new ArrayList<>();

    /** The parts of a system that holds instances; {@code persistence} is null if it has no directory. */
    Assembly(Settings settings, Execution execution, Map<ActorTypeDefinition<?>, Dependencies> types,
            @Nullable Persistence persistence) {
        this(settings, execution, types, persistence, false);
    }

    /** The parts of a {@code Front}. */
    static Assembly ofFront(Settings settings, Execution execution, Map<ActorTypeDefinition<?>, Dependencies> types) {
        return new Assembly(settings, execution, types, null, true);
    }

    private Assembly(Settings settings, Execution execution, Map<ActorTypeDefinition<?>, Dependencies> types,
            @Nullable Persistence persistence, boolean front) {
        this.settings = settings;
        this.execution = execution;
        this.dependencies = Map.copyOf(types);
        String name = settings.name();
        Place place = settings.place();
        Settings.Sending sending = settings.sending();
        FailurePolicies policies = settings.failures().policies();
        MemoryLimit.requireUsable(settings.memory().limit());
        policies.requireNoReplay(persistence);
        HeapBudget queryBudget = execution.queryBudget();
        Past past = Past.of(persistence);
        stuck = new StuckSetup(settings, execution, persistence);
        parking = new ParkingSetup(settings.failures(), stuck.noted(), types.keySet(), past);
        lifeCycle = new LifeCycle(name, commits);
        execution.begin(lifeCycle);

        // Memory, and where messages go
        storage = settings.memory().storage();
        blocks = new BlockPool(storage, settings.memory().blockBytes());
        registry = new Registry(place.domain(), place.others(), place.guests(),
                parking.numbers(place.agree(past.numbers())), parking.types(types.keySet()),
                settings.scheduling().partitions(), policies.panicScopes(), workers, execution);
        policies.applyTo(registry);
        callbacks = new Callbacks(execution.callbacks(name));
        Sampling sampling = new Sampling();
        deadLetters = new DeadLetters(execution.deadLetters(settings.observers().deadLetters()),
                new DeadLetterSamples(sampling, execution));
        routing = new Routing(registry, blocks, operations, new MisdirectedMessages(registry, deadLetters, logLimit),
                sampling, settings.observers().tracing(), new KeptRefusals(), logLimit, sending.checks());
        panics = new Panics(registry, execution, settings.observers().panics());

        // The door, and what an acknowledgement means
        gate = new OutputGate(commits, execution, workers, settings.commit().timeoutOr(sending.inboxWait()));
        heldFrames = new HeldFrames(commits, gate);
        peers = new Peers(registry, workers);
        durability = settings.readOnly() ? new ReadOnly()
                : front ? new Relayed(peers, gate) : durability(persistence);
        ingress =
                new Ingress(
                        routing, lifeCycle, execution, workers, new Backpressure(sending.room(routing), lifeCycle,
                                execution, workers, sending.inboxWait(), full -> diagnosis().of(full)),
                        gate, durability, place.run());
        past.claim()
                .ifPresent(claim -> gate.fenceReads(claim::isConfirmedWithin, claim.confirmations(gate::confirmed),
                        claim::sendConfirmations));
        past.claim().map(ClaimedDomain::lease).filter(Lease::isUsed).ifPresent(gate::readBy);
        timers = new Timers(ingress, panics, lifeCycle, storage, execution.clock(name));
        ingress.overload().reviewBy(timers::after);
        blocks.reviewBy(timers::after);

        // Partitions and questions. No question gets the number of one that was asked before a restart.
        results = new Results(lifeCycle, execution, workers, this::diagnosis,
                new HeldResults(ingress, callbacks, timers, execution, sending.askTimeout()), durability);
        firstAsk = (place.start() ^ orReturnMemory(() -> past.start(execution.now()))) >>> 2;
        resumes = past.hasState();
        pendingAsks = new PendingAsks(results, callbacks, firstAsk);
        domainAnswers = pendingAsks.ofMany();
        List<PendingReplies> replies = new ArrayList<>();
        expiry = new AskExpiry(pendingAsks, replies, panics, timers, callbacks, execution);
        subscriberBudget = (execution.isVirtual() ? new SubscriberBudget() : SubscriberBudget.ofProcess())
                .open(ingress.room().heap(), timers);
        feeds = new Feeds(ingress, timers, callbacks, subscriberBudget);
        subscriberBudget.add(feeds);
        commits.listen(feeds);
        past.claim()
                .filter(ClaimedDomain::isCheckedWhileIdle)
                .ifPresent(claim -> feeds.endWhile(() -> claim.outage().isPresent()));
        partitions = new Partitions(registry,
                new PartitionServices(storage, routing, deadLetters, panics, timers, replies, expiry, this::diagnosis,
                        ingress, workers, execution, execution, firstAsk,
                        parking.intake(routing, storage, execution, settings.commits()),
                        feeds));
        partitions.all().forEach(partition -> replies.add(partition.replies()));
        List<CommitPart> changes = settings.commits() ? trackChanges() : List.of();
        execution.built(partitions);
        slowCalls = new SlowCalls(workers, partitions, execution, settings.scheduling().slowHandler());
        offloaded = new BlockingTasks(execution.blockingTasks(name), gate, durability);
        DomainQuestions elsewhere = new DomainQuestions(routing, domainAnswers, results, callbacks, timers, execution,
                sending.askTimeout());
        questions = new Questions(ingress, panics, expiry, results, partitions, elsewhere, sending.askTimeout());
        AnswerPages pages = new AnswerPages(questions, elsewhere, ingress);
        rechecks = new Rechecks(ingress, questions, expiry, pendingAsks, callbacks, sending.askTimeout(),
                past.claim().filter(ClaimedDomain::isCheckedWhileIdle).isPresent());
        asks = new Asks(ingress, questions, expiry, pages, rechecks);
        subscribers = new Subscribers(
                new Subscribers.Parts(ingress, asks, feeds, partitions, calls, timers, callbacks, subscriberBudget),
                settings.subscribing(), firstAsk);
        subscriberBudget.add(subscribers);

        // Other domains, and browsers
        endpoint = place.inCluster() ? new LocalEndpoint(ingress, questions, pages, pendingAsks, expiry, timers, calls)
                : null;
        StoredMessages messages = orReturnMemory(() -> past.messages(registry, settings.memory().chunkBytes()));
        parking.connect(partitions, results, callbacks, calls, messages);
        streams = endpoint == null ? null : link(endpoint, past, messages, front);
        guests = place.hasGuests()
                ? new GuestHost(name, place.guests(), past.guestNumbers(registry.others().ownGuests()), ingress,
                        pendingAsks, expiry, callbacks, subscriberBudget)
                : null;

        stepHost = new StepHost(ingress, partitions, panics, results, callbacks, timers, lifeCycle, calls,
                domain -> Objects.requireNonNull(streams).confirmation(domain), sending.askTimeout());
        steps = new Steps(stepHost, firstAsk);

        // Workers, the stored state, and those who look at it
        hire();
        queries = new Queries(new QueryHost(partitions, ingress, panics, results, callbacks, timers, lifeCycle,
                execution, new Courtesy(workers, pendingAsks, execution), queryBudget,
                () -> DomainQueries.of(transactions().domain), () -> transactions != null), calls,
                settings.readOnly() ? null : new ClaimLookup(() -> transactions().domain.rules(), asks),
                rechecks::trustsClaim);
        if (place.inCluster()
                || registry.types().stream().anyMatch(type -> type.undoes() && CallingTypes.calls(type.definition()))) {
            var _ = transactions(); // in a cluster, other domains may begin one at any time
        }
        scans = new Scans(queries, results, timers, callbacks, lifeCycle);
        resolver = new PanicResolver(panics, partitions, results, execution);
        PanicRetries.serve(partitions, resolver, callbacks);
        if (persistence != null && persistence.needsReplay()) {
            sending.checks()
                    .exemptHandlersWhile(() -> lifeCycle.phase() == LifeCycle.Phase.STARTING
                            && !registry.types().stream().allMatch(RegisteredType::withdraws));
            registry.types().forEach(type -> type.journaled(true));
        }
        stored = persistence == null ? StoredState.none()
                : orReturnMemory(() -> restore(persistence, messages));
        if (settings.commits()) {
            beginCommits(changes, Objects.requireNonNull(persistence));
        }
        stuck.part(partitions, workers, results, parking.setAside()).ifPresent(stored::add);
        inspection = new Inspection(lifeCycle, registry, partitions, workers, slowCalls, deadLetters, panics, storage,
                timers, callbacks, results, ingress, scans, queryBudget, execution, stored.snapshots().orElse(null));
    }

    /**
     * Makes the transactions if the start has not: for the first lambda, for a call that the start could not see, or for
     * stored work.
     */
    TransactionParts transactions() {
        TransactionParts made = transactions;
        return made != null ? made : makeTransactions();
    }

    Optional<TransactionParts> transactionsIfMade() {
        return Optional.ofNullable(transactions);
    }

    private synchronized TransactionParts makeTransactions() {
        TransactionParts made = transactions;
        if (made == null) {
            Duration timeout = settings.sending().askTimeout();
            GeneratedKeys keys = new GeneratedKeys(registry, execution, firstAsk,
                    (counter, reserve) -> asks.ask(counter, reserve, timeout));
            DomainTransactions domain = new DomainTransactions(routing, calls,
                    (other, action) -> Objects.requireNonNull(streams).whenConfirmed(other, action), lifeCycle,
                    execution, keys,
                    new DomainTransactions.Options(timeout, settings.commits(), settings.place().inCluster(),
                            resumes, settings.publishing().sink()));
            DomainQueries.of(domain).readBy(queries.lockedRows());
            made = new TransactionParts(domain, keys, partitions, results, ingress);
            transactions = made;
        }
        return made;
    }

    /** What other modules may use. The first call installs their extensions. */
    synchronized DomainParts shared(MessageLimits limits) {
        if (shared == null) {
            DomainParts made = new DomainParts(stepHost, asks, limits::checked, resolver, parking.messages());
            ServiceLoader.load(DomainExtension.class, DomainExtension.class.getClassLoader())
                    .forEach(extension -> extension.install(made));
            shared = made;
        }
        return shared;
    }

    private Durability durability(@Nullable Persistence persistence) {
        if (persistence == null) {
            return Volatile.inMemory();
        } else if (!settings.commits()) {
            return Volatile.withSnapshots(persistence.settings().interval());
        }
        Duration wait = settings.sending().inboxWait();
        return switch (settings.commit().sync()) {
            case ALWAYS -> new Committed(gate, heldFrames, peers, workers, wait);
            case INTERVAL ->
                new CommittedAtIntervals(gate, heldFrames, peers, workers, wait, lossWindow(persistence.ids()));
        };
    }

    /** The parts of a commit that hold state, in the order in which they write. They must exist before the restore. */
    private List<CommitPart> trackChanges() {
        List<CommitPart> parts =
                new ArrayList<>(List.of(new CommitWatermarks(partitions), new StateChanges(partitions, tracking)));
        partitions.all().forEach(partition -> parts.add(new QueueChanges(partition, ingress, lifeCycle, pendingAsks)));
        parts.add(new PanicChanges(panics));
        return parts;
    }

    private void beginCommits(List<CommitPart> ofState, Persistence persistence) {
        List<CommitPart> parts = new ArrayList<>(ofState);
        if (endpoint != null && streams != null) {
            streams.expectGaps(); // also in an empty directory: a domain that was only asked stores nothing
            parts.add(new StreamChanges(endpoint, streams, heldFrames)); // it looks at the output of the others
        }
        parts.add(new ClockChanges(timers.ticks()));
        Committer committer = stored.snapshots().orElseThrow().withCommits(parts, persistence);
        stored.add(new StoredCommitLog(settings.name(), execution, committer,
                new CommitThread(committer, commits, workers), settings.place().pod(), stored.restored().isPresent()));
    }

    /** Resumes the streams to other domains, and connects the parts that use them. */
    private DomainStreams link(LocalEndpoint own, Past past, StoredMessages messages, boolean front) {
        if (settings.commits()) {
            commits.listen(heldFrames);
            own.forwarding().listNewStamps();
        }
        DomainStreams resumed = orReturnMemory(
                () -> StreamsReader.resume(own, settings.place().run(), past.newest(), past.commits(), messages));
        peers.connect(resumed);
        if (front || settings.place().pod() != null) {
            rechecks.onPod(resumed);
        }
        ingress.overload().connect(own.calls(), own::others);
        return resumed;
    }

    private LossWindow lossWindow(IdFile ids) {
        return LossWindow.of(commits, gate, execution, settings.commit().interval(),
                () -> lifeCycle.phase() == LifeCycle.Phase.RUNNING && ids.isSaved());
    }

    private void after(Duration delay, Runnable action) {
        timers.after(delay, action);
    }

    private Diagnosis diagnosis() {
        return new AskDiagnosis(lifeCycle, registry, partitions, workers, slowCalls, panics, execution);
    }

    private void hire() {
        TurnWorld.Services world =
                new TurnWorld.Services(registry, questions, expiry, offloaded, ingress, execution,
                        settings.publishing().sink(), this::transactions);
        Worker.Services services = new Worker.Services(settings.name(), workers, routing, partitions, pendingAsks,
                panics, callbacks, world, execution, settings.scheduling().turnMessages(),
                settings.scheduling().threads(),
                settings.place().pod() == null ? null : settings.place().pod().threads());
        for (int i = 0; i < settings.scheduling().workers(); i++) {
            workers.add(execution.worker(services, i));
        }
        storage.grantReserveBy(bytes -> {
            Worker allocating = workers.current();
            return allocating != null && allocating.grantsReserve(bytes);
        });
    }

    private <T> T orReturnMemory(Supplier<T> restoring) {
        boolean complete = false;
        try {
            T restored = restoring.get();
            complete = true;
            return restored;
        } finally {
            if (!complete) {
                storage.close();
            }
        }
    }

    private StoredState restore(Persistence persistence, StoredMessages messages) {
        Restore restore = new Restore(this, persistence, messages);
        SpentKeyNotes.connect(persistence.ids(), partitions);
        examples.addAll(restore.examples());
        return restore.finish();
    }

    /** Waits until the system has nothing left to do. */
    Drain drain() {
        return new Drain(execution, registry.mailboxes(), offloaded, workers::relieveExited, this::holdsOutputs);
    }

    private boolean holdsOutputs() {
        return settings.commits() && commits.end() == null
                && (!ingress.gate().isIdle() || (guests != null && !guests.isIdle()));
    }

    /** Creates the actor objects, which needs their constructor arguments. */
    void createActors() {
        if (settings.readOnly()) {
            partitions.all().forEach(partition -> partition.turn().begin(new NoHandlers()));
            return;
        }
        partitions.all()
                .forEach(partition -> partition
                        .begin(stuck.watch(partition,
                                settings.publishing().record(partition, parking.dispatcher(partition, dependencies)))));
    }
}
