package io.kay.events.task;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.kay.Id;
import io.kay.events.stored.StoredEvent;
import io.kay.internal.extension.StoredQueue;

/**
 * The bytes of the open tasks of one name, so that a provider which is down stops only its own tasks. Any thread.
 *
 * <p>The sums are not stored. They lack the tasks from before a start, and keep those that have moved away with their domain. That
 * only shifts the shares between the names: the engine measures the memory itself, and no name counts for more than all tasks.
 */
final class TaskBacklog implements StoredQueue {

    /** A task's row, its slot, its short texts, and its seat in a room. */
    private static final int ROW_BYTES = 256;

    private final String name;
    private final Map<Integer, AtomicLong> byDomain = new ConcurrentHashMap<>();

    TaskBacklog(String name) {
        this.name = name;
    }

    /** Counts the bytes of a task that has begun. */
    void opened(Id<OpenTask> task, String line, String reference) {
        sum(Id.domain(task.bits())).addAndGet(weight(line, reference));
    }

    void closed(Id<OpenTask> task, String line, String reference) {
        long weight = weight(line, reference);
        sum(Id.domain(task.bits())).updateAndGet(sum -> Math.max(0, sum - weight));
    }

    /** A text takes up to half as much again for its size class. */
    private static long weight(String line, String reference) {
        long textBytes = StoredEvent.bytesOf(line) + StoredEvent.bytesOf(reference);
        return ROW_BYTES + textBytes + textBytes / 2;
    }

    private AtomicLong sum(int domain) {
        return byDomain.computeIfAbsent(domain, _ -> new AtomicLong());
    }

    @Override
    public String title() {
        return "task \"" + name + "\"";
    }

    @Override
    public List<Class<?>> keepers() {
        return List.of(OpenTask.class, WaitingRoom.class);
    }

    @Override
    public long bytes(int domain, long ofKeepers) {
        return Math.min(sum(domain).get(), ofKeepers);
    }
}
