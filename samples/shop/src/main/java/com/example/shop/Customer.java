package com.example.shop;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.transaction.Unique;

@ActorType
public class Customer {

    public record Profile(String name, String email) {}

    @Key @MaxLength(40) private String name;
    @Unique(ignoreCase = true) private String email;

    @Spawn public void register(String email) { move(email); }

    public String move(String email) {
        if (email.isBlank()) {
            throw new RefusedException("The email is blank; enter one");
        }
        this.email = email.strip();
        return this.email;
    }
}
