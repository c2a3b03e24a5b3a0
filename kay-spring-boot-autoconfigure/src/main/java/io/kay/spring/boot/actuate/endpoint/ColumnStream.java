package io.kay.spring.boot.actuate.endpoint;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/** The pictures of a column for one viewer, each as its difference from the last that the viewer got. */
final class ColumnStream implements StreamedAnswer.Body {

    private final Supplier<Picture> newest;
    private final int intervalSeconds;
    private @Nullable Picture sent;
    private int waited;

    ColumnStream(Supplier<Picture> newest, int intervalSeconds) {
        this.newest = newest;
        this.intervalSeconds = intervalSeconds;
    }

    @Override
    public byte[] next() {
        Picture before = sent;
        if (before != null) {
            try {
                TimeUnit.SECONDS.sleep(1);
            } catch (InterruptedException _) {
                throw Waiting.interrupted();
            }
            if (++waited < intervalSeconds) {
                return new byte[0];
            }
        }
        sent = newest.get();
        if (sent.equals(before)) {
            return new byte[0];
        }
        waited = 0;
        return sent.eventAfter(before);
    }
}
