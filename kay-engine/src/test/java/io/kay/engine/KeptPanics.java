package io.kay.engine;

import io.kay.ActorSystem;

/** Lets a system panic as one with a journal does. Earlier releases have also stored such panics in their commits. */
public final class KeptPanics {

    private KeptPanics() {}

    /** From now on a failed call keeps its changes and effects, and its panic keeps the state before it. */
    public static <S extends ActorSystem> S in(S system) {
        ((Engine) system).parts().registry.types().forEach(type -> type.journaled(true));
        return system;
    }
}
