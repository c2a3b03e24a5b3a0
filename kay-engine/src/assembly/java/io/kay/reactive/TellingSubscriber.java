package io.kay.reactive;

import java.util.concurrent.Flow;

import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;

import io.kay.subscription.Subscriptions.Beginning;

/** Passes a subscription on, and tells a {@link StreamListener} its course. */
record TellingSubscriber<V>(Flow.Subscriber<? super V> to, StreamListener listener)
        implements Flow.Subscriber<V>, Beginning {

    /** Tells the listener of each subscriber that has one. */
    static <V> Flux<V> flux(Flow.Publisher<V> values) {
        return StreamListener.told(Flux.deferContextual(context -> {
            StreamListener listener = context.getOrDefault(StreamListener.class, null);
            return JdkFlowAdapter.<V>flowPublisherToFlux(
                    listener == null ? values : to -> values.subscribe(new TellingSubscriber<>(to, listener)));
        }));
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        to.onSubscribe(subscription);
    }

    @Override
    public void onBegin() {
        listener.begun();
    }

    @Override
    public void onNext(V value) {
        to.onNext(value);
    }

    @Override
    public void onError(Throwable failure) {
        to.onError(failure);
    }

    @Override
    public void onComplete() {
        listener.died();
        to.onComplete();
    }
}
