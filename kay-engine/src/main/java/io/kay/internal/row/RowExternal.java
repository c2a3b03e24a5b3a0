package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Objects;
import java.util.Optional;

import io.kay.External;

/** The on-heap companion of an instance: the row holds its handle. */
public final class RowExternal<T> implements External<T> {

    private final Tails tails;
    private final MemorySegment chunk;
    private final long row;
    private final int offset;
    private final long call;
    private final Thread thread = Thread.currentThread();

    public RowExternal(Tails tails, MemorySegment chunk, long row, int offset) {
        this.tails = tails;
        this.chunk = chunk;
        this.row = row;
        this.offset = offset;
        this.call = tails.call();
    }

    private void check() {
        if (tails.call() != call || call == 0 || thread != Thread.currentThread()) {
            throw tails.stale(offset);
        }
    }

    @Override
    @SuppressWarnings("unchecked") // only set puts objects there
    public Optional<T> get() {
        check();
        return Optional.ofNullable((T) tails.companions.get(chunk, row, offset));
    }

    @Override
    public boolean isPresent() {
        check();
        return tails.companions.get(chunk, row, offset) != null;
    }

    @Override
    public void set(T object) {
        Objects.requireNonNull(object, "An External cannot hold null; use clear()");
        check();
        tails.companion(chunk, row, offset, object);
    }

    @Override
    public void clear() {
        check();
        tails.companion(chunk, row, offset, null);
    }
}
