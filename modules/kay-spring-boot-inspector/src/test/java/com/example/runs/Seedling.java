package com.example.runs;

import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;

/** Grows by one in each tick, and is ripe from the height 10. */
@ActorType
public class Seedling {

    private int height;
    private boolean ripe;

    @Spawn
    public void sow(int height) {
        this.height = height;
    }

    public void grow() {
        ripe = ++height >= 10;
    }
}
