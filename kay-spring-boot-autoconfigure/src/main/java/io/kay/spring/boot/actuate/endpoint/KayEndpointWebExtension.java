package io.kay.spring.boot.actuate.endpoint;

import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.Selector.Match;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationEventPublisherAware;

import io.kay.api.Internal;
import io.kay.spring.boot.actuate.audit.PanicAuditListener;

/**
 * {@link KayEndpoint} over HTTP: maps paths to operations, and failures to statuses. The manual's page "Routes" lists
 * them.
 *
 * <p>A request that cannot be answered gets a status and, as JSON, a {@code title} and a {@code detail}. Values are
 * shown only to authorized users. Each change is logged with its user, and published as an audit event.
 */
@EndpointWebExtension(endpoint = KayEndpoint.class)
@Internal
public class KayEndpointWebExtension implements SmartInitializingSingleton, ApplicationEventPublisherAware {

    private static final int STATUS_ACCEPTED = 202;

    private final KayEndpoint delegate;
    private final Show showValues;
    private final Set<String> roles;
    private final boolean writable;
    /** Volatile: set at the start, read by requests. */
    private volatile RepairLog log = RepairLog.WITHOUT_AUDIT;

    /**
     * Creates the extension of an endpoint.
     *
     * @param roles roles that are authorized to see values; if empty, all authenticated users are
     */
    public KayEndpointWebExtension(KayEndpoint delegate, Show showValues, Set<String> roles) {
        this(delegate, showValues, roles, false);
    }

    /**
     * Creates the extension of an endpoint in a cluster.
     *
     * @param writable whether the endpoints of other machines may change the domains of this one
     */
    public KayEndpointWebExtension(KayEndpoint delegate, Show showValues, Set<String> roles, boolean writable) {
        this.writable = writable;
        this.delegate = delegate;
        this.showValues = showValues;
        this.roles = Set.copyOf(roles);
    }

    @Override
    public void setApplicationEventPublisher(ApplicationEventPublisher publisher) {
        log = new RepairLog(publisher);
    }

    /** In a cluster, begins to show the domains of this machine to the endpoints of the others. */
    @Override
    public void afterSingletonsInstantiated() {
        if (delegate.isClustered()) {
            ClusterOperations cluster = delegate.requireCluster();
            ClusterRoutes routes = new ClusterRoutes(delegate, cluster);
            cluster.views()
                    .serve(request -> attempt(() -> routes.answer(request, request.viewer().sees(showValues, roles))),
                            request -> attempt(() -> changeForAnother(request)));
            cluster.views()
                    .offer(KeySearch.NAME,
                            (system, key) -> KeySearch.serve(delegate.of(system).instanceOperations(), key));
        }
    }

    private OperationResponseBody changeForAnother(ChangeRequest request) {
        if (!writable) {
            throw KayEndpointException.forbidden(delegate.requireCluster().machine() + " runs this domain and allows no"
                    + " changes. Set management.endpoint.kay.access=unrestricted there");
        }
        return PanicAuditListener.callAs(request.principal(),
                () -> write(delegate.domain(request.domain()), Target.parse(request.path().toArray(String[]::new)),
                        new Change(request.action(), request.type(), request.exception(), null)));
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
        QueryParameters query = new QueryParameters(cursor, limit, buckets, k, order, messages, seconds, events);
        Viewer viewer = Viewer.of(securityContext, showValues, roles);
        return respond(() -> delegate.isClustered()
                ? new ClusterRoutes(delegate, delegate.requireCluster()).read(List.of(path), query, viewer)
                : SystemRoutes.read(delegate, Target.parse(path), query, viewer.shown()));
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
        String user = principal == null || principal.getName() == null ? "" : principal.getName();
        return respond(() -> log.record(
                new RepairLog.Request(user, "HTTP", List.of(path), action, type, exception, machine),
                () -> route(path, new Change(action, type, exception, machine), user)));
    }

    /** Leads a change to the domains that it concerns. */
    private OperationResponseBody route(String[] path, Change change, String user) {
        Target target = Target.parse(path);
        if (delegate.isClustered()) {
            if (path.length > 0 && path[0].equals("parked")) {
                return changeParked(path, change, user);
            }
            if (target instanceof Target.Repair group) {
                return GroupsInCluster.repair(delegate.requireCluster(),
                        GroupOperations.Request.parse(group, change.action),
                        domain -> attempt(() -> inDomain(domain, List.of(path), change, user)));
            }
            if (target instanceof Target.OfDomain(int domain, Target _)) {
                return inDomain(domain, List.of(path).subList(3, path.length), change, user);
            }
        }
        return PanicAuditListener.callAs(user, () -> write(delegate, target, change));
    }

    private OperationResponseBody changeParked(String[] path, Change change, String user) {
        String action = ParkedOperations.action(change.action);
        Target target = Target.parse(path);
        if (target instanceof Target.Parked(String id)) {
            return inDomain(ClusterRoutes.domainOfParked(id), List.of(path), change, user);
        }
        if (!(target instanceof Target.AllParked which)) {
            return write(delegate, target, change);
        }
        var _ = delegate.parked(which);
        var _ = delegate.parked(new Target.AllParked(change.type, null));
        return ParkedInCluster.change(delegate.requireCluster(), action,
                domain -> attempt(() -> inDomain(domain, List.of(path), change, user)));
    }

    private OperationResponseBody inDomain(int domain, List<String> path, Change change, String user) {
        ClusterOperations cluster = delegate.requireCluster();
        Target target = Target.parse(path.toArray(String[]::new));
        if (cluster.runsHere(domain)) {
            return PanicAuditListener.callAs(user, () -> write(delegate.domain(domain), target, change));
        }
        Duration timeout = switch (target) {
            case Target.Repair _ -> GroupsInCluster.repairTime(delegate.timeout());
            case Target.AllParked _,Target.Parked _ -> ParkedOperations.CHANGE_TIME.plus(DomainViews.BRIEFLY);
            default -> delegate.timeout().plus(DomainViews.BRIEFLY);
        };
        return cluster.views()
                .change(new ChangeRequest(domain, path, change.action, change.type, change.exception, user),
                        timeout);
    }

    /** What a request asks to change. */
    private record Change(@Nullable String action, @Nullable String type, @Nullable String exception,
            @Nullable String machine) {}

    private static OperationResponseBody write(KayEndpoint delegate, Target target, Change change) {
        return switch (target) {
            case Target.Snapshots() -> delegate.takeSnapshot();
            case Target.Panics() when PanicOperations.DROP.equals(change.action) -> delegate.rollBackAndDropPanics(
                    change.type == null ? null : delegate.requireType(change.type).name(), change.exception);
            case Target.Panic(long number) when PanicOperations.DROP.equals(change.action) ->
                delegate.rollBackAndDropPanic(number);
            case Target.Panics() -> delegate.resolvePanics(PanicOperations.action(change.action),
                    change.type == null ? null : delegate.requireType(change.type).name(), change.exception);
            case Target.Panic(long number) -> {
                delegate.requirePanic(number); // tells of an unknown panic before it tells of an unknown action
                yield delegate.resolvePanic(number, PanicOperations.action(change.action));
            }
            case Target.AllParked which -> delegate.parked(which)
                    .change(which, ParkedOperations.action(change.action),
                            change.type == null ? null : delegate.requireType(change.type).name(), change.exception);
            case Target.Parked(String id) -> delegate.parked().change(id, ParkedOperations.action(change.action));
            case Target.Repair path ->
                new GroupOperations(delegate).repair(GroupOperations.Request.parse(path, change.action));
            case Target.Timer(String name) -> {
                if (!"cancel".equals(change.action)) {
                    throw new IllegalArgumentException("action must be cancel");
                }
                yield delegate.cancelTimer(name);
            }
            case Target.Cluster() -> delegate.changeCluster(change.action);
            case Target.Domain(int number) ->
                delegate.requireCluster().changeDomain(number, change.action, change.machine);
            case Target.Machine(String name) -> delegate.requireCluster().changeMachine(name, change.action);
            case Target.Voters(String names) -> delegate.requireCluster().changeVoters(names, change.action);
            case Target.OfDomain(int number, Target below) -> write(delegate.domain(number), below, change);
            default -> throw KayEndpointException
                    .notFound("There is nothing to change at this path;"
                            + " try panics, panics/{number}, parked, parked/{id}, repair/{id}/{seen}, snapshots,"
                            + " timers/{name}, cluster, cluster/domains/{number}, cluster/machines/{name}"
                            + " or cluster/voters/{names}");
        };
    }

    private static WebEndpointResponse<OperationResponseBody> respond(Supplier<OperationResponseBody> operation) {
        OperationResponseBody body = attempt(operation);
        return new WebEndpointResponse<>(body, switch (body) {
            case ProblemDescriptor problem -> problem.status();
            case RepairedDescriptor group when !group.unanswered().isEmpty() ->
                WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE;
            case SnapshotUnderWayDescriptor _ -> STATUS_ACCEPTED;
            case RemoteViews.View view when view.keySet().equals(Set.of("underWay")) -> STATUS_ACCEPTED;
            case null, default -> WebEndpointResponse.STATUS_OK;
        });
    }

    /** The result, or a {@link ProblemDescriptor}. */
    private static OperationResponseBody attempt(Supplier<OperationResponseBody> operation) {
        try {
            return operation.get();
        } catch (KayEndpointException e) {
            return ProblemDescriptor.of(e);
        } catch (IllegalArgumentException e) {
            return ProblemDescriptor.of(e);
        }
    }
}
