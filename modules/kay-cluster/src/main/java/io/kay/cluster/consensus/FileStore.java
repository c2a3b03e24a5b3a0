package io.kay.cluster.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import org.jspecify.annotations.Nullable;

import io.kay.cluster.ClusterException;
import io.kay.cluster.Consensus;
import io.kay.internal.storage.file.Checksum;
import io.kay.internal.storage.file.FileFormat;

/**
 * All that a machine must remember of consensus, in one file that each flush replaces. The log is short, as snapshots
 * are frequent. After a failed write, all flushes fail until {@link #write} succeeds. One thread at a time.
 *
 * <pre>
 * | "kayR" | version: 4 | machine | token | group | configuration | term | vote | snapshot | entries | CRC32C: 4 |
 * </pre>
 */
final class FileStore implements RaftStore {

    static final int VERSION = 1;

    private static final int MAGIC = 0x6b617952;
    private static final int HEAD = 2 * Integer.BYTES;
    private static final FileFormat FORMAT = new FileFormat("Raft log", VERSION);

    private final RaftFile file;
    private final String machine;
    private final NavigableMap<Long, LogEntry> log = new TreeMap<>();
    private long token;
    private Group group = Group.NONE;
    private Configuration configuration = Configuration.UNKNOWN;
    private int term;
    private Optional<RaftEndpoint> vote = Optional.empty();
    private Optional<SnapshotChunk> snapshot = Optional.empty();
    private boolean dirty;
    private @Nullable IOException failure;

    private FileStore(RaftFile file, String machine) {
        this.file = file;
        this.machine = machine;
    }

    /** Reads the file if there is one, and writes nothing. Throws a {@link ClusterException} if it is of no use. */
    static FileStore load(RaftFile file, String machine, Consensus.Replica replica) {
        FileStore store = new FileStore(file, machine);
        store.read(replica);
        return store;
    }

    private void read(Consensus.Replica replica) {
        try {
            file.read().map(this::verified).ifPresent(this::decode);
        } catch (IOException e) {
            throw new ClusterException(path() + " cannot be read: " + e + ". Check kay.cluster.directory", e);
        } catch (IllegalArgumentException e) {
            throw new ClusterException(path() + " is damaged: " + e.getMessage() + ". If a majority of the voters is"
                    + " intact without " + machine + ", move this file away and start again. If not, "
                    + Obstacles.REBUILD, e);
        }
        replicaBytes().filter(bytes -> bytes.length > 0).forEach(bytes -> replica.requireKnownFormat(path(), bytes));
    }

    private Path path() {
        return file.path().toAbsolutePath();
    }

    private Decoder verified(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        if (bytes.length < HEAD || buffer.getInt() != MAGIC) {
            throw new IllegalArgumentException("it does not begin like a Raft log");
        }
        int version = buffer.getInt();
        if (FORMAT.isNewer(version, known -> isIntactAs(known, bytes))) {
            throw new ClusterException(FORMAT.refusal(path(), version));
        }
        if (!FORMAT.reads(version) || !isIntactAs(version, bytes)) {
            throw new IllegalArgumentException("its checksum is wrong");
        }
        return new Decoder(buffer.limit(bytes.length - Integer.BYTES));
    }

    private static boolean isIntactAs(int version, byte[] bytes) {
        ByteBuffer copy = ByteBuffer.wrap(bytes.clone()).putInt(Integer.BYTES, version);
        int end = bytes.length - Integer.BYTES;
        return copy.getInt(end) == Checksum.of(copy.limit(end));
    }

    private void decode(Decoder in) {
        String owner = in.text();
        if (!owner.equals(machine)) {
            throw new ClusterException(path() + " is the Raft log of " + owner + ", not of " + machine
                    + ". Give this machine its own kay.cluster.directory, or an empty one");
        }
        token = in.int64();
        group = in.group();
        configuration = in.configuration();
        term = in.int32();
        vote = in.optional(in::member);
        snapshot = in.optional(in::chunk);
        in.list(in::entry).forEach(entry -> log.put(entry.getIndex(), entry));
        in.requireEnd();
    }

    byte[] encode() {
        Encoder out = new Encoder().int32(MAGIC).int32(VERSION).text(machine).int64(token);
        out.group(group).configuration(configuration).int32(term).optional(vote, out::member);
        out.optional(snapshot, out::chunk).list(log.values(), out::entry);
        return out.int32(Checksum.of(ByteBuffer.wrap(out.toBytes()))).toBytes();
    }

    private Stream<byte[]> replicaBytes() {
        Stream.Builder<byte[]> all = Stream.<byte[]>builder().add(group.origin());
        snapshot.ifPresent(chunk -> all.add(((ConsensusMessage.Snapshot) chunk.getOperation()).state()));
        for (LogEntry entry : log.values()) {
            if (entry.getOperation() instanceof Proposal proposal) {
                all.add(proposal.entry());
            }
        }
        return all.build();
    }

    /** Stores a token if there is none. Others found a group with it, so it must survive a crash. */
    void identify(Random random) {
        if (token == 0) {
            token = random.nextLong() | 1;
            dirty = true;
        }
        flush();
    }

    long token() {
        return token;
    }

    Group group() {
        return group;
    }

    /** The newest committed configuration that this machine has heard of, which may be ahead of its log. */
    Configuration configuration() {
        return configuration;
    }

    /** Whose term, vote and log these are; empty if this machine is outside Raft. */
    Optional<Member> self() {
        return configuration.find(machine, token);
    }

    void enter(Group entered, Configuration current) {
        group = entered;
        learn(current);
        flush();
    }

    /** Notes a newer committed configuration. A member that it removes never returns, so its log goes. */
    void learn(Configuration newer) {
        Optional<Member> before = self();
        configuration = newer;
        if (!self().equals(before)) {
            term = 0;
            vote = Optional.empty();
            snapshot = Optional.empty();
            log.clear();
        }
        dirty = true;
    }

    /** Writes a whole new file, so nothing depends on what a failed write left. Returns whether it is durable. */
    boolean write() {
        try {
            file.replace(encode());
            dirty = false;
            failure = null;
        } catch (IOException e) {
            failure = e;
        }
        return failure == null;
    }

    /** Why nothing can be written, with the way out. */
    Optional<String> failure() {
        return Optional.ofNullable(failure)
                .map(cause -> machine + " cannot write its Raft log " + path() + ": " + cause + ". Make sure that"
                        + " kay.cluster.directory is writable and has free space");
    }

    RestoredRaftState restored(Member self) {
        RaftModelFactory models = Decoder.MODELS;
        Configuration base =
                snapshot.map(chunk -> Configuration.of(chunk.getGroupMembersView())).orElse(group.founders());
        return new RestoredRaftState(
                models.createRaftEndpointPersistentStateBuilder()
                        .setLocalEndpoint(self)
                        .setVoting(base.voters().contains(self))
                        .build(),
                group.founders().view(),
                models.createRaftTermPersistentStateBuilder().setTerm(term).setVotedFor(vote.orElse(null)).build(),
                snapshot.map(FileStore::entryOf).orElse(null), List.copyOf(log.values()));
    }

    private static SnapshotEntry entryOf(SnapshotChunk chunk) {
        return Decoder.MODELS.createSnapshotEntryBuilder()
                .setIndex(chunk.getIndex())
                .setTerm(chunk.getTerm())
                .setGroupMembersView(chunk.getGroupMembersView())
                .setSnapshotChunks(List.of(chunk))
                .build();
    }

    /** Whether it votes follows from snapshot and log. A flag of its own could contradict them after a crash. */
    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState self) {}

    /** They were stored with the group. */
    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView founders) {}

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState state) {
        term = state.getTerm();
        vote = Optional.ofNullable(state.getVotedFor());
        dirty = true;
        flush();
    }

    @Override
    public void persistLogEntries(List<LogEntry> entries) {
        entries.forEach(entry -> log.put(entry.getIndex(), entry));
        dirty = true;
    }

    /** MicroRaft flushes before it drops entries that contradict a snapshot; a crash must not leave both. */
    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) {
        LogEntry last = log.get(chunk.getIndex());
        boolean continues = last != null && last.getTerm() == chunk.getTerm();
        (continues ? log.headMap(chunk.getIndex(), true) : log).clear();
        snapshot = Optional.of(chunk);
        dirty = true;
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        log.tailMap(index, true).clear();
        dirty = true;
    }

    /** They went when the snapshot came. */
    @Override
    public void truncateLogEntriesUntil(long index) {}

    /** Only incomplete snapshots are deleted, and one of a single chunk never is that. */
    @Override
    public void deleteSnapshotChunks(long index, int count) {}

    @Override
    public void flush() {
        if (dirty && failure == null) {
            write();
        }
        if (failure != null) {
            throw new ClusterException(failure().orElseThrow(), failure);
        }
    }
}
