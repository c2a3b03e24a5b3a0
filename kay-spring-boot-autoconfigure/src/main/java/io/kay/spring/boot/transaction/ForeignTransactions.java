package io.kay.spring.boot.transaction;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.kay.engine.SystemTransactions;
import io.kay.guard.PlaceWarnings;
import io.kay.plain.OpenTransaction;
import io.kay.plain.OutsideCalls;

/** Warns of a change to an actor within a transaction of another manager, whose rollback will not undo it. Any thread. */
final class ForeignTransactions implements SmartInitializingSingleton {

    /** How often the stack is walked for one message in one transactional method. A loop may send millions. */
    private static final int WALKS = 100;
    /** Bounds the memory if an application gives each transaction another name. */
    private static final int NAMES = 10_000;

    private final PlaceWarnings warnings = new PlaceWarnings();
    private final Map<List<String>, AtomicInteger> walks = new ConcurrentHashMap<>();

    @Override
    public void afterSingletonsInstantiated() {
        OutsideCalls.observe(this::note);
    }

    /**
     * The name of the thread's transaction, or null if it has none that deserves a warning. One that has ended takes no
     * synchronizations. That of a {@code @KayListener} is repeated until it succeeds, which its author knows.
     */
    static @Nullable String current() {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return null;
        }
        String name = TransactionSynchronizationManager.getCurrentTransactionName();
        return name == null ? "a TransactionTemplate" : name.startsWith(Synchronizations.PREFIX) ? null : name;
    }

    private void note(Object message) {
        OpenTransaction open = OpenTransaction.current();
        String foreign = open != null && open.listener() instanceof Synchronizations own ? own.foreign() : current();
        if (foreign == null || (open != null && open.isReadOnly()) || !Changes.isLikely(message.getClass())
                || walks.size() >= NAMES || SystemTransactions.isInUndoableHandler()) {
            return;
        }
        AtomicInteger count = walks.computeIfAbsent(List.of(foreign, message.getClass().getName()),
                _ -> new AtomicInteger());
        if (count.get() < WALKS && count.incrementAndGet() <= WALKS && !isAfterCommit()) {
            warnings.warn("foreign", () -> Changes.describe(message.getClass()) + " is not part of the transaction of "
                    + foreign + ", which has another manager than kay's: its rollback will not undo the change. For one"
                    + " transaction of actors, write @Transactional(\"kay\"). To change an actor together with SQL, use"
                    + " TransactionalSender");
        }
    }

    private static boolean isAfterCommit() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("invokeAfterCommit")));
    }
}
