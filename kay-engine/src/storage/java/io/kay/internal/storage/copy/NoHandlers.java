package io.kay.internal.storage.copy;

import java.lang.foreign.MemorySegment;

import io.kay.Id;
import io.kay.internal.dispatch.Dispatcher;

/** The dispatcher of a read-only system. No message should reach it, and none that does can reach the application. */
public final class NoHandlers extends Dispatcher {

    @Override
    public void at(MemorySegment chunk, long row) {}

    @Override
    public void leave() {}

    @Override
    public long row() {
        return 0;
    }

    @Override
    public long id() {
        return Id.none().bits();
    }

    @Override
    public void before(MemorySegment image) {}
}
