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
 * Tells queries of the rows that change on one partition: when a transaction has last done that, and for each
 * {@link ReadView} that misses a change, what the row was before. Owner only, unless a method says otherwise.
 */
public final class RowChanges implements InstanceStore.Observer {

    /** So many copies, or those of this part of the rows, take about as long as to read the partition. */
    private static final int FEW_COPIES = 4096;
    private static final int PART_OF_ROWS = 16;

    private final Site site;
    private final InstanceStore store;
    private final ReadViews views;

    // The run of a root that may be its last. It changes its row in place, before the views that miss it are known.
    private List<ReadView> openAtRun = List.of();
    /** The instances that had its lock then, with a copy unless no view has needed one. */
    private Map<Long, @Nullable RowCopy> beforeRun = Map.of();

    /** The list of views that the next fields follow from. */
    private List<ReadView> known = List.of();
    private boolean held;
    /** The views of its type that miss what the partition does from now on. */
    private final List<ReadView> released = new ArrayList<>(0);
    /** Whether the partition has begun no work because of views. Another thread that reads it late only schedules it. */
    private boolean waits;

    RowChanges(Site site) {
        this.site = site;
        this.store = site.store;
        this.views = DomainQueries.of(site.domain).views();
    }

    // Handlers that are no transaction

    /** Whether no handler may begin. Precedes each piece of work, after that was taken from its queue. */
    @SuppressWarnings("ReferenceEquality") // each change makes another list
    public boolean holdsCalls() {
        if (known != views.begun()) {
            known = views.begun();
            held = false;
            released.clear();
            for (ReadView view : known) {
                if (view.type.number() == site.turn.type().number()) {
                    ReadView.Phase phase = view.phase;
                    held |= phase == ReadView.Phase.HELD;
                    if (phase == ReadView.Phase.RELEASED && rowsOf(view).isWanted()) {
                        released.add(view);
                    }
                }
            }
            waits = held || !released.isEmpty();
            store.observe(released.isEmpty() ? null : this);
        }
        return held;
    }

    /** The same for messages and broadcasts. Transactions do not wait for a read, as that may wait for their decisions. */
    public boolean holdsMessages() {
        if (holdsCalls() || released.isEmpty()) {
            return held;
        }
        boolean awaitsRead = false;
        for (int i = released.size() - 1; i >= 0; i--) {
            if (!rowsOf(released.get(i)).isWanted()) {
                released.remove(i);
            } else if (released.get(i).cost == ReadView.Cost.WAITING) {
                awaitsRead = true;
            }
        }
        if (released.isEmpty()) {
            store.observe(null);
        }
        return awaitsRead;
    }

    /**
     * Whether views have changed that the partition may have waited for, or calls are ready that no view holds any more.
     * Also after its owner has released it.
     */
    @SuppressWarnings("ReferenceEquality") // as above
    public boolean mayBeReleased() {
        return (waits && known != views.begun()) || (!held && !site.ready.isEmpty());
    }

    /** Only a transaction changes a row whose lock is held, and only its decision says which views miss it. */
    @Override
    public void changes(int row) {
        if (site.turn.isEnlisted() && (site.turn.transactions().isInstalling() || site.turn.locks().isHeld(row))) {
            return;
        }
        RowCopy copy = copy(row, released);
        if (copy == null) {
            return;
        }
        for (ReadView view : released) {
            EarlierRows rows = rowsOf(view);
            rows.keep(copy.id(), copy.key(), copy);
            if (rows.ids().size() > Math.max(FEW_COPIES, store.count() / PART_OF_ROWS)
                    && view.cost != ReadView.Cost.WAITING && view.cost != ReadView.Cost.OF_CURSOR) {
                rows.lose(new EarlierRows.Outrun());
            }
        }
    }

    @Override
    public void isBorn(int row) {
        if (!site.turn.transactions().isInstalling()) {
            released.forEach(view -> rowsOf(view).keep(store.id(row), null, null));
        }
    }

    /** A loop over the rows of a large partition would soon outrun the views, so nothing is copied for it. */
    @Override
    public void changes(int first, int number) {
        if (number > 1 && store.count() > FEW_COPIES) {
            released.forEach(view -> rowsOf(view).outrun());
            return;
        }
        for (int row = first; row < first + number; row++) {
            changes(row);
        }
    }

    // Transactions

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
        site.turn.transactionChanges(site.services.time().sequence());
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
                large |= view.cost != ReadView.Cost.SMALL_COPIES;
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
