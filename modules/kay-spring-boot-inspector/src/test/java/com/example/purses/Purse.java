package com.example.purses;

import java.util.concurrent.Semaphore;

import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.imports.correction.Correction;

/** Can be corrected, and parks a payment that it cannot afford. */
@ActorType
@OnFailure(FailurePolicy.UNDO)
@SuppressWarnings("UnusedVariable")
public class Purse {

    /** Lets one {@link #refundSlowly} end. */
    public static final Semaphore GO_ON = new Semaphore(0);

    @Key private String owner;
    private long balance;

    public long add(long cents) {
        balance += cents;
        return balance;
    }

    public void pay(long cents) {
        if (cents > balance) {
            throw new RefusedException("Too little for " + cents);
        }
        balance -= cents;
    }

    @Correction
    public void refund(@RequestId(keep = "30d") String request, long cents) {
        balance += cents;
    }

    @Correction
    public void refundSlowly(@RequestId(keep = "30d") String request, long cents) {
        GO_ON.acquireUninterruptibly();
        balance += cents;
    }
}
