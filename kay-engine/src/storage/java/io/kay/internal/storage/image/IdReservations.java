package io.kay.internal.storage.image;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.GivenIds;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.file.IdFile.Contents;
import io.kay.internal.storage.file.IdFile.Noted;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.SnapshotWriter;

/**
 * Ensures that an id already given out is never given to another instance, even if the process that gave it out left no
 * snapshot containing it. Uses the newest snapshot and the limits noted on disk since.
 */
public final class IdReservations implements AtCut {

    private static final String SECTION = "given";
    /** Assumed if the ids given out since are unknown: more than a process gives out without a snapshot. */
    private static final int GUESSED_SLOTS = 1 << 20;
    private static final int GUESSED_VERSIONS = 16;
    private static final int TYPE_BYTES = 6 * Integer.BYTES;

    private final Registry registry;
    private final IdFile file;

    /**
     * The content of a snapshot's section.
     *
     * @param starts number of the process that wrote the snapshot
     * @param types by number
     */
    private record Saved(long starts, Map<Integer, GivenIds> types) {

        static final Saved NOTHING = new Saved(1, Map.of());
    }

    /** Excludes all ids that earlier processes may have given out. Call after everything was restored. */
    public IdReservations(Registry registry, IdFile file, @Nullable SnapshotReader newest, boolean journal) {
        this.registry = registry;
        this.file = file;
        Saved saved = newest == null ? Saved.NOTHING : read(newest);
        Contents noted = file.before().orElse(new Contents(saved.starts, Map.of(), newest == null && !journal));
        int starts = (int) Math.max(0, noted.starts() - saved.starts);
        file.follow(saved.starts);
        for (RegisteredType<?> type : registry.types()) {
            GivenIds given = saved.types.getOrDefault(type.number(), GivenIds.NONE);
            Noted since = noted.types().getOrDefault(type.number(), Noted.NOTHING);
            if (!noted.whole()) {
                since = new Noted(Math.max(since.slots(), type.reservations().fresh()) + GUESSED_SLOTS,
                        Math.max(since.versions(), given.versions()) + GUESSED_VERSIONS);
            }
            type.reservations().goOn(given, since.slots(), since.versions(), starts, file);
        }
    }

    /**
     * Random-looking bits that differ for each start from a directory, so that a stored answer handle fits no ask of a
     * later one. The count of starts alone would repeat after a backup is restored, the time alone in a simulation.
     */
    public static long ofStart(IdFile ids, @Nullable SnapshotReader newest, Instant now) {
        long starts = Math.max(ids.starts(), newest == null ? 0 : read(newest).starts + 1);
        return KeyFormat.mixed(KeyFormat.mixed(starts) + now.toEpochMilli());
    }

    private static Saved read(SnapshotReader snapshot) {
        byte[] section = snapshot.section(SECTION).orElse(new byte[0]);
        if (section.length == 0) { // written by a version without this section
            return Saved.NOTHING;
        }
        ByteBuffer in = ByteBuffer.wrap(section);
        long starts = in.getLong();
        Map<Integer, GivenIds> types = new TreeMap<>();
        while (in.hasRemaining()) {
            types.put(in.getInt(),
                    new GivenIds(in.getInt(), in.getInt(), in.getInt(), in.getInt(), in.getInt()));
        }
        return new Saved(starts, types);
    }

    /** Records in a snapshot which ids may have been given out before it. */
    void write(SnapshotWriter writer) {
        ByteBuffer section = ByteBuffer.allocate(Long.BYTES + registry.types().size() * TYPE_BYTES);
        section.putLong(file.starts());
        for (RegisteredType<?> type : registry.types()) {
            GivenIds given = type.reservations().given();
            section.putInt(type.number())
                    .putInt(given.versions())
                    .putInt(given.renewedBelow())
                    .putInt(given.renewedVersion())
                    .putInt(given.penalty())
                    .putInt(given.penaltyBelow());
        }
        writer.section(SECTION, section.array(), section.capacity());
    }

    /** Excludes the slots of instances that the journal spawns again. */
    public void exclude(Map<RegisteredType<?>, BitSet> born) {
        born.forEach((type, slots) -> type.reservations().exclude(slots));
    }

    @Override
    public void cut(long snapshot) {
        for (RegisteredType<?> type : registry.types()) { // a loop has nothing to link while all workers wait
            type.reservations().cut();
        }
    }

    @Override
    public void complete(long snapshot) {
        registry.types().forEach(type -> type.reservations().noteCut());
        if (file.save()) {
            registry.types().forEach(type -> type.reservations().settle());
        }
    }
}
