package io.kay.jdbc;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/** A text under a number. */
@ActorType(partitions = 1)
public class Note {

    @Key private int number;
    private String text = "";

    public void write(String value) {
        text = value;
    }

    public String read() {
        return text;
    }
}
