package io.kay.internal.link.stream;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

import org.jspecify.annotations.Nullable;

/** A queue that contains each element at most once. Any thread. */
final class ReadyQueue<T> {

    private final Set<T> queued = ConcurrentHashMap.newKeySet();
    private final Queue<T> order = new ConcurrentLinkedQueue<>();

    /**
     * Adds an element at the end.
     *
     * @return false if it is queued already
     */
    boolean add(T element) {
        return queued.add(element) && order.add(element);
    }

    /** Removes the first element; null if there is none. What is added from now on is queued again. */
    @Nullable
    T poll() {
        T first = order.poll();
        if (first != null) {
            queued.remove(first);
        }
        return first;
    }

    boolean isEmpty() {
        return order.isEmpty();
    }
}
