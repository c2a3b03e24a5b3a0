package io.kay.parking.run;

import io.kay.Actor;

/** The built-in actor type of which each instance keeps one parked message. Its state is in {@code ParkedRows}. */
public interface Parked extends Actor<Parked> {

    /** The name of the type. */
    String NAME = "KayParked";
}
