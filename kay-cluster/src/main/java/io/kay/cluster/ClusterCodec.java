package io.kay.cluster;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

import io.kay.cluster.ClusterEntry.Abort;
import io.kay.cluster.ClusterEntry.BeginSnapshot;
import io.kay.cluster.ClusterEntry.Join;
import io.kay.cluster.ClusterEntry.Leave;
import io.kay.cluster.ClusterEntry.Lost;
import io.kay.cluster.ClusterEntry.Move;
import io.kay.cluster.ClusterEntry.Moved;
import io.kay.cluster.ClusterEntry.Remove;
import io.kay.cluster.ClusterEntry.Restore;
import io.kay.cluster.ClusterEntry.Restored;
import io.kay.cluster.ClusterEntry.RollBack;
import io.kay.cluster.ClusterEntry.RollBackDomain;
import io.kay.cluster.ClusterEntry.SnapshotFailed;
import io.kay.cluster.ClusterEntry.SnapshotStep;
import io.kay.cluster.ClusterEntry.Up;
import io.kay.file.FileFormat;

/** Internal: the binary form of entries and tables, as it is sent to other machines and kept on disk. */
@SuppressWarnings("doclint:missing")
public final class ClusterCodec {

    /** Raised with each change of the form. */
    static final int VERSION = 3;
    /** The first version that was released. All from it up to {@link #VERSION} are read. */
    private static final int OLDEST = 2;
    private static final FileFormat FORMAT = new FileFormat("cluster table", VERSION);

    private ClusterCodec() {}

    interface Part<T> {
        void write(T value, DataOutputStream out) throws IOException;
    }

    interface Source<T> {
        T read(DataInputStream in) throws IOException;
    }

    static byte[] write(ClusterEntry entry) {
        return written(entry, ClusterCodec::writeEntry);
    }

    public static byte[] write(ClusterTable table) {
        return written(table, ClusterCodec::writeTable);
    }

    /** Throws {@link IllegalArgumentException} if the bytes are no entry, or one of a newer version. */
    public static ClusterEntry entry(byte[] bytes) {
        return read(bytes, ClusterCodec::readEntry);
    }

    /** Throws {@link IllegalArgumentException} if the bytes are no table, or one of a newer version. */
    public static ClusterTable table(byte[] bytes) {
        return read(bytes, in -> bytes[0] == OLDEST ? readTable(in) : readTable(in).with(FactsCodec.readFacts(in)));
    }

    /** Throws {@link ClusterException} if a table or an entry that is stored in this file has a newer version. */
    public static void requireKnownFormat(Path file, byte[] bytes) {
        int version = bytes.length == 0 ? 0 : Byte.toUnsignedInt(bytes[0]);
        if (FORMAT.isNewer(version)) {
            throw new ClusterException(FORMAT.refusal(file, version));
        }
    }

    private static <T> byte[] written(T value, Part<T> part) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            part.write(value, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static <T> T read(byte[] bytes, Source<T> source) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            int version = in.readUnsignedByte();
            if (version < OLDEST || version > VERSION) {
                throw new IllegalArgumentException("The cluster uses version " + version + " of its entries, but this"
                        + " machine knows version " + VERSION + ". Start all machines with the same version of kay");
            }
            T value = source.read(in);
            if (in.available() > 0) {
                throw new IllegalArgumentException(in.available() + " bytes too many");
            }
            return value;
        } catch (IOException e) {
            throw new IllegalArgumentException("Bytes are missing", e);
        }
    }

    private static void writeEntry(ClusterEntry entry, DataOutputStream out) throws IOException {
        switch (entry) {
            case HostEntry host -> FactsCodec.write(host, out);
            case OperatorEntry operator -> FactsCodec.write(operator, out);
            case Join join -> writeJoin(join, out);
            case Up up -> ofMachine(1, up.machine(), up.incarnation(), out);
            case Leave leave -> ofMachine(2, leave.machine(), leave.incarnation(), out);
            case Remove remove -> {
                ofMachine(3, remove.machine(), remove.incarnation(), out);
                out.writeBoolean(remove.saved());
            }
            case Move move -> {
                ofDomain(4, move.domain(), move.epoch(), move.to(), out);
                out.writeBoolean(move.settles());
            }
            case Moved moved -> ofDomain(5, moved.domain(), moved.epoch(), moved.by(), out);
            case Abort abort -> ofDomain(6, abort.domain(), abort.epoch(), "", out);
            case Restore restore -> ofDomain(7, restore.domain(), restore.epoch(), restore.to(), out);
            case Restored restored -> ofDomain(8, restored.domain(), restored.epoch(), restored.by(), out);
            case Lost lost -> ofDomain(9, lost.domain(), lost.epoch(), "", out);
            case BeginSnapshot begin -> ofSnapshot(10, begin.number(), out).writeLong(begin.time().toEpochMilli());
            case SnapshotStep step -> writePart(step.domain(), step.part(), ofSnapshot(11, step.number(), out));
            case SnapshotFailed failed -> ofSnapshot(12, failed.number(), out).writeUTF(failed.reason());
            case RollBack all -> ofMachine(13, all.machine(), all.incarnation(), out);
            case RollBackDomain one -> {
                ofMachine(14, one.machine(), one.incarnation(), out);
                out.writeInt(one.domain());
                out.writeBoolean(one.done());
            }
        }
    }

    private static ClusterEntry readEntry(DataInputStream in) throws IOException {
        int kind = in.readUnsignedByte();
        return switch (kind) {
            case 0 -> readJoin(in);
            case 1 -> new Up(in.readUTF(), in.readLong());
            case 2 -> new Leave(in.readUTF(), in.readLong());
            case 3 -> new Remove(in.readUTF(), in.readLong(), in.readBoolean());
            case 4 -> new Move(in.readInt(), in.readInt(), in.readUTF(), in.readBoolean());
            case 5, 6, 7, 8, 9 -> readOfDomain(kind, in.readInt(), in.readInt(), in.readUTF());
            case 10 -> new BeginSnapshot(in.readLong(), Instant.ofEpochMilli(in.readLong()));
            case 11 -> new SnapshotStep(in.readLong(), in.readInt(), readPart(in));
            case 12 -> new SnapshotFailed(in.readLong(), in.readUTF());
            case 13 -> new RollBack(in.readUTF(), in.readLong());
            case 14 -> new RollBackDomain(in.readUTF(), in.readLong(), in.readInt(), in.readBoolean());
            default -> FactsCodec.readEntry(kind, in);
        };
    }

    private static ClusterEntry readOfDomain(int kind, int domain, int epoch, String machine) {
        return switch (kind) {
            case 5 -> new Moved(domain, epoch, machine);
            case 6 -> new Abort(domain, epoch);
            case 7 -> new Restore(domain, epoch, machine);
            case 8 -> new Restored(domain, epoch, machine);
            default -> new Lost(domain, epoch);
        };
    }

    private static void ofMachine(int kind, String name, long incarnation, DataOutputStream out) throws IOException {
        out.writeByte(kind);
        out.writeUTF(name);
        out.writeLong(incarnation);
    }

    static void ofDomain(int kind, int domain, int epoch, String machine, DataOutputStream out)
            throws IOException {
        out.writeByte(kind);
        out.writeInt(domain);
        out.writeInt(epoch);
        out.writeUTF(machine);
    }

    private static DataOutputStream ofSnapshot(int kind, long number, DataOutputStream out) throws IOException {
        out.writeByte(kind);
        out.writeLong(number);
        return out;
    }

    private static void writeJoin(Join join, DataOutputStream out) throws IOException {
        ofMachine(0, join.machine(), join.incarnation(), out);
        out.writeUTF(join.host());
        out.writeInt(join.port());
        writeAll(join.voters(), out, (voter, to) -> to.writeUTF(voter));
        writeNumbers(join.numbers(), out);
        out.writeInt(join.domain());
        out.writeInt(join.domainIncarnation());
    }

    private static Join readJoin(DataInputStream in) throws IOException {
        return new Join(in.readUTF(), in.readLong(), in.readUTF(), in.readInt(), readAll(in, from -> from.readUTF()),
                readNumbers(in), in.readInt(), in.readInt());
    }

    private static void writeTable(ClusterTable table, DataOutputStream out) throws IOException {
        out.writeLong(table.version());
        writeAll(table.voters(), out, (voter, to) -> to.writeUTF(voter));
        writeAll(table.machines().values(), out, ClusterCodec::writeMachine);
        writeAll(table.domains().values(), out, ClusterCodec::writeDomain);
        writeNumbers(table.numbers(), out);
        writeSnapshots(table.snapshots(), out);
        FactsCodec.write(table.facts(), out);
    }

    private static ClusterTable readTable(DataInputStream in) throws IOException {
        long version = in.readLong();
        List<String> voters = readAll(in, from -> from.readUTF());
        SortedMap<String, ClusterMachine> machines = new TreeMap<>();
        readAll(in, ClusterCodec::readMachine).forEach(machine -> machines.put(machine.name(), machine));
        SortedMap<Integer, ClusterDomain> domains = new TreeMap<>();
        readAll(in, ClusterCodec::readDomain).forEach(domain -> domains.put(domain.number(), domain));
        return new ClusterTable(version, voters, machines, domains, readNumbers(in), readSnapshots(in));
    }

    private static void writeMachine(ClusterMachine machine, DataOutputStream out) throws IOException {
        out.writeUTF(machine.name());
        out.writeLong(machine.incarnation());
        out.writeUTF(machine.host());
        out.writeInt(machine.port());
        out.writeBoolean(machine.voter());
        out.writeBoolean(machine.keepsState());
        out.writeUTF(machine.state().name());
        writeAll(new TreeSet<>(machine.unfit()), out, (domain, to) -> to.writeInt(domain));
    }

    private static ClusterMachine readMachine(DataInputStream in) throws IOException {
        return new ClusterMachine(in.readUTF(), in.readLong(), in.readUTF(), in.readInt(), in.readBoolean(),
                in.readBoolean(), ClusterMachine.State.valueOf(in.readUTF()),
                new HashSet<>(readAll(in, from -> from.readInt())));
    }

    private static void writeDomain(ClusterDomain domain, DataOutputStream out) throws IOException {
        out.writeInt(domain.number());
        out.writeUTF(domain.home());
        out.writeUTF(domain.owner());
        out.writeUTF(domain.target());
        out.writeInt(domain.epoch());
        out.writeInt(domain.incarnation());
        out.writeUTF(domain.state().name());
        out.writeInt(domain.sharesKeysSince());
    }

    private static ClusterDomain readDomain(DataInputStream in) throws IOException {
        return new ClusterDomain(in.readInt(), in.readUTF(), in.readUTF(), in.readUTF(), in.readInt(), in.readInt(),
                ClusterDomain.State.valueOf(in.readUTF()), in.readInt());
    }

    private static void writeSnapshots(ClusterSnapshots snapshots, DataOutputStream out) throws IOException {
        for (ClusterSnapshot snapshot : List.of(snapshots.complete(), snapshots.attempt())) {
            out.writeLong(snapshot.number());
            out.writeLong(snapshot.time().toEpochMilli());
            writeAll(snapshot.parts().entrySet(), out, (part, to) -> writePart(part.getKey(), part.getValue(), to));
        }
        out.writeUTF(snapshots.failure());
        writeAll(snapshots.rollingBack(), out, (domain, to) -> to.writeInt(domain));
    }

    private static ClusterSnapshots readSnapshots(DataInputStream in) throws IOException {
        return new ClusterSnapshots(readSnapshot(in), readSnapshot(in), in.readUTF(),
                new HashSet<>(readAll(in, from -> from.readInt())));
    }

    private static ClusterSnapshot readSnapshot(DataInputStream in) throws IOException {
        return new ClusterSnapshot(in.readLong(), Instant.ofEpochMilli(in.readLong()),
                readMap(in, from -> Map.entry(from.readInt(), readPart(from))));
    }

    private static void writePart(int domain, ClusterSnapshot.Part part, DataOutputStream out) throws IOException {
        out.writeInt(domain);
        out.writeUTF(part.step().name());
        out.writeLong(part.snapshot());
    }

    private static ClusterSnapshot.Part readPart(DataInputStream in) throws IOException {
        return new ClusterSnapshot.Part(ClusterSnapshot.Step.valueOf(in.readUTF()), in.readLong());
    }

    static void writeNumbers(AgreedNumbers numbers, DataOutputStream out) throws IOException {
        for (Map<String, Integer> byName : List.of(numbers.types(), numbers.traits())) {
            writeAll(byName.entrySet(), out, (named, to) -> {
                to.writeUTF(named.getKey());
                to.writeInt(named.getValue());
            });
        }
    }

    static AgreedNumbers readNumbers(DataInputStream in) throws IOException {
        return new AgreedNumbers(readByName(in), readByName(in));
    }

    private static Map<String, Integer> readByName(DataInputStream in) throws IOException {
        return readMap(in, from -> Map.entry(from.readUTF(), from.readInt()));
    }

    static <K, V> SortedMap<K, V> readMap(DataInputStream in, Source<Map.Entry<K, V>> source) throws IOException {
        SortedMap<K, V> map = new TreeMap<>();
        readAll(in, source).forEach(entry -> map.put(entry.getKey(), entry.getValue()));
        return map;
    }

    static <T> void writeAll(Collection<? extends T> values, DataOutputStream out, Part<T> part)
            throws IOException {
        out.writeInt(values.size());
        for (T value : values) {
            part.write(value, out);
        }
    }

    /** Every value takes a byte or more, so a wrong count ends with the bytes instead of the memory. */
    static <T> List<T> readAll(DataInputStream in, Source<T> source) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > in.available()) {
            throw new IllegalArgumentException("There cannot be " + count + " of them");
        }
        List<T> values = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            values.add(source.read(in));
        }
        return values;
    }
}
