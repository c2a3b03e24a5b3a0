package io.kay.form;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import io.kay.value.ConvertedBy;

/**
 * Warns of a user's converter that stores one value in several ways, as encryption with a random salt does. kay
 * compares what is stored, so it would take equal values for different ones. For generated code; any thread.
 */
public final class ConverterTrial {

    /** More than one, since a converter may leave an empty or initial value as it is. */
    private static final int TRIALS = 32;

    private static final ClassValue<AtomicInteger> LEFT = new ClassValue<>() {
        @Override
        protected AtomicInteger computeValue(Class<?> converter) {
            return new AtomicInteger(TRIALS);
        }
    };

    private ConverterTrial() {}

    /** Returns a value that is about to be converted. The first ones of a process are converted twice, and compared. */
    public static <T> T of(Class<?> converter, T value) {
        // Volatile, but it publishes nothing. Threads that race may at worst both warn.
        AtomicInteger left = LEFT.get(converter);
        if (left.get() > 0 && left.getAndDecrement() > 0 && varies(converter, value)) {
            left.set(0);
            LoggerFactory.getLogger(ConvertedBy.class)
                    .warn("The converter {} stores one value differently each time, and kay compares what is stored. So"
                            + " reading counts as a change, a repeated request or call as another one, and queries and"
                            + " unique rules find no equal value. Make toStored deterministic, as AES-SIV is, or"
                            + " encrypt before the call and keep the result as a byte[]", converter.getName());
        }
        return value;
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
