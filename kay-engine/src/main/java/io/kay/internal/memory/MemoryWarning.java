package io.kay.internal.memory;

import java.util.concurrent.atomic.AtomicBoolean;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystem;
import io.kay.internal.guard.UserCode;

/** Warns once each time that the memory of a process becomes two thirds full. Any thread. */
final class MemoryWarning {

    private static final Logger LOG = LoggerFactory.getLogger(ActorSystem.class);

    private final AtomicBoolean warned = new AtomicBoolean();

    void check(long held, long limit) {
        if (held < limit / 5 * 3) { // lower than the mark, so that a size near the mark does not flood the log
            warned.set(false);
        } else if (held >= limit / 3 * 2 && !warned.getAndSet(true)) {
            UserCode.log(() -> LOG.warn(
                    "The memory is two thirds full: {} of {} MB outside the heap are taken. From three"
                            + " quarters on, new work fails. Raise kay.memory-limit, give the process more memory, or let instances"
                            + " end. The meter kay.store.bytes shows which actor types take it",
                    held >> 20, limit >> 20));
        }
    }
}
