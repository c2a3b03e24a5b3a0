package io.kay.internal.storage.image;

/** An action that must happen exactly at the cut of a snapshot. */
public interface AtCut {

    /** Called before the cut, while the system still runs. If it throws, there is no cut. */
    default void prepare() {}

    /** All workers are at a safepoint and no external thread writes. Everything sent so far is in the snapshot. */
    void cut(long snapshot);

    /** The snapshot is complete. Anything it makes redundant may be deleted. */
    void complete(long snapshot);
}
