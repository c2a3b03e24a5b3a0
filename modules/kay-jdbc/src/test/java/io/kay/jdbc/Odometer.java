package io.kay.jdbc;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/** Is created on first use, and only counts up. So a value that is lower than one that was answered before is stale. */
@ActorType
public class Odometer {

    @Key private int number;
    private long miles;

    public long advance() {
        return ++miles;
    }

    public long miles() {
        return miles;
    }
}
