package io.kay.internal.processor.model;

import java.util.Optional;

/**
 * Counts the parts of one value while it is read. Rows and schemas repeat a class for each path that leads to it, so
 * a few entities that all refer to each other would keep the compiler busy for hours, and then fit into no class file.
 */
public final class ValueSize {

    private static final int MAX_PARTS = 10_000;
    /** One generated method lists all fields of a row, and the JVM limits its length. */
    private static final int MAX_IN_ROW = 500;

    public static final String TOO_LARGE =
            "is too large for one value, as each class in it counts once for every path that"
                    + " leads there; refer to other entities by their keys, make the fields that point back transient, or use"
                    + " a record with the values that you need";

    private int parts;
    private int inRow;

    /** Counts a field or a component, and tells whether reading should go on. */
    public boolean add(boolean liesInRow) {
        inRow += liesInRow ? 1 : 0;
        return ++parts <= MAX_PARTS;
    }

    public boolean wasCutShort() {
        return parts > MAX_PARTS;
    }

    /** The rest of a sentence that begins with the type, if a row cannot have that many fields. */
    public Optional<String> whyNotInRow() {
        return inRow <= MAX_IN_ROW ? Optional.empty()
                : Optional.of("has " + inRow + " fields, with those of the classes in it, and a value in state can"
                        + " have " + MAX_IN_ROW + "; refer to other entities by their keys, or give it a converter by"
                        + " @ConvertedBy");
    }
}
