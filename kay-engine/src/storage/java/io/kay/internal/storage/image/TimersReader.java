package io.kay.internal.storage.image;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.timer.PartitionTimers;
import io.kay.internal.timer.Repeat;
import io.kay.internal.timer.StoredTable;
import io.kay.internal.timer.StoredTimer;
import io.kay.internal.timer.TimerSpec;
import io.kay.internal.timer.Timers;
import io.kay.message.Block;

/**
 * Sets the timers of a snapshot again, one by one, as their messages may need a conversion. One thread, before any
 * other thread uses the system.
 */
final class TimersReader {

    private final Timers timers;
    private final SnapshotReader snapshot;
    private final StoredCommits commits;
    private final StoredMessages messages;
    private final Map<Integer, String> gone;

    /** A reader that drops the timers to the actor types that are gone, which it gets by number. */
    TimersReader(Timers timers, SnapshotReader snapshot, StoredCommits commits, StoredMessages messages,
            Map<Integer, String> gone) {
        this.timers = timers;
        this.snapshot = snapshot;
        this.commits = commits;
        this.messages = messages;
        this.gone = gone;
    }

    void read() {
        snapshot.section(Manifest.CLOCK)
                .ifPresent(bytes -> timers.ticks().time().reached(ByteBuffer.wrap(bytes).getLong()));
        snapshot.section("timers").ifPresent(bytes -> readSection(ByteBuffer.wrap(bytes)));
        // Timers that lose their partition come last, so that all others keep their numbers.
        snapshot.manifest()
                .stores()
                .stream()
                .sorted(Comparator.comparing(store -> gone.containsKey(store.type())))
                .forEach(this::read);
    }

    private void read(Manifest.Store store) {
        int key = Section.key(store.type(), store.partition());
        for (int table = 0; table < StoredTable.TABLES; table++) {
            if (StoredTable.exists(key, table, store.image(), commits)) {
                try (ChunkStorage files = new ChunkStorage()) {
                    restore(new StoredTable(key, table, store.image(), commits, files, snapshot.loader(files)),
                            timers.of(store.type(), store.partition()));
                }
            }
        }
    }

    private void restore(StoredTable table, @Nullable PartitionTimers former) {
        table.timers().forEachRemaining(timer -> restore(timer, former));
        if (former != null) {
            former.continueAfter(table);
        }
    }

    /** Formats 1 and 2 have the time left, the period, negative at a fixed rate, and the message. The uptime is 0. */
    private void readSection(ByteBuffer section) {
        while (section.hasRemaining()) {
            long left = section.getLong();
            long period = section.getLong();
            byte[] letter = new byte[section.getInt()];
            section.get(letter);
            Block block = EncodedMessage.open(letter);
            Repeat repeat = period == 0 ? Repeat.ONCE : period < 0 ? Repeat.CATCHING_UP : Repeat.SKIPPING;
            TimerSpec spec = new TimerSpec(null, repeat, Math.abs(period), Envelope.recipient(block, 0),
                    Envelope.tag(block, 0), Arrays.copyOfRange(letter, Envelope.size(Envelope.MESSAGE), letter.length));
            restore(new StoredTimer(spec, 0, Math.max(0, left), Math.max(0, -left), 0, false), null);
        }
    }

    private void restore(StoredTimer timer, @Nullable PartitionTimers former) {
        TimerSpec spec = timer.spec();
        String removed = gone.get(Id.type(spec.to()));
        if (removed != null && !timer.ending()) {
            messages.losses().withType(removed, "timers");
        }
        // A timer that is no longer listed cannot be cancelled, so it must not prevent an upgrade.
        if (removed != null || (timer.ending() && !messages.storedClass(spec.tag()).isUnchanged())) {
            return;
        }
        StoredMessages.Letter letter = messages.readAddressed(EncodedMessage.open(spec.letter()), 0,
                place(timer, former));
        if (letter != null) {
            timers.restore(timer.with(letter.message()), former);
        }
    }

    /** Generates a name only for a class that has changed, as there may be millions of timers. */
    private String place(StoredTimer timer, @Nullable PartitionTimers former) {
        String name = timer.spec().name();
        if (name == null && former != null && !messages.storedClass(timer.spec().tag()).isUnchanged()) {
            name = former.name(timer.number());
        }
        return name == null ? "a timer" : "the timer \"" + name + "\"";
    }
}
