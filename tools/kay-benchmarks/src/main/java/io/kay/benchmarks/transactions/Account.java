package io.kay.benchmarks.transactions;

import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.placement.ShardKey;

/** An account, written as a user would. */
@ActorType
@SuppressWarnings({"NullAway.Init", "UnusedVariable"}) // kay sets the fields
public class Account {

    /** The accounts of a branch live in one domain. */
    public record Code(@ShardKey int branch, int account) {}

    private World world;
    @Key private Code code;
    private long balance;

    public void book(long cents) {
        if (balance + cents < 0) {
            throw new RefusedException("Too little");
        }
        balance += cents;
    }

    public void transfer(Code to, long cents) {
        book(-cents);
        world.existing(Account.class, to).book(cents);
    }

    public long balance() {
        return balance;
    }
}
