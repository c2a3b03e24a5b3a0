package com.example.wallets.after;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.migration.Migration;

/** Each method changes the wallet first, and only then refuses or throws. */
@ActorType
public class Wallet {

    private World world;
    @Key private String customer;
    private long balance;
    private boolean verified;
    private @Nullable String note;
    private List<Long> lastAmounts = new ArrayList<>();

    public void deposit(long cents) {
        balance += cents;
        note = cents % 2 == 0 ? null : "odd";
        lastAmounts.add(cents);
        if (lastAmounts.size() > 2) {
            lastAmounts.removeFirst();
        }
    }

    public void withdraw(long cents) {
        deposit(-cents);
        if (balance < 0) {
            throw new RefusedException("Not covered");
        }
    }

    public void book(String cents) {
        deposit(1000);
        try {
            deposit(Long.parseLong(cents));
        } catch (NumberFormatException e) {
            throw new IllegalStateException("booking failed", e);
        }
    }

    public void collect(String payer, long cents, boolean thenFail) {
        deposit(cents);
        world.of(Wallet.class, payer).withdraw(cents);
        if (thenFail) {
            throw new IllegalStateException("a bug");
        }
    }

    public void verify() {
        verified = true;
    }

    /** Changes nothing, and lets a test see when the panel has come this far. */
    public void mark(String text) {}

    @Migration(value = 1, online = true)
    void grantBonus() {
        balance += 7;
        if (!verified) {
            throw new IllegalStateException("not verified");
        }
    }
}
