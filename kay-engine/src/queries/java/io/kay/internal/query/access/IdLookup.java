package io.kay.internal.query.access;

import java.util.List;
import java.util.function.IntConsumer;

import io.kay.internal.memory.InstanceStore;

/** The rows of a few ids. */
public final class IdLookup extends Lookup {

    private final List<Long> ids;

    public IdLookup(List<Long> ids) {
        this.ids = ids;
    }

    @Override
    boolean catchUp(InstanceStore store) {
        return false;
    }

    @Override
    public long count(InstanceStore store) {
        return ids.size();
    }

    @Override
    public void find(InstanceStore store, IntConsumer rows) {
        for (long id : ids) {
            int row = store.find(id);
            if (row != InstanceStore.NONE) {
                rows.accept(row);
            }
        }
    }
}
