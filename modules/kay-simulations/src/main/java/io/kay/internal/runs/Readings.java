package io.kay.internal.runs;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;

import org.jspecify.annotations.Nullable;

import io.kay.runs.Reading;

/** Takes the results of the records of one tick apart, in an order that depends only on their content. */
final class Readings {

    private final long tick;
    private final SequencedMap<String, Reading> taken = new LinkedHashMap<>();

    Readings(long tick) {
        this.tick = tick;
    }

    List<Reading> all() {
        return List.copyOf(taken.values());
    }

    void add(String series, @Nullable Object result) {
        switch (result) {
            case null -> {}
            case Number number -> {
                if (taken.put(series, new Reading(tick, series, plain(number))) != null) {
                    throw new IllegalArgumentException(
                            "Two readings are called " + series + "; give records and keys texts that differ");
                }
            }
            case Map<?, ?> map -> sorted(map).forEach(entry -> add(series + "." + entry.getKey(), entry.getValue()));
            case Record parts -> {
                for (RecordComponent component : parts.getClass().getRecordComponents()) {
                    add(series + "." + component.getName(), read(parts, component.getAccessor()));
                }
            }
            default -> throw new IllegalArgumentException("The record " + series + " gives a "
                    + result.getClass().getName() + "; let it give a number, or a map or record of numbers");
        }
    }

    private static Number plain(Number number) {
        return switch (number) {
            case Long _,Integer _,Short _,Byte _,AtomicLong _,AtomicInteger _,LongAdder _,LongAccumulator _ ->
                Long.valueOf(number.longValue());
            case BigDecimal decimal -> decimal;
            case BigInteger whole -> new BigDecimal(whole);
            case Float single -> Double.valueOf(single.toString()); // 0.1f stays 0.1
            default -> Double.valueOf(number.doubleValue());
        };
    }

    /** In the keys' own order if they have one, else in that of their texts. Null comes first. */
    @SuppressWarnings("unchecked") // all keys are of one comparable class
    private static List<Map.Entry<?, ?>> sorted(Map<?, ?> map) {
        List<Class<?>> classes = map.keySet()
                .stream()
                .filter(key -> key != null)
                .<Class<?>>map(key -> key instanceof Enum<?> constant ? constant.getDeclaringClass() : key.getClass())
                .distinct()
                .toList();
        Comparator<Object> order = classes.size() == 1 && Comparable.class.isAssignableFrom(classes.getFirst())
                ? (one, other) -> ((Comparable<Object>) one).compareTo(other)
                : Comparator.comparing(Object::toString);
        List<Map.Entry<?, ?>> entries = new ArrayList<>(map.entrySet());
        entries.sort(Comparator.comparing(Map.Entry::getKey, Comparator.nullsFirst(order)));
        return entries;
    }

    private static @Nullable Object read(Record parts, Method accessor) {
        try {
            accessor.trySetAccessible();
            return accessor.invoke(parts);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(accessor.getName() + " of " + parts.getClass().getName()
                    + " cannot be read; make the record public, or open its package", e);
        }
    }
}
