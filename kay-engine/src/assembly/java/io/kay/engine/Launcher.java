package io.kay.engine;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.api.Internal;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.plain.CallChecks;
import io.kay.internal.engine.Execution;
import io.kay.internal.extension.DryRunCheck;
import io.kay.internal.extension.EventSink;
import io.kay.internal.guard.Interrupts;
import io.kay.internal.link.subscriber.Subscribers;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.route.KeyFilter;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.save.PodCommits;
import io.kay.internal.storage.start.Persistence;
import io.kay.internal.storage.start.StateLocation;
import io.kay.internal.storage.start.UpgradeSettings;
import io.kay.internal.transaction.CallingTypes;
import io.kay.internal.transaction.DomainTransactions;
import io.kay.internal.transaction.KeyEntry;
import io.kay.internal.transaction.run.TransactionParts;
import io.kay.link.DomainIdentity;
import io.kay.remote.ClaimedDomain;
import io.kay.remote.DomainStore;

/**
 * Builds a system from a user's settings and from what only kay's modules add: a claim, a pod, a simulation, a sink of
 * events. Each {@link ActorSystemBuilder} has one. Not thread-safe.
 */
@Internal
@SuppressWarnings("doclint:missing")
public final class Launcher {

    private final UserSettings chosen;
    private final int cores = Math.min(UserSettings.MAX_PARTITIONS, Runtime.getRuntime().availableProcessors());

    private int defaultWorkers = cores;
    private @Nullable ClaimedDomain claimed;
    private Execution execution;
    private Function<Path, SnapshotDirectory> opening = this::openOnDisk;
    private @Nullable PodCommits pod;
    private LongConsumer allocations = _ -> {};
    private @Nullable CallChecks callChecks;
    private PublishingSetup publishing = PublishingSetup.NONE;
    private boolean disposable;

    Launcher(UserSettings chosen) {
        this.chosen = chosen;
        this.execution = new ThreadedExecution(chosen.types.keySet());
    }

    /**
     * The number of workers unless the user has set one; at most 64 count. The partitions still follow the cores: they
     * are stored, and the next owner of the domain may have more workers.
     */
    public void defaultWorkers(int value) {
        defaultWorkers = Math.clamp(value, 1, UserSettings.MAX_PARTITIONS);
    }

    /** Has the system run on the threads of a pod, and commit in its rounds. The front starts those threads. */
    public void onPod(PodCommits value) {
        pod = value;
    }

    /** Takes the state from a claim that a cluster has made. It is closed when the system stops, or cannot be built. */
    public void claimed(ClaimedDomain value) {
        claimed = value;
    }

    /** Whether the state will lie in a store. */
    public boolean hasStore() {
        return chosen.store != null || claimed != null;
    }

    /** Says that the directory has only the state of a developer, which may be lost. */
    public void disposableState() {
        disposable = true;
    }

    /** Has the arguments of calls checked. */
    public void callChecks(CallChecks value) {
        callChecks = value;
    }

    /** Takes what handlers publish. */
    public void events(EventSink value) {
        publishing = publishing.withSink(value);
    }

    /** Adds a check of the stored state to each dry run. */
    public void dryRunCheck(DryRunCheck value) {
        publishing = publishing.withCheck(value);
    }

    /** Runs the system other than on threads of its own: step by step, with simulated time. */
    public void execution(Execution value) {
        execution = value;
    }

    /** Called with the size of each off-heap allocation, so that tests can simulate a lack of memory. */
    void allocations(LongConsumer value) {
        allocations = value;
    }

    /** Replaces the way the snapshot directory is opened. */
    void opening(Function<Path, SnapshotDirectory> value) {
        opening = value;
    }

    private SnapshotDirectory openOnDisk(Path path) {
        return SnapshotDirectory.open(path, execution.disk());
    }

    Engine build() {
        return Interrupts.setAside(() -> buildWhole(false));
    }

    Engine start() {
        Engine engine = buildUnclaimed();
        boolean started = false;
        try {
            engine.start();
            started = true;
            return engine instanceof DeferredEngine deferred ? deferred.claimed() : engine;
        } finally {
            if (!started) {
                engine.stop(Duration.ZERO); // no one else can stop it, and it holds memory and a directory
            }
        }
    }

    List<String> dryRun() {
        requireUsableCommits();
        try (Engine engine = Interrupts.setAside(() -> buildWhole(true))) {
            publishing.dryRun(engine.parts().partitions);
            return engine.restored().isPresent()
                    ? Stream.concat(Stream.concat(engine.restoreReport().stream(), engine.parts().examples.stream()),
                            engine.parts().transactionsIfMade().stream().flatMap(TransactionParts::duplicates)).toList()
                    : Stream.concat(Stream.of("There is no snapshot"), engine.restoreReport().stream()).toList();
        }
    }

    /**
     * As {@link ActorSystemBuilder#build}, but with a store it only checks that it can read the state. The system
     * claims the state when it is started, or at the first call that needs it, such as a send. That call then throws if
     * the claim fails. If the system is closed before, a running owner is not disturbed.
     */
    public Engine buildUnclaimed() {
        return chosen.store == null || claimed != null || isReadOnly() ? build() : previewOf(chosen.store);
    }

    private DeferredEngine previewOf(DomainStore from) {
        requireUsableDomain();
        requireUsableCommits();
        Settings settings = settings(false);
        Map<ActorTypeDefinition<?>, Dependencies> fixed = new LinkedHashMap<>(chosen.types);
        RemoteStart remote = new RemoteStart(execution, fixed, chosen.snapshots);
        Engine preview =
                Interrupts.setAside(() -> new Engine(remote.read(settings(true), from.prefetch(chosen.domain))));
        return new DeferredEngine(preview, fixed,
                () -> new Engine(remote.resume(settings, from.claim(settings.place().domain(), 0))), false);
    }

    /** Builds the front of a machine whose domains have these settings. Use the builder no further. */
    public Front buildFront() {
        requireUsableDomain();
        requireUsableCommits();
        if (!isReadOnly()) {
            chosen.commit.requireUsableOnPods();
        }
        if (pod != null) {
            pod.threads().start(chosen.name + "-worker-shared", chosen.threads, Math.max(cores, chosen.workers));
        }
        chosen.workers = 1; // no handler runs there
        chosen.partitions = 1;
        chosen.commits = false;
        return new Front(Assembly.ofFront(settings(false), execution, chosen.types));
    }

    /**
     * Makes what stands for a system that comes later, as the front of a pod does until the pod has joined.
     *
     * @param preview built with these settings; it only says which types there are, and how they are configured
     * @param real gives the system at the first call that needs it
     * @param restarts whether that system may be replaced, as by a simulated crash, so that each call must ask for it
     */
    public Engine standIn(Engine preview, Supplier<Engine> real, boolean restarts) {
        return new DeferredEngine(preview, new LinkedHashMap<>(chosen.types), real, restarts);
    }

    /** Reads the keys that this domain has in its store, as a dry run would. Empty if they are not certain yet. */
    public Optional<KeyFilter> readKeys() {
        return remoteStart().keys(settings(true), Objects.requireNonNull(chosen.store).prefetch(chosen.domain));
    }

    private Engine buildWhole(boolean dryRun) {
        if (chosen.store instanceof StateCopy copy) {
            return buildOn(copy);
        }
        requireUsableDomain();
        requireUsableCommits();
        Settings settings = settings(dryRun);
        if (chosen.identity != null && !chosen.commits && !execution.isVirtual()
                && (chosen.types.keySet().stream().anyMatch(CallingTypes::calls)
                        || chosen.types.containsKey(KeyEntry.TYPE))) {
            throw DomainTransactions.needsCommits();
        }
        if (claimed != null) {
            RemoteStart remote = remoteStart();
            return new Engine(dryRun ? remote.read(settings, claimed.directory()) : remote.resume(settings, claimed));
        }
        if (chosen.store != null) {
            RemoteStart remote = remoteStart();
            Engine trial = new Engine(remote.read(settings(true), chosen.store.prefetch(chosen.domain)));
            if (dryRun) {
                return trial;
            }
            trial.close(); // a version that cannot run has not deposed one that does
            return new Engine(remote.resume(settings, chosen.store.claim(chosen.domain, 0)));
        }
        return chosen.snapshots == null ? new Engine(new Assembly(settings, execution, chosen.types, null))
                : buildIn(chosen.snapshots, settings, dryRun);
    }

    private Engine buildIn(SnapshotSettings files, Settings settings, boolean dryRun) {
        Persistence persistence = null;
        boolean built = false;
        try {
            // A dry run handles nothing, so it may look at one domain of several.
            boolean ofDomain = chosen.identity != null || (dryRun && StateLocation.isLabelled(files.directory()));
            // With commits, the start takes a snapshot. That must not give damaged bytes a new checksum.
            SnapshotSettings stored = chosen.commits ? files.verification(SnapshotSettings.Verification.START) : files;
            persistence = Persistence.open(ofDomain ? stored : StateLocation.ofSingleSystem(stored),
                    opening, chosen.identity == null ? Set.of() : chosen.identity.read());
            // A cluster knows whether a domain is new, and refuses one that lacks its state. A simulated disk is new.
            if (chosen.identity == null && execution.disk().equals(Disk.REAL)) {
                persistence.warnIfEmpty();
            }
            Engine engine = new Engine(new Assembly(settings, execution, chosen.types, persistence));
            built = true;
            return engine;
        } finally {
            if (persistence != null) {
                persistence.log().close();
            }
            if (!built && persistence != null) {
                persistence.close();
            }
        }
    }

    /** The domain of a cluster is settled later, together with the others. */
    private Engine buildOn(StateCopy copy) {
        if (chosen.identity == null) {
            if (copy.domains().size() > 1) {
                throw new SnapshotException("The state has the domains " + copy.domains()
                        + ". Set kay.cluster.enabled=true to open them all; a read-only start joins no cluster");
            }
            chosen.domain = copy.domains().first();
        }
        Engine engine = new Engine(remoteStart().readCopy(settings(true), copy.prefetch(chosen.domain)));
        if (chosen.identity == null) {
            Copies.settle(List.of(engine));
        }
        return engine;
    }

    private RemoteStart remoteStart() {
        return new RemoteStart(execution, chosen.types, chosen.snapshots);
    }

    private boolean isReadOnly() {
        return chosen.store instanceof StateCopy;
    }

    /** Pages and other domains tell an id of a page by its number alone. */
    private void requireUsableDomain() {
        int domain = chosen.domain;
        DomainIdentity identity = chosen.identity;
        if (identity != null && identity.number() != domain && domain >= OtherDomains.FIRST_GUEST) {
            throw new IllegalArgumentException("domain is " + domain + ", but the cluster has given this system the"
                    + " number " + identity.number() + "; remove the call of domain(int), or run without a cluster");
        }
        if (chosen.guestTypes != null && domain >= OtherDomains.FIRST_GUEST) {
            throw new IllegalArgumentException("kay.domain (builder: domain) is " + domain + ", but a system with"
                    + " pages needs the numbers from " + OtherDomains.FIRST_GUEST + " for them. To go on with the"
                    + " stored ids, run without kay.browser.enabled and @InBrowser types (builder: guests). To have"
                    + " pages, begin with a kay.domain up to " + (OtherDomains.FIRST_GUEST - 1)
                    + " and an empty directory");
        }
    }

    private void requireUsableCommits() {
        if (isReadOnly()) {
            return;
        }
        chosen.commit.requireCommits(chosen.commits, chosen.snapshots != null);
        StuckSetup.requireCommits(chosen.stuck, chosen.commits, execution);
        publishing.requireCommits(chosen.commits, execution);
        boolean remote = hasStore();
        if (remote && !chosen.commits) {
            throw new IllegalArgumentException("kay.store.type=jdbc (builder: store) keeps only commits. Set"
                    + " kay.commits.enabled=true (builder: commits)");
        }
        if (chosen.commits && chosen.snapshots == null && !remote) {
            throw new IllegalArgumentException(
                    "Commits need a snapshot directory: set kay.snapshot.directory (builder: snapshots)");
        }
    }

    private boolean keepsState() {
        return !isReadOnly() && !execution.isVirtual() && (hasStore() || (chosen.snapshots != null && !disposable));
    }

    private Settings settings(boolean dryRun) {
        if (keepsState()) {
            chosen.types.keySet().forEach(ActorTypeDefinitions::requireChecked);
        }
        int spread = chosen.partitions > 0 ? chosen.partitions
                : Integer.highestOneBit(2 * (chosen.workers > 0 ? chosen.workers : cores) - 1);
        int running = chosen.workers > 0 ? chosen.workers : defaultWorkers;
        FailurePolicies policies = chosen.failures.of(chosen.types.keySet());
        publishing.requireUndo(chosen.types.keySet(), policies);
        int chunk = chosen.chunkBytes > 0 ? chosen.chunkBytes
                : ChunkStorage.chunkBytesFor(MemoryLimit.of(chosen.memoryLimit));
        return new Settings(chosen.name,
                new Place(chosen.domain, chosen.identity, chosen.guestTypes, dryRun ? null : pod),
                new Settings.Scheduling(running, spread, chosen.turnMessages, chosen.slowHandler, chosen.threads),
                new Settings.Memory(chosen.memoryLimit, chunk, chosen.blockBytes, allocations),
                new Settings.Sending(chosen.inboxLimit, MemoryLimit.inboxTotal(chosen.inboxTotal, chosen.memoryLimit),
                        chosen.inboxWait, chosen.askTimeout, chosen.maxMessageBytes, checksOfCalls()),
                new Settings.Failures(policies, chosen.park, chosen.stuck),
                new Settings.Observers(List.copyOf(chosen.deadLetters), List.copyOf(chosen.panicListeners),
                        chosen.tracing),
                chosen.commits && !dryRun, chosen.commit,
                new UpgradeSettings(chosen.discardFields, chosen.reruns, chosen.keepBeforeUpgrade, dryRun,
                        chosen.identity != null),
                publishing, new Subscribers.Limits(chosen.subscriptions, chosen.subscriberBuffer, chosen.askTimeout),
                isReadOnly());
    }

    private CallChecks checksOfCalls() {
        return callChecks != null ? callChecks
                : CallChecks.byDefault(chosen.types.keySet(), execution.isVirtual() ? execution::now : null);
    }
}
