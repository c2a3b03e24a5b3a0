package io.kay.jdbc;

import java.lang.SuppressWarnings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.JournalException;
import io.kay.SnapshotException;
import io.kay.api.Internal;
import io.kay.internal.door.Lease;
import io.kay.internal.guard.Interrupts;
import io.kay.internal.storage.start.DomainFiles;
import io.kay.internal.storage.start.StateLocation;
import io.kay.remote.ClaimedDomain;
import io.kay.remote.DomainStore;

/**
 * Keeps the state of a system, or of a cluster's domains, in PostgreSQL. It holds up to three connections until it is
 * closed: for commits, for snapshots, and for claims. Any thread.
 *
 * <pre>{@code
 * try (JdbcStore store = JdbcStore.open(dataSource, JdbcStoreSettings.of("shop"));
 *         ActorSystem system = new ActorSystemBuilder().actorType(Cart.class).commits(true).store(store).start()) {
 *     system.actors(Cart.class).of("ann").add("pear");
 * }
 * }</pre>
 */
public final class JdbcStore implements DomainStore, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);

    private static final String KEY_FILTER = "keys";

    private final JdbcStoreSettings settings;
    private final Cache cache;
    private final boolean offline;
    private final boolean usesLeases;
    private final Sessions sessions;
    private final Session claims;
    private final Session transfers;
    private final LogWriter writer;
    private final AtomicBoolean hasClaimed = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();

    private JdbcStore(DataSource source, JdbcStoreSettings settings, boolean offline, boolean usesLeases) {
        this.usesLeases = usesLeases;
        this.offline = offline;
        this.settings = settings;
        this.cache = new Cache(settings.cache());
        this.sessions = new Sessions(source, settings);
        this.claims = session("claims");
        this.transfers = session(Sql.SNAPSHOTS);
        Session commits = session("commits");
        try {
            if (!offline) {
                openTables(commits);
            }
        } catch (RuntimeException | Error e) {
            sessions.close();
            cache.close();
            throw e;
        }
        this.writer = new LogWriter(commits, settings.timeout());
        cache.pruneRegularly(transfers, Cache.PRUNE_INTERVAL);
    }

    /**
     * Checks the database, and creates the tables if they are missing and that is wanted. Disturbs no running system.
     *
     * @param source gives connections to the primary. A pool that logs in on a thread of its own, as Hikari does, needs
     *     the driver's {@code loginTimeout}: kay cannot end a login that hangs there
     * @param settings where and for whom state is kept
     * @return the store; close it after its systems
     * @throws SnapshotException if the database cannot be reached or would lose commits, a right is missing, or the
     *     tables have another version, application or number of domains. Nothing is changed then
     */
    public static JdbcStore open(DataSource source, JdbcStoreSettings settings) {
        return Interrupts.setAside(() -> new JdbcStore(source, settings, false, true));
    }

    /**
     * As {@link #open}, but each read waits until the database has confirmed that this process still owns the state. So no
     * answer depends on a clock. Use it where a machine can be paused together with its clocks.
     *
     * @param source as for {@link #open}
     * @param settings where and for whom state is kept
     * @return the store; close it after its systems
     */
    public static JdbcStore openWithoutLease(DataSource source, JdbcStoreSettings settings) {
        return Interrupts.setAside(() -> new JdbcStore(source, settings, false, false));
    }

    /** A further connection, which the caller closes. */
    Session session(String purpose) {
        return sessions.open(purpose);
    }

    ServerHistory history() {
        return writer.history();
    }

    /** {@return the settings with which it was opened} */
    public JdbcStoreSettings settings() {
        return settings;
    }

    @Override
    @Internal
    public void together(Runnable appending) {
        writer.together(appending);
    }

    /** {@return why the database failed at the last attempt, empty if it answered} It is asked at least once a second. */
    @Override
    public Optional<SnapshotException> failure() {
        return writer.failure();
    }

    @Override
    public Optional<SnapshotException> outage() {
        return writer.outage();
    }

    @Override
    public SortedSet<Integer> domains() {
        return claims.call("The stored domains cannot be listed", Schema::domains);
    }

    @Override
    public Optional<String> label(int domain) {
        return claims.call("The label of domain " + domain + " cannot be read",
                sql -> Download.smallFile(sql, domain, DomainFiles.LABEL))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    @Override
    @Internal
    public Size size(int domain) {
        return claims.call("The size of domain " + domain + " cannot be read", sql -> StoredSize.of(sql, domain));
    }

    @Override
    public Path prefetch(int domain) {
        return offline ? cache.unusedFolder() : download(domain, null).directory();
    }

    private Cache.Copy download(int domain, @Nullable Ownership claim) {
        return transfers.call("Domain " + domain + " cannot be downloaded", sql -> {
            if (claim != null) {
                claim.requireVisible(sql);
            }
            return cache.download(sql, domain, claim != null);
        });
    }

    @Override
    public ClaimedDomain claim(int domain, long granted) {
        record Taken(Ownership ownership, boolean waits) {}
        Taken taken = claims.call("Domain " + domain + " cannot be claimed", sql -> sql.transaction(_ -> {
            admit(sql, domain);
            Ownership own = Ownership.take(sql, domain, granted);
            return new Taken(own, LeaseNote.takeOver(sql, own, usesLeases));
        }));
        Ownership ownership = taken.ownership;
        Lease lease = new Lease(Lease.Clocks.SYSTEM, usesLeases, taken.waits);
        if (!hasClaimed.getAndSet(true)) { // not at the opening, as a dry run and an export change nothing
            var _ = claims.call("The settings of kay's tables cannot be read",
                    sql -> VacuumSettings.ensure(sql, settings));
        }
        Cache.Copy copy = download(domain, ownership);
        LOG.info("Domain {} was claimed in PostgreSQL in epoch {}, {}", domain, ownership.epoch(),
                StateLocation.hasState(copy.directory()) ? "with its state" : "and begins empty");
        return new JdbcClaim(new Backlog(ownership, lease), writer, transfers, cache, copy);
    }

    private void admit(Sql sql, int domain) throws SQLException {
        var _ = history().reached(sql); // so that no claim is made on a former primary
        if (LossMark.isSet(sql)) {
            throw new SnapshotException(LossMark.REFUSAL);
        }
        new Schema(sql, settings).admit(domain);
    }

    @Internal
    @Override
    public Optional<byte[]> keyFilter(int domain, Supplier<Optional<byte[]>> making) {
        String failure = "The keys of domain " + domain + " cannot be read";
        return claims.call(failure, sql -> Download.smallFile(sql, domain, KEY_FILTER)).or(() -> {
            long epoch = claims.call(failure, sql -> sql.transaction(_ -> {
                admit(sql, domain);
                return Ownership.endOutsideCluster(sql, domain);
            }));
            return making.get().flatMap(made -> claims.call(failure, sql -> {
                // A server that has lost the fence may have a system that goes on with other keys.
                sql.update("insert into kay_file select domain, ?, epoch, 0, ? from kay_domain where domain = ?"
                        + " and epoch >= ? on conflict do nothing", KEY_FILTER, Body.of(made), domain, epoch);
                return Download.smallFile(sql, domain, KEY_FILTER);
            }));
        });
    }

    /**
     * Copies the state of a stopped system or cluster into this unused store, all or nothing: the newest snapshot of
     * each domain, and the journal or commits after it. The directory keeps its state.
     *
     * <p>The directory must be writable for its lock. Copies in {@code before-upgrade} are not imported. A later call
     * does nothing, but is refused if a system has run in that directory since. An imported journal is replayed at the
     * first start, and a {@code send} before that start times out, so stop normally before you import.
     *
     * <p>In a cluster of pods, imported instances stay in their domains. Added domains take only new keys.
     *
     * @param directory a snapshot directory; for a cluster, with the folders of all its domains
     * @return false if it was imported before, and is unchanged or gone
     * @throws SnapshotException if it is empty, incomplete, damaged or in use, or the store has other state
     * @throws JournalException if its journal or commits are damaged
     */
    public boolean importFrom(Path directory) {
        try (Session session = session(Sql.IMPORT)) {
            boolean copied = session.call(directory + " cannot be imported",
                    sql -> sql.transaction(_ -> new DirectoryImport(sql, settings, directory).run()));
            LOG.info("{} was imported{}; kay.store.import-from may be removed", directory, copied ? "" : " before");
            return copied;
        }
    }

    /**
     * Writes the state of all domains as it was at one moment, even while they run. Changes nothing in the store.
     *
     * <p>The export of a cluster of pods is a cluster whose one machine is named {@code kay-0}.
     *
     * @param directory missing or empty; becomes a snapshot directory
     * @throws SnapshotException if it is not empty or cannot be written, or the store is empty or damaged
     */
    public void exportTo(Path directory) {
        try (Session session = session("export")) {
            List<Integer> domains = new ArrayList<>();
            // If only the end of the transaction fails, the export is complete, and a repetition would find it in its way.
            session.call("The state cannot be exported to " + directory, sql -> !domains.isEmpty()
                    || sql.consistently(_ -> domains.addAll(DirectoryExport.run(sql, directory.toAbsolutePath()))));
            LOG.info("The domains {} were exported to {}", domains, directory);
        }
    }

    /** Gives the connections back. A system that still runs acknowledges nothing more. */
    @Override
    public void close() {
        if (!closed.getAndSet(true)) { // a full fence; it pairs only with itself
            try (cache; sessions) {
                writer.close();
                if (history().hasUnmarkedLoss()) {
                    claims.call("The loss of commits cannot be noted, so the next start will accept it", sql -> {
                        history().markLoss(sql);
                        return true;
                    });
                }
            }
        }
    }

    private void openTables(Session commits) {
        // With a limit on connections, a claim would otherwise depose the owner and then find none for commits.
        List.of(claims, transfers, commits).forEach(one -> one.call("kay's tables cannot be opened", _ -> true));
        claims.call("kay's tables cannot be opened", sql -> {
            new Schema(sql, settings).open();
            return true;
        });
    }

    /** A store for a start that ends before it would claim anything, such as the JDK's training run. It looks empty, and never connects. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public static JdbcStore offline(JdbcStoreSettings settings) {
        return new JdbcStore(new NoDatabase(), settings, true, false);
    }

    private static final class NoDatabase extends PGSimpleDataSource {

        private static final long serialVersionUID = 1L;

        @Override
        public Connection getConnection() {
            throw new SnapshotException(
                    "A training run has no stored state. Call actors in an ApplicationRunner, and not while a bean is made");
        }
    }
}
