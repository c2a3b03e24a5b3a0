package io.kay.wallets.second;

import io.kay.Actor;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/** The first version after a rename in an IDE. */
@ActorType
public abstract class Wallet implements Actor<Wallet> {

    @Key
    protected abstract int number();

    protected abstract long credit();

    protected abstract void credit(long value);
}
