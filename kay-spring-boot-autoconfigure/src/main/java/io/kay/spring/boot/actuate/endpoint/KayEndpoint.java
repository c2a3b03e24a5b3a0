package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.ResumeAction;
import io.kay.engine.Engine;
import io.kay.inspect.Inspector;
import io.kay.inspect.Order;
import io.kay.inspect.SystemView;
import io.kay.inspect.TypeView;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.Spelling;
import io.kay.spring.boot.health.ShownTypes;
import io.kay.web.KeyAddressConverter;

/**
 * Actuator endpoint that inspects an actor system. The owner of a partition reads its state between two turns; the
 * caller's thread waits for that for a limited time. Any thread may call. Write operations are off unless
 * {@code management.endpoint.kay.access} is {@code unrestricted}.
 * <p>
 * An operation throws an {@link IllegalArgumentException} if an argument is invalid, and a {@link KayEndpointException}
 * if what it names does not exist, is not shown, or is not available in time. An optional number that is null has its
 * default. The last argument {@code showUnsanitized} tells whether values pass without being masked.
 */
@Endpoint(id = "kay", defaultAccess = Access.READ_ONLY)
public class KayEndpoint {

    /** Default number of instances in a page. */
    public static final int DEFAULT_LIMIT = 100;
    /** Maximum number of instances in a page. */
    public static final int MAX_LIMIT = 1000;

    private final Inspector inspector;
    private final StateSanitizer sanitizer;
    private final PanicOperations panics;
    private final ParkedOperations parked;
    private final InstanceOperations instances;
    private final TypeOperations ofType;
    private final SnapshotOperations snapshots;
    private final TimerOperations timers;
    private final SampleOperations samples;
    private final Show showValues;
    private final Function<Engine, KayEndpoint> others;
    private final @Nullable ClusterOperations cluster;
    private final @Nullable ConnectedPages pages;
    private final Duration timeout;

    /**
     * Creates an endpoint for one system.
     *
     * @param inspector the inspector of that system
     * @param showValues when to show values of state
     * @param timeout maximum time to wait for state
     */
    public KayEndpoint(ActorSystem system, Inspector inspector, Iterable<SanitizingFunction> sanitizingFunctions,
            Show showValues, Duration timeout) {
        this(system, inspector, sanitizingFunctions, showValues, timeout, new KeyAddressConverter(), null);
    }

    /**
     * Creates an endpoint for the system of a machine in a cluster.
     *
     * @param inspector the inspector of that system
     * @param showValues when to show values of state
     * @param timeout maximum time to wait for state
     * @param keys reads the keys of instances
     * @param cluster shows and changes the cluster; null if there is none
     */
    public KayEndpoint(ActorSystem system, Inspector inspector, Iterable<SanitizingFunction> sanitizingFunctions,
            Show showValues, Duration timeout, KeyAddressConverter keys, @Nullable ClusterOperations cluster) {
        this(system, inspector, sanitizingFunctions, showValues, timeout, keys, cluster, null);
    }

    /**
     * Creates an endpoint that also shows the pages of browsers.
     *
     * @param pages those of the system; null if it has none
     */
    public KayEndpoint(ActorSystem system, Inspector inspector, Iterable<SanitizingFunction> sanitizingFunctions,
            Show showValues, Duration timeout, KeyAddressConverter keys, @Nullable ClusterOperations cluster,
            @Nullable ConnectedPages pages) {
        Waiting waiting = new Waiting(Durations.requirePositive("timeout", timeout));
        this.inspector = inspector;
        this.sanitizer = new StateSanitizer(sanitizingFunctions, system::types);
        this.panics = new PanicOperations(system, sanitizer, waiting);
        this.parked = new ParkedOperations(system, sanitizer, waiting);
        this.instances = new InstanceOperations(system, inspector, keys, sanitizer, waiting);
        this.ofType = new TypeOperations(instances, inspector, sanitizer, waiting);
        this.snapshots = new SnapshotOperations(system, inspector, waiting);
        this.timers = new TimerOperations(system, sanitizer);
        this.samples = new SampleOperations(inspector, sanitizer, waiting);
        this.showValues = showValues;
        this.others = other -> new KayEndpoint(other, other.inspector(), sanitizingFunctions, showValues, timeout,
                keys, null, other.inspector().equals(inspector) ? pages : null);
        this.pages = pages;
        this.cluster = cluster;
        this.timeout = timeout;
    }

    /** The system with its types, workers and panics; values are shown as configured for authorized users. */
    @ReadOperation
    public SystemDescriptor system() {
        return system(showValues.isShown(true));
    }

    /** The system with its types, workers and panics. */
    public SystemDescriptor system(boolean showUnsanitized) {
        SystemView view = view();
        Instant started = view.state() == SystemView.State.NEW ? null : view.started();
        return new SystemDescriptor(view.name(), view.state().name(), started, view.allocatedBytes(),
                view.deadToNobody(), ShownTypes.instances(view.types()),
                summaries(view.types()), view.workers().stream().map(SystemDescriptor.Worker::of).toList(),
                view.panics().stream().map(panic -> sanitizer.describe(panic, showUnsanitized)).toList());
    }

    /** All actor types. */
    public TypesDescriptor types() {
        return new TypesDescriptor(summaries(isFront() ? view().types() : inspector.types()));
    }

    /** An actor type with its partitions. */
    public TypeDescriptor type(String type) {
        return TypeDescriptor.of(requireType(type));
    }

    /**
     * A page of instances with their state, in the order of their slots.
     *
     * @param cursor null for the first page, then {@link InstancesDescriptor#next()}
     * @param limit maximum number of instances, 1 to {@value #MAX_LIMIT}; default {@value #DEFAULT_LIMIT}
     */
    public InstancesDescriptor instances(String type, @Nullable String cursor, @Nullable Integer limit,
            boolean showUnsanitized) {
        return instances.page(requireType(type).name(), cursor, limit, showUnsanitized);
    }

    /** One instance with its state. */
    public InstanceDescriptor instance(String type, String id, boolean showUnsanitized) {
        return instances.one(requireType(type).name(), id, showUnsanitized);
    }

    /**
     * The instance with a key, with its state.
     *
     * @param key the key as text, as the application's controllers accept it
     */
    public InstanceDescriptor instanceWithKey(String type, String key, boolean showUnsanitized) {
        return instances.withKey(requireType(type).name(), key, showUnsanitized);
    }

    /**
     * The messages that an instance handles from now on; returns when the watch has ended.
     *
     * @param seconds how long to watch, 1 to 60; default 5
     * @param events number of messages after which the watch ends, 1 to 1000; default 100
     */
    public WatchDescriptor watch(String type, String id, @Nullable Integer seconds, @Nullable Integer events,
            boolean showUnsanitized) {
        return instances.watch(requireType(type).name(), id, seconds, events, showUnsanitized);
    }

    /**
     * Statistics of a numeric field over all instances.
     *
     * @param buckets number of buckets of the histogram, 1 to 200; default 20
     * @param seconds maximum time, 1 to 60; default is the timeout of the endpoint
     */
    public StatisticsDescriptor statistics(String type, String field, @Nullable Integer buckets,
            @Nullable Integer seconds, boolean showUnsanitized) {
        return ofType.statistics(requireType(type).name(), field, buckets, seconds, showUnsanitized);
    }

    /**
     * The instances with the highest or lowest values of a numeric field.
     *
     * @param k number of instances, 1 to 1000; default 10
     * @param order null for the highest
     * @param seconds maximum time, 1 to 60; default is the timeout of the endpoint
     */
    public TopDescriptor top(String type, String field, @Nullable Integer k, @Nullable Order order,
            @Nullable Integer seconds, boolean showUnsanitized) {
        return ofType.top(requireType(type).name(), field, k, order, seconds, showUnsanitized);
    }

    /**
     * The messages queued for a partition.
     *
     * @param partition its number within the type
     * @param messages number of messages of each queue to show, 0 to 100; default 20
     */
    public QueuesDescriptor queues(String type, int partition, @Nullable Integer messages, boolean showUnsanitized) {
        return ofType.queues(requireType(type).name(), partition, messages, showUnsanitized);
    }

    /**
     * A page of the timers of this domain.
     *
     * @param cursor null for the first page, then {@link TimersDescriptor#next()}
     * @param limit maximum number of timers, 1 to {@value #MAX_LIMIT}; default {@value #DEFAULT_LIMIT}
     */
    public TimersDescriptor timers(@Nullable String cursor, @Nullable Integer limit, boolean showUnsanitized) {
        return timers.page(cursor, limit, showUnsanitized);
    }

    /** One timer of this domain. */
    public TimerDescriptor timer(String name, boolean showUnsanitized) {
        return timers.one(name, showUnsanitized);
    }

    /** Cancels a timer of this domain, and returns what it was set to do. */
    public TimerDescriptor cancelTimer(String name) {
        return timers.cancel(name);
    }

    /** The unresolved panics. */
    public PanicsDescriptor panics(boolean showUnsanitized) {
        return panics.all(showUnsanitized);
    }

    /** The evidence of an unresolved panic. */
    public PanicEvidenceDescriptor panic(long number, boolean showUnsanitized) {
        return panics.one(number, showUnsanitized);
    }

    /** Resolves a panic. */
    public ResolvedDescriptor resolvePanic(long number, ResumeAction action) {
        return panics.resolve(number, action);
    }

    /**
     * Resolves all panics to which the filters apply.
     *
     * @param type name of an actor type, null for all
     * @param exception class name of an exception, null for all
     */
    public ResolvedPanicsDescriptor resolvePanics(ResumeAction action, @Nullable String type,
            @Nullable String exception) {
        return panics.resolveAll(action, type, exception);
    }

    /** Resolves a panic: its instance is rolled back, and its message dropped. */
    public ResolvedDescriptor rollBackAndDropPanic(long number) {
        return panics.drop(number);
    }

    /** As {@link #rollBackAndDropPanic}, for all panics to which the filters of {@link #resolvePanics} apply. */
    public ResolvedPanicsDescriptor rollBackAndDropPanics(@Nullable String type, @Nullable String exception) {
        return panics.dropAll(type, exception);
    }

    /** The snapshots and the commits. */
    public SnapshotsDescriptor snapshots() {
        return snapshots.all();
    }

    /** A complete snapshot. */
    public SnapshotDescriptor snapshot(String name) {
        return snapshots.one(name);
    }

    /** Takes a snapshot and waits for it, up to the timeout of the endpoint. The snapshot continues after that. */
    public TakenSnapshotDescriptor takeSnapshot() {
        return snapshots.take(isFront());
    }

    /** The machines and domains of the cluster. */
    ClusterDescriptor cluster() {
        return requireCluster().cluster();
    }

    /** Takes a snapshot of the cluster, or rolls it back. */
    ClusterDescriptor changeCluster(@Nullable String action) {
        return requireCluster().act(action, timeout);
    }

    /** An endpoint for a domain that this machine runs. */
    KayEndpoint domain(int number) {
        return others.apply(requireCluster().system(number));
    }

    KayEndpoint of(Engine system) {
        return others.apply(system);
    }

    InstanceOperations instanceOperations() {
        return instances;
    }

    ConnectedPages.Descriptor pages(@Nullable Integer limit) {
        int most = NumberParameter.LIMIT.orDefault(limit, DEFAULT_LIMIT);
        return pages == null ? ConnectedPages.Descriptor.NONE : pages.describe(most);
    }

    Id<?> idWithKey(String type, String key) {
        String name = requireType(type).name();
        return cluster == null ? instances.idWithKey(name, key) : KeySearch.find(instances, cluster, name, key);
    }

    ParkedOperations parked() {
        return parked;
    }

    /** The same, after a check of the actor type that a path names. */
    ParkedOperations parked(Target.AllParked which) {
        if (which.type() != null) {
            requireType(which.type());
        }
        return parked;
    }

    SampleOperations samples() {
        return samples;
    }

    Duration timeout() {
        return timeout;
    }

    private SystemView view() {
        return isFront() ? PodView.of(inspector.system(), requireCluster().localViews()) : inspector.system();
    }

    boolean isFront() {
        return cluster != null && cluster.hasFronts();
    }

    boolean isClustered() {
        return cluster != null;
    }

    ClusterOperations requireCluster() {
        if (cluster == null) {
            throw KayEndpointException.noCluster();
        }
        return cluster;
    }

    TypeView requireType(String name) {
        return (isFront() ? view().types().stream().filter(type -> type.name().equals(name)).findFirst()
                : inspector.type(name))
                .orElseThrow(() -> KayEndpointException.notFound("There is no actor type with this name"
                        + Spelling.hint(name, instances.system().types().stream().map(Actors::name).toList())));
    }

    void requirePanic(long number) {
        panics.require(number);
    }

    private static List<TypeSummaryDescriptor> summaries(List<TypeView> types) {
        return ShownTypes.listed(types).stream().map(TypeSummaryDescriptor::of).toList();
    }
}
