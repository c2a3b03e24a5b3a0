package io.kay.reactive;

import reactor.core.publisher.Flux;

import io.kay.NoSuchInstanceException;
import io.kay.api.Internal;

/**
 * Is told what the values of kay's endless streams do not show. It stands in Reactor's context under its class, so it
 * reaches a stream through all operators that an application has added. Any thread may call it.
 */
@Internal
public interface StreamListener {

    /** One of kay's endless streams has been subscribed to. */
    void subscribed();

    /** The first call of a subscription has succeeded, and its list has been passed on. */
    void begun();

    /** The instance has died, or there is none. Its stream ends next. */
    void died();

    /**
     * {@return a stream that tells the listener when it is subscribed to, and when it finds no instance}
     *
     * @param <V> the values
     * @param endless a stream that has no end of its own
     */
    static <V> Flux<V> told(Flux<V> endless) {
        return Flux.deferContextual(context -> {
            StreamListener listener = context.getOrDefault(StreamListener.class, null);
            if (listener == null) {
                return endless;
            }
            listener.subscribed();
            return endless.doOnError(NoSuchInstanceException.class, _ -> listener.died());
        });
    }
}
