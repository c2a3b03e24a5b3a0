package io.kay.cluster.former;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UTFDataFormatException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

import io.kay.cluster.ClusterCodec;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.Consensus;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FileProblems;

/**
 * What a machine stored with jgroups-raft 1.1.4, in the folder {@code <machine>.log}. Those files are only read. They
 * have no checksums, and all numbers are big-endian:
 *
 * <pre>
 * metadata.raft        commit index (8), term (8), vote
 * state_snapshot.raft  number of voters (4), their names (UTF), length (4), table
 * entries.raft         entries, then zeros
 *     an entry         1 (1), total length (4), term (8), index (8), internal (1), length (4), data
 *     its data         proposer (8), number of the proposal (8), entry of the table
 * </pre>
 *
 * A compacted log begins with the last entry that its snapshot contains. If the snapshot came from the leader, the
 * library leaves a header of zeros in the place of that entry.
 *
 * @param lastTerm the term of the last entry
 * @param lastIndex the index of the last entry
 * @param table after all entries, also those beyond the commit index: others may know them to be committed
 * @param damage why the log may lack committed entries; empty if it is intact. Otherwise the other parts are empty
 */
public record OldRaftLog(long lastTerm, long lastIndex, ClusterTable table, String damage) {

    private static final String METADATA = "metadata.raft";
    private static final String SNAPSHOT = "state_snapshot.raft";
    private static final String ENTRIES = "entries.raft";
    private static final int MAGIC = 1;
    private static final int HEADER_BYTES = 26;
    private static final int PROPOSAL_BYTES = 16;

    /** @param data empty if the entry does not concern the table */
    private record Entry(long term, long index, ByteBuffer data) {}

    /**
     * Reads the log of a machine.
     *
     * @return empty if there is none, if it never had an entry, or if it is {@link #retire retired}
     * @throws ClusterException if a file cannot be read, or has a table or an entry of a newer version
     */
    public static Optional<OldRaftLog> read(Path directory, String machine) {
        Path folder = folder(directory, machine);
        if (Files.exists(marker(folder))) {
            return Optional.empty();
        }
        try {
            return read(folder);
        } catch (EOFException | UTFDataFormatException e) {
            return damaged(folder, SNAPSHOT + " is incomplete");
        } catch (IllegalArgumentException e) {
            return damaged(folder, "its table or a committed entry cannot be decoded");
        } catch (IOException e) {
            throw new ClusterException("The Raft log in " + folder + " cannot be read: " + FileProblems.of(e)
                    + ". Check kay.cluster.directory and its permissions", e);
        }
    }

    /**
     * Notes beside the log of a machine, if there is one, that the cluster has gone on without it. Otherwise its table
     * would come back if the files that replace it are lost.
     */
    public static void retire(Path directory, String machine) throws IOException {
        Path folder = folder(directory, machine);
        if (Files.isDirectory(folder) && !Files.exists(marker(folder))) {
            Disk.REAL.openOrCreate(marker(folder)).close();
            Disk.REAL.syncDirectory(directory);
        }
    }

    public boolean intact() {
        return damage.isEmpty();
    }

    /** The table as {@link Consensus.Replica#restore} takes it. */
    public byte[] snapshot() {
        return ClusterCodec.write(table);
    }

    private static Path folder(Path directory, String machine) {
        return directory.toAbsolutePath().resolve(machine + ".log");
    }

    private static Path marker(Path folder) {
        return folder.resolveSibling(folder.getFileName() + ".migrated");
    }

    private static Optional<OldRaftLog> damaged(Path folder, String problem) {
        return Optional.of(new OldRaftLog(0, 0, ClusterTable.EMPTY, folder + " is damaged: " + problem));
    }

    private static Optional<OldRaftLog> read(Path folder) throws IOException {
        byte[] metadata = contents(folder.resolve(METADATA));
        long committed = metadata.length < Long.BYTES ? 0 : ByteBuffer.wrap(metadata).getLong();
        ByteBuffer log = ByteBuffer.wrap(contents(folder.resolve(ENTRIES)));
        boolean caughtUp = log.limit() >= HEADER_BYTES
                && log.slice(0, HEADER_BYTES).equals(ByteBuffer.allocate(HEADER_BYTES));
        List<Entry> entries = entries(log.position(caughtUp ? HEADER_BYTES : 0));
        if (entries.isEmpty()) {
            return committed == 0 && !Files.exists(folder.resolve(SNAPSHOT)) ? Optional.empty()
                    : damaged(folder, ENTRIES + " has no entry");
        }
        if (metadata.length < Long.BYTES) {
            return damaged(folder, METADATA + " is incomplete");
        }
        if (entries.getLast().index() < committed) {
            return damaged(folder, "it ends with entry " + entries.getLast().index() + " of " + committed);
        }
        Entry first = entries.getFirst();
        if (first.index() == 1) { // needs no snapshot, and a crash may have left one that overlaps it
            return replay(folder, new OldRaftLog(0, 0, ClusterTable.EMPTY, ""), entries, committed);
        }
        ClusterTable table = table(folder.resolve(SNAPSHOT));
        return caughtUp ? replay(folder, new OldRaftLog(0, first.index() - 1, table, ""), entries, committed)
                : replay(folder, new OldRaftLog(first.term(), first.index(), table, ""),
                        entries.subList(1, entries.size()), committed);
    }

    private static byte[] contents(Path file) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            return new byte[0];
        }
    }

    /** All entries before the first one that is incomplete or out of sequence. */
    private static List<Entry> entries(ByteBuffer log) {
        List<Entry> entries = new ArrayList<>();
        while (log.remaining() >= HEADER_BYTES && log.get() == MAGIC) {
            int total = log.getInt();
            long term = log.getLong();
            long index = log.getLong();
            boolean internal = log.get() != 0;
            int length = log.getInt();
            boolean follows = entries.isEmpty() ? index > 0 : index == entries.getLast().index() + 1;
            if (!follows || term <= 0 || length < 0 || length > log.remaining() || total != HEADER_BYTES + length) {
                break;
            }
            entries.add(new Entry(term, index, log.slice(log.position(), internal ? 0 : length)));
            log.position(log.position() + length);
        }
        return entries;
    }

    private static ClusterTable table(Path file) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(contents(file)));
        for (int voters = in.readInt(); voters > 0; voters--) {
            String _ = in.readUTF();
        }
        byte[] table = in.readNBytes(in.readInt());
        ClusterCodec.requireKnownFormat(file, table);
        return ClusterCodec.table(table);
    }

    private static Optional<OldRaftLog> replay(Path folder, OldRaftLog start, List<Entry> entries, long committed) {
        OldRaftLog log = start;
        for (Entry entry : entries) {
            try {
                log = log.after(entry, folder.resolve(ENTRIES));
            } catch (IllegalArgumentException e) {
                // The file grows by zeros before it is written, so a torn last entry can have its full length.
                if (entry.index() <= committed || entry.index() < entries.getLast().index()) {
                    throw e;
                }
            }
        }
        if (log.lastTerm() == 0) {
            return log.lastIndex() == 0 ? Optional.empty() : damaged(folder, ENTRIES + " has no entry");
        }
        return Optional.of(log);
    }

    private OldRaftLog after(Entry entry, Path file) {
        byte[] proposal = new byte[entry.data().remaining()];
        if (proposal.length == 0) {
            return new OldRaftLog(entry.term(), entry.index(), table, "");
        }
        entry.data().get(0, proposal);
        byte[] bytes = Arrays.copyOfRange(proposal, PROPOSAL_BYTES, proposal.length);
        ClusterCodec.requireKnownFormat(file, bytes);
        return new OldRaftLog(entry.term(), entry.index(), table.apply(ClusterCodec.entry(bytes)).table(), "");
    }
}
