package org.example.teller;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.annotation.RequestId;
import io.kay.upgrade.Backfill;

/** A service whose methods run what a test gives them. */
class Teller {

    record Booked(String text) {}

    record Slip(long balance, List<String> lines) {}

    interface Work {

        void run() throws IOException;
    }

    private final Actors<Account> accounts;
    private final List<String> heard = new CopyOnWriteArrayList<>();

    Teller(Actors<Account> accounts) { this.accounts = accounts; }

    List<String> heard() { return heard; }

    @Transactional(value = "kay", label = "retryable")
    void run(Runnable work) { work.run(); }

    @Transactional(transactionManager = "kay", noRollbackFor = RefusedException.class, label = "retryable")
    void lenient(Work work) throws IOException { work.run(); }

    @Transactional(transactionManager = "kay", rollbackFor = IOException.class)
    void strict(Work work) throws IOException { work.run(); }

    @Transactional(transactionManager = "kay", readOnly = true)
    long read(Supplier<Long> work) { return work.get(); }

    @Transactional(transactionManager = "kay", timeout = 0)
    void late(Runnable work) { work.run(); }

    @Transactional(value = "kay", label = "retryable")
    <T> T intercepted(Supplier<T> work) { return work.get(); }

    @Transactional(value = "kay", label = "retryable")
    <T> void with(T argument, Consumer<T> work) { work.accept(argument); }

    @Transactional("kay")
    Slip book(UUID account, @RequestId String request, long cents) {
        accounts.of(account).book(cents);
        return new Slip(accounts.of(account).book(cents), List.of("twice"));
    }

    /** Has the name of the other method, and so its requests, as if it were its next version. */
    @Transactional("kay")
    Slip book(UUID account, @RequestId String request, long cents, @Backfill("EUR") String currency) {
        return new Slip(accounts.of(account).book(cents), List.of(currency));
    }

    @Transactional
    void unqualified(Runnable work) { work.run(); }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    void byItself(Runnable work) { work.run(); }

    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    void outside(Runnable work) { work.run(); }

    @TransactionalEventListener
    void committed(Booked event) { heard.add("committed " + event.text()); }

    @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
    void undone(Booked event) { heard.add("undone " + event.text()); }

    @TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
    void ended(AtomicInteger count) { count.incrementAndGet(); }

    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    void beforeCommit(Work work) throws IOException { work.run(); }

    @TransactionalEventListener
    @Transactional(transactionManager = "kay", propagation = Propagation.REQUIRES_NEW)
    void afterCommit(Runnable work) { work.run(); }
}
