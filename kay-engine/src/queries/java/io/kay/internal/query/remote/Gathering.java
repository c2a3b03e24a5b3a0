package io.kay.internal.query.remote;

import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.kay.AnswerPage;
import io.kay.internal.guard.UserCode;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Sink;

/** Has some domains run a plan, and merges the part of each as it comes. Any thread. */
final class Gathering {

    /** The work of one domain, or of several. */
    interface Part {

        CompletableFuture<Partial> start();
    }

    private final boolean serial;
    private final CompletableFuture<Partial> result = new CompletableFuture<>();
    /** One thread at a time: that which starts, or in a serial attempt that which brings a part. */
    private final Iterator<Part> unasked;

    // Guarded by this.
    private final Sink merged;
    private int missing;
    private long total;

    Gathering(List<Part> parts, boolean serial, Sink merged) {
        this.unasked = parts.iterator();
        this.missing = parts.size();

        this.serial = serial;
        this.merged = merged;
    }

    /** The parts of all domains as one, or the first failure. */
    CompletableFuture<Partial> start() {
        if (!unasked.hasNext()) {
            return CompletableFuture.completedFuture(new Partial(0, merged, AnswerPage.END));
        }
        do {
            askNext();
        } while (!serial && unasked.hasNext());
        return result;
    }

    private void askNext() {
        UserCode.whenDone(unasked.next().start(), (part, failure) -> {
            Throwable thrown = failure != null ? failure : UserCode.attempt(() -> take(Objects.requireNonNull(part)));
            if (thrown != null) {
                result.completeExceptionally(thrown);
            }
        });
    }

    private void take(Partial part) {
        Partial all;
        synchronized (this) {
            merged.absorb(part.found());
            total += part.total();
            all = --missing == 0 ? new Partial(total, merged, part.next()) : null;
        }
        if (all != null) {
            result.complete(all);
        } else if (serial) {
            askNext();
        }
    }
}
