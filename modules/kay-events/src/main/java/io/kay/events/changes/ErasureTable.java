package io.kay.events.changes;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The tombstones in {@code kay_erasure}, which keep out the changes that were on their way during an erasure.
 *
 * <p>A writer reads them under a shared lock, and an erasure adds one under the exclusive lock. So each writer either
 * sees the tombstone, or has committed before the erasure deletes the rows.
 */
record ErasureTable(JdbcTemplate jdbc, TransactionTemplate transaction, HistorySchema schema, String system) {

    /** "kay_hist" in ASCII. Unlike the lock of a row, an advisory lock is fair, so writers cannot starve an erasure. */
    private static final long LOCK = 0x6B61795F68697374L;

    /** One erasure. It is {@code dead} if no instance had the key or id at that time. */
    record Tombstone(Instant at, boolean dead) {

        /** The change of a dead instance precedes the erasure, even if the clock of its pod was a little ahead. */
        boolean covers(Changed change, BooleanSupplier bornSince) {
            return !change.time().isAfter(at)
                    || (dead && change.time().isBefore(at.plus(HistoryTable.CLOCK_SKEW)) && !bornSince.getAsBoolean());
        }
    }

    /** An instance, by its id or by the name that it has in {@code kay_history}. */
    record Subject(String type, boolean byId, String text) {

        static Subject named(String type, String name) {
            return new Subject(type, false, name);
        }

        static Subject withId(String type, String id) {
            return new Subject(type, true, id);
        }

        String digest() {
            return Digests.of(type, byId ? "id" : "name", text);
        }
    }

    void add(Subject subject, Tombstone tombstone) {
        transaction.executeWithoutResult(_ -> {
            if (schema.isPostgres()) {
                jdbc.execute("select pg_advisory_xact_lock(" + LOCK + ")");
            }
            // This is the lock in H2. In PostgreSQL it makes a writer retry whose isolation would hide the tombstone.
            jdbc.update("update kay_history_version set version = version");
            jdbc.update("insert into kay_erasure (digest, system_name, erased_at, dead) values (?, ?, ?, ?)",
                    subject.digest(), system, HistoryTable.utc(tombstone.at()), tombstone.dead());
        });
    }

    /** The latest tombstones of the instances of some changes. None is added until the caller's transaction ends. */
    Map<Subject, Tombstone> lockAndFind(List<Changed> changes) {
        if (!schema.isCurrent()) {
            return Map.of();
        }
        jdbc.execute(schema.isPostgres()
                ? "select pg_advisory_xact_lock_shared(" + LOCK + "); select 1 from kay_history_version for share"
                : "select 1 from kay_history_version for update wait 30");
        // Most of the time there is none, and asking costs less than two digests for each change.
        if (jdbc.queryForList("select 1 from kay_erasure fetch first row only").isEmpty()) {
            return Map.of();
        }
        Map<String, Subject> byDigest = new HashMap<>();
        changes.stream()
                .flatMap(change -> Stream.of(Subject.named(change.type(), change.instance()),
                        Subject.withId(change.type(), change.id())))
                .distinct()
                .forEach(subject -> byDigest.put(subject.digest(), subject));
        Map<Subject, Tombstone> found = new HashMap<>();
        RowCallbackHandler keep = row -> found.put(byDigest.get(row.getString(1)),
                new Tombstone(row.getObject(2, OffsetDateTime.class).toInstant(), row.getBoolean(3)));
        jdbc.query("select digest, erased_at, dead from kay_erasure where system_name = ? and digest = any(?)"
                + " order by erased_at", keep, system, byDigest.keySet().toArray(String[]::new));
        return Collections.unmodifiableMap(found);
    }

    void purge(Instant before) {
        if (schema.isCurrent()) {
            transaction.executeWithoutResult(_ -> jdbc.update(
                    "delete from kay_erasure where system_name = ? and erased_at < ?", system,
                    HistoryTable.utc(before)));
        }
    }
}
