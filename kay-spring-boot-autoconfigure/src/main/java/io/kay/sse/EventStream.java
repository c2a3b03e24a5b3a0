package io.kay.sse;

import java.time.Duration;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.kay.ActorSystemStoppedException;
import io.kay.AskTimeoutException;
import io.kay.DomainLostException;
import io.kay.InboxFullException;
import io.kay.JournalException;
import io.kay.NoSuchInstanceException;
import io.kay.PanickedException;
import io.kay.SnapshotException;
import io.kay.UnknownMessageException;
import io.kay.reactive.StreamListener;
import io.kay.subscription.SubscriptionLostException;

/**
 * The events of one client, with all that {@link EventStreams} promises. Any thread may signal. Each flag is volatile,
 * and guards no other data.
 *
 * <p>An explicit stream comes from {@link EventStreams#of}. The others wrap whatever a controller returns, and stay
 * passive until a stream of kay reports to them. An explicit stream takes these reports for itself, so nothing is done
 * twice.
 */
final class EventStream implements StreamListener {

    private static final Logger LOG = LoggerFactory.getLogger(EventStreams.class);

    private final Duration heartbeat;
    private final boolean explicit;
    private final Sinks.Empty<Void> activated = Sinks.empty();
    private final Sinks.Empty<Void> begun = Sinks.empty();
    private final Sinks.Empty<Void> ended = Sinks.empty();
    private final Sinks.Empty<Void> stopped = Sinks.empty();
    private volatile boolean active;
    private volatile boolean containsExplicit;
    private volatile boolean headerHasLeft;
    private volatile boolean lastWasText;
    private volatile boolean dead;

    EventStream(Duration heartbeat, boolean explicit) {
        this.heartbeat = heartbeat;
        this.explicit = explicit;
        if (explicit) {
            subscribed();
        }
    }

    Flux<Object> serve(Flux<?> values) {
        Flux<Object> events = values.map(this::exact)
                .onErrorComplete(failure -> dead && headerHasLeft && failure instanceof NoSuchInstanceException)
                .concatWith(Mono.fromSupplier(() -> dead ? Events.end(lastWasText) : null))
                .onErrorResume(failure -> (explicit || (active && headerHasLeft)) && mayPass(failure),
                        EventStream::logAndEnd)
                .doOnTerminate(ended::tryEmitEmpty);
        return Flux.mergeDelayError(1, heartbeats(), events)
                .takeUntilOther(activated.asMono().then(stopped.asMono()))
                // An empty response would have no content type on WebFlux, and an EventSource gives up without one.
                .switchIfEmpty(Mono.fromSupplier(() -> active ? Events.HEARTBEAT : null))
                .contextWrite(context -> {
                    if (context.<Object>getOrDefault(StreamListener.class, null) instanceof EventStream outer) {
                        outer.containsExplicit = true;
                    }
                    return context.put(StreamListener.class, this);
                });
    }

    private Object exact(Object element) {
        headerHasLeft = true;
        String text = active && !containsExplicit ? Events.text(element) : null;
        lastWasText = text != null;
        return text == null ? element : Events.withExactText(element, text);
    }

    /** Spring sends the header only with an event, so a subscription that begins without a value begins with a beat. */
    private Flux<Object> heartbeats() {
        Mono<Long> first = begun.asMono().then(Mono.fromSupplier(() -> headerHasLeft ? null : 0L));
        return Flux.merge(1, first, activated.asMono().thenMany(Flux.interval(heartbeat).onBackpressureDrop()))
                .onBackpressureDrop()
                .<Object>map(_ -> Events.HEARTBEAT)
                .doOnNext(_ -> headerHasLeft = true)
                .takeUntilOther(ended.asMono());
    }

    private static boolean mayPass(Throwable failure) {
        return failure instanceof SubscriptionLostException || failure instanceof AskTimeoutException
                || failure instanceof InboxFullException || failure instanceof DomainLostException
                || failure instanceof ActorSystemStoppedException || failure instanceof UnknownMessageException
                || failure instanceof PanickedException || failure instanceof SnapshotException
                || failure instanceof JournalException;
    }

    private static Mono<Object> logAndEnd(Throwable failure) {
        if (failure instanceof SubscriptionLostException lost
                && lost.reason() == SubscriptionLostException.Reason.UNREADABLE) {
            LOG.warn("A stream has ended, and its client will connect again. {}", lost.getMessage());
        } else {
            LOG.debug("A stream has ended with a {}, and its client will connect again", failure.getClass().getName());
        }
        return Mono.empty();
    }

    @Override
    public void subscribed() {
        dead = false; // the application has gone on to another instance
        active = true;
        var _ = activated.tryEmitEmpty();
    }

    @Override
    public void begun() {
        var _ = begun.tryEmitEmpty();
    }

    @Override
    public void died() {
        dead = true;
    }

    void stop() {
        var _ = stopped.tryEmitEmpty();
    }
}
