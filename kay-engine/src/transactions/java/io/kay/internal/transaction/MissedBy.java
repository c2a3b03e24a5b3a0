package io.kay.internal.transaction;

import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The read views that do not see a committed transaction. The first partition that needs them settles them for all. So
 * if a view is not among them, the decision was on its way before that view was fixed, and its query will wait for it.
 * Any thread.
 */
public final class MissedBy {

    /** For a transaction that was decided before any present view was opened. */
    static final MissedBy NONE = new MissedBy(null, Set.of());
    /** For a decision that was restored, as its views are not stored. */
    static final MissedBy UNKNOWN = new MissedBy(null, Set.of());

    // Guarded by this.
    private @Nullable ReadViews unsettled;
    private Set<Long> views;

    /**
     * Settles nothing yet.
     *
     * @param unsettled those of the coordinator's domain, whose fixed ones are yet to be added; null if they are
     */
    MissedBy(@Nullable ReadViews unsettled, Set<Long> views) {
        this.unsettled = unsettled;
        this.views = views;
    }

    boolean isKnown() {
        return !equals(UNKNOWN);
    }

    synchronized Set<Long> views() {
        if (unsettled != null) {
            views = ReadViews.union(views, unsettled.fixed());
            unsettled = null;
        }
        return views;
    }
}
