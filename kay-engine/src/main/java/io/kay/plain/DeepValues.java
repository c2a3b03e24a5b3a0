package io.kay.plain;

import java.util.function.Supplier;

/** The large stack, for the comparison of a value that is deeper than the limit. */
final class DeepValues {

    private DeepValues() {}

    static boolean unlimited(Supplier<Boolean> comparison) {
        return io.kay.message.schema.DeepValues.unlimited(comparison);
    }
}
