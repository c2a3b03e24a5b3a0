package io.kay.space;

import io.kay.api.Internal;
import io.kay.internal.space.SharedSpace;

/**
 * A place where agents leave small records for their neighbours.
 *
 * @param <T> the type of the records
 */
public abstract class Space<T extends Record> {

    Space() {}

    /** {@return the side of this space that a run drives} */
    @Internal
    public abstract SharedSpace shared();
}
