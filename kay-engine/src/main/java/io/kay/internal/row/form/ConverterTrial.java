package io.kay.internal.row.form;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Finds a user's converter that stores one value in several ways, as encryption with a random salt does. kay compares
 * what is stored, so it would take equal values for different ones. Such a converter may store, but nothing that
 * compares its values succeeds. Any thread.
 */
public final class ConverterTrial {

    /** Volatile flags that are never cleared. The thread that converts a value is the one that then compares it. */
    private static final class State {
        volatile boolean watched;
        volatile boolean varies;
    }

    private static final ClassValue<State> STATES = new ClassValue<>() {
        @Override
        protected State computeValue(Class<?> converter) {
            return new State();
        }
    };

    private ConverterTrial() {}

    /** For generated code: returns a value that is about to be converted. A watched converter is tried with it. */
    public static <T> T of(Class<?> converter, T value) {
        State state = STATES.get(converter);
        if (state.watched && !state.varies && varies(converter, value)) {
            state.varies = true;
        }
        return value;
    }

    /** Has a converter tried with each value from now on, as it may leave some as they are, such as empty ones. */
    public static void watch(Class<?> converter) {
        STATES.get(converter).watched = true;
    }

    /**
     * Checks a {@linkplain #watch watched} converter.
     *
     * @param comparer what would compare its values
     * @throws IllegalStateException if it has stored a value in two ways
     */
    public static void requireSteady(Class<?> converter, String comparer) {
        if (STATES.get(converter).varies) {
            throw refusal("The converter " + converter.getName(), comparer);
        }
    }

    /**
     * The stored form of a value that is about to be compared.
     *
     * @throws IllegalStateException if the converter gives another one each time
     */
    public static Object toCompare(Form form, Object value, String comparer) {
        Object stored = form.toStored(value);
        if (!form.isOfJdk() && differ(stored, form.toStored(value))) {
            throw refusal("The converter " + form.converter().getName(), comparer);
        }
        return stored;
    }

    /** The error for a converter that varies. Its first words name that. */
    public static IllegalStateException refusal(String converter, String comparer) {
        return new IllegalStateException(converter + " stores one value differently each time, so " + comparer
                + " would take equal values for different ones. Make toStored deterministic, as AES-SIV is, or compare"
                + " another value, such as a keyed hash");
    }

    private static boolean varies(Class<?> converter, Object value) {
        try {
            Form form = new Form(converter);
            return differ(form.toStored(value), form.toStored(value));
        } catch (RuntimeException _) { // the real conversion follows, and throws what its caller should see
            return false;
        }
    }

    /**
     * Whether two stored values are certainly different. The {@code equals} of a record compares arrays by identity.
     */
    private static boolean differ(@Nullable Object one, @Nullable Object other) {
        if (one == null || other == null || Objects.deepEquals(one, other)) {
            return !Objects.deepEquals(one, other);
        }
        return switch (one) {
            case Record _ -> Stream.of(one.getClass().getRecordComponents())
                    .anyMatch(component -> differ(get(component, one), get(component, other)));
            case Optional<?> optional -> differ(optional.orElse(null), ((Optional<?>) other).orElse(null));
            case Object[] array -> differ(Arrays.asList(array), Arrays.asList((Object[]) other));
            case List<?> list -> list.size() != ((List<?>) other).size() || IntStream.range(0, list.size())
                    .anyMatch(i -> differ(list.get(i), ((List<?>) other).get(i)));
            // Any other class may lack equals, or contain one that does.
            default ->
                one.getClass().isArray() || (one instanceof Comparable && one.getClass().getClassLoader() == null);
        };
    }

    private static @Nullable Object get(RecordComponent component, Object record) {
        return Reflection.<@Nullable Object>call(() -> Reflection.opened(component.getAccessor()).invoke(record));
    }
}
