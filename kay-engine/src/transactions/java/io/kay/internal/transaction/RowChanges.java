package io.kay.internal.transaction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;

/**
 * Tells queries of the rows that transactions change on one partition: when that has last happened, and for each
 * {@link ReadView} that misses a transaction, what the rows were before. Owner only.
 */
final class RowChanges {

    private final Site site;
    private final InstanceStore store;
    private final ReadViews views;

    // The run of a root that may be its last. It changes its row in place, before the views that miss it are known.
    private List<ReadView> openAtRun = List.of();
    /** The instances that had its lock then, with a copy unless no view has needed one. */
    private Map<Long, @Nullable RowCopy> beforeRun = Map.of();

    RowChanges(Site site) {
        this.site = site;
        this.store = site.store;
        this.views = DomainQueries.of(site.domain).views();
    }

    /**
     * A write set is about to change an instance.
     *
     * @param row {@link InstanceStore#NONE} if it creates the instance
     * @param newKey null unless it creates an instance with a key
     */
    void beforeInstall(long id, int row, byte @Nullable [] newKey, MissedBy missed) {
        note();
        if (!missed.isKnown()) {
            ofType(views.all().keySet()).forEach(view -> rowsOf(view).lose(new EarlierRows.Forgotten()));
        } else if (!missed.views().isEmpty()) {
            List<ReadView> missing = ofType(missed.views());
            RowCopy copy = row == InstanceStore.NONE ? null : copy(row, missing);
            byte[] key = copy != null ? copy.key() : newKey;
            missing.forEach(view -> rowsOf(view).keep(id, key, copy));
        }
    }

    /** A root with a lock is about to run, and has begun its transaction. */
    void beforeRun(Lock lock) {
        if (views.all().isEmpty()) {
            return;
        }
        openAtRun = ofType(views.all().keySet());
        if (openAtRun.isEmpty()) {
            return;
        }
        beforeRun = new HashMap<>();
        KeyedRows keys = store.keys();
        for (int row : keys == null ? List.of(store.find(lock.name))
                : keys.candidates((int) (lock.name >>> Integer.SIZE))) {
            if (row != InstanceStore.NONE) {
                long id = store.id(row);
                RowCopy copy = copy(row, openAtRun);
                beforeRun.put(id, copy);
                // Only a row that is alive shows whether a scan has passed it, and the root may die.
                byte[] key = copy == null ? null : copy.key();
                openAtRun.stream()
                        .map(this::rowsOf)
                        .filter(EarlierRows::isRead)
                        .forEach(rows -> rows.keep(id, key, copy));
            }
        }
    }

    /** That run has committed, and its decision has reached the other partitions of this domain. */
    void committed(long root, MissedBy missed) {
        note();
        if (missed.views().isEmpty()) {
            return;
        }
        for (ReadView view : ofType(missed.views())) {
            if (openAtRun.contains(view)) {
                RowCopy copy = beforeRun.get(root);
                rowsOf(view).keep(root, copy != null ? copy.key() : RowCopy.keyOf(store, store.find(root)), copy);
            } else { // it was opened and fixed within this turn, which a view that reads this partition cannot be
                rowsOf(view).lose(new EarlierRows.Forgotten());
            }
        }
    }

    void afterRun() {
        if (!openAtRun.isEmpty()) {
            openAtRun = List.of();
            beforeRun = Map.of();
        }
    }

    private void note() {
        site.turn.transactionChanges(site.services.time().nanoTime());
    }

    /** Those of some views that are open here for the type of this partition. */
    private List<ReadView> ofType(Set<Long> numbers) {
        List<ReadView> found = new ArrayList<>();
        for (long number : numbers) {
            ReadView view = views.find(number);
            if (view != null && view.type.number() == site.turn.type().number()) {
                found.add(view);
            }
        }
        return found;
    }

    private EarlierRows rowsOf(ReadView view) {
        return view.in(site.turn.mailbox());
    }

    /** One copy for some views; null if none of them needs it, or can have it. */
    private @Nullable RowCopy copy(int row, List<ReadView> wanting) {
        boolean needed = false;
        boolean large = false;
        for (ReadView view : wanting) {
            if (rowsOf(view).needs(store.id(row))) {
                needed = true;
                large |= view.copiesLargeValues;
            }
        }
        try {
            return needed ? RowCopy.of(store, row, large) : null;
        } catch (OutOfMemoryError e) {
            wanting.forEach(view -> rowsOf(view).lose(e));
            return null;
        }
    }
}
