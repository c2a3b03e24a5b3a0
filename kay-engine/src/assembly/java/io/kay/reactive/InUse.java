package io.kay.reactive;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import reactor.core.publisher.Flux;

/** Values that the subscribers with equal keys share, each for as long as one of them is there. Any thread. */
final class InUse<V> {

    /** Guarded by this. */
    private final Map<Object, Entry<V>> entries = new HashMap<>();
    private final Consumer<V> closing;

    private static final class Entry<V> {

        final V value;
        int subscribers;

        Entry(V value) {
            this.value = value;
        }
    }

    /**
     * Has no values yet.
     *
     * @param closing gets each value when its last subscriber has left
     */
    InUse(Consumer<V> closing) {
        this.closing = closing;
    }

    /**
     * A stream that uses the value of a key.
     *
     * @param first makes the value if there is none. It runs under the lock, and may throw to refuse the subscriber
     */
    <T> Flux<T> using(Object key, Supplier<V> first, Function<V, Flux<T>> stream) {
        return Flux.using(() -> join(key, first), entry -> stream.apply(entry.value), entry -> {
            if (leave(key, entry)) {
                closing.accept(entry.value);
            }
        });
    }

    private synchronized Entry<V> join(Object key, Supplier<V> first) {
        Entry<V> entry = entries.computeIfAbsent(key, _ -> new Entry<>(first.get()));
        entry.subscribers++;
        return entry;
    }

    /** Returns whether that was the last subscriber. */
    private synchronized boolean leave(Object key, Entry<V> entry) {
        return --entry.subscribers == 0 && entries.remove(key, entry);
    }

    synchronized int size() {
        return entries.size();
    }
}
