package io.kay.wallets.first;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Question;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Has a field that the second version calls otherwise. */
@ActorType
public abstract class Wallet implements Actor<Wallet> {

    public record Open(@Key int number) implements KeyedSpawning<Wallet> {}

    public record Read() implements Question<Wallet, Long> {}

    @Key
    protected abstract int number();

    protected abstract long balance();

    protected abstract void balance(long value);

    @Spawn
    void open(Open open) {
        balance(500);
    }

    @Receive
    long read(Read read) {
        return balance();
    }
}
