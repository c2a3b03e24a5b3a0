package io.kay.probes;

import io.kay.Actor;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;

/** Has no key. */
@ActorType
abstract class Slip implements Actor<Slip> {

    @Spawn
    void write(Write write) {}

    record Write() implements Spawning<Slip> {}
}
