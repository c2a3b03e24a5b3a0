package com.example.shop;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.unique.*;

@ActorType
public abstract class Customer implements Actor<Customer>, Claimant {

    public static final Unique<Customer> EMAIL = Unique.ignoringCase(Customer.class, "email");

    public record Register(@Key String name, String email) implements KeyedSpawning<Customer> {}
    public record Read() implements Question<Customer, Profile> {}
    public record Profile(String name, String email) {}

    protected abstract @Key @MaxLength(40) String name();
    protected abstract String email();
    protected abstract void email(String value);

    @Spawn void register(Register register, World world) { claimOrDie(EMAIL, register.email(), world); }

    @Override public void claimed(String unique, String value, World world) { email(value); }

    @Receive Profile read(Read question) { return new Profile(name(), email()); }
}
