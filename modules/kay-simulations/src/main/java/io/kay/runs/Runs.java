package io.kay.runs;

import java.util.List;

import io.kay.ActorSystem;
import io.kay.internal.runs.SystemRuns;

/** Finds the runs of a system. Any thread. */
public final class Runs {

    private Runs() {}

    /**
     * {@return the runs that were started in this process and are not closed, oldest first} Their names differ.
     *
     * @param system their system
     */
    public static List<Run> of(ActorSystem system) {
        return SystemRuns.of(system).open();
    }
}
