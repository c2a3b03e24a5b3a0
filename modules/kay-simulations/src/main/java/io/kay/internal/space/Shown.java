package io.kay.internal.space;

import java.nio.LongBuffer;

/** What handlers read of a space or a layer. Its {@link Content} changes it between two steps. */
abstract class Shown {

    /** Takes sealed puts in. */
    abstract void show(Puts puts);

    /** Entries that give the present content if they are shown after a {@link #clear}. */
    abstract LongBuffer entries();

    /** Shows nothing. */
    abstract void clear();
}
