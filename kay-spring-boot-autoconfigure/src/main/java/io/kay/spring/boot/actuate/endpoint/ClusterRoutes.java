package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.List;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.Id;
import io.kay.cluster.ClusterDomain;

/** Leads a request that reads to the domains that it concerns, on whatever machine. */
record ClusterRoutes(KayEndpoint own, ClusterOperations cluster) {

    /** Those of other domains stand apart, as {@code panics/1} means a panic of the machine's own domain. */
    record OwnPanics(List<PanicDescriptor> panics, DomainsDescriptor elsewhere) implements OperationResponseBody {}

    /** The oldest panics of a domain, which may have more than fit in an answer. */
    record OldestPanics(int total, List<PanicDescriptor> panics) implements OperationResponseBody {}

    OperationResponseBody read(List<String> path, QueryParameters query, Viewer viewer) {
        Target target = parse(path);
        return switch (target) {
            case Target.Domain(int number) -> ofDomain(new ViewRequest(number, List.of(), query, viewer));
            case Target.OfDomain(int number, Target _) ->
                ofDomain(new ViewRequest(number, path.subList(3, path.size()), query, viewer));
            case Target.OfAll() -> ofAll(path.subList(1, path.size()), query, viewer);
            case Target.Panics() -> new OwnPanics(own.panics(viewer.shown()).panics(), cluster.views()
                    .many(elsewhere(), domain -> new ViewRequest(domain, path, query, viewer),
                            DomainViews.BRIEFLY));
            case Target.Instance(String type, String id) -> ofInstance(type, id, path, query, viewer);
            case Target.Watch(String type, String id) -> ofInstance(type, id, path, query, viewer);
            case Target.Diagnosis which -> new ClusterDiagnosis(own, cluster, which,
                    domain -> ofDomain(new ViewRequest(domain, path, query, viewer))).read();
            case Target.Keyed(String type, String key) -> {
                Id<?> id = own.idWithKey(type, key);
                int domain = Id.domain(id.bits());
                yield cluster.isOtherDomain(domain)
                        ? ofDomain(new ViewRequest(domain, List.of("types", type, "instances", id.toString()), query,
                                viewer))
                        : own.instanceWithKey(type, key, viewer.shown());
            }
            case Target.AllParked which -> {
                var _ = own.parked(which);
                yield ofAll(path, query, viewer);
            }
            case Target.Repair groups -> GroupsInCluster.list(cluster, groups, query, viewer, timeout(path, query));
            case Target.Parked(String id) -> ofDomain(new ViewRequest(domainOfParked(id), path, query, viewer));
            case Target each when own.isFront() && needsDomain(each) -> ofAll(path, query, viewer);
            default -> SystemRoutes.read(own, target, query, viewer.shown());
        };
    }

    static int domainOfParked(String id) {
        Integer domain = Target.Parked.domain(id);
        if (domain == null) {
            throw KayEndpointException.notFound("This is not the id of a parked message; see parked");
        }
        return domain;
    }

    /** A front lists the panics of its pod as its own. */
    private List<ClusterDomain> elsewhere() {
        return cluster.otherDomains()
                .stream()
                .filter(one -> !own.isFront() || !cluster.runsHere(one.number()))
                .toList();
    }

    /** Whether the answer of a front would be empty. */
    private static boolean needsDomain(Target target) {
        return switch (target) {
            case Target.Root _,Target.Types _,Target.Type _,Target.Panic _,Target.Pages _ -> false;
            case Target.Timers _,Target.Timer _,Target.Cluster _,Target.Machine _,Target.Voters _ -> false;
            case Target.Migrations _,Target.Nothing _,Target.NothingOfType _ -> false;
            default -> true;
        };
    }

    /** Answers the request of a machine. It is never passed on, also if the domain has left. */
    OperationResponseBody answer(ViewRequest request, boolean show) {
        OperationResponseBody view = here(request, show);
        if (view instanceof PanicsDescriptor(List<PanicDescriptor> panics)) {
            return new OldestPanics(panics.size(), panics.stream().limit(limit(request.query())).toList());
        }
        return view;
    }

    private OperationResponseBody ofInstance(String type, String id, List<String> path, QueryParameters query,
            Viewer viewer) {
        own.requireType(type);
        int domain = Id.domain(Id.parse(id).bits());
        return cluster.isOtherDomain(domain) ? ofDomain(new ViewRequest(domain, path, query, viewer))
                : SystemRoutes.read(own, parse(path), query, viewer.shown());
    }

    private OperationResponseBody ofDomain(ViewRequest request) {
        return cluster.runsHere(request.domain()) ? here(request, request.viewer().shown())
                : cluster.views().one(request, timeout(request.path(), request.query()));
    }

    private OperationResponseBody ofAll(List<String> path, QueryParameters query, Viewer viewer) {
        if (parse(path) instanceof Target.OfType part) {
            own.requireType(part.type());
        }
        int _ = limit(query); // a bad request, and no failure of each domain
        if (query.cursor() != null) {
            throw new IllegalArgumentException(
                    "A cursor belongs to one domain; use it at cluster/domains/{number}/types/{type}/instances"
                            + " or cluster/domains/{number}/timers");
        }
        if (own.isFront() && parse(path) instanceof Target.Pages) {
            return cluster.views().ofFronts(front -> new ViewRequest(front, path, query, viewer));
        }
        return cluster.views()
                .many(cluster.domains(), domain -> new ViewRequest(domain, path, query, viewer), timeout(path, query));
    }

    private OperationResponseBody here(ViewRequest request, boolean show) {
        if (request.path().isEmpty()) {
            return own.domain(request.domain()).system(show);
        }
        return switch (parse(request.path())) {
            case Target.Pages() when request.domain() == own.instanceOperations().system().domain() ->
                own.pages(request.query().limitNumber());
            case Target.Counts() -> cluster.counts(request.domain());
            case Target.DeadLetters() -> cluster.deadLetters(request.domain(), limit(request.query()),
                    own.domain(request.domain()).samples().deadLetters(null, show));
            case Target below -> SystemRoutes.read(own.domain(request.domain()), below, request.query(), show);
        };
    }

    /** Longer than the other machine waits for its workers, as its answer then names the handler that is stuck. */
    private Duration timeout(List<String> path, QueryParameters query) {
        int seconds = NumberParameter.SECONDS.orDefault(query.secondsNumber(),
                parse(path) instanceof Target.Watch ? InstanceOperations.DEFAULT_SECONDS : 0);
        return own.timeout().plusSeconds(seconds).plus(DomainViews.BRIEFLY);
    }

    private static int limit(QueryParameters query) {
        return NumberParameter.LIMIT.orDefault(query.limitNumber(), KayEndpoint.DEFAULT_LIMIT);
    }

    private static Target parse(List<String> path) {
        return Target.parse(path.toArray(String[]::new));
    }
}
