package io.kay.internal.link.stream;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Identifies one connection, and numbers the times that streams are opened on it. A domain may leave a machine and come
 * back while the connection lasts, so streams cannot number them themselves. Any thread.
 */
final class Openings {

    /** The number of no opening. */
    static final int NONE = 0;

    private final AtomicInteger last = new AtomicInteger();

    int next() {
        return last.incrementAndGet();
    }
}
