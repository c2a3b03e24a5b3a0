package io.kay.internal.storage.image;

import java.io.InputStream;
import java.util.List;

import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.memory.StoreChanges;
import io.kay.internal.message.Envelope;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.StoredSection;
import io.kay.internal.storage.migration.LetterCursor;

/** Counts the instances of a type in a snapshot and the commits after it, without restoring them. */
public final class StoredInstances {

    private StoredInstances() {}

    /**
     * How many instances a start would lose without a type. A birth was acknowledged too. Beside instances there is no need
     * to count it, and it may only repeat a key.
     */
    public static long of(Manifest.Type type, SnapshotReader snapshot, StoredCommits commits) {
        List<Manifest.Store> stores =
                snapshot.manifest().stores().stream().filter(store -> store.type() == type.number()).toList();
        long instances = stores.stream()
                .mapToLong(store -> StoreChanges.count(store.image(),
                        commits.sections(Section.STORE, Section.key(store.type(), store.partition()))))
                .sum();
        return instances > 0 ? instances
                : stores.stream().mapToLong(store -> unreadBirths(store, snapshot, commits)).sum();
    }

    private static long unreadBirths(Manifest.Store store, SnapshotReader snapshot, StoredCommits commits) {
        String name = store.type() + "-" + store.partition();
        try (StoredSection user = snapshot.openSection("user-" + name);
                StoredSection essential = snapshot.openSection("essential-" + name)) {
            List<InputStream> queues = commits.isPresent()
                    ? QueuesReader.unread(commits, Section.key(store.type(), store.partition()), user, essential)
                    : List.of(user.stream(), essential.stream());
            long births = 0;
            for (InputStream queue : queues) {
                for (LetterCursor letters = new LetterCursor(queue); letters.next();) {
                    births += Envelope.isSpawn(Envelope.kind(letters.block(), letters.offset())) ? 1 : 0;
                }
            }
            return births;
        }
    }
}
