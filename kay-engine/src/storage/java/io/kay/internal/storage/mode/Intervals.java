package io.kay.internal.storage.mode;

import java.time.Duration;

/** Intervals as the sentences about the cost of a crash show them. */
final class Intervals {

    private Intervals() {}

    static String shown(Duration time) {
        return time.toMillisPart() == 0 && time.toSeconds() > 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
    }
}
