package io.kay.spring.boot.autoconfigure;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

import io.kay.PanicScope;
import io.kay.SnapshotSettings;
import io.kay.SnapshotSettings.Verification;
import io.kay.api.Internal;
import io.kay.engine.ActorSystemBuilder;

/**
 * Properties of the actor system. They validate themselves, so that a value out of range is reported with its origin
 * even without a Bean Validation provider.
 *
 * @param name Name of the system and prefix of its thread names.
 * @param domain Number of this system in its ids, 0 to 16382; above 8191 without pages and a cluster. Systems that exchange ids need different numbers. A
 *     cluster ignores it.
 * @param packages Packages to scan for actor types. Defaults to those of the application.
 * @param workers Threads that run handlers in each domain, 1 to 64. Defaults to the cores, which the domains of a pod
 *     divide.
 * @param partitions Partitions of each actor type that does not set its own, a power of two up to 64. Defaults to the
 *     fewest that give each worker one.
 * @param turnMessages Messages after which a turn ends and another partition runs, 1 to 1048576.
 * @param blockSize Size of the blocks that carry messages, 1KB to 1MB.
 * @param memoryLimit Memory outside the heap for instances, messages and copies for snapshots, 1MB or more. On a pod,
 *     all domains share it. Defaults to what the machine or container has beside the heap and the JVM.
 * @param inbox Messages waiting to be handled.
 * @param ask Questions.
 * @param slowHandler Time after which a handler, or a continuation on a worker, is reported as slow. With 0, none is.
 * @param panic What happens when a handler throws.
 * @param shutdown Shutdown of the application.
 * @param snapshot State that survives the end of the process.
 * @param maxMessageSize Largest encoded message of an external sender, 1KB to 64MB.
 * @param maxBodySize Largest request body that Spring MVC reads into the heap, 1KB or more. Defaults to 1/32 of the
 *     heap for bodies with messages or addresses, and 1/4 for others.
 * @param commits Changed state since the last snapshot.
 * @param store Where commits and snapshots are kept.
 */
@ConfigurationProperties("kay")
@Internal
public record KayProperties(@DefaultValue("kay") String name, @DefaultValue("0") int domain,
        @DefaultValue List<String> packages, @Nullable Integer workers, @Nullable Integer partitions,
        @DefaultValue("2048") int turnMessages, @DefaultValue("16KB") DataSize blockSize,
        @Nullable DataSize memoryLimit, @DefaultValue Inbox inbox,
        @DefaultValue Ask ask, @DefaultValue("1s") Duration slowHandler, @DefaultValue Panic panic,
        @DefaultValue Shutdown shutdown,
        @DefaultValue Snapshot snapshot,
        @DefaultValue("64MB") DataSize maxMessageSize,
        @Nullable DataSize maxBodySize, @DefaultValue Commits commits,
        @DefaultValue Store store) implements Validator {

    private static final int MAX_DOMAIN = 16_382;
    private static final int MAX_TURN_MESSAGES = 1 << 20;
    private static final DataSize KILOBYTE = DataSize.ofKilobytes(1);
    private static final DataSize MEGABYTE = DataSize.ofMegabytes(1);
    private static final DataSize LARGEST_MESSAGE = DataSize.ofMegabytes(64);
    private static final Duration YEAR = Duration.ofDays(365);

    @Override
    public boolean supports(Class<?> type) {
        return type == KayProperties.class;
    }

    @Override
    public void validate(Object target, Errors errors) {
        ((KayProperties) target).validate(new Ranges(errors));
    }

    private void validate(Ranges ranges) {
        ranges.check("name", !name.isBlank(), "must not be blank");
        ranges.check("domain", domain >= 0 && domain <= MAX_DOMAIN, "must be 0 to " + MAX_DOMAIN);
        ranges.check("workers", workers == null || (workers >= 1 && workers <= ActorSystemBuilder.MAX_PARTITIONS),
                "must be 1 to " + ActorSystemBuilder.MAX_PARTITIONS);
        ranges.check("partitions", partitions == null || isPowerOfTwo(partitions),
                "must be a power of two from 1 to " + ActorSystemBuilder.MAX_PARTITIONS);
        ranges.check("turn-messages", turnMessages >= 1 && turnMessages <= MAX_TURN_MESSAGES,
                "must be 1 to " + MAX_TURN_MESSAGES);
        ranges.check("block-size", blockSize.compareTo(KILOBYTE) >= 0 && blockSize.compareTo(MEGABYTE) <= 0,
                "must be 1KB to 1MB");
        ranges.check("max-message-size",
                maxMessageSize.compareTo(KILOBYTE) >= 0 && maxMessageSize.compareTo(LARGEST_MESSAGE) <= 0,
                "must be 1KB to 64MB");
        ranges.check("max-body-size", maxBodySize == null || maxBodySize.compareTo(KILOBYTE) >= 0,
                "must be 1KB or more");
        ranges.check("memory-limit", memoryLimit == null || memoryLimit.compareTo(MEGABYTE) >= 0,
                "must be 1MB or more");
        ranges.check("inbox.limit", inbox.limit.compareTo(KILOBYTE) >= 0, "must be 1KB or more");
        ranges.check("inbox.total-limit", inbox.totalLimit == null || inbox.totalLimit.compareTo(KILOBYTE) >= 0,
                "must be 1KB or more");
        ranges.check("inbox.max-wait", !inbox.maxWait.isNegative() && inbox.maxWait.compareTo(YEAR) <= 0,
                "must be 0 to 365d");
        ranges.check("ask.timeout", ask.timeout.isPositive() && ask.timeout.compareTo(YEAR) <= 0,
                "must be more than 0, up to 365d");
        ranges.check("slow-handler", !slowHandler.isNegative() && slowHandler.compareTo(YEAR) <= 0,
                "must be 0 to 365d");
        ranges.check("shutdown.drain-timeout",
                !shutdown.drainTimeout.isNegative() && shutdown.drainTimeout.compareTo(YEAR) <= 0,
                "must be 0 to 365d");
        validatePersistence(ranges);
        validateStore(ranges);
    }

    private void validatePersistence(Ranges ranges) {
        ranges.check("snapshot.interval", !snapshot.interval.isNegative() && snapshot.interval.compareTo(YEAR) <= 0,
                "must be 0 to 365d");
        ranges.check("snapshot.keep", snapshot.keep >= 1, "must be 1 or more");
        ranges.check("snapshot.patience",
                snapshot.patience.isPositive() && snapshot.patience.compareTo(SnapshotSettings.MAX_PATIENCE) <= 0,
                "must be more than 0, up to 1d");
        ranges.check("snapshot.max-age",
                snapshot.maxAge == null || (snapshot.maxAge.isPositive() && snapshot.maxAge.compareTo(YEAR) <= 0),
                "must be more than 0, up to 365d");
        ranges.check("commits.enabled", !commits.enabled || snapshot.directory != null || store.isJdbc(),
                "must be false unless kay.snapshot.directory is set: commits are stored there");
    }

    private void validateStore(Ranges ranges) {
        ranges.check("commits.enabled", commits.enabled || !store.isJdbc(),
                "must be true while kay.store.type is jdbc: the database keeps commits");
        ranges.check("store.import-from",
                store.importFrom == null || (store.isJdbc() && store.exportTo == null && !snapshot.dryRun),
                "needs kay.store.type=jdbc, and excludes kay.store.export-to and kay.snapshot.dry-run");
        ranges.check("store.export-to", store.exportTo == null || store.isJdbc(), "needs kay.store.type=jdbc");
        ranges.check("store.jdbc.timeout",
                store.jdbc.timeout.isPositive() && store.jdbc.timeout.compareTo(Duration.ofHours(1)) <= 0,
                "must be more than 0, up to 1h");
    }

    private static boolean isPowerOfTwo(int value) {
        return value >= 1 && value <= ActorSystemBuilder.MAX_PARTITIONS && Integer.bitCount(value) == 1;
    }

    /**
     * Messages waiting to be handled.
     *
     * @param limit Size of one partition's inbox at which external senders block, 1KB or more.
     * @param totalLimit Memory outside the heap that all queues together may take, 1KB or more. Defaults to its
     *     maximum, a quarter of kay.memory-limit.
     * @param maxWait How long a sender blocks at a full inbox before an InboxFullException. With 0, it fails at once.
     */
    public record Inbox(@DefaultValue("256MB") DataSize limit, @Nullable DataSize totalLimit,
            @DefaultValue("10s") Duration maxWait) {}

    /**
     * Questions.
     *
     * @param timeout Timeout of an ask that does not set its own.
     */
    public record Ask(@DefaultValue("5s") Duration timeout) {}

    /**
     * What happens when a handler throws.
     *
     * @param scope What a panic pauses: the system, the type or the instance. Essential messages are still handled.
     *     A narrower scope, also for single types, makes panic the default policy, unless some types have that as
     *     their own.
     * @param types Scopes of single actor types, as in kay.panic.types.Wallet=instance. Case and separators do not
     *     matter.
     * @param healthScope Smallest scope of an unresolved panic that takes the health down: system, type or instance.
     */
    public record Panic(@DefaultValue("system") PanicScope scope, @DefaultValue Map<String, PanicScope> types,
            @DefaultValue("type") PanicScope healthScope) {}

    /**
     * Shutdown of the application.
     *
     * @param drainTimeout How long a shutdown goes on handling queued messages. Keep it below
     *     spring.lifecycle.timeout-per-shutdown-phase.
     */
    public record Shutdown(@DefaultValue("20s") Duration drainTimeout) {}

    /**
     * State that survives the end of the process.
     *
     * @param directory Directory of the snapshots and commits, for one system at a time. Without it or
     *     PostgreSQL, no state survives.
     * @param interval Pause between two snapshots. With 0, one is taken each day if there are commits, and none
     *     otherwise.
     * @param keep How many snapshots a directory keeps; they share unchanged data. A domain of a cluster keeps one more
     *     when it stops.
     * @param onShutdown Whether a shutdown takes a last snapshot.
     * @param verify When the checksums of a restored snapshot are verified: at the start or, without commits, in the
     *     background.
     * @param patience How long a snapshot waits for running handlers to return, up to 1d. Other handlers keep running,
     *     except in the last second.
     * @param maxAge Age above which the last snapshot takes the health down. Defaults to three intervals, if set, but
     *     at least a minute.
     * @param dryRun Whether to report what a start would do to the stored state, instead of starting.
     * @param discardTypes Removed actor types whose stored instances are discarded. Case and separators do not matter.
     * @param discardMessages Changed or removed message classes whose stored messages are discarded.
     */
    public record Snapshot(@Nullable Path directory, @DefaultValue("0s") Duration interval,
            @DefaultValue("2") int keep, @DefaultValue("true") boolean onShutdown,
            @DefaultValue("start") Verification verify, @DefaultValue("10s") Duration patience,
            @Nullable Duration maxAge,
            @DefaultValue("false") boolean dryRun, @DefaultValue Set<String> discardTypes,
            @DefaultValue Set<String> discardMessages) {

        private static final int INTERVALS = 3;
        /** A snapshot may take longer than the interval. */
        private static final Duration SHORTEST = Duration.ofMinutes(1);

        /** {@return the age above which the last snapshot is too old; null if any age is fine} */
        public @Nullable Duration oldest() {
            if (maxAge != null || interval.isZero()) {
                return maxAge;
            }
            Duration several = interval.multipliedBy(INTERVALS);
            return several.compareTo(SHORTEST) > 0 ? several : SHORTEST;
        }
    }

    /**
     * Changed state since the last snapshot.
     *
     * @param enabled Whether acknowledgements and answers wait until changed state is durable. Needs
     *     kay.snapshot.directory or PostgreSQL. Excludes kay.cluster.recovery=cluster.
     */
    public record Commits(@DefaultValue("false") boolean enabled) {}

    /**
     * Where commits and snapshots are kept.
     *
     * @param type Where state is kept: in the snapshot directory, or in PostgreSQL (jdbc), which needs commits.
     * @param application Name under which the database keeps the state. Defaults to spring.application.name, else
     *     kay.name.
     * @param cache Directory for local copies of the state. It may be wiped, or shared by processes. Defaults to
     *     temporary files.
     * @param importFrom Snapshot directory that the start copies into an unused database.
     * @param exportTo Empty directory to which the state is exported, instead of starting.
     * @param jdbc The database.
     */
    public record Store(@DefaultValue("directory") Type type, @Nullable String application, @Nullable Path cache,
            @Nullable Path importFrom, @Nullable Path exportTo, @DefaultValue Jdbc jdbc) {

        boolean isJdbc() {
            return type == Type.JDBC;
        }

        /** The kinds of stores. */
        public enum Type {
            /** The snapshot directory. */
            DIRECTORY,
            /** PostgreSQL. */
            JDBC
        }

        /**
         * The database.
         *
         * @param schema Schema of kay's tables, one for each application. Case matters. Defaults to the one found along
         *     the search path.
         * @param initializeSchema Whether to create a missing schema and kay's tables.
         * @param dataSource Name of the DataSource bean. Defaults to the only or primary one.
         * @param timeout How long the database may be away before calls, or a start, are refused, up to 1h.
         */
        public record Jdbc(@Nullable String schema, @DefaultValue("true") boolean initializeSchema,
                @Nullable String dataSource, @DefaultValue("10s") Duration timeout) {}
    }
}
