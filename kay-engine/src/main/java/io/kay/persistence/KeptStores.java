package io.kay.persistence;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.commit.Section;
import io.kay.storage.snapshot.Manifest;
import io.kay.store.InstanceStore;
import io.kay.store.StoreImage;
import io.kay.turn.run.Partition;
import io.kay.turn.run.Partitions;

/**
 * Chooses the stores that a {@linkplain Manifest.Thin thin} snapshot keeps from the one before it. A store is kept only if
 * its earlier image and the log give exactly its present state. All others are saved as usual.
 */
final class KeptStores {

    private final Manifest earlier;
    private final boolean atStart;
    private final IdentityHashMap<InstanceStore, Manifest.Store> kept = new IdentityHashMap<>();

    /**
     * Keeps nothing before {@link #choose}.
     *
     * @param atStart whether the earlier snapshot was restored; otherwise this run has taken it, and logged all since
     */
    KeptStores(Manifest earlier, boolean atStart) {
        this.earlier = earlier;
        this.atStart = atStart;
    }

    Manifest earlier() {
        return earlier;
    }

    /** Call it at the cut, before the commit forgets the changes. What a restore has converted is in no log. */
    void choose(Partitions partitions) {
        Manifest.Thin thin = earlier.thin();
        Map<Integer, Manifest.Store> saved = earlier.stores()
                .stream()
                .filter(store -> thin == null || thin.stores().contains(store.key()))
                .collect(Collectors.toMap(Manifest.Store::key, store -> store));
        for (Partition partition : partitions.all()) {
            Manifest.Store store = saved.get(Section.key(partition.type().number(), partition.mailbox().index()));
            if (store != null && !(atStart && partition.store().hasChanged())) {
                kept.put(partition.store(), store);
            }
        }
    }

    @Nullable
    StoreImage imageOf(InstanceStore store) {
        Manifest.Store saved = kept.get(store);
        return saved == null ? null : saved.image();
    }

    Manifest.Thin describe(long loggedCommits) {
        return new Manifest.Thin(earlier.commonBytes(), loggedCommits,
                kept.values().stream().map(Manifest.Store::key).collect(Collectors.toUnmodifiableSet()));
    }
}
