package io.kay.spring.boot.actuate.endpoint;

import java.net.HttpURLConnection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;

import io.kay.internal.guard.Text;
import io.kay.spring.boot.actuate.repair.Audit;

/**
 * Leaves one line in the log and one audit event for each change through the endpoint, on the machine that got the
 * request. Neither has values. A request that was refused as a whole has changed nothing, and leaves none. Any thread.
 */
record RepairLog(ApplicationEventPublisher audit) {

    static final String AUDIT_TYPE = "KAY_REPAIR";

    /** Until Spring gives the extensions a publisher. */
    static final RepairLog WITHOUT_AUDIT = new RepairLog(_ -> {
    });

    private static final Logger LOG = LoggerFactory.getLogger(RepairLog.class);
    private static final int MAX_CHARS = 100;
    private static final List<String> COUNTS = List.of("done", "failedAgain", "resolved", "messages");

    /**
     * Who asks for what.
     *
     * @param user empty if unknown
     * @param by {@code HTTP} or {@code JMX}
     * @param path the route of the change over HTTP
     */
    record Request(String user, String by, List<String> path, @Nullable String action, @Nullable String type,
            @Nullable String exception, @Nullable String machine) {}

    /** Makes a change, which may also return a {@link ProblemDescriptor}. */
    <T> T record(Request request, Supplier<T> change) {
        T answer;
        try {
            answer = change.get();
        } catch (RuntimeException e) {
            if (!(e instanceof IllegalArgumentException)) {
                record(request, e instanceof KayEndpointException known ? ProblemDescriptor.of(known) : e);
            }
            throw e;
        }
        record(request, answer);
        return answer;
    }

    private void record(Request request, @Nullable Object answer) {
        String outcome = switch (answer) {
            case ProblemDescriptor problem when problem.detail().startsWith(ParkedInCluster.PARTLY) -> "incomplete";
            case ProblemDescriptor problem -> problem.status() == HttpURLConnection.HTTP_UNAVAILABLE ? "unknown" : null;
            case RuntimeException _ -> "unknown";
            case RepairedDescriptor group when !group.unanswered().isEmpty() -> "incomplete";
            case null, default -> "applied";
        };
        if (outcome == null) {
            return;
        }
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        put(data, "action", request.action());
        put(data, "path", path(request.path()));
        put(data, "type", request.type());
        put(data, "exception", request.exception());
        put(data, "machine", request.machine());
        data.putAll(counts(answer));
        data.put("outcome", outcome);
        LOG.warn("Change by {} over {}: {}",
                request.user().isEmpty() ? "an anonymous user" : '"' + line(request.user()) + '"', request.by(), data);
        if (outcome.equals("applied") && isOfPanics(Target.parse(request.path().toArray(String[]::new)))) {
            return;
        }
        data.put("by", request.by());
        new Audit(audit, AUDIT_TYPE).publish(request.user(), data);
    }

    /** Those have their audit events already: a {@code KAY_RESUME} for each panic. */
    private static boolean isOfPanics(Target target) {
        return target instanceof Target.OfDomain(int _, Target below) ? isOfPanics(below)
                : target instanceof Target.Panic || target instanceof Target.Panics;
    }

    /** The name of a timer may contain a key, and what was seen of a group says nothing to a reader. */
    private static String path(List<String> path) {
        Target target = Target.parse(path.toArray(String[]::new));
        return switch (target) {
            case Target.OfDomain(int domain, Target _) ->
                "cluster/domains/" + domain + "/" + path(path.subList(3, path.size()));
            case Target.Timer _ -> "timers/******";
            case Target.Repair _ -> String.join("/", path.stream().limit(2).toList());
            default -> String.join("/", path);
        };
    }

    private static Map<String, Object> counts(@Nullable Object answer) {
        Map<String, Object> counts = new LinkedHashMap<>();
        switch (answer) {
            case RepairedDescriptor group -> {
                counts.put("done", group.done());
                counts.put("failedAgain", group.failedAgain());
            }
            case ResolvedPanicsDescriptor panics -> counts.put("resolved", panics.resolved());
            case ParkedOperations.Changed parked -> counts.put("messages", parked.messages());
            case RemoteViews.View view -> COUNTS.forEach(name -> {
                if (view.get(name) instanceof Number count) {
                    counts.put(name, count.longValue());
                }
            });
            case null, default -> {
                // it concerns one thing
            }
        }
        return counts;
    }

    private static void put(Map<String, @Nullable Object> data, String name, @Nullable String text) {
        if (text != null) {
            data.put(name, line(text));
        }
    }

    /** Short, in one line, and without a quote that would seem to end it. */
    private static String line(String text) {
        return Text.line(text, MAX_CHARS).replace('"', '\'');
    }
}
