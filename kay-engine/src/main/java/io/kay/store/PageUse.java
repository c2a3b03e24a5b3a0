package io.kay.store;

/**
 * Whether the large collections of a domain may have pages, and whether any ever had. Elm would take pages for elements,
 * so from then on the domain's snapshots have a version that it refuses. Any thread.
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
