package io.kay.timer;

import java.util.Iterator;
import java.util.stream.IntStream;

import io.kay.route.EncodedMessage;
import io.kay.store.ChunkLoader;
import io.kay.store.ChunkStorage;
import io.kay.store.TimerTableImage;

/** A copy of all that {@link TimerRows} has of a timer. */
public record StoredTimer(TimerSpec spec, long number, long due, long lag, long downtime, boolean ending) {

    static StoredTimer at(TimerRows rows, int row) {
        return new StoredTimer(rows.spec(row), rows.number(row), rows.deadline(row), rows.lag(row), rows.downtime(row),
                rows.isEnding(row));
    }

    /** The timers in a table of a snapshot. They are read from the loader's storage, one at a time. */
    public static Iterator<StoredTimer> in(TimerTableImage image, ChunkStorage storage, ChunkLoader loader) {
        TimerRows rows = new TimerRows(storage);
        rows.open(image, loader);
        return IntStream.range(0, rows.count()).filter(row -> !rows.isFree(row)).mapToObj(row -> at(rows, row))
                .iterator();
    }

    /** The same timer with another message. */
    public StoredTimer with(EncodedMessage message) {
        return new StoredTimer(spec.with(message), number, due, lag, downtime, ending);
    }
}
