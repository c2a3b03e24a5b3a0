package com.example.shop;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.unique.*;

/** Abstract only because the trait {@code Claimant} declares its state by accessors. */
@ActorType
public abstract class Customer implements Claimant {

    public static final Unique<Customer> EMAIL = Unique.ignoringCase(Customer.class, "email");

    public record Profile(String name, String email) {}

    private World world;
    @Key @MaxLength(40) private String name;
    private String email = "";

    @Spawn public void register(String email) { claimOrDie(EMAIL, email, world); }

    @Override public void claimed(String unique, String value, World world) { email = value; }

    public Profile read() { return new Profile(name, email); }
}
