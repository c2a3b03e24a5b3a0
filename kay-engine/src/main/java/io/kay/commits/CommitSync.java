package io.kay.commits;

/** When a system with commits acknowledges its callers. */
public enum CommitSync {

    /** When their commit is on disk. A crash loses nothing that was acknowledged or answered. */
    ALWAYS,

    /**
     * At once, as long as commits keep up; a commit begins within the interval. A crash returns to the consistent state
     * of the last commit, and loses what was acknowledged after it. Messages to other domains and to pages, and
     * offloaded work, still wait for their commit.
     *
     * <p>A crash, a {@code kill -9} or a takeover can thus contradict an answer. So a consumer of a broker needs
     * {@link #ALWAYS}, unless it uses {@code KafkaFeed}. A normal stop loses nothing; if its last commit fails, the log
     * says that acknowledged calls may be lost. Pods refuse this mode, as each of their calls goes to another domain.
     *
     * <ul>
     * <li>The loss is bounded. Once a change has waited two intervals for its commit, callers wait as with
     *     {@link #ALWAYS}, and time out or are refused in the same way. So choose an interval that is longer than a
     *     commit takes. The meter {@code kay.commits.gate.waits} counts the calls that had to wait.
     * <li>Callers also wait before the start, before the first commit of a run, during the stop, and while the file
     *     {@code ids} cannot be written.
     * <li>An output that still waits has its commit made at once. So a call to another domain is as slow as with
     *     {@link #ALWAYS}.
     * <li>With PostgreSQL or {@code kay.cluster.failover}, only a commit proves that no other process has the domain.
     *     So a call waits for one if the last began more than two intervals ago. A deposed owner goes on for two
     *     intervals at most.
     * <li>An id whose birth a crash has lost leads to no instance, and is never given out again.
     * <li>A request id whose call a crash has lost is forgotten with its effect, so a repetition takes effect once.
     * <li>A thread that waits in {@code join()} or {@code get()} may run the continuations of that future itself.
     * </ul>
     */
    INTERVAL
}
