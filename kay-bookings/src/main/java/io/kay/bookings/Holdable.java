package io.kay.bookings;

import io.kay.World;
import io.kay.annotation.ActorTrait;

/** The trait of an actor type that can be booked. */
@ActorTrait
public interface Holdable {

    void hold(Hold hold, World world);

    void confirm(Hold hold, World world);

    void release(Hold hold, World world);
}
