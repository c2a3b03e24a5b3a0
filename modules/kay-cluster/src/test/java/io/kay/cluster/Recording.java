package io.kay.cluster;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;

import org.jspecify.annotations.Nullable;

/** A subscriber that keeps all values, and the error with which they end. */
final class Recording<V> implements Flow.Subscriber<V> {

    final List<V> values = new CopyOnWriteArrayList<>();
    volatile @Nullable Throwable failure;

    static <V> Recording<V> of(Flow.Publisher<V> publisher) {
        Recording<V> recording = new Recording<>();
        publisher.subscribe(recording);
        return recording;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(V value) {
        values.add(value);
    }

    @Override
    public void onError(Throwable thrown) {
        failure = thrown;
    }

    @Override
    public void onComplete() {
        failure = new AssertionError("The instance has died");
    }
}
