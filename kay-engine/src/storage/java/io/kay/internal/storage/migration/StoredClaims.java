package io.kay.internal.storage.migration;

import io.kay.SnapshotException;

/**
 * The unique values that the trait {@code Claimant} has stored, up to Ginkgo. It kept only their digests, so kay cannot
 * tell which field has a value, or whether any has. No setting drops them, as they would become free unnoticed: a
 * migration must take them.
 */
final class StoredClaims {

    /** The map in each owner, by the names of its values. */
    static final String FIELD = "kayClaims";

    private StoredClaims() {}

    /** The refusal of a start at which no migration takes the claims of a type. */
    static SnapshotException untaken(String type, long owners, Backfills backfills, MigrationSketch.Past past) {
        return new SnapshotException("""
                Stored instances of %1$s (%2$s) own unique values through the former trait Claimant. These values \
                would become free, so the start is refused and nothing was changed. Put @Unique on each field that \
                has such a value, and confirm that with this method of %1$s, which must be a plain class:\
                %3$s(Map<String, Held> kayClaims) {}
                    record Held(UUID key, long ticket) {}
                If no field has a value, keep its digest. For the name "email", let the method do this:
                    Held held = kayClaims.get("email");
                    emailDigest = held == null ? null : held.key(); // a field @Unique @Nullable UUID
                "Replace Claimant" in UPGRADING.md shows how to compute the digest of a new value"""
                .formatted(type, owners, MigrationSketch.head("keepClaims", backfills, past)));
    }
}
