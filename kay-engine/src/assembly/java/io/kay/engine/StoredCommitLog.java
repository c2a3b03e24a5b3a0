package io.kay.engine;

import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystemStoppedException;
import io.kay.internal.engine.Execution;
import io.kay.internal.storage.save.CommitThread;
import io.kay.internal.storage.save.Committer;
import io.kay.internal.storage.save.PodCommits;
import io.kay.remote.ClaimedDomain;

/** The part of the {@link StoredState} that makes commits. */
final class StoredCommitLog implements StoredState.Part {

    private final String system;
    private final Execution execution;
    private final Committer committer;
    private final CommitThread thread;
    private final @Nullable PodCommits pod;
    private final boolean restored;

    /**
     * The commit log of one system.
     *
     * @param pod null unless the system is a domain of one
     * @param restored whether the system was restored from a snapshot
     */
    StoredCommitLog(String system, Execution execution, Committer committer, CommitThread thread,
            @Nullable PodCommits pod, boolean restored) {
        this.system = system;
        this.execution = execution;
        this.committer = committer;
        this.thread = thread;
        this.pod = pod;
        this.restored = restored;
    }

    @Override
    public void open() {
        if (pod != null) {
            pod.add(committer);
        }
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
        step.run("releasing the lease", () -> claim().ifPresent(ClaimedDomain::releaseLease));
    }

    @Override
    public Optional<ClaimedDomain> claim() {
        return Optional.ofNullable(committer.claim());
    }
}
