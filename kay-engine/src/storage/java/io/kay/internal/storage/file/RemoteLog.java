package io.kay.internal.storage.file;

import java.nio.ByteBuffer;
import java.util.concurrent.ThreadLocalRandom;

import io.kay.remote.ClaimedDomain;

/** Appends commits to a remote store. The file that its snapshots name exists only as a {@link CommitLogCopy}. */
public final class RemoteLog implements CommitSink {

    private final ClaimedDomain claim;
    private final long run = ThreadLocalRandom.current().nextLong();
    private final long file;
    private boolean open;

    /** A log that is not open. The number must be above those of all journal files that the run has found. */
    public RemoteLog(ClaimedDomain claim, long file) {
        this.claim = claim;
        this.file = file;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void append(ByteBuffer commit, boolean beforeSnapshot) {
        claim.append(commit);
    }

    @Override
    public void flush() {
        claim.flush();
    }

    @Override
    public CommitLog.Start prepare() {
        return start(true);
    }

    @Override
    public CommitLog.Start prepareEnd() {
        return start(false);
    }

    private CommitLog.Start start(boolean exists) {
        claim.confirm(); // while the store is away, each attempt would write a snapshot in vain
        return new CommitLog.Start(run, file, exists);
    }

    @Override
    public void roll() {
        // a position divides this log
    }

    @Override
    public void restart(long snapshot) {
        open = true;
    }

    @Override
    public void abandon() {
        open = false;
    }

    @Override
    public void close() {
        abandon();
    }
}
