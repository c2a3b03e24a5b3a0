// Derived from RowLongMap.java by ListTemplateTest, which also holds the substitutions. Change that file, then run:
// ./mvnw test -pl :kay-processor,kay-engine -am -Dtest=ListTemplateTest -Dkay.templates=write -Dsurefire.failIfNoSpecifiedTests=false
package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Optional;

import io.kay.TextMap;

/** A small map from texts to values in the state of an instance. */
public final class RowTextMap<R> extends RowEntryMap<String, R> implements TextMap<R> {

    public RowTextMap(Tails tails, MemorySegment chunk, long row, int offset, ValueCodec<R> codec) {
        super(tails, chunk, row, offset, ValueCodec.TEXT, codec);
    }

    @Override
    public Optional<R> find(String key) {
        return findKey(key);
    }

    @Override
    public R getOrDefault(String key, R other) {
        return getKey(key, other);
    }

    @Override
    public boolean contains(String key) {
        return containsKey(key);
    }

    @Override
    public void put(String key, R value) {
        putKey(key, value);
    }

    @Override
    public boolean remove(String key) {
        return removeKey(key);
    }

    @Override
    public void forEach(Visitor<? super R> action) {
        for (int i = 0; i < size(); i++) {
            action.visit(key(i), value(i));
        }
    }
}
