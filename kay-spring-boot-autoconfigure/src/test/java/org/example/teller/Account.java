package org.example.teller;

import java.util.List;
import java.util.UUID;

import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

@ActorType
class Account {

    @Key private UUID number;
    private long balance;
    private List<String> notes;

    public long book(long cents) {
        if (balance + cents < 0) {
            throw new RefusedException("Too little");
        }
        return balance += cents;
    }

    public boolean note(String text) { return notes.add(text); }

    public long balance() { return balance; }
}
