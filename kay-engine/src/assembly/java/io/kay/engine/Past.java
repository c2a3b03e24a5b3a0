package io.kay.engine;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.StoredCommits;
import io.kay.internal.link.guest.GuestHost;
import io.kay.internal.link.guest.GuestNumbers;
import io.kay.internal.route.GuestIncarnations;
import io.kay.internal.route.Registry;
import io.kay.internal.route.TypeNumbers;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.image.IdReservations;
import io.kay.internal.storage.image.StoredInstances;
import io.kay.internal.storage.migration.StoredKeys;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.storage.parking.Parked;
import io.kay.internal.storage.start.Persistence;
import io.kay.remote.ClaimedDomain;

/** What earlier runs have left, for the parts that are built before the restore. A system without a directory has an empty past. */
record Past(@Nullable SnapshotReader newest, StoredCommits commits, TypeNumbers numbers, @Nullable IdFile ids,
        Set<String> discardMessages, Optional<ClaimedDomain> claim) {

    static Past of(@Nullable Persistence found) {
        return found == null ? new Past(null, new StoredCommits(), new TypeNumbers(), null, Set.of(), Optional.empty())
                : new Past(found.newest(), found.commits(), found.numbers(), found.ids(),
                        found.settings().discardMessages(), Optional.ofNullable(found.directory().claim()));
    }

    boolean hasState() {
        return newest != null || commits.isPresent();
    }

    /** A number that no earlier start on this state has had. */
    long start(Instant now) {
        return ids == null ? 0 : IdReservations.ofStart(ids, newest, now);
    }

    StoredMessages messages(Registry registry, int chunkBytes) {
        return StoredMessages.of(newest, StoredKeys.of(registry, newest, chunkBytes), discardMessages);
    }

    GuestNumbers guestNumbers(GuestIncarnations own) {
        return new GuestNumbers(ids, own, ids == null ? 0 : ids.slotsBefore(GuestHost.NO_TYPE));
    }

    boolean hasParkedMessages() {
        SnapshotReader snapshot = newest;
        return snapshot != null && snapshot.manifest()
                .types()
                .stream()
                .anyMatch(type -> type.name().equals(Parked.NAME) && type.number() == TypeNumbers.LOCAL
                        && StoredInstances.of(type, snapshot, commits) > 0);
    }
}
