package io.kay.internal.message;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Lets generated code keep the numbers that an enum's constants had when it was compiled. To Gradle, reordering the constants of a
 * library is no change that needs a new compilation.
 */
public final class EnumOrder {

    private EnumOrder() {}

    /** The constants in the order of some names. If these are not exactly theirs, the engine refuses the code before it runs. */
    public static <E extends Enum<E>> E[] byNumber(E[] loaded, String... names) {
        if (loaded.length != names.length) {
            return loaded;
        }
        Map<String, E> byName = new HashMap<>();
        for (E constant : loaded) {
            byName.put(constant.name(), constant);
        }
        for (int number = 0; number < names.length; number++) {
            loaded[number] = byName.getOrDefault(names[number], loaded[number]);
        }
        return loaded;
    }

    /** The number for each ordinal; null if they are the same, so that the JIT drops the lookup. */
    @SuppressWarnings("EnumOrdinal") // it translates them
    public static short @Nullable [] numbers(Enum<?>[] byNumber) {
        short[] numbers = new short[byNumber.length];
        boolean same = true;
        for (int number = 0; number < byNumber.length; number++) {
            numbers[byNumber[number].ordinal()] = (short) number;
            same &= byNumber[number].ordinal() == number;
        }
        return same ? null : numbers;
    }

    /** The number under which a constant is stored. */
    public static short number(short @Nullable [] numbers, int ordinal) {
        return numbers == null ? (short) ordinal : numbers[ordinal];
    }
}
