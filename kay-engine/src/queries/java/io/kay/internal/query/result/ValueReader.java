package io.kay.internal.query.result;

import org.jspecify.annotations.Nullable;

/** Converts a value that another version of an actor type has in a result. */
public interface ValueReader {

    @Nullable
    Object read(@Nullable Object theirs);
}
