package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.UserCode;
import io.kay.internal.row.form.ValueType;

/**
 * Finds the elements that a set would not take, by the {@code equals} of their class. It keeps eight bytes for each
 * element on the heap, and not the elements themselves.
 */
final class Duplicates {

    private Duplicates() {}

    /**
     * The indexes of the elements that equal an earlier one. An element whose own code throws equals no other.
     *
     * @param trees gives each element as one of the {@link ValueTrees}
     */
    static BitSet among(int count, ValueType type, IntFunction<@Nullable Object> trees) {
        BitSet duplicates = new BitSet();
        if (count < 2) {
            return duplicates;
        }
        boolean simple = type instanceof ValueType.Unsupported
                || (type instanceof ValueType.Simple && !type.type().isArray());
        IntFunction<Optional<Object>> elements =
                index -> Optional.ofNullable(simple ? trees.apply(index) : ValueTrees.create(type, trees.apply(index)));
        long[] hashes = new long[count];
        Arrays.setAll(hashes, index -> ((long) hash(elements, index, simple) << Integer.SIZE) | index);
        Arrays.sort(hashes);
        List<Object> alike = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            boolean isLast = i + 1 == count || hashes[i] >> Integer.SIZE != hashes[i + 1] >> Integer.SIZE;
            int index = (int) hashes[i];
            if (!isLast || !alike.isEmpty()) {
                var _ = UserCode.attempt(() -> {
                    Object element = elements.apply(index);
                    duplicates.set(index, alike.contains(element));
                    if (!duplicates.get(index)) {
                        alike.add(element);
                    }
                });
            }
            if (isLast) {
                alike.clear();
            }
        }
        return duplicates;
    }

    /** A class with {@code equals} but without {@code hashCode} shows itself by two copies of an element. */
    private static int hash(IntFunction<Optional<Object>> elements, int index, boolean simple) {
        return Objects.requireNonNullElse(UserCode.call(() -> {
            Object element = elements.apply(index);
            Object copy = simple ? element : elements.apply(index);
            return element.hashCode() != copy.hashCode() && element.equals(copy) ? 0 : element.hashCode();
        }).value(), index);
    }
}
