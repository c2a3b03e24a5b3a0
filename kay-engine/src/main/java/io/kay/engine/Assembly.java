package io.kay.engine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Snapshot;
import io.kay.commit.CommitPart;
import io.kay.commit.Commits;
import io.kay.commit.StoredCommits;
import io.kay.commit.run.Committer;
import io.kay.convert.StoredKeys;
import io.kay.convert.StoredMessages;
import io.kay.directory.Persistence;
import io.kay.directory.Upgrade;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.dispatch.Dependencies;
import io.kay.door.Backpressure;
import io.kay.door.InboxRoom;
import io.kay.door.Ingress;
import io.kay.door.JournalClock;
import io.kay.guest.GuestGate;
import io.kay.guest.GuestNumbers;
import io.kay.image.ClockChanges;
import io.kay.image.Cut;
import io.kay.image.ForwardingSection;
import io.kay.image.IdReservations;
import io.kay.image.ImageReader;
import io.kay.image.ImageWriter;
import io.kay.image.LogPosition;
import io.kay.image.MemoryCheck;
import io.kay.image.PanicChanges;
import io.kay.image.RecordedTimes;
import io.kay.image.StateChanges;
import io.kay.image.StreamChanges;
import io.kay.image.StreamsReader;
import io.kay.inbox.BlockPool;
import io.kay.ingress.AnswerPages;
import io.kay.ingress.Asks;
import io.kay.ingress.DomainGate;
import io.kay.inspect.Inspection;
import io.kay.inspect.Scans;
import io.kay.lifecycle.Callbacks;
import io.kay.lifecycle.LifeCycle;
import io.kay.lifecycle.Outputs;
import io.kay.link.DomainCalls;
import io.kay.link.DomainIdentity;
import io.kay.link.DomainStreams;
import io.kay.link.Runs;
import io.kay.panic.Panics;
import io.kay.persistence.Snapshots;
import io.kay.replay.Events;
import io.kay.replay.IngressJournal;
import io.kay.replay.JournalReplay;
import io.kay.reply.AskExpiry;
import io.kay.reply.Diagnosis;
import io.kay.reply.DomainAnswers;
import io.kay.reply.HeldResults;
import io.kay.reply.PendingAsks;
import io.kay.reply.PendingReplies;
import io.kay.reply.Results;
import io.kay.route.DeadLetterSamples;
import io.kay.route.DeadLetters;
import io.kay.route.GuestIncarnations;
import io.kay.route.GuestType;
import io.kay.route.MisdirectedMessages;
import io.kay.route.Operations;
import io.kay.route.OtherDomains;
import io.kay.route.RegisteredType;
import io.kay.route.Registry;
import io.kay.route.Routing;
import io.kay.route.TypeNumbers;
import io.kay.sample.Sampling;
import io.kay.scan.Courtesy;
import io.kay.scan.HeapBudget;
import io.kay.scan.Queries;
import io.kay.scan.QueryHost;
import io.kay.snapshot.SnapshotReader;
import io.kay.store.ChunkStorage;
import io.kay.timer.Timers;
import io.kay.turn.CommitMarks;
import io.kay.turn.PanicResolver;
import io.kay.turn.Partition;
import io.kay.turn.PartitionServices;
import io.kay.turn.Partitions;
import io.kay.turn.QueueChanges;
import io.kay.worker.AskDiagnosis;
import io.kay.worker.SlowCalls;
import io.kay.worker.Worker;
import io.kay.worker.Workers;
import io.kay.world.BlockingTasks;
import io.kay.world.DomainQuestions;
import io.kay.world.Questions;
import io.kay.world.TurnWorld;

/**
 * The parts of one system, built in the order in which they need each other, and restored from what is on disk. Each part
 * gets the others that it uses; only the classes of this package see all of them.
 */
final class Assembly {

    final Settings settings;
    final String crashCost;
    final Execution execution;
    final LifeCycle lifeCycle;
    final Commits commits;
    /** In the order in which they write. Complete when the system is built. */
    final List<CommitPart> commitParts = new ArrayList<>();
    final ChunkStorage storage;
    final BlockPool blocks;
    final Workers workers = new Workers();
    final Registry registry;
    final DeadLetters deadLetters;
    final Operations operations = new Operations();
    final Routing routing;
    final Callbacks callbacks;
    final Panics panics;
    private final Outputs outputs = new Outputs();
    final Ingress ingress;
    final Timers timers;
    final Results results;
    final PendingAsks pendingAsks;
    final DomainAnswers domainAnswers;
    final AskExpiry expiry;
    final Partitions partitions;
    final SlowCalls slowCalls;
    final BlockingTasks offloaded;
    final Questions questions;
    final Asks asks;
    /** Present if the system belongs to a cluster. */
    final @Nullable DomainGate gate;
    /** What other domains sent and received; present under the same condition. */
    final @Nullable DomainStreams streams;
    /** Present if guests can join. */
    final @Nullable GuestGate guests;
    final Scans scans;
    final Queries queries;
    final Inspection inspection;
    final PanicResolver resolver;
    /** Present if the system has a directory. */
    final @Nullable Stored stored;
    /** Present if the system makes commits. */
    final @Nullable Committer committer;
    private final Map<ActorTypeDefinition<?>, Dependencies> dependencies;

    /**
     * What a system with a directory has in addition.
     *
     * @param replay sends again what the journal contains
     * @param newest the snapshot from which it was restored, null if there was none
     * @param busy restored partitions with work to do
     * @param report what was done with the snapshot, one line per item
     */
    record Stored(Snapshots snapshots, IngressJournal journal, JournalReplay replay, @Nullable SnapshotReader newest,
            Optional<Snapshot> restored, Collection<Partition> busy, List<String> report) {}

    Assembly(Settings settings, Execution execution, Map<ActorTypeDefinition<?>, Dependencies> types,
            @Nullable Persistence persistence) {
        MemoryLimit.requireUsable(settings.memoryLimit());
        HeapBudget queryBudget = execution.queryBudget();
        this.settings = settings;
        this.execution = execution;
        crashCost = CrashCost.of(persistence, settings.commits());
        String name = settings.name();
        commits = new Commits(settings.commits());
        lifeCycle = new LifeCycle(name, commits);
        execution.begin(lifeCycle);
        dependencies = Map.copyOf(types);
        storage = new ChunkStorage(settings.chunkBytes(), settings.allocations(),
                () -> MemoryLimit.of(settings.memoryLimit()));
        blocks = new BlockPool(storage, settings.blockBytes());
        registry = new Registry(settings.domain(),
                settings.identity() == null
                        ? new OtherDomains(GuestIncarnations.all(), 0, settings.guestTypes() != null, outputs)
                        : new OtherDomains(GuestIncarnations.of(settings.domain()), GuestIncarnations.DOMAINS - 1,
                                settings.guestTypes() != null, outputs),
                settings.guestTypes() == null ? List.of() : settings.guestTypes(), numbers(persistence),
                List.copyOf(types.keySet()), settings.partitions(),
                type -> settings.panicScopes().getOrDefault(type, settings.panicScope()), workers, execution);
        callbacks = new Callbacks(execution.callbacks(name));
        Sampling sampling = new Sampling();
        deadLetters = new DeadLetters(execution.deadLetters(settings.deadLetters()),
                new DeadLetterSamples(sampling, execution));
        routing = new Routing(registry, blocks, operations, new MisdirectedMessages(registry, deadLetters, execution),
                sampling, settings.tracing());
        panics = new Panics(registry, execution, settings.panicListeners());
        Diagnosis.Source diagnoses = this::diagnosis;
        InboxRoom room = new InboxRoom(registry, settings.inboxLimit(), settings.inboxTotal());
        Backpressure backpressure = new Backpressure(room, lifeCycle, execution, workers, settings.inboxWait(),
                full -> diagnosis().of(full));
        DomainIdentity identity = settings.identity();
        long run = identity == null ? 0 : Runs.of(identity);
        ingress = new Ingress(routing, lifeCycle, execution, workers, backpressure, run);
        if (persistence != null && persistence.directory().claim() != null) {
            ingress.gate().fenceReads();
        }
        timers = new Timers(ingress, panics, lifeCycle, storage, execution.clock(name));
        results = new Results(lifeCycle, execution, workers, outputs, diagnoses,
                new HeldResults(ingress.gate(), callbacks, timers, execution, settings.askTimeout()));
        // No question gets the number of one that this domain asked before a restart; 0 means that nobody asked.
        long firstAsk = ((identity == null ? 0 : identity.start())
                ^ (persistence == null ? 0
                        : orReturnMemory(() -> IdReservations.ofStart(persistence.ids(), persistence.newest(),
                                execution.now()))))
                >>> 2;
        pendingAsks = new PendingAsks(results, callbacks, firstAsk);
        domainAnswers = pendingAsks.ofMany();
        List<PendingReplies> replies = new ArrayList<>();
        expiry = new AskExpiry(pendingAsks, replies, panics, timers, callbacks, execution);
        partitions = new Partitions(registry, new PartitionServices(storage, routing, deadLetters, panics, timers,
                replies, expiry, diagnoses, ingress, workers, execution, execution, firstAsk));
        partitions.all().forEach(partition -> replies.add(partition.replies()));
        if (commits.isOn()) {
            commitParts.addFirst(new CommitMarks(partitions));
            commitParts.add(new StateChanges(partitions));
            partitions.all()
                    .forEach(
                            partition -> commitParts.add(new QueueChanges(partition, ingress, lifeCycle, pendingAsks)));
            commitParts.add(new PanicChanges(panics));
        }
        execution.built(partitions);
        slowCalls = new SlowCalls(workers, partitions, execution, settings.slowHandler());
        offloaded = new BlockingTasks(execution.blockingTasks(name), ingress.gate());
        DomainQuestions elsewhere = new DomainQuestions(routing, domainAnswers, results, callbacks);
        questions = new Questions(ingress, panics, expiry, results, partitions, elsewhere, settings.askTimeout());
        AnswerPages pages = new AnswerPages(questions, elsewhere, ingress);
        asks = new Asks(ingress, questions, expiry, pages);
        gate = identity == null ? null
                : new DomainGate(ingress, questions, pages, pendingAsks, expiry, timers, commits);
        SnapshotReader newest = persistence == null ? null : persistence.newest();
        StoredMessages messages =
                orReturnMemory(() -> StoredMessages.of(newest, StoredKeys.of(registry, newest, settings.chunkBytes()),
                        persistence == null ? Set.of() : persistence.settings().discardMessages()));
        streams = gate == null ? null
                : orReturnMemory(() -> StreamsReader.resume(gate, run, newest,
                        persistence == null ? new StoredCommits() : persistence.commits(), messages));
        guests = settings.guestTypes() == null ? null : guests(settings.guestTypes(), persistence);
        hire();
        queries = new Queries(new QueryHost(partitions, ingress, panics, results, callbacks, timers, lifeCycle,
                execution, new Courtesy(workers, pendingAsks, execution), queryBudget),
                gate == null ? new DomainCalls() : gate.calls());
        scans = new Scans(queries, results, timers, callbacks, lifeCycle);
        resolver = new PanicResolver(panics, partitions, results, execution);
        stored = persistence == null ? null : orReturnMemory(() -> restored(persistence, messages));
        if (commits.isOn() && gate != null && streams != null) {
            streams.expectGaps(); // also in an empty directory: a domain that has only seen calls stores nothing
            commitParts.add(new StreamChanges(gate, streams)); // after all parts with state: it looks at their output
        }
        if (commits.isOn()) {
            commitParts.add(new ClockChanges(timers.ticks().time()));
        }
        committer = stored == null || persistence == null || !commits.isOn() ? null
                : stored.snapshots().withCommits(commitParts, persistence);
        inspection = new Inspection(lifeCycle, registry, partitions, workers, slowCalls, deadLetters, panics, storage,
                timers, callbacks, results, ingress, scans, queryBudget, execution,
                stored == null ? null : stored.snapshots(),
                stored == null ? null : stored.journal());
    }

    private GuestGate guests(List<GuestType> guestTypes, @Nullable Persistence persistence) {
        GuestIncarnations own = registry.others().ownGuests();
        GuestNumbers numbers = persistence == null ? new GuestNumbers(null, own, 0)
                : new GuestNumbers(persistence.ids(), own, persistence.ids().slotsBefore(GuestGate.NO_TYPE));
        return new GuestGate(settings.name(), guestTypes, numbers, ingress, pendingAsks, expiry, callbacks);
    }

    private TypeNumbers numbers(@Nullable Persistence persistence) {
        TypeNumbers numbers = persistence == null ? new TypeNumbers() : persistence.numbers();
        DomainIdentity identity = settings.identity();
        if (identity != null) {
            numbers.also(identity.typeNumbers());
        }
        return numbers;
    }

    private Diagnosis diagnosis() {
        return new AskDiagnosis(lifeCycle, registry, partitions, workers, slowCalls, panics, execution);
    }

    private void hire() {
        TurnWorld.Services world =
                new TurnWorld.Services(registry, questions, expiry, offloaded, ingress, execution);
        Worker.Services services = new Worker.Services(settings.name(), workers, routing, partitions, pendingAsks,
                panics, callbacks, outputs, world, execution, settings.turnMessages(), settings.threads());
        for (int i = 0; i < settings.workers(); i++) {
            workers.add(execution.worker(services, i));
        }
    }

    // From disk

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

    private Stored restored(Persistence persistence, StoredMessages messages) {
        SnapshotReader newest = persistence.newest();
        RecordedTimes times = new RecordedTimes(partitions, newest, persistence.journal());
        ImageReader reader = newest == null ? null
                : new ImageReader(routing, partitions, ingress, execution, storage, settings.chunkBytes(), newest,
                        persistence.commits(), messages, persistence.settings().discardTypes());
        List<String> report = new ArrayList<>(newest == null || reader == null ? List.of()
                : new MemoryCheck(storage, partitions, newest.manifest()).restore(reader));
        IdReservations ids = new IdReservations(registry, persistence.ids(), newest, !persistence.journal().isEmpty());
        if (reader != null) {
            reader.correctIds();
        }
        ForwardingSection forwarding = gate == null ? null : new ForwardingSection(registry, gate.forwarding());
        if (forwarding != null) {
            forwarding.restore(newest, persistence.journal());
            forwarding.apply(persistence.commits());
        }
        JournalReplay replay = new JournalReplay(ingress, events(persistence, times), ids, streams,
                gate == null ? null : gate.forwarding(), persistence, messages);
        Upgrade upgrade = new Upgrade(settings.upgrade(), persistence, execution);
        report.addAll(upgrade.accept(messages));
        if (persistence.log().count() > 0) {
            report.add(persistence.log().count() + " commits after the snapshot were applied");
        }
        times.begin();
        LogPosition position = new LogPosition(persistence.directory(),
                Math.max(persistence.journal().nextNumber(), persistence.log().unusedFile()));
        IngressJournal journal = journal(persistence, position, times);
        boolean complete = false;
        try {
            Snapshots snapshots = snapshots(persistence, position, journal, times, ids, forwarding);
            snapshots.expire(upgrade.retention());
            complete = true;
            return new Stored(snapshots, journal, replay, newest, persistence.restored(),
                    reader == null ? List.of() : reader.busy(),
                    List.copyOf(report));
        } finally {
            if (!complete) {
                journal.close(); // its thread would go on creating files in a directory that others may open
            }
        }
    }

    private Snapshots snapshots(Persistence persistence, LogPosition position, IngressJournal journal,
            RecordedTimes times, IdReservations ids, @Nullable ForwardingSection forwarding) {
        ImageWriter.Sections sections =
                new ImageWriter.Sections(settings.name(), registry, blocks, position, times, ids, forwarding);
        Cut cut = new Cut(routing, partitions, workers, ingress, timers, panics, gate, streams);
        Snapshots snapshots = new Snapshots(
                new Snapshots.Services(lifeCycle, execution, execution, cut, partitions, storage, timers, panics,
                        callbacks, sections),
                persistence.settings(), persistence.directory(), persistence.restored().orElse(null));
        snapshots.atCut(position);
        snapshots.atCut(journal);
        snapshots.atCut(times);
        snapshots.atCut(ids);
        if (forwarding != null) {
            snapshots.atCut(forwarding);
        }
        return snapshots;
    }

    private Events events(Persistence persistence, RecordedTimes times) {
        Events events = new Events(ingress, partitions, panics, resolver, times.beginning());
        if (persistence.journalSettings() != null || !persistence.journal().isEmpty()) {
            events.connect();
            times.restore();
        }
        return events;
    }

    private IngressJournal journal(Persistence persistence, LogPosition position, RecordedTimes times) {
        JournalClock clock = new JournalClock(execution, times::now, outputs, workers::isIdle);
        IngressJournal journal = new IngressJournal(settings.name(), registry, persistence.directory(),
                persistence.journalSettings(), persistence.journal(), position, times.started(), clock::beginsStage);
        ingress.confirmBy(journal.journal(), clock, streams);
        return journal;
    }

    /** Waits until the system has nothing left to do. */
    Drain drain() {
        return new Drain(execution, registry.mailboxes(), offloaded, workers::relieveExited, this::holdsOutputs);
    }

    private boolean holdsOutputs() {
        return commits.isOn() && commits.end() == null
                && (!ingress.gate().isIdle() || (guests != null && !guests.isIdle()));
    }

    /** Creates the actor objects, which needs their constructor arguments. */
    void createActors() {
        for (RegisteredType<?> type : registry.types()) {
            Dependencies arguments = Objects.requireNonNull(dependencies.get(type.definition()));
            for (Partition partition : partitions.of(type)) {
                partition.begin(type.definition().dispatcher(arguments, partition.store().tails()));
            }
        }
    }
}
