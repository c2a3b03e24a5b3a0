package com.example.wallets.after;

import java.util.concurrent.Semaphore;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;

/** Panics where a wallet would park. */
@ActorType
@OnFailure(FailurePolicy.PANIC)
public class Safe {

    public static final Semaphore GO_ON = new Semaphore(0);

    @Key private String name;
    private long balance;

    public void deposit(long cents) {
        balance += cents;
    }

    public void book(String cents) {
        balance += 1000;
        try {
            balance += Long.parseLong(cents);
        } catch (NumberFormatException e) {
            throw new IllegalStateException("booking failed", e);
        }
    }

    public void jam() {
        GO_ON.acquireUninterruptibly();
    }

    /** As {@link Wallet#mark}. */
    public void mark(String text) {}
}
