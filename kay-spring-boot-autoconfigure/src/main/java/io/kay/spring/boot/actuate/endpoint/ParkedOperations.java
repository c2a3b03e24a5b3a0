package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.internal.storage.parking.ParkingLot;
import io.kay.parking.ParkedMessage;
import io.kay.parking.ParkedMessages;

/**
 * Shows, retries and drops the parked messages of one domain. In a cluster each machine does so for its own domains, so
 * that its own settings for values and for write access apply.
 */
final class ParkedOperations {

    /** A change may go through 100,000 messages of each type. */
    static final Duration CHANGE_TIME = Duration.ofSeconds(30);

    private final ActorSystem system;
    private final StateSanitizer sanitizer;
    private final Waiting waiting;

    /** A parked message. The key, the message, the birth and the text of the exception are sanitized. */
    record Entry(String id, String type, @Nullable String recipient, @Nullable Object key, String messageClass,
            @WithNulls @Nullable Object message,
            @WithNulls @Nullable Object birth, int attempts, Instant firstFailure, Instant lastFailure,
            @Nullable Instant nextRetry, boolean automatic, String exception, @Nullable Object exceptionMessage,
            @Nullable String traceId) {}

    /** The oldest of all that the path selects. */
    record Page(long total, List<Entry> parked) implements OperationResponseBody {}

    record Evidence(Entry parked, @WithNulls Map<String, @Nullable Object> before,
            @WithNulls Map<String, @Nullable Object> after,
            List<String> stackTrace, List<CauseDescriptor> causes) implements OperationResponseBody {}

    record Changed(long messages, String action) implements OperationResponseBody {}

    ParkedOperations(ActorSystem system, StateSanitizer sanitizer, Waiting waiting) {
        this.system = system;
        this.sanitizer = sanitizer;
        this.waiting = waiting;
    }

    /** Null if nothing can be parked. Not kept, as a late claim replaces it. */
    @Nullable
    ParkedMessages parked() {
        List<ParkingLot> lots = system instanceof Engine engine ? engine.parkingLots() : List.of();
        return lots.isEmpty() ? null : lots.getFirst().messages();
    }

    /** Refuses any action but retry and drop. */
    static String action(@Nullable String name) {
        if (name == null || !(name.equals("retry") || name.equals("drop"))) {
            throw new IllegalArgumentException("action must be retry or drop");
        }
        return name;
    }

    Page page(Target.AllParked which, @Nullable Integer limit, boolean showValues) {
        int most = NumberParameter.LIMIT.orDefault(limit, KayEndpoint.DEFAULT_LIMIT);
        ParkedMessages parked = parked();
        if (parked == null) {
            return new Page(0, List.of());
        }
        boolean all = which.type() == null && which.messageClass() == null;
        Predicate<ParkedMessage> filter = filter(which);
        return new Page(waiting.await(all ? parked.count() : parked.count(filter)),
                waiting.await(parked.list(filter, most)).stream().map(one -> entry(one, showValues)).toList());
    }

    Evidence one(String id, boolean showValues) {
        ParkedMessage found =
                waiting.await(require(id).find(id)).orElseThrow(ParkedOperations::notParked);
        List<List<String>> traces = Stream.of(found.stackTrace().split("\nCaused by: ", -1))
                .map(trace -> trace.lines().map(String::strip).toList())
                .toList();
        return new Evidence(entry(found, showValues), state(found, found.before(), showValues),
                state(found, found.after(), showValues), traces.getFirst(),
                causes(found, traces.subList(1, traces.size()), showValues));
    }

    /** The trace of each cause begins with its class. */
    private List<CauseDescriptor> causes(ParkedMessage one, List<List<String>> traces, boolean showValues) {
        List<String> texts = one.deeperMessages();
        List<CauseDescriptor> causes = new ArrayList<>();
        for (List<String> lines : traces) {
            String text = causes.size() < texts.size() ? texts.get(causes.size()) : "";
            causes.add(new CauseDescriptor(lines.getFirst(),
                    sanitizer.exceptionMessage(one.type(), text.isEmpty() ? null : text, showValues),
                    lines.subList(1, lines.size())));
        }
        return causes;
    }

    Changed change(String id, String action) {
        ParkedMessages own = require(id);
        if (!waiting.await(action.equals("retry") ? own.retry(id) : own.drop(id), CHANGE_TIME)) {
            throw notParked();
        }
        return new Changed(1, action);
    }

    /**
     * Changes many messages.
     *
     * @param type only those to this actor type, null for all
     * @param exception only those whose cause is of this class, null for all
     */
    Changed change(Target.AllParked which, String action, @Nullable String type, @Nullable String exception) {
        ParkedMessages parked = parked();
        if (parked == null) {
            return new Changed(0, action);
        }
        Predicate<ParkedMessage> filter = filter(which).and(one -> type == null || one.type().equals(type))
                .and(one -> exception == null || one.causeClass().equals(exception));
        return new Changed(
                waiting.await(action.equals("retry") ? parked.retry(filter) : parked.drop(filter), CHANGE_TIME),
                action);
    }

    private static Predicate<ParkedMessage> filter(Target.AllParked which) {
        String end = which.messageClass() == null ? "" : dotted(which.messageClass());
        return one -> (which.type() == null || one.type().equals(which.type()))
                && dotted(one.messageClass()).endsWith(end);
    }

    private static String dotted(String className) {
        return "." + className.replace('$', '.');
    }

    private ParkedMessages require(String id) {
        ParkedMessages parked = parked();
        if (parked == null || Target.Parked.domain(id) == null) {
            throw notParked();
        }
        return parked;
    }

    private static KayEndpointException notParked() {
        return KayEndpointException
                .notFound(
                        "No message with this id is parked. It was handled or dropped, or is being retried; see parked");
    }

    private Entry entry(ParkedMessage one, boolean showValues) {
        String type = one.type();
        return new Entry(one.id(), type, one.recipient().map(Id::toString).orElse(null),
                key(one, showValues),
                one.messageClass(), sanitizer.message(type, one.message().orElse(null), showValues),
                sanitizer.message(type, one.birth().orElse(null), showValues), one.attempts(), one.firstFailure(),
                one.lastFailure(), one.nextRetry().orElse(null), one.isRetriedAutomatically(), one.causeClass(),
                sanitizer.sanitize(type + ".panic.exceptionMessage", one.causeMessage(), showValues),
                one.traceId().orElse(null));
    }

    /** The sanitized key that names the recipient; null if an id does. */
    @Nullable
    Object key(ParkedMessage one, boolean showValues) {
        return one.key().map(key -> sanitizer.sanitize(one.type() + ".key", key, showValues)).orElse(null);
    }

    private Map<String, @Nullable Object> state(ParkedMessage one, Map<String, Object> fields, boolean showValues) {
        Map<String, @Nullable Object> shown = new LinkedHashMap<>();
        fields.forEach((name, value) -> shown.put(name, sanitizer.field(one.type(), name, value, showValues)));
        return shown;
    }
}
