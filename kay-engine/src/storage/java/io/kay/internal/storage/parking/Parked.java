package io.kay.internal.storage.parking;

import io.kay.Actor;
import io.kay.internal.guard.UsesReserve;

/** The built-in actor type of which each instance keeps one parked message. Its state is in {@code ParkedRows}. */
@UsesReserve
public interface Parked extends Actor<Parked> {

    /** The name of the type. */
    String NAME = "KayParked";
}
