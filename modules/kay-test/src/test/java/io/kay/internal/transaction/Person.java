package io.kay.internal.transaction;

import org.jspecify.annotations.Nullable;

import io.kay.Fate;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Spawn;
import io.kay.transaction.Unique;

/** Has two unique values, and no key. */
@ActorType
@ExpireWhenIdle("24h")
public class Person {

    private World world;
    @Unique(ignoreCase = true) private @Nullable String mail;
    @Unique @MaxLength(20) private @Nullable String nick;
    private int greetings;

    @Spawn
    public void join(String mail, String nick) {
        change(mail, nick);
        world.send(Purse.class, "welcomes", purse -> purse.book(1));
    }

    /** An empty text stands for none. */
    public void change(String mail, String nick) {
        this.mail = mail.isEmpty() ? null : mail;
        this.nick = nick.isEmpty() ? null : nick;
    }

    public int greet() {
        return ++greetings;
    }

    public String mail() {
        return mail == null ? "" : mail;
    }

    public Fate leave() {
        return Fate.DIE;
    }
}
