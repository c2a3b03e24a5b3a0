package io.kay.jdbc;

import java.util.List;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;

/** Notes each transfer that it takes part in. Unless it is fixed, its handlers fail for some after all their effects. */
@ActorType
@OnFailure(value = FailurePolicy.UNDO, retryOvertaken = true) // the order of credits does not matter
abstract class Account implements Actor<Account> {

    static final String FIXED = "bank.fixed";

    private static final boolean HAS_BUGS = !Boolean.getBoolean(FIXED);

    record Open(@Key int number) implements KeyedSpawning<Account> {}

    record Transfer(@RequestId long request, int from, int to, int cents) implements Question<Account, Long> {

        boolean debitThrows() {
            return from % 10 == 3 && cents % 2 == 0;
        }

        boolean creditThrows() {
            return to % 10 == 5 && cents % 2 == 0;
        }

        /** kay never retries these by itself, so a rolling update leaves them to the bulk retry. */
        boolean creditIsRefused() {
            return to % 10 == 7 && cents % 2 == 0;
        }
    }

    record Credit(long transfer, int from, int cents) implements Message<Account> {}

    record Read() implements Question<Account, Statement> {}

    record Statement(long balance, List<Long> debits, List<Long> credits) {}

    protected abstract @Key int number();

    protected abstract long balance();

    protected abstract void balance(long value);

    protected abstract LongList debits();

    protected abstract LongList credits();

    @Spawn
    void open(Open open) {}

    @Receive
    long debit(Transfer transfer, World world) {
        balance(balance() - transfer.cents());
        debits().add(transfer.request());
        world.send(new Open(transfer.to()), new Credit(transfer.request(), number(), transfer.cents()));
        if (HAS_BUGS && transfer.debitThrows()) {
            throw new ArithmeticException("The bug in the debit");
        }
        return transfer.request();
    }

    @Receive
    void credit(Credit credit) {
        balance(balance() + credit.cents());
        credits().add(credit.transfer());
        Transfer transfer = new Transfer(credit.transfer(), credit.from(), number(), credit.cents());
        if (HAS_BUGS && transfer.creditThrows()) {
            throw new IllegalStateException("The bug in the credit");
        }
        if (HAS_BUGS && transfer.creditIsRefused()) {
            throw new RefusedException("The bug in the credit");
        }
    }

    @Receive
    Statement read(Read read) {
        return new Statement(balance(), debits().toList(), credits().toList());
    }
}
