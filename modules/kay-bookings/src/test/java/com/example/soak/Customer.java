package com.example.soak;

import java.io.Serializable;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Question;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.index.Index;

/** Has an address in an index. */
@ActorType
public abstract class Customer implements Actor<Customer> {

    record Register(@Key long number, String email) implements KeyedSpawning<Customer> {}

    record Look() implements Question<Customer, Entry> {}

    public record Entry(long number, String email) implements Serializable {}

    @Key
    abstract long number();

    @Index
    abstract String email();

    abstract void email(String value);

    @Spawn
    void register(Register register) {
        email(register.email());
    }

    @Receive
    Entry look(Look look) {
        return new Entry(number(), email());
    }
}
