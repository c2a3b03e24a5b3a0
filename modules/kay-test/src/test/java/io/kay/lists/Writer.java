package io.kay.lists;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

@ActorType
public class Writer {

    @Key private int number;
    private String name = "";

    public void rename(String other) {
        name = other;
    }
}
