package io.kay.spring.boot.actuate.endpoint;

import java.security.Principal;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.Selector.Match;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

import io.kay.spring.boot.actuate.audit.PanicAuditListener;

/**
 * {@link KayEndpoint} over HTTP: maps paths to operations, and failures to statuses. Below {@code /actuator/kay}:
 * <ul>
 * <li>the system with its types, workers and panics</li>
 * <li>{@code /types}: all types; {@code /types/Car}: one type with its partitions</li>
 * <li>{@code /types/Car/instances?cursor=…&limit=…}: a page of instances with their state, in the order of their
 * slots</li>
 * <li>{@code /types/Car/instances/0.2.17.1}: one instance; with {@code /watch?seconds=…&events=…} the messages that it
 * handles from now on</li>
 * <li>{@code /types/Car/keys/B-AR 17}: the instance with a key</li>
 * <li>{@code /types/Car/statistics/speed?buckets=…}: statistics of a numeric field over all instances</li>
 * <li>{@code /types/Car/top/speed?k=…&order=…}: the instances with the highest or lowest values of a field</li>
 * <li>{@code /types/Car/partitions/0/queue?messages=…}: the messages queued for a partition</li>
 * <li>{@code /panics}: the unresolved panics; {@code /panics/1}: the evidence of one. POST with an {@code action}
 * resolves that panic, or at {@code /panics} all, filtered by {@code type} and {@code exception} if given</li>
 * <li>{@code /snapshots}: the snapshots and the journal, POST takes a snapshot; {@code /snapshots/…}: one snapshot</li>
 * <li>{@code /cluster}: the machines and domains of the cluster. POST takes the {@code action} snapshot or roll-back.
 * POST with a {@code machine} at
 * {@code /cluster/domains/1} moves that domain there; POST with the {@code action} remove at
 * {@code /cluster/machines/city-1} removes that machine</li>
 * <li>{@code /cluster/domains/1} and all of the above below it: the same for another domain that this machine runs</li>
 * </ul>
 * A request that cannot be answered gets a status and, as JSON, a {@code title} and a {@code detail}. Values are shown
 * only to authorized users.
 */
@EndpointWebExtension(endpoint = KayEndpoint.class)
public class KayEndpointWebExtension {

    private static final int STATUS_ACCEPTED = 202;

    private final KayEndpoint delegate;
    private final Show showValues;
    private final Set<String> roles;

    /**
     * Creates the extension of an endpoint.
     *
     * @param roles roles that are authorized to see values; if empty, all authenticated users are
     */
    public KayEndpointWebExtension(KayEndpoint delegate, Show showValues, Set<String> roles) {
        this.delegate = delegate;
        this.showValues = showValues;
        this.roles = Set.copyOf(roles);
    }

    /** The system. */
    @ReadOperation
    public SystemDescriptor system(SecurityContext securityContext) {
        return delegate.system(showValues.isShown(securityContext, roles));
    }

    /** Anything below the system. */
    @ReadOperation
    public WebEndpointResponse<OperationResponseBody> find(SecurityContext securityContext,
            @Selector(match = Match.ALL_REMAINING) String[] path, @Nullable String cursor, @Nullable String limit,
            @Nullable String buckets, @Nullable String k, @Nullable String order, @Nullable String messages,
            @Nullable String seconds, @Nullable String events) {
        Query query = new Query(cursor, limit, buckets, k, order, messages, seconds, events);
        boolean show = showValues.isShown(securityContext, roles);
        return respond(() -> read(delegate, Target.parse(path), query, show));
    }

    /**
     * At {@code panics/{number}}, resolves that panic. At {@code panics}, resolves all panics, filtered by type and
     * exception class if given. At {@code snapshots}, takes a snapshot.
     */
    @WriteOperation
    public WebEndpointResponse<OperationResponseBody> change(SecurityContext securityContext,
            @Selector(match = Match.ALL_REMAINING) String[] path, @Nullable String action, @Nullable String type,
            @Nullable String exception, @Nullable String machine) {
        Principal principal = securityContext.getPrincipal();
        return respond(() -> PanicAuditListener.callAs(principal == null ? "" : principal.getName(),
                () -> write(delegate, Target.parse(path), new Change(action, type, exception, machine))));
    }

    private static OperationResponseBody read(KayEndpoint delegate, Target target, Query query, boolean show) {
        if (target instanceof Target.OfType part) {
            delegate.requireType(part.type()); // tells of an unknown type before it tells of a wrong parameter
        }
        return switch (target) {
            case Target.Types() -> delegate.types();
            case Target.Type(String type) -> delegate.type(type);
            case Target.Instances(String type) -> delegate.instances(type, query.cursor(), query.limitNumber(), show);
            case Target.Instance(String type, String id) -> delegate.instance(type, id, show);
            case Target.Keyed(String type, String key) -> delegate.instanceWithKey(type, key, show);
            case Target.Watch(String type, String id) ->
                delegate.watch(type, id, query.secondsNumber(), query.eventsNumber(), show);
            case Target.Statistics(String type, String field) ->
                delegate.statistics(type, field, query.bucketsNumber(), query.secondsNumber(), show);
            case Target.Top(String type, String field) ->
                delegate.top(type, field, query.kNumber(), query.orderName(), query.secondsNumber(), show);
            case Target.Queue(String type, String partition) ->
                delegate.queues(type, number(partition), query.messagesNumber(), show);
            case Target.Panics() -> delegate.panics(show);
            case Target.Panic(long number) -> delegate.panic(number, show);
            case Target.Snapshots() -> delegate.snapshots();
            case Target.Snapshot(String name) -> delegate.snapshot(name);
            case Target.Cluster() -> delegate.cluster();
            case Target.Domain(int number) -> delegate.domain(number).system(show);
            case Target.OfDomain(int number, Target below) -> read(delegate.domain(number), below, query, show);
            case Target.Machine(String _) -> throw nothingToRead();
            case Target.Nothing() -> throw nothingToRead();
            case Target.NothingOfType(String _) -> throw nothingToRead();
        };
    }

    /** What a request asks to change. */
    private record Change(@Nullable String action, @Nullable String type, @Nullable String exception,
            @Nullable String machine) {}

    private static OperationResponseBody write(KayEndpoint delegate, Target target, Change change) {
        return switch (target) {
            case Target.Snapshots() -> delegate.takeSnapshot();
            case Target.Panics() -> delegate.resolvePanics(PanicOperations.action(change.action), change.type,
                    change.exception);
            case Target.Panic(long number) -> {
                delegate.requirePanic(number); // tells of an unknown panic before it tells of an unknown action
                yield delegate.resolvePanic(number, PanicOperations.action(change.action));
            }
            case Target.Cluster() -> delegate.changeCluster(change.action);
            case Target.Domain(int number) -> delegate.requireCluster().move(number, change.machine);
            case Target.Machine(String name) -> delegate.requireCluster().remove(name, change.action);
            case Target.OfDomain(int number, Target below) -> write(delegate.domain(number), below, change);
            default -> throw KayEndpointException
                    .notFound("There is nothing to change at this path; try panics, panics/{number}, snapshots,"
                            + " cluster, cluster/domains/{number} or cluster/machines/{name}");
        };
    }

    private static int number(String partition) {
        try {
            return Integer.parseInt(partition);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("partition must be a number", e);
        }
    }

    private static KayEndpointException nothingToRead() {
        return KayEndpointException.notFound("There is nothing at this path; try types, types/{type},"
                + " types/{type}/instances, types/{type}/instances/{id}, types/{type}/instances/{id}/watch,"
                + " types/{type}/keys/{key}, types/{type}/statistics/{field}, types/{type}/top/{field}, types/{type}/partitions/{n}/queue,"
                + " panics, panics/{number}, snapshots, snapshots/{name}, cluster or cluster/domains/{number}");
    }

    private static WebEndpointResponse<OperationResponseBody> respond(Supplier<OperationResponseBody> operation) {
        try {
            OperationResponseBody body = operation.get();
            return new WebEndpointResponse<>(body, body instanceof SnapshotUnderWayDescriptor ? STATUS_ACCEPTED
                    : WebEndpointResponse.STATUS_OK);
        } catch (KayEndpointException e) {
            return problem(ProblemDescriptor.of(e));
        } catch (IllegalArgumentException e) {
            return problem(ProblemDescriptor.of(e));
        }
    }

    private static WebEndpointResponse<OperationResponseBody> problem(ProblemDescriptor problem) {
        return new WebEndpointResponse<>(problem, problem.status());
    }
}
