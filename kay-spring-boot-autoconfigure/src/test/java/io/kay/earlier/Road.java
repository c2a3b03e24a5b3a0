package io.kay.earlier;

import io.kay.Actor;
import io.kay.Message;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;

/** Has a message that {@link io.kay.city.Road} lacks. */
@ActorType
public abstract class Road implements Actor<Road> {

    public record Sweep() implements Message<Road> {}

    @Receive
    void sweep(Sweep sweep) {}
}
