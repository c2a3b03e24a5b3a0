package io.kay.engine;

import java.util.Optional;

import io.kay.ActorSystemStoppedException;
import io.kay.commit.run.CommitThread;
import io.kay.commit.run.Committer;
import io.kay.remote.ClaimedDomain;

/** The part of the {@link StoredState} that makes commits. */
final class StoredCommitLog implements StoredState.Part {

    private final String system;
    private final Execution execution;
    private final Committer committer;
    private final CommitThread thread;
    private final boolean restored;

    /**
     * The commit log of one system.
     *
     * @param restored whether the system was restored from a snapshot
     */
    StoredCommitLog(String system, Execution execution, Committer committer, CommitThread thread, boolean restored) {
        this.system = system;
        this.execution = execution;
        this.committer = committer;
        this.thread = thread;
        this.restored = restored;
    }

    @Override
    public void open() {
        execution.runCommits(system, committer, thread);
    }

    @Override
    public Runnable aroundStart(Runnable startWorkers) {
        return () -> committer.start(restored, startWorkers);
    }

    @Override
    public void replayed() {
        committer.replayed();
    }

    @Override
    public void drained(StoredState.Step step) {
        step.run("committing", committer::commitNow);
    }

    @Override
    public void stop(StoredState.Step step, boolean ran, ActorSystemStoppedException reason) {
        step.run("closing the commit log", () -> committer.close(reason));
    }

    @Override
    public Optional<ClaimedDomain> claim() {
        return Optional.ofNullable(committer.claim());
    }
}
