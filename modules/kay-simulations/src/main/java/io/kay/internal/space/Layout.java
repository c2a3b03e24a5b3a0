package io.kay.internal.space;

import static java.lang.invoke.MethodHandles.collectArguments;
import static java.lang.invoke.MethodHandles.dropArguments;
import static java.lang.invoke.MethodHandles.explicitCastArguments;
import static java.lang.invoke.MethodHandles.filterReturnValue;
import static java.lang.invoke.MethodHandles.insertArguments;
import static java.lang.invoke.MethodHandles.permuteArguments;
import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How the components of a record lie in the words of an entry, after its place. They fill each word from its highest bit
 * on, so that comparing the words without signs compares the components one after another. If a layout is a constant,
 * the JIT inlines its handles.
 *
 * @param stride the words of an entry
 * @param writer {@code (int word, Object record) long}
 * @param reader {@code (long[] words, int at) Object}
 */
public record Layout(String description, int stride, MethodHandle writer, MethodHandle reader) {

    private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

    private record Slot(Component component, MethodHandle getter, int word, int shift) {}

    /** Lays out a record after some bits, or throws an {@link IllegalArgumentException} if a space cannot hold it. */
    public static Layout of(Class<?> type, int placeBits) {
        if (!type.isRecord()) {
            throw new IllegalArgumentException("A space holds records, but " + type.getName() + " is none");
        }
        try {
            List<Slot> slots = new ArrayList<>();
            int used = placeBits;
            for (RecordComponent declared : type.getRecordComponents()) {
                Component component = Component.of(declared);
                int word = (used + component.bits() - 1) / Long.SIZE;
                used = Math.max(used, word * Long.SIZE) + component.bits();
                slots.add(new Slot(component, getter(declared), word, (word + 1) * Long.SIZE - used));
            }
            int stride = Math.ceilDiv(used, Long.SIZE);
            return new Layout(
                    slots.stream().map(slot -> slot.component.description()).collect(Collectors.joining(", ")),
                    stride, writer(slots, stride), reader(type, slots));
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            throw new IllegalArgumentException("A space cannot reach the components of " + type.getName()
                    + "; open its package to " + Layout.class.getModule(), e);
        }
    }

    /** It reads the field, since an accessor may return something that the constructor does not expect. */
    private static MethodHandle getter(RecordComponent declared) throws ReflectiveOperationException {
        Field field = declared.getDeclaringRecord().getDeclaredField(declared.getName());
        field.setAccessible(true);
        return LOOKUP.unreflectGetter(field).asType(methodType(field.getType(), Object.class));
    }

    private static MethodHandle writer(List<Slot> slots, int stride) throws ReflectiveOperationException {
        MethodHandle pack = LOOKUP.findStatic(Layout.class, "pack",
                methodType(long.class, long.class, long.class, long.class, int.class));
        MethodHandle[] words = new MethodHandle[stride];
        Arrays.fill(words, MethodHandles.empty(methodType(long.class, Object.class)));
        for (Slot slot : slots) {
            MethodHandle number = filterReturnValue(slot.getter, slot.component.toNumber());
            MethodHandle packed = MethodHandles.filterArguments(
                    insertArguments(pack, 2, slot.component.bias(), slot.shift), 0, words[slot.word], number);
            words[slot.word] = permuteArguments(packed, words[slot.word].type(), 0, 0);
        }
        Arrays.setAll(words, word -> dropArguments(words[word], 0, int.class));
        return stride == 1 ? words[0] : MethodHandles.tableSwitch(words[0], words);
    }

    private static MethodHandle reader(Class<?> type, List<Slot> slots) throws ReflectiveOperationException {
        MethodHandle unpack = LOOKUP.findStatic(Layout.class, "unpack",
                methodType(long.class, long[].class, int.class, int.class, int.class, int.class, long.class));
        Constructor<?> canonical = type.getDeclaredConstructor(
                slots.stream().map(slot -> slot.getter.type().returnType()).toArray(Class<?>[]::new));
        canonical.setAccessible(true);
        MethodHandle reader = dropArguments(LOOKUP.unreflectConstructor(canonical), 0, long[].class, int.class);
        for (Slot slot : slots) {
            MethodHandle number = insertArguments(unpack, 2, slot.word, slot.shift, slot.component.bits(),
                    slot.component.bias());
            MethodHandle taking = collectArguments(reader, 2, filterReturnValue(number, slot.component.fromNumber()));
            int[] order = IntStream.range(0, taking.type().parameterCount()).map(i -> i < 2 ? i : i - 2).toArray();
            reader = permuteArguments(taking, reader.type().dropParameterTypes(2, 3), order);
        }
        return explicitCastArguments(reader, reader.type().changeReturnType(Object.class));
    }

    @SuppressWarnings("UnusedMethod") // a handle calls it
    private static long pack(long word, long number, long bias, int shift) {
        return word | ((number + bias) << shift);
    }

    @SuppressWarnings("UnusedMethod") // a handle calls it
    private static long unpack(long[] words, int at, int word, int shift, int bits, long bias) {
        return ((words[at + word] >>> shift) & (-1L >>> -bits)) - bias;
    }

    /** One word of the entry of a record, with zeros for the place. */
    public long word(int word, Object value) {
        try {
            return (long) writer.invokeExact(word, value);
        } catch (Throwable thrown) {
            throw Templates.unchecked(thrown);
        }
    }

    /** The record of the entry that begins at a word. */
    public Object read(long[] words, int at) {
        try {
            return (Object) reader.invokeExact(words, at);
        } catch (Throwable thrown) {
            throw Templates.unchecked(thrown);
        }
    }
}
