package io.kay.spring.boot.actuate.endpoint;

import java.security.Principal;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.security.auth.Subject;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.jmx.annotation.EndpointJmxExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationEventPublisherAware;

import io.kay.ResumeAction;
import io.kay.api.Internal;
import io.kay.inspect.Order;
import io.kay.spring.boot.actuate.audit.PanicAuditListener;

/** {@link KayEndpoint} over JMX: one operation of the MBean for each operation of the endpoint. */
@EndpointJmxExtension(endpoint = KayEndpoint.class)
@Internal
public class KayEndpointJmxExtension implements ApplicationEventPublisherAware {

    private final KayEndpoint delegate;
    private final boolean showUnsanitized;
    /** Volatile: set at the start, read by requests. */
    private volatile RepairLog log = RepairLog.WITHOUT_AUDIT;

    /**
     * Creates the extension of an endpoint.
     *
     * @param showValues when to show values of state; every client of JMX counts as authorized
     */
    public KayEndpointJmxExtension(KayEndpoint delegate, Show showValues) {
        this.delegate = delegate;
        this.showUnsanitized = showValues.isShown(true);
    }

    @Override
    public void setApplicationEventPublisher(ApplicationEventPublisher publisher) {
        log = new RepairLog(publisher);
    }

    /** All actor types. */
    @ReadOperation
    public TypesDescriptor types() {
        return delegate.types();
    }

    /** An actor type with its partitions. */
    @ReadOperation
    public TypeDescriptor type(String type) {
        return delegate.type(type);
    }

    /** A page of instances, see {@link KayEndpoint#instances}. */
    @ReadOperation
    public InstancesDescriptor instances(String type, @Nullable String cursor, @Nullable Integer limit) {
        return delegate.instances(type, cursor, limit, showUnsanitized);
    }

    /** One instance with its state. */
    @ReadOperation
    public InstanceDescriptor instance(String type, String id) {
        return delegate.instance(type, id, showUnsanitized);
    }

    /** The instance with a key, see {@link KayEndpoint#instanceWithKey}. */
    @ReadOperation
    public InstanceDescriptor instanceWithKey(String type, String key) {
        return delegate.instanceWithKey(type, key, showUnsanitized);
    }

    /** The messages that an instance handles from now on, see {@link KayEndpoint#watch}. */
    @ReadOperation
    public WatchDescriptor watch(String type, String id, @Nullable Integer seconds, @Nullable Integer events) {
        return delegate.watch(type, id, seconds, events, showUnsanitized);
    }

    /** Statistics of a numeric field, see {@link KayEndpoint#statistics}. */
    @ReadOperation
    public StatisticsDescriptor statistics(String type, String field, @Nullable Integer buckets,
            @Nullable Integer seconds) {
        return delegate.statistics(type, field, buckets, seconds, showUnsanitized);
    }

    /** The instances with the highest or lowest values of a field, see {@link KayEndpoint#top}. */
    @ReadOperation
    public TopDescriptor top(String type, String field, @Nullable Integer k, @Nullable Order order,
            @Nullable Integer seconds) {
        return delegate.top(type, field, k, order, seconds, showUnsanitized);
    }

    /** The messages queued for a partition, see {@link KayEndpoint#queues}. */
    @ReadOperation
    public QueuesDescriptor queues(String type, int partition, @Nullable Integer messages) {
        return delegate.queues(type, partition, messages, showUnsanitized);
    }

    /** A page of timers, see {@link KayEndpoint#timers}. */
    @ReadOperation
    public TimersDescriptor timers(@Nullable String cursor, @Nullable Integer limit) {
        return delegate.timers(cursor, limit, showUnsanitized);
    }

    /** One timer. */
    @ReadOperation
    public TimerDescriptor timer(String name) {
        return delegate.timer(name, showUnsanitized);
    }

    /** Cancels a timer. */
    @WriteOperation
    public TimerDescriptor cancelTimer(String name) {
        return logged("cancel", List.of("timers", String.valueOf(name)), null, null, () -> delegate.cancelTimer(name));
    }

    /** The unresolved panics. */
    @ReadOperation
    public PanicsDescriptor panics() {
        return delegate.panics(showUnsanitized);
    }

    /** The evidence of an unresolved panic. */
    @ReadOperation
    public PanicEvidenceDescriptor panic(long number) {
        return delegate.panic(number, showUnsanitized);
    }

    /** Resolves a panic. */
    @WriteOperation
    public ResolvedDescriptor resolvePanic(long number, ResumeAction action) {
        return logged(PanicOperations.name(action), List.of("panics", String.valueOf(number)), null, null,
                () -> delegate.resolvePanic(number, action));
    }

    /** Resolves all panics to which the filters apply, see {@link KayEndpoint#resolvePanics}. */
    @WriteOperation
    public ResolvedPanicsDescriptor resolvePanics(ResumeAction action, @Nullable String type,
            @Nullable String exception) {
        return logged(PanicOperations.name(action), List.of("panics"), type, exception,
                () -> delegate.resolvePanics(action, type, exception));
    }

    /** Resolves a panic: its instance is rolled back, and its message dropped. */
    @WriteOperation
    public ResolvedDescriptor rollBackAndDropPanic(long number) {
        return logged(PanicOperations.DROP, List.of("panics", String.valueOf(number)), null, null,
                () -> delegate.rollBackAndDropPanic(number));
    }

    /** The same for all panics to which the filters apply, see {@link KayEndpoint#resolvePanics}. */
    @WriteOperation
    public ResolvedPanicsDescriptor rollBackAndDropPanics(@Nullable String type, @Nullable String exception) {
        return logged(PanicOperations.DROP, List.of("panics"), type, exception,
                () -> delegate.rollBackAndDropPanics(type, exception));
    }

    /** The snapshots and the commits. */
    @ReadOperation
    public SnapshotsDescriptor snapshots() {
        return delegate.snapshots();
    }

    /** A complete snapshot. */
    @ReadOperation
    public SnapshotDescriptor snapshot(String name) {
        return delegate.snapshot(name);
    }

    /** Takes a snapshot, see {@link KayEndpoint#takeSnapshot}. */
    @WriteOperation
    public TakenSnapshotDescriptor takeSnapshot() {
        return logged(null, List.of("snapshots"), null, null, delegate::takeSnapshot);
    }

    /** The user is the one whom the JMX connector has authenticated, or else Spring Security. */
    private <T> T logged(@Nullable String action, List<String> path, @Nullable String type, @Nullable String exception,
            Supplier<T> change) {
        String user = Stream.ofNullable(Subject.current())
                .flatMap(subject -> subject.getPrincipals().stream())
                .map(Principal::getName)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(PanicAuditListener::principal);
        return log.record(new RepairLog.Request(user, "JMX", path, action, type, exception, null),
                () -> PanicAuditListener.callAs(user, change));
    }
}
