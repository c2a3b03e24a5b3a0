package io.kay.internal.storage.image;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.SnapshotWriter;
import io.kay.internal.storage.former.JournalContents;
import io.kay.internal.storage.former.JournalTables;
import io.kay.internal.timer.ClockJumps;
import io.kay.internal.timer.SystemTime;
import io.kay.internal.timer.Ticks;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.message.Block;
import io.kay.message.Moment;

/**
 * The times at which a replay begins. A snapshot of a system with a journal has the moment of its cut, then for each
 * partition the number of its type, its index and its time. In each snapshot, the {@link ClockJumps} follow the
 * uptime in the section {@code clock}, and the section {@code outages} has the grace periods of idle expiry.
 */
public final class RecordedTimes implements AtCut {

    private static final String SECTION = "times";
    private static final String OUTAGES = "outages";

    private final Partitions partitions;
    private final Ticks ticks;
    private final @Nullable SnapshotReader snapshot;
    private final JournalContents journal;
    private final ClockJumps jumps;
    private final long started;
    /** Only the thread that takes a snapshot, as is the next. */
    private byte[] takenJumps = {};
    private byte[] takenOutages = {};

    /** The times of a system whose snapshot, if it has one, is about to be restored. */
    public RecordedTimes(Partitions partitions, @Nullable SnapshotReader snapshot, JournalContents journal) {
        this.partitions = partitions;
        this.ticks = partitions.timers().ticks();
        this.snapshot = snapshot;
        this.journal = journal;
        this.jumps = ticks.time().jumps();
        this.started = ticks.time().now();
        ticks.resumed(journal.started().orElse(started));
        ticks.time().observeJumps(false);
        jumps.forget();
        if (snapshot != null) {
            snapshot.section(Manifest.CLOCK)
                    .ifPresent(bytes -> ClockChanges.read(ByteBuffer.wrap(bytes), ticks.time()));
            snapshot.section(OUTAGES).ifPresent(bytes -> ticks.outages().restore(ByteBuffer.wrap(bytes)));
        }
    }

    /** All stored times are restored: compares the clock with them. A second call changes nothing. */
    public void begin() {
        OptionalLong stopped = jumps.expiryTimeAt(ticks.time().uptime());
        if (stopped.isPresent()) {
            ticks.outages().stoppedAt(stopped.getAsLong());
        } else if (snapshot != null) { // of a format without the clocks
            ticks.outages().stoppedAt(TimeUnit.MILLISECONDS.toNanos(snapshot.manifest().time().toEpochMilli()));
        }
        jumps.begin(new Moment(started, ticks.time().uptime()));
        ticks.time().observeJumps(!ticks.isRecorded());
    }

    /** Finds the jumps of the clock that the journal's runs found. */
    @SuppressWarnings("ReferenceEquality") // each file has its own tables
    private void readJumps() {
        SystemTime time = ticks.time();
        @Nullable
        JournalTables[] file = {null};
        journal.forEach((tables, _, bytes, offset, length) -> {
            if (tables.version() >= JournalTables.TIMED) {
                if (tables != file[0]) {
                    file[0] = tables;
                    jumps.resume(new Moment(tables.started(), time.uptime()));
                }
                Moment moment = Moment.read(new Block(bytes.asSlice(offset, length)), length - Moment.BYTES);
                jumps.observe(moment);
                if (moment.uptime() > time.uptime()) {
                    time.reached(moment.uptime());
                }
            }
        });
    }

    private ByteBuffer saved() {
        return ByteBuffer.wrap(snapshot == null ? new byte[0] : snapshot.section(SECTION).orElse(new byte[0]));
    }

    /** The time of all that was stored without one, the same in each replay. Before the journal is read. */
    public Moment beginning() {
        ByteBuffer in = saved();
        return in.hasRemaining() ? get(in) : new Moment(ticks.resumed(), ticks.time().uptime());
    }

    /** Gives each partition its time. Before the journal is read. */
    public void restore() {
        Map<List<Integer>, Moment> times = new HashMap<>();
        ByteBuffer in = saved();
        in.position(Math.min(Moment.BYTES, in.limit()));
        while (in.hasRemaining()) {
            times.put(List.of(in.getInt(), in.getInt()), get(in));
        }
        Moment beginning = beginning();
        ticks.time().reached(beginning.uptime());
        readJumps();
        begin();
        for (Partition each : partitions.all()) {
            each.uuids().resume(beginning);
            each.turn()
                    .cause()
                    .restore(times.getOrDefault(List.of(each.type().number(), each.mailbox().index()), beginning));
        }
    }

    @Override
    public void cut(long number) {
        takenJumps = jumps.save(ticks.time().uptime());
        takenOutages = ticks.outages().save();
    }

    @Override
    public void complete(long number) {}

    void writeClock(DataOutput out, long uptime) throws IOException {
        out.writeLong(uptime);
        out.write(takenJumps);
    }

    void writeOutages(SnapshotWriter writer) {
        if (takenOutages.length > 0) {
            writer.section(OUTAGES, takenOutages, takenOutages.length);
        }
    }

    private static Moment get(ByteBuffer in) {
        return new Moment(in.getLong(), in.getLong());
    }
}
