package io.kay.internal.sample;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.kay.message.MessageKind;

/**
 * The samples of about one second. Any thread.
 *
 * @param number differs from that of all others of its system
 * @param began by the system's clock, in nanoseconds
 * @param recipients of single messages and questions, by the number of their type
 */
public record Second(long number, long began, Map<Edge, Traffic> flow, Map<Handler, CallTimes> handlers,
        Map<Integer, HeavyHitters> recipients) {

    /**
     * Messages of one class between two parties, which are numbered as by {@link io.kay.internal.message.Origin}.
     *
     * @param toType the number of the type or trait in the address; negative if there is none
     */
    public record Edge(int from, int to, int toType, MessageKind kind, short tag) {}

    /**
     * One way to call a handler of the actor type with a number.
     *
     * @param subject the tag of the message, or the number of the alarm
     */
    public record Handler(int type, MessageKind kind, int subject) {}

    public Second(long number, long began) {
        this(number, began, new ConcurrentHashMap<>(), new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
    }

    public Traffic of(Edge edge) {
        return flow.computeIfAbsent(edge, _ -> new Traffic());
    }

    public CallTimes of(Handler handler) {
        return handlers.computeIfAbsent(handler, _ -> new CallTimes());
    }

    public HeavyHitters recipientsOf(int type) {
        return recipients.computeIfAbsent(type, _ -> new HeavyHitters());
    }

    /** Adds its flow and its handlers to a sum that only the caller knows. */
    public void addTo(Second sum) {
        flow.forEach((edge, traffic) -> traffic.addTo(sum.of(edge)));
        handlers.forEach((handler, times) -> times.addTo(sum.of(handler)));
    }
}
