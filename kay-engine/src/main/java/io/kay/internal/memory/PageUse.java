package io.kay.internal.memory;

/**
 * Whether the large collections of a domain may have pages, and whether any ever had. From then on its snapshots say
 * so, and have a version that a release without pages refuses. Any thread.
 */
public final class PageUse {

    private volatile boolean allowed = true;
    private volatile boolean used;

    PageUse() {}

    /** Keeps flat collections flat. A journal needs that, as it recognises calls by the stored sizes of values. */
    public void forbid() {
        allowed = false;
    }

    boolean isAllowed() {
        return allowed;
    }

    void use() {
        used = true;
    }

    boolean isUsed() {
        return used;
    }
}
