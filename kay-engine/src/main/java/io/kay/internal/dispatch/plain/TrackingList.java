package io.kay.internal.dispatch.plain;

import java.util.AbstractList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Objects;
import java.util.Set;
import java.util.function.ObjIntConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.ValueCodec;

/**
 * A stored list of mutable elements, for one call. It remembers each object that the handler has got or added. So an
 * index gives the same object each time, and {@link #flush} looks only at those elements.
 */
public final class TrackingList<E> extends ListView<E> {

    private final ListView<E> stored;
    private final ValueCodec<E> codec;
    private final KnownElements<E> known = new KnownElements<>();
    private int remembered;
    private @Nullable HeldObjects many;
    /** Null until a search among many objects that equal only themselves. Then it has at least all known ones. */
    private @Nullable Set<Object> identities;

    public TrackingList(ListView<E> stored, ValueCodec<E> codec) {
        super(stored.scope);
        this.stored = stored;
        this.codec = codec;
    }

    @Override
    protected String field() { return stored.field(); }

    @Override
    protected boolean takesNull() { return stored.takesNull(); }

    @Override
    protected int count() { return stored.count(); }

    @Override
    protected Object row() { return stored.row(); }

    @Override
    E decode(int index) { return stored.read(index); }

    @Override
    protected E read(int index) {
        E element = known.get(index);
        if (element == null) {
            element = stored.read(index);
            remember(index, element);
        }
        return element;
    }

    private void remember(int index, @Nullable E element) {
        known.put(index, element);
        if (identities != null && element != null) {
            identities.add(element);
        }
        if (element != null && ++remembered % HeldObjects.SAMPLE == 0) {
            if (many == null) {
                many = new HeldObjects(field());
            }
            many.addSample(element);
        }
    }

    @Override
    E peek(int index) {
        E element = known.get(index);
        return isDetached() ? get(index) : element != null ? element : stored.get(index);
    }

    @Override
    public int indexOf(@Nullable Object wanted) {
        return search(wanted, false);
    }

    @Override
    public int lastIndexOf(@Nullable Object wanted) {
        return search(wanted, true);
    }

    @Override
    public boolean contains(@Nullable Object wanted) {
        return indexOf(wanted) >= 0;
    }

    @Override
    public boolean remove(@Nullable Object wanted) {
        int index = indexOf(wanted);
        if (index >= 0) {
            removeRange(index, index + 1);
        }
        return index >= 0;
    }

    private int search(@Nullable Object wanted, boolean fromEnd) {
        int size = size();
        if (size > FEW && wanted != null && equalsNoCopy(wanted)) {
            return searchKnown(wanted, fromEnd);
        }
        for (int i = 0; i < size; i++) {
            int index = fromEnd ? size - 1 - i : i;
            if (Objects.equals(wanted, peek(index))) {
                return index;
            }
        }
        return -1;
    }

    /** A converter may give the same object for a part of two records, so those must show that their copies differ. */
    private boolean equalsNoCopy(Object wanted) {
        return !isDetached() && ElementHash.of(wanted.getClass()).comparesIdentity(wanted)
                && !(wanted instanceof Record && Objects.equals(decode(0), decode(0)));
    }

    /** Finds an object that can only equal one which the handler has got or added. */
    private int searchKnown(Object wanted, boolean fromEnd) {
        if (identities == null && remembered > FEW && ElementHash.of(wanted.getClass()).hashesIdentity()) {
            Set<Object> all = new HashSet<>();
            known.forEach((element, _) -> all.add(element));
            identities = all;
        }
        int[] found = {-1};
        if (identities == null || identities.contains(wanted)) {
            known.forEach((element, index) -> {
                if ((fromEnd || found[0] < 0) && wanted.equals(element)) {
                    found[0] = index;
                }
            });
        }
        return found[0];
    }

    @Override
    protected void write(int index, E element) {
        stored.write(index, element);
        remember(index, element);
    }

    @Override
    protected void insert(int index, E element) {
        stored.insert(index, element);
        known.shift(index, 1);
        remember(index, element);
    }

    @Override
    protected void append(E element) {
        stored.append(element);
        remember(count() - 1, element);
    }

    @Override
    protected E delete(int index) {
        E element = read(index);
        var _ = stored.delete(index);
        known.remove(index, index + 1);
        return element;
    }

    @Override
    protected void deleteRange(int from, int to) {
        stored.deleteRange(from, to);
        known.remove(from, to);
    }

    @Override
    protected void deleteAll() {
        stored.deleteAll();
        known.clear();
    }

    @Override
    protected Iterator<E> cursor() {
        return new AbstractList<E>() {
            @Override
            public int size() { return count(); }

            @Override
            public E get(int index) { return read(index); }

            @Override
            public E remove(int index) { return delete(index); }
        }.iterator();
    }

    @Override
    public void flush() {
        flush((element, index) -> stored.write(index, element));
    }

    /** Has each element written that the handler has changed. */
    void flush(ObjIntConsumer<E> writer) {
        if (many != null) {
            many.requireWithinLimit();
        }
        known.forEach((element, index) -> {
            if (CallScope.differs(codec, element, stored.read(index))) {
                writer.accept(element, index);
            }
        });
    }
}
