package io.kay.internal.space;

import static java.lang.invoke.MethodHandles.explicitCastArguments;
import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.kay.Id;

/**
 * Turns the values of a record's component into numbers with the same order.
 *
 * @param bias what makes the least number 0
 * @param toNumber {@code (value) long}
 * @param fromNumber {@code (long) value}
 */
@SuppressWarnings("UnusedMethod") // handles call the conversions
record Component(String description, int bits, long bias, MethodHandle toNumber, MethodHandle fromNumber) {

    private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

    static Component of(RecordComponent declared) throws ReflectiveOperationException {
        Class<?> type = declared.getType();
        if (type.isEnum()) {
            return ofEnum(declared);
        }
        int bits = switch (type.getName()) {
            case "boolean" -> 1;
            case "byte" -> Byte.SIZE;
            case "short", "char" -> Short.SIZE;
            case "int", "float" -> Integer.SIZE;
            case "long", "double" -> Long.SIZE;
            default -> throw refusal(declared);
        };
        boolean floats = type == float.class || type == double.class;
        MethodHandle same = MethodHandles.identity(long.class);
        return new Component(type + " " + declared.getName(), bits,
                type == boolean.class || type == char.class ? 0 : 1L << (bits - 1),
                floats ? LOOKUP.findStatic(Component.class, "number", methodType(long.class, type))
                        : explicitCastArguments(same, methodType(long.class, type)),
                floats ? LOOKUP.findStatic(Component.class, type + "Of", methodType(type, long.class))
                        : explicitCastArguments(same, methodType(type, long.class)));
    }

    private static Component ofEnum(RecordComponent declared) throws ReflectiveOperationException {
        Class<?> type = declared.getType();
        Object[] constants = type.getEnumConstants();
        Object[] withNull = new Object[constants.length + 1];
        System.arraycopy(constants, 0, withNull, 1, constants.length);
        return new Component(
                Arrays.stream(constants).map(it -> ((Enum<?>) it).name()).toList() + " " + declared.getName(),
                Integer.SIZE - Integer.numberOfLeadingZeros(withNull.length), 0,
                LOOKUP.findStatic(Component.class, "number", methodType(long.class, Enum.class))
                        .asType(methodType(long.class, type)),
                explicitCastArguments(MethodHandles.arrayElementGetter(Object[].class).bindTo(withNull),
                        methodType(type, long.class)));
    }

    private static IllegalArgumentException refusal(RecordComponent declared) {
        return new IllegalArgumentException(declared.getDeclaringRecord().getSimpleName() + "." + declared.getName()
                + " has the type " + declared.getType().getSimpleName() + ", but a space holds only primitives and"
                + " enums; " + (declared.getType() == Id.class
                        ? "an id differs from run to run, so put a numeric @Key of the instance instead"
                        : "use such a component instead, such as a number that stands for the value"));
    }

    @SuppressWarnings("EnumOrdinal") // the description lists the constants, so a checkpoint with others is refused
    private static long number(@Nullable Enum<?> constant) {
        return constant == null ? 0 : constant.ordinal() + 1;
    }

    /** Each NaN gives the same number, since processors differ in the ones that they make. */
    private static long number(double value) {
        return ordered(Double.doubleToLongBits(value));
    }

    private static long number(float value) {
        return ordered(Float.floatToIntBits(value));
    }

    private static double doubleOf(long number) {
        return Double.longBitsToDouble(ordered(number));
    }

    private static float floatOf(long number) {
        return Float.intBitsToFloat(ordered((int) number));
    }

    /** The bits of negative values have the reverse order, so this flips them, and flips them back. */
    private static long ordered(long bits) {
        return bits ^ ((bits >> (Long.SIZE - 1)) >>> 1);
    }

    private static int ordered(int bits) {
        return bits ^ ((bits >> (Integer.SIZE - 1)) >>> 1);
    }
}
