package com.example.shop;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.transaction.Unique;

@ActorType
public abstract class Customer implements Actor<Customer> {

    public record Register(@Key String name, String email) implements KeyedSpawning<Customer> {}
    public record Move(String email) implements Question<Customer, String> {}
    public record Profile(String name, String email) {}

    protected abstract @Key @MaxLength(40) String name();
    protected abstract @Unique(ignoreCase = true) String email();
    protected abstract void email(String value);

    @Spawn void register(Register register) { email(register.email()); }

    @Receive String move(Move move) {
        email(move.email());
        return email();
    }
}
