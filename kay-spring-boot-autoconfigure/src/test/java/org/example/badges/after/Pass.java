package org.example.badges.after;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.migration.Migration;

/** Its migration fails with a text that quotes the key. */
@ActorType
public class Pass {

    @Key private String holder;

    public String holder() {
        return holder;
    }

    @Migration(value = 1, online = true)
    void check() {
        if (!holder.contains("@")) {
            throw new IllegalArgumentException(holder + " is no address");
        }
    }
}
