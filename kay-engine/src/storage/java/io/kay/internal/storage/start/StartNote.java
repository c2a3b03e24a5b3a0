package io.kay.internal.storage.start;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Text;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;

/**
 * The file that exists from a start until the stored messages are handled, so that the next start sees an early death.
 * If it has slots, partitions write their running calls there through a mapping. That takes no system call, and outlasts
 * the process however it ends. Nothing is flushed: a crash of the machine only loses a hint.
 *
 * <pre>
 * int magic, int version, int starts in a row, int slots     little-endian, padded to 64 bytes
 * long handler + 1, long instance                            for each slot, padded to 64 bytes; 0 between calls
 * a line for each slot                                       the names of its handlers, separated by commas
 * </pre>
 */
public final class StartNote {

    private static final int MAGIC = 0x7379616b; // "kays"
    private static final int VERSION = 1;
    private static final int STARTS_AT = 8;
    /** A cache line, as each slot has another writer. */
    private static final int SLOT = 64;
    private static final VarHandle WORD = JAVA_LONG.withOrder(ByteOrder.LITTLE_ENDIAN).varHandle();

    private final SnapshotDirectory directory;
    private final Path file;
    private @Nullable MemorySegment mapped;

    /**
     * What the last process has left.
     *
     * @param deaths how many starts in a row have died early
     * @param recorded whether the last of them recorded its calls
     * @param running the calls in which it died, as entries of {@code kay.failures.park}
     */
    public record Found(int deaths, boolean recorded, List<String> running) {

        public static final Found NOTHING = new Found(0, false, List.of());
    }

    public StartNote(SnapshotDirectory directory) {
        this.directory = directory;
        this.file = directory.path().resolve("starting");
    }

    /** A file that is torn or has another format counts as none. */
    public Found read() throws IOException {
        if (!Files.isRegularFile(file)) {
            return Found.NOTHING;
        }
        ByteBuffer bytes = ByteBuffer.wrap(directory.disk().readAll(file)).order(ByteOrder.LITTLE_ENDIAN);
        if (bytes.limit() < SLOT || bytes.getInt() != MAGIC || bytes.getInt() != VERSION) {
            return Found.NOTHING;
        }
        int deaths = bytes.getInt();
        int slots = bytes.getInt();
        if (deaths <= 0 || slots < 0 || slots >= bytes.limit() / SLOT) {
            return Found.NOTHING;
        }
        List<String> lines = StandardCharsets.UTF_8.decode(bytes.duplicate().position(SLOT + slots * SLOT))
                .toString()
                .lines()
                .toList();
        List<String> running = new ArrayList<>();
        for (int slot = 0; slot < Math.min(slots, lines.size()); slot++) {
            String[] names = lines.get(slot).split(",", -1);
            long handler = bytes.getLong(SLOT + slot * SLOT) - 1;
            String entry = handler < 0 || handler >= names.length ? null
                    : WatchedCalls.entry(names[(int) handler], bytes.getLong(SLOT + slot * SLOT + Long.BYTES));
            if (entry != null) {
                running.add(Text.line(entry, Text.MAX_LENGTH));
            }
        }
        return new Found(deaths, slots > 0, running);
    }

    /**
     * Replaces it. Before the workers start.
     *
     * @param starts how many starts in a row will have died early, if this one does
     * @param recording the partitions that are to record their calls in it
     */
    public void write(int starts, List<WatchedCalls> recording) throws IOException {
        byte[] names = recording.stream()
                .map(calls -> String.join(",", calls.names()) + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
        int namesAt = SLOT + recording.size() * SLOT;
        ByteBuffer bytes = ByteBuffer.allocate(namesAt + names.length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(MAGIC).putInt(VERSION).putInt(starts).putInt(recording.size()).put(namesAt, names);
        Disk disk = directory.disk();
        disk.deleteIfExists(file);
        try (FileChannel channel = disk.create(file)) {
            disk.write(channel, bytes.clear()); // the slots too, so that a full disk fails here and not in a turn
            if (!recording.isEmpty()) {
                MemorySegment all = disk.map(channel, FileChannel.MapMode.READ_WRITE, namesAt, Arena.ofAuto());
                mapped = all;
                for (int slot = 0; slot < recording.size(); slot++) {
                    recording.get(slot).recordIn(all.asSlice(SLOT + (long) slot * SLOT, SLOT));
                }
            }
        }
    }

    /** Volatile, so that no write of the handler or its death comes first. Only the next process reads it. */
    static void enter(MemorySegment slot, int handler, long instance) {
        WORD.set(slot, (long) Long.BYTES, instance);
        WORD.setVolatile(slot, 0L, handler + 1L);
    }

    static void leave(MemorySegment slot) {
        WORD.setRelease(slot, 0L, 0L);
    }

    public void remove() throws IOException {
        if (mapped != null) { // Windows does not delete a file that is mapped
            WORD.set(mapped, (long) STARTS_AT, 0L);
            mapped = null;
        }
        directory.disk().deleteIfExists(file);
    }
}
