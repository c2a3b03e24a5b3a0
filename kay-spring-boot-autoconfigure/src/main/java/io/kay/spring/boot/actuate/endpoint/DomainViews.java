package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.util.ClassUtils;

import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusteredSystem;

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
    void serve(Function<ViewRequest, OperationResponseBody> server) {
        if (ClassUtils.isPresent("tools.jackson.databind.json.JsonMapper", DomainViews.class.getClassLoader())) {
            remote = new RemoteViews(clustered.machine(), clustered.network(), server);
        }
    }

    /** The view, or a {@link ProblemDescriptor}. */
    OperationResponseBody one(ViewRequest request, Duration timeout) {
        return ask(require(request.domain()), request, timeout).get();
    }

    /** Asks the domains at once, so that the timeout holds for all together. */
    DomainsDescriptor many(List<ClusterDomain> domains, IntFunction<ViewRequest> request, Duration timeout) {
        Map<ClusterDomain, Supplier<OperationResponseBody>> asked = new LinkedHashMap<>();
        domains.forEach(domain -> asked.put(domain, ask(domain, request.apply(domain.number()), timeout)));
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
            return machines.ask(domain.owner(), request, timeout);
        }
        String reason = domain.isRunning()
                ? "Asking " + domain.owner() + " needs tools.jackson.core:jackson-databind; add that dependency"
                : clustered.table().whyNotRunning(domain.number()).orElse("The domain has just changed; ask again");
        return () -> ProblemDescriptor.of(KayEndpointException.unavailable(reason));
    }
}
