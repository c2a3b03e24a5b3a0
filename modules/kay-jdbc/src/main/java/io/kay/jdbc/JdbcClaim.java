package io.kay.jdbc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;
import io.kay.internal.door.Lease;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.remote.StateCopies;
import io.kay.internal.storage.start.DomainFiles;
import io.kay.remote.ClaimedDomain;

/** A domain that this process has claimed. Its commits go to the {@link LogWriter}, its snapshots past it. */
final class JdbcClaim implements ClaimedDomain {

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    /** A piece can vanish during an upload, by a failover or by an abandoned step of a removal. */
    private static final int UPLOAD_ATTEMPTS = 3;

    private final Backlog backlog;
    private final LogWriter writer;
    private final Session transfers;
    private final Cache cache;
    private final Cache.Copy copy;
    /** Volatile: one thread at a time uploads, but not always the same. */
    private volatile LocalCopy known;
    /** Whether {@code kay_log} continues the stored snapshot. Volatile: set by uploads, read by any thread. */
    private volatile boolean hasOwnLog;
    /** Volatile: one thread at a time makes commits, but not always the same. */
    private volatile long awaitedCheck;

    JdbcClaim(Backlog backlog, LogWriter writer, Session transfers, Cache cache, Cache.Copy copy) {
        this.backlog = backlog;
        this.writer = writer;
        this.transfers = transfers;
        this.cache = cache;
        this.copy = copy;
        this.known = copy.files();
        this.hasOwnLog = copy.hasOwnLog();
        writer.add(backlog);
    }

    @Override
    public Path directory() {
        return copy.directory();
    }

    @Override
    public void requireCached() {
        if (!copy.entries().stream().allMatch(Files::exists)) {
            throw new SnapshotException("The cache " + directory() + " was wiped during the start. Start again");
        }
    }

    @Override
    public CompletableFuture<SnapshotException> lost() {
        return backlog.lost;
    }

    @Override
    public boolean isCheckedWhileIdle() {
        return true;
    }

    @Override
    public boolean isConfirmedWithin(Duration time) {
        return backlog.isConfirmedWithin(time);
    }

    @Override
    public Lease lease() {
        return backlog.lease;
    }

    @Override
    public void releaseLease() {
        if (backlog.lease.end() && backlog.lease.delaysSuccessor() && !backlog.isClosed()) {
            backlog.save(LeaseNote.FILE, LeaseNote.released(backlog.server()));
            writer.wake();
        }
    }

    @Override
    public Optional<SnapshotException> failure() {
        return writer.failure();
    }

    @Override
    public Optional<SnapshotException> outage() {
        return writer.outage();
    }

    @Override
    public void append(ByteBuffer commit) {
        backlog.append(Body.of(commit));
        writer.wake();
    }

    @Override
    public void flush() {
        backlog.await(position(), awaitedCheck, writer::outage);
    }

    @Override
    public void confirmAtFlush() {
        awaitedCheck = backlog.requestConfirmation();
        writer.wake();
    }

    @Override
    public LongSupplier confirmations(LongConsumer confirmed) {
        backlog.onConfirmed(confirmed);
        return backlog::requestConfirmation;
    }

    @Override
    public void sendConfirmations() {
        writer.wake();
    }

    @Override
    public void writeOnThisThread(Runnable appending) {
        if (writer.history().backlogs().size() == 1) {
            writer.together(appending);
        } else { // the writer's thread lets their commits share a statement
            appending.run();
        }
    }

    @Override
    public boolean isFlushed() {
        return backlog.hasPassed(position(), awaitedCheck);
    }

    @Override
    public void confirm() {
        check(writer::outage);
    }

    private void check(Supplier<Optional<SnapshotException>> obstacle) {
        long check = backlog.requestCheck();
        writer.wake();
        backlog.await(position(), check, obstacle);
    }

    @Override
    public long position() {
        return backlog.position();
    }

    @Override
    public void upload(Path snapshot, long position) {
        upload(snapshot, position, false, Pace.FULL_SPEED);
        removeReplaced(Pace.FULL_SPEED);
    }

    @Override
    public boolean acceptsThin() {
        return hasOwnLog;
    }

    @Override
    public void upload(Path snapshot, long position, boolean thin, Pace pace) {
        confirm(); // the ids in the snapshot and its row of the log come first
        long number = SnapshotDirectory.number(snapshot);
        String failure = "Snapshot " + number + " of domain " + backlog.ownership.domain() + " cannot be uploaded";
        Upload upload = new Upload(backlog.ownership);
        try {
            for (int attempt = 0; attempt < UPLOAD_ATTEMPTS; attempt++) {
                var _ = transfers.call(failure, this::requireWritable);
                FileList list = new FileList(snapshot.getFileName().toString(), upload.send(directory(),
                        DomainFiles.ofSnapshot(snapshot), known, step -> transfers.call(failure, step), pace));
                LocalCopy sent = LocalCopy.of(directory(), list);
                if (transfers.call(failure, sql -> publish(sql, upload, list, position, thin))) {
                    known = sent;
                    hasOwnLog = true;
                    return;
                }
            }
            throw Upload.vanished();
        } catch (SQLException e) {
            throw DatabaseProblems.explain(failure, e);
        } catch (IOException e) {
            throw Session.explain(failure, e);
        }
    }

    private boolean publish(Sql sql, Upload upload, FileList list, long position, boolean thin)
            throws SQLException, IOException {
        long number = SnapshotDirectory.number(Path.of(list.snapshot()));
        Optional<String> server = sql.transaction(_ -> {
            String reached = requireWritable(sql);
            return upload.publish(sql, list, number, thin ? upload.startOfLog(sql, position) : position)
                    ? Optional.of(reached)
                    : Optional.empty();
        });
        if (server.isPresent()) {
            writer.history().note(server.get(), () -> backlog.uploaded(number));
        }
        return server.isPresent();
    }

    @Override
    public void removeReplaced(Pace pace) {
        new Removal(transfers, backlog.ownership, pace).run();
    }

    /** This connection may reach another server than the commits did. Returns its id. */
    private String requireWritable(Sql sql) throws SQLException {
        String server = writer.history().verify(sql);
        if (backlog.lost.isDone()) {
            throw backlog.lost.join();
        }
        if (!server.equals(backlog.server())) {
            throw new DatabaseProblems.Finding("The server has restarted or is another one, and not all pods have"
                    + " confirmed that it has their commits. The next snapshot tries again");
        }
        return server;
    }

    @Override
    public void saveIds(byte[] record) {
        backlog.save(IdFile.NAME, Body.of(record));
        awaitFiles();
    }

    @Override
    public boolean hasSavedIds() {
        return !backlog.hasUnsavedFiles();
    }

    private void awaitFiles() {
        try {
            check(writer::failure);
        } catch (SnapshotException e) {
            LOG.debug("The files of a domain are not saved yet; no commit overtakes them", e);
        }
    }

    @Override
    public StateCopies copies() {
        return new JdbcCopies(transfers, backlog.ownership, copy);
    }

    @Override
    public void saveLabel(String label) {
        backlog.save(DomainFiles.LABEL, Body.of(label.getBytes(StandardCharsets.UTF_8)));
        writer.wake();
    }

    @Override
    public void saveStuckNote(byte[] note) {
        backlog.save(DomainFiles.STUCK, Body.of(note));
        writer.wake();
    }

    @Override
    public void close() {
        if (backlog.hasUnsavedFiles()) {
            awaitFiles();
        }
        backlog.giveUp();
        cache.release(directory());
    }
}
