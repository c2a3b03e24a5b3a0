package io.kay.commits;

/** When a system with commits acknowledges its callers. */
public enum CommitSync {

    /** When their commit is on disk. A crash loses nothing that was acknowledged or answered. */
    ALWAYS,

    /**
     * At once, as long as commits keep up; a commit begins within the interval. A crash returns to the consistent state
     * of the last commit, and loses what was acknowledged after it. Messages to other domains and to pages, and
     * offloaded work, still wait for their commit.
     */
    INTERVAL
}
