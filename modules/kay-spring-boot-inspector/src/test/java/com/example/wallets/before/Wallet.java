package com.example.wallets.before;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/** The version without a migration. */
@ActorType
public class Wallet {

    @Key private String customer;
    private long balance;

    public void deposit(long cents) {
        balance += cents;
    }
}
