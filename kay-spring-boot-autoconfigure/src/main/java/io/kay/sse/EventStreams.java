package io.kay.sse;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.http.codec.ServerSentEvent;
import reactor.core.publisher.Flux;

import io.kay.subscription.SubscriptionLostException;

/**
 * Turns a {@code Flux} into server-sent events that suit a browser's {@code EventSource}. It is a bean of a web
 * application. Any thread may use it.
 *
 * <ul>
 *   <li>Each stream has a heartbeat, which is a comment. Spring MVC notices a client that has left only when it writes,
 *       and proxies close silent connections.
 *   <li>The header leaves when the first call of a subscription has succeeded, or else with the first value or
 *       heartbeat. A failure before that becomes the status.
 *   <li>A failure that may pass, such as a {@link SubscriptionLostException}, ends the response normally, so the client
 *       connects again. An {@code EventSource} would give up at the status 503. Any other failure is passed on.
 *   <li>When the instance dies, the last event has the name and the id {@code kay-end}. A client that comes back with
 *       this id gets the status 204, and reaches no controller. After any other end, the client may come back.
 *   <li>A {@code String} arrives as it is, and any other value as JSON. Each line break in a {@code String}
 *       arrives as a line feed, as the format cannot carry a carriage return. A text in a record keeps it.
 *   <li>All streams end when the application begins to stop, because a graceful shutdown would wait for them.
 * </ul>
 *
 * <p>A subscription or a watch that a controller returns as {@code text/event-stream} without this class is treated
 * alike, except that each failure before the header becomes the status.
 */
public final class EventStreams implements SmartLifecycle {

    private final Duration heartbeat;
    /** A shared sink would copy the array of all its subscribers whenever one comes or goes. */
    private final Set<EventStream> open = ConcurrentHashMap.newKeySet();
    /** Written before {@link #open} is read, and read after it is written, so no stream misses the stop. */
    private volatile boolean stopped;

    /**
     * For a bean that replaces the auto-configured one, whose heartbeat comes every five seconds.
     *
     * @param heartbeat the time between two heartbeats; at least a millisecond
     */
    public EventStreams(Duration heartbeat) {
        if (heartbeat.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("The heartbeat is " + heartbeat + "; give at least a millisecond");
        }
        this.heartbeat = heartbeat;
    }

    /**
     * Events without ids, for clients that need only the latest value.
     *
     * @param <V> the values
     * @param values the data of the events
     * @return what the controller returns
     */
    public <V> Flux<ServerSentEvent<V>> of(Flux<V> values) {
        return of(values, _ -> null);
    }

    /**
     * Events with ids. A client that connects again sends the last id that it has seen as {@code Last-Event-ID}.
     *
     * @param <V> the values
     * @param values the data of the events
     * @param id gives the id of a value, or null to leave the client's last id as it is. Its {@code toString()} must
     *     fit into a header: printable ASCII, with no blank at either end. Any other id fails the stream.
     * @return what the controller returns
     */
    public <V> Flux<ServerSentEvent<V>> of(Flux<V> values, Function<? super V, ? extends @Nullable Object> id) {
        return of(values, id, _ -> null);
    }

    /**
     * Events with ids and names. A page gets an event with a name by {@code addEventListener(name, …)}.
     *
     * @param <V> the values
     * @param values the data of the events
     * @param id as in {@link #of(Flux, Function)}
     * @param name gives the name of a value's event, or null for the usual {@code message}. A line break in it fails
     *     the stream.
     * @return what the controller returns
     */
    @SuppressWarnings("unchecked") // kay's own events have no value of V
    public <V> Flux<ServerSentEvent<V>> of(Flux<V> values, Function<? super V, ? extends @Nullable Object> id,
            Function<? super V, ? extends @Nullable String> name) {
        return serve(values.map(value -> Events.of(value, id.apply(value), name.apply(value))), true)
                .map(event -> (ServerSentEvent<V>) event);
    }

    /** Wraps the body of any response with events. It changes nothing unless a stream of kay feeds that body. */
    Flux<Object> body(Flux<?> body) {
        return serve(body, false);
    }

    private Flux<Object> serve(Flux<?> events, boolean explicit) {
        return Flux.using(() -> opened(explicit), stream -> stream.serve(events), open::remove);
    }

    private EventStream opened(boolean explicit) {
        EventStream stream = new EventStream(heartbeat, explicit);
        open.add(stream);
        if (stopped) {
            stream.stop();
        }
        return stream;
    }

    @Override
    public void start() {
        stopped = false;
    }

    /** Ends all streams. The default phase comes before that of the web server's graceful shutdown. */
    @Override
    public void stop() {
        stopped = true;
        open.forEach(EventStream::stop);
    }

    @Override
    public boolean isRunning() {
        return !stopped;
    }
}
