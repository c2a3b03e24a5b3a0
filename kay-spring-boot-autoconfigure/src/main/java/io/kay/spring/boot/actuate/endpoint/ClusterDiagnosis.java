package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import io.kay.Id;
import io.kay.internal.extension.Listing;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.Verdict;

/**
 * Gets the {@link Diagnosis} from the domain of an instance. For a key it goes the way of a message. A look-up of the
 * key would wait for a slow handler, and would not find a birth that waits.
 *
 * @param ask asks one domain, on whatever machine
 */
record ClusterDiagnosis(KayEndpoint own, ClusterOperations cluster, Target.Diagnosis which,
        IntFunction<OperationResponseBody> ask) {

    OperationResponseBody read() {
        String type = own.requireType(which.type()).name();
        InstanceOperations instances = own.instanceOperations();
        if (!which.byKey()) {
            Id<?> id = Id.parse(which.name());
            if (id.isNone() || id.isAll()
                    || instances.handles(type).noneMatch(one -> Id.type(one.all().bits()) == Id.type(id.bits()))) {
                throw KayEndpointException.dead();
            }
            return of(cluster.views().require(Id.domain(id.bits())).number());
        }
        Integer domain = instances.inspector().homeOf(instances.key(type, which.name()));
        OperationResponseBody answer;
        do { // Each next domain has a greater weight for the key, so this ends.
            answer = of(domain);
            domain = next(answer);
        } while (domain != null);
        return answer;
    }

    private static @Nullable Integer next(OperationResponseBody answer) {
        return answer instanceof DiagnosisDescriptor local ? local.nextDomain()
                : (Integer) ((RemoteViews.View) answer).get("nextDomain");
    }

    private OperationResponseBody of(int domain) {
        OperationResponseBody answer;
        try {
            answer = ask.apply(domain);
        } catch (KayEndpointException e) {
            answer = ProblemDescriptor.of(e);
        }
        if (!(answer instanceof ProblemDescriptor problem)) {
            return answer;
        }
        return unanswered(which, domain, problem);
    }

    static DiagnosisDescriptor unanswered(Target.Diagnosis which, int domain, ProblemDescriptor problem) {
        // A domain that knows this route and the type answers for any id and key.
        String reason = problem.status() == WebEndpointResponse.STATUS_NOT_FOUND
                ? "The domain has just moved, or its machine runs a version without this route or type"
                : problem.detail();
        return new DiagnosisDescriptor(Verdict.UNKNOWN,
                "It is unknown whether it is stuck, as domain " + domain + " has not answered.", which.type(),
                which.byKey() ? null : Id.parse(which.name()).toString(), null, null, Instant.now(), List.of(),
                Map.of("all", Listing.unread(reason)));
    }
}
