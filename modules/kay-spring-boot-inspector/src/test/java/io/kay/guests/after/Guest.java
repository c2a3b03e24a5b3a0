package io.kay.guests.after;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.migration.Migration;

/** The version whose first migration fails for a wrong address. */
@ActorType
public class Guest {

    @Key private int number;
    private String mail = "";

    public void change(String value) {
        mail = value;
    }

    @Migration(value = 1, online = true)
    void checkMail() {
        if (!mail.contains("@")) {
            throw new IllegalArgumentException(mail + " is no address");
        }
    }

    @Migration(value = 2, online = true)
    void stripMail() {
        mail = mail.strip();
    }
}
