package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.util.ClassUtils;

import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.DomainListener;
import io.kay.engine.Engine;

/** Gets views of domains from the machines that run them. Any thread. */
final class DomainViews {

    /** For views that an operator needs most when a machine is silent, and that wait for no worker. */
    static final Duration BRIEFLY = Duration.ofSeconds(2);

    private final ClusteredSystem clustered;
    private volatile @Nullable RemoteViews remote; // written at the start, read by requests

    DomainViews(ClusteredSystem clustered) {
        this.clustered = clustered;
    }

    /** Begins to answer all machines, this one included. */
    void serve(Function<ViewRequest, OperationResponseBody> server,
            Function<ChangeRequest, OperationResponseBody> changer) {
        if (ClassUtils.isPresent("tools.jackson.databind.json.JsonMapper", DomainViews.class.getClassLoader())) {
            clustered.whenJoined(() -> {
                RemoteViews views = new RemoteViews(clustered.system().endpoint().calls(), server);
                offer(RemoteViews.VIEWS, (_, request) -> views.serve(request));
                offer(RemoteViews.CHANGES, (_, request) -> RemoteViews.change(request, changer));
                remote = views;
            });
        }
    }

    /** Lets each domain of this machine answer calls, also those that come later. The server may block. */
    void offer(String service, BiFunction<Engine, byte[], byte[]> server) {
        DomainListener serving = new DomainListener() {
            @Override
            public void started(Engine system) {
                system.endpoint()
                        .calls()
                        .serve(service, request -> CompletableFuture.completedFuture(server.apply(system, request)));
            }
        };
        clustered.whenJoined(() -> serving.started(clustered.system())); // no listener hears of a front
        clustered.addDomainListener(serving);
    }

    /** Calls a service. It waits for a domain that moves, but not for one without a machine. */
    CompletableFuture<byte[]> call(int number, String service, byte[] request, Duration timeout) {
        Optional<String> obstacle = require(number).state() == ClusterDomain.State.MOVING ? Optional.empty()
                : clustered.table().whyNotRunning(number);
        return obstacle.isPresent() ? CompletableFuture.failedFuture(KayEndpointException.unavailable(obstacle.get()))
                : clustered.system().endpoint().calls().call(number, service, request, timeout);
    }

    /** Has the machine of a domain change it, and returns its answer or a {@link ProblemDescriptor}. */
    OperationResponseBody change(ChangeRequest request, Duration timeout) {
        if (remote == null) {
            throw KayEndpointException.unavailable(needsJackson(require(request.domain()).owner()));
        }
        return RemoteViews.read(call(request.domain(), RemoteViews.CHANGES, Json.of(request), timeout));
    }

    private static String needsJackson(String machine) {
        return "Asking " + machine + " needs tools.jackson.core:jackson-databind; add that dependency";
    }

    /** The view, or a {@link ProblemDescriptor}. */
    OperationResponseBody one(ViewRequest request, Duration timeout) {
        return ask(require(request.domain()), request, timeout).get();
    }

    /** Asks the domains at once, so that the timeout holds for all together. */
    DomainsDescriptor many(List<ClusterDomain> domains, IntFunction<ViewRequest> request, Duration timeout) {
        Map<Asked, Supplier<OperationResponseBody>> asked = new LinkedHashMap<>();
        domains.forEach(domain -> asked.put(new Asked(domain.number(), domain.owner()),
                ask(domain, request.apply(domain.number()), timeout)));
        return gather(asked);
    }

    /** Asks the front of each pod. */
    DomainsDescriptor ofFronts(IntFunction<ViewRequest> request) {
        RemoteViews machines = remote;
        if (machines == null) {
            throw KayEndpointException.unavailable(needsJackson("other pods"));
        }
        Map<Asked, Supplier<OperationResponseBody>> asked = new LinkedHashMap<>();
        clustered.table().pods().fronts().forEach((number, front) -> {
            if (front.isHeld()) {
                asked.put(new Asked(number, front.machine()), machines.ask(request.apply(number), BRIEFLY));
            }
        });
        return gather(asked);
    }

    private record Asked(int number, String owner) {}

    private static DomainsDescriptor gather(Map<Asked, Supplier<OperationResponseBody>> asked) {
        List<Map<String, Object>> views = new ArrayList<>();
        List<DomainsDescriptor.Unanswered> unanswered = new ArrayList<>();
        asked.forEach((domain, answer) -> {
            OperationResponseBody body = answer.get();
            if (body instanceof ProblemDescriptor problem) {
                unanswered.add(new DomainsDescriptor.Unanswered(domain.number(), domain.owner(), problem.detail()));
            } else {
                Map<String, Object> view = new LinkedHashMap<>();
                view.put("domain", domain.number());
                view.put("machine", domain.owner());
                view.putAll((RemoteViews.View) body);
                views.add(view);
            }
        });
        return new DomainsDescriptor(views, unanswered);
    }

    ClusterDomain require(int number) {
        return clustered.cluster()
                .domains()
                .stream()
                .filter(domain -> domain.number() == number)
                .findFirst()
                .orElseThrow(() -> KayEndpointException.notFound("There is no domain with this number; see cluster"));
    }

    private Supplier<OperationResponseBody> ask(ClusterDomain domain, ViewRequest request, Duration timeout) {
        RemoteViews machines = remote;
        if (domain.isRunning() && machines != null) {
            return machines.ask(request, timeout);
        }
        String reason = domain.isRunning() ? needsJackson(domain.owner())
                : clustered.table().whyNotRunning(domain.number()).orElse("The domain has just changed; ask again");
        return () -> ProblemDescriptor.of(KayEndpointException.unavailable(reason));
    }
}
