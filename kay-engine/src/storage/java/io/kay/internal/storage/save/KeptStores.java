package io.kay.internal.storage.save;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.Section;
import io.kay.internal.memory.StoreImage;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.turn.run.Partitions;

/**
 * Chooses the stores that a {@linkplain Manifest.Thin thin} snapshot keeps from the one before it. A store is kept only if
 * its earlier image and the log give exactly its present state. All others are saved as usual.
 *
 * <p>A thin snapshot saves only messages, timers, ids, tombstones and converted types anew. From the commits before a
 * thin snapshot, a restore takes only the changes of the linked instances. After any failure, and at a start that drops
 * values, the snapshot is a full one.
 */
final class KeptStores {

    private final Manifest earlier;
    private final boolean atStart;
    private final Map<Integer, StoreImage> kept = new HashMap<>();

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
        Set<Integer> logged = partitions.all()
                .stream()
                .filter(partition -> !(atStart && partition.store().hasChanged()))
                .map(partition -> Section.key(partition.type().number(), partition.mailbox().index()))
                .filter(key -> thin == null || thin.stores().contains(key))
                .collect(Collectors.toSet());
        earlier.stores()
                .stream()
                .filter(store -> logged.contains(store.key()))
                .forEach(store -> kept.put(store.key(), store.image()));
    }

    @Nullable
    StoreImage imageOf(int type, int partition) {
        return kept.get(Section.key(type, partition));
    }

    Manifest.Thin describe(long loggedCommits) {
        return new Manifest.Thin(earlier.commonBytes(), loggedCommits,
                Set.copyOf(kept.keySet()));
    }
}
