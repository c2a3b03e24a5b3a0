package io.kay.scroll;

import io.kay.api.Internal;

/**
 * The entries of a keyset position that keep a value out of tokens if the result leaves it out. The server itself may
 * scroll in any order, so only the way to a client and back is refused.
 */
@Internal
public final class PositionMarks {

    /** Its value names a sort key that the result leaves out. Such a position has no token. */
    public static final String LEFT_OUT = "#leftOut";

    /** The position comes from a token, and so perhaps from a client. */
    public static final String FROM_TOKEN = "#fromToken";

    private PositionMarks() {}

    /**
     * {@return the refusal of a token}
     *
     * @param field the sort key that the result leaves out
     */
    public static InvalidPositionException leftOut(String field) {
        return new InvalidPositionException("The list is ordered by '" + field + "', which its result leaves out, and a"
                + " token would show that value; order by fields of the result, or add '" + field + "' to the result");
    }
}
