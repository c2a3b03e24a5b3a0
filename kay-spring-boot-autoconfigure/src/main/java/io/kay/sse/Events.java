package io.kay.sse;

import java.util.Optional;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.http.codec.ServerSentEvent;

/** Makes the events that Spring writes, so that an {@code EventSource} reads what was meant. */
final class Events {

    static final String LAST_ID = "Last-Event-ID";
    /** The name and the id of the event that follows a death. */
    static final String END = "kay-end";
    /** Without this header, nginx holds a response back until its buffer is full. */
    static final String BUFFERING = "X-Accel-Buffering";
    static final ServerSentEvent<?> HEARTBEAT = ServerSentEvent.builder().comment("").build();

    /** Spring writes a blank before the data of an event since 7.1. */
    private static final boolean SPRING_PADS = ServerSentEvent.builder("").build().format().endsWith(" ");

    /** A server strips the blanks around a header, and does not read it as the UTF-8 that a browser sends. */
    private static final Pattern FITS_A_HEADER = Pattern.compile("(?! )[ -~]*(?<! )");

    private Events() {}

    static ServerSentEvent<?> of(Object value, @Nullable Object id, @Nullable String name) {
        ServerSentEvent.Builder<Object> event = ServerSentEvent.builder(value);
        if (id != null) {
            event.id(checkedId(id.toString()));
        }
        if (name != null) {
            event.event(checkedName(name));
        }
        return event.build();
    }

    private static String checkedId(String id) {
        if (id.equals(END)) {
            throw new IllegalArgumentException(
                    "The id of an event is " + END + ", which tells of a death; use another");
        } else if (!FITS_A_HEADER.matcher(id).matches()) {
            throw new IllegalArgumentException("The id of an event is \"" + oneLine(id) + "\", which would not come "
                    + "back unchanged as " + LAST_ID + ". Use printable ASCII with no blank at either end, such as "
                    + "URLEncoder gives");
        }
        return id;
    }

    private static String checkedName(String name) {
        if (name.contains("\n") || name.contains("\r")) {
            throw new IllegalArgumentException(
                    "The name of an event is \"" + oneLine(name) + "\"; give one without a line break");
        }
        return name.startsWith(" ") ? " " + name : name;
    }

    private static String oneLine(String text) {
        return text.replace("\n", "\\n").replace("\r", "\\r");
    }

    /**
     * Firefox ignores the id of an event without data. So the event has data that a client can parse as it does the
     * values: an empty text, or JSON's null.
     */
    static ServerSentEvent<?> end(boolean afterText) {
        return ServerSentEvent.builder(afterText ? "" : "null").event(END).id(END).build();
    }

    /** The data of an event, or of a value that Spring makes an event of, if that is a text. */
    static @Nullable String text(Object element) {
        return (element instanceof ServerSentEvent<?> event ? event.data() : element) instanceof String text ? text
                : null;
    }

    /**
     * A client drops one blank at the beginning of each line, so one is added unless Spring writes it. A carriage
     * return ends a line too, and arrives as a line feed.
     */
    static Object withExactText(Object element, String text) {
        if (SPRING_PADS) {
            return element;
        }
        String padded = (text.startsWith(" ") ? " " : "") + text.replaceAll("\r\n?", "\n").replace("\n ", "\n  ");
        if (!(element instanceof ServerSentEvent<?> event)) {
            return padded;
        }
        ServerSentEvent.Builder<String> copy = ServerSentEvent.builder(padded);
        Optional.ofNullable(event.id()).ifPresent(copy::id);
        Optional.ofNullable(event.event()).ifPresent(copy::event);
        Optional.ofNullable(event.retry()).ifPresent(copy::retry);
        Optional.ofNullable(event.comment()).ifPresent(copy::comment);
        return copy.build();
    }
}
