package io.kay.vault;

import io.kay.Actor;
import io.kay.Message;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Small enough for a million, with a text that makes their export larger than a small heap. */
@ActorType
public abstract class Coin implements Actor<Coin> {

    public record Mint(int serial) implements Spawning<Coin> {}

    public record Stamp(int serial) implements Message<Coin> {}

    protected abstract int serial();

    protected abstract void serial(int value);

    protected abstract String motto();

    protected abstract void motto(String value);

    public static String mottoOf(int serial) {
        return serial + ", \"E pluribus unum\"\n" + "*".repeat(240);
    }

    @Spawn
    void mint(Mint mint) {
        serial(mint.serial());
        motto(mottoOf(mint.serial()));
    }

    @Receive
    void stamp(Stamp stamp) {
        serial(stamp.serial());
    }
}
