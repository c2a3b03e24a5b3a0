package io.kay.internal.link.stream;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReadWriteLock;

import org.jspecify.annotations.Nullable;

import io.kay.fixtures.links.TestDomain;
import io.kay.message.Block;

/**
 * A number for all that can be reached from some objects by their fields. Equal states have equal numbers; others have
 * different ones, but for a chance of one in 2^64. New fields count without being named here. One thread.
 */
final class StateDigest {

    /** By class, the fields that count. */
    private static final Map<Class<?>, Field[]> FIELDS = new HashMap<>();
    /** They only count what happened, or repeat what another field says. */
    private static final Set<String> LEFT_OUT = Set.of("resent", "sentBefore", "queued", "free", "last");

    private final Map<Object, Integer> seen = new IdentityHashMap<>();
    private final Map<Object, Integer> openings = new HashMap<>();
    private long sum;

    private StateDigest() {}

    static long of(Object... roots) {
        StateDigest digest = new StateDigest();
        for (Object root : roots) {
            digest.add(root);
        }
        return digest.sum;
    }

    private void add(long value) {
        long mixed = (sum ^ value) * 0x9E3779B97F4A7C15L;
        sum = mixed ^ mixed >>> 32;
    }

    private void add(@Nullable Object value) {
        switch (value) {
            case null -> add(1);
            case Number number -> add(number.longValue());
            case Boolean flag -> add(flag ? 2 : 3);
            case String text -> add(text.hashCode());
            case Enum<?> constant -> add(constant.ordinal());
            case ReadWriteLock _ -> add(4); // nobody holds it between two steps
            case Future<?> _ -> add(5); // it wakes calls between domains, which the model does not make
            case Record record -> addFields(record);
            default -> addOnce(value);
        }
    }

    private void addOnce(Object value) {
        Integer before = seen.putIfAbsent(value, seen.size());
        if (before != null) {
            add(before);
            return;
        }
        add(value.getClass().hashCode());
        switch (value) {
            case int[] numbers -> Arrays.stream(numbers).forEach(this::add);
            case Object[] all -> Arrays.stream(all).forEach(this::add);
            case Block block -> TestDomain.messagesOf(block).forEach(this::add);
            case Map<?, ?> map -> map.forEach((key, each) -> {
                add(key);
                add(each);
            });
            case Collection<?> all -> {
                add(all.size());
                all.forEach(this::add);
            }
            default -> addFields(value);
        }
    }

    private void addFields(Object value) {
        for (Field field : FIELDS.computeIfAbsent(value.getClass(), StateDigest::fields)) {
            try {
                Object content = field.get(value);
                add(field.getName().equals("opening") ? openings.computeIfAbsent(content, _ -> openings.size())
                        : content);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static Field[] fields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && !LEFT_OUT.contains(field.getName())) {
                fields.add(field);
            }
        }
        AccessibleObject[] all = fields.toArray(new Field[0]);
        AccessibleObject.setAccessible(all, true);
        return (Field[]) all;
    }
}
