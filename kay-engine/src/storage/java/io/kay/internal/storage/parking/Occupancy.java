package io.kay.internal.storage.parking;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Digits;
import io.kay.internal.guard.UsesReserve;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.Watermark;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;

/** How many messages of each actor type are parked in one domain, or on their way there. Any thread. */
final class Occupancy {

    /** The most parked messages of one actor type. */
    static final int LIMIT = 100_000;

    private final ChunkStorage storage;
    private final Registry registry;
    private final long memory;
    private final Map<RegisteredType<?>, AtomicLong> byType = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    Occupancy(ChunkStorage storage, Registry registry) {
        this.registry = registry;
        this.storage = storage;
        this.memory = storage.limit();
    }

    /**
     * Takes a place. Parked messages get a quarter of the memory at most, and leave instances the last eighth of theirs.
     * But they may take a sixteenth from the reserve, or the first failure in a full memory would pause its type.
     *
     * @param again whether the message had a place, which a newer one may have taken during its retry
     * @return why there is none; null if it was taken
     */
    @Nullable
    String take(RegisteredType<?> type, int size, boolean again) {
        boolean inReserve = bytes.get() + size <= memory / 16 && !storage.exceeds(Watermark.PARKED, size + arriving());
        if (!again && !inReserve && (bytes.get() + size > memory / 4 || storage.allocatedBytes() + size > memory / 8 * 5
                || storage.isBudgetNearlyFull(size))) {
            return "memory is short";
        }
        if (add(type, size) > (again ? 2 * LIMIT : LIMIT)) {
            remove(type, size);
            return Digits.grouped(LIMIT) + " messages of the type are parked";
        }
        return null;
    }

    /** Whether half of the places of a type are free, and the memory is not short. */
    boolean isHalfEmpty(RegisteredType<?> type) {
        AtomicLong parked = byType.get(type);
        return (parked == null || parked.get() < LIMIT / 2) && bytes.get() < memory / 32;
    }

    /** About what the parked messages, events and tasks that are on their way will take. Their keepers could only panic. */
    private long arriving() {
        return 2 * registry.types()
                .stream()
                .filter(type -> type.type().isAnnotationPresent(UsesReserve.class))
                .flatMap(type -> type.mailboxes().stream())
                .mapToLong(mailbox -> mailbox.user().bytes())
                .sum();
    }

    /** Counts a message whatever the limits are. Returns how many its type has. */
    long add(RegisteredType<?> type, int size) {
        bytes.addAndGet(size);
        return byType.computeIfAbsent(type, _ -> new AtomicLong()).incrementAndGet();
    }

    void remove(RegisteredType<?> type, int size) {
        bytes.addAndGet(-size);
        Objects.requireNonNull(byType.get(type)).decrementAndGet();
    }

    /** By name of the actor type; only those that have any. */
    Map<String, Long> counts() {
        Map<String, Long> counts = new TreeMap<>();
        byType.forEach((type, count) -> counts.put(type.name(), count.get()));
        counts.values().removeIf(count -> count == 0);
        return counts;
    }
}
