package io.kay.replay;

import java.util.concurrent.CountDownLatch;

/** What handlers read and no journal records, so it may differ in a replay. */
final class Outside {

    /** Handlers of desks throw. */
    static volatile boolean broken;
    /** Visits do not answer. */
    static volatile boolean silent;
    /** Offloaded work and handlers that may throw count it down, and wait for it. */
    static volatile CountDownLatch gate = new CountDownLatch(0);

    private Outside() {}
}
