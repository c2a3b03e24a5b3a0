package io.kay.internal.turn;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.Panic;
import io.kay.PanickedException;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.panic.Panics;

/** The paused instances of one partition, at most about a hundred. Owner only. */
public final class PausedInstances {

    /** Lists are never empty. A paused instance can panic again, on an essential message. */
    private final Map<Long, List<PanickedException>> byId = new HashMap<>();

    public void add(long id, PanickedException reason) {
        byId.computeIfAbsent(id, _ -> new ArrayList<>()).add(reason);
    }

    /** Removes a resolved panic of an instance. */
    public void remove(long id, Panic panic) {
        List<PanickedException> reasons = byId.get(id);
        if (reasons != null) {
            reasons.removeIf(reason -> reason.panic().number() == panic.number());
            if (reasons.isEmpty()) {
                byId.remove(id);
            }
        }
    }

    /** Number of messages deferred for them. */
    public long messages(DeferredMessages deferred) {
        return byId.isEmpty() ? 0 : byId.keySet().stream().mapToLong(deferred::count).sum();
    }

    /** The ids of the paused instances. */
    public Set<Long> ids() {
        return byId.keySet();
    }

    public boolean isEmpty() {
        return byId.isEmpty();
    }

    /** Why an instance is paused, null if it is not. */
    @Nullable
    public PanickedException reason(long id) {
        List<PanickedException> reasons = byId.isEmpty() ? null : byId.get(id);
        return reasons == null ? null : reasons.getFirst();
    }

    /** Whether an instance is paused only by panics that are being resolved. */
    public boolean isBeingResumed(long id, Panics panics) {
        List<PanickedException> reasons = byId.isEmpty() ? null : byId.get(id);
        return reasons != null && reasons.stream().noneMatch(reason -> panics.isOpen(reason.panic()));
    }

    /** Whether this holds for any instance. */
    public boolean isAnyBeingResumed(Panics panics) {
        return !byId.isEmpty() && byId.keySet().stream().anyMatch(id -> isBeingResumed(id, panics));
    }

    /** The first row at or after {@code from} whose instance is paused, {@link Integer#MAX_VALUE} if none is. */
    public int nextRow(InstanceStore store, int from) {
        return store.nextRow(byId.keySet(), from);
    }
}
