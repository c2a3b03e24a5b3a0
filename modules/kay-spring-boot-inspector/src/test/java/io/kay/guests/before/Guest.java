package io.kay.guests.before;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/** The version without migrations. */
@ActorType
public class Guest {

    @Key private int number;
    private String mail = "";

    public void change(String value) {
        mail = value;
    }
}
