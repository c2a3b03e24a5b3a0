package io.kay.spring.boot.actuate.endpoint;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.cluster.ClusterDomain;

/** Has each domain of a cluster retry or drop its parked messages, and sums up the answers. */
final class ParkedInCluster {

    /** How the problem begins if only some domains have done their part. */
    static final String PARTLY = "The action ";

    private ParkedInCluster() {}

    /**
     * Goes on after a domain that fails, and then tells what was done.
     *
     * @param change gives the answer of a domain, or its problem
     */
    static OperationResponseBody change(ClusterOperations cluster, String action,
            IntFunction<OperationResponseBody> change) {
        long messages = 0;
        List<String> problems = new ArrayList<>();
        int status = 0;
        for (ClusterDomain domain : cluster.domains()) {
            if (domain.state() == ClusterDomain.State.LOST) {
                continue;
            }
            switch (change.apply(domain.number())) {
                case ParkedOperations.Changed changed -> messages += changed.messages();
                case RemoteViews.View view when view.get("messages") instanceof Number changed ->
                    messages += changed.longValue();
                case ProblemDescriptor problem -> {
                    problems.add("Domain " + domain.number() + ": " + problem.detail());
                    status = Math.max(status, problem.status());
                }
                default -> throw new IllegalStateException("Domain " + domain.number() + " gave an unknown answer");
            }
        }
        if (!problems.isEmpty()) {
            String detail = PARTLY + action + " was applied to " + messages + " messages, but not in all"
                    + " domains. " + String.join(". ", problems);
            throw status == HttpURLConnection.HTTP_FORBIDDEN ? KayEndpointException.forbidden(detail)
                    : KayEndpointException.unavailable(detail);
        }
        return new ParkedOperations.Changed(messages, action);
    }
}
