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
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

import io.kay.api.Internal;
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
import io.kay.cluster.HostEntry.Arrive;
import io.kay.cluster.HostEntry.Blocked;
import io.kay.cluster.HostEntry.CallOff;
import io.kay.cluster.HostEntry.Ready;
import io.kay.cluster.HostEntry.Released;
import io.kay.cluster.HostEntry.Stored;
import io.kay.cluster.OperatorEntry.Assign;
import io.kay.cluster.OperatorEntry.ChangeVoters;
import io.kay.cluster.OperatorEntry.Drain;
import io.kay.cluster.OperatorEntry.GiveUp;
import io.kay.cluster.PodEntry.DeadLinks;
import io.kay.cluster.PodEntry.Enter;
import io.kay.cluster.table.DomainFacts;
import io.kay.cluster.table.DomainFacts.Knowledge;
import io.kay.cluster.table.DomainFacts.Transfer;
import io.kay.cluster.table.DomainFolder;
import io.kay.cluster.table.FrontLease;
import io.kay.cluster.table.PodFacts;
import io.kay.cluster.table.StateMark;
import io.kay.cluster.table.StoredDomain;
import io.kay.cluster.table.StoredDomain.Other;
import io.kay.internal.storage.file.FileFormat;

/** The binary form of entries and tables, as it is sent to other machines and kept on disk. */
@SuppressWarnings("doclint:missing")
@Internal
public final class ClusterCodec {

    /**
     * Raised with each change of the form, and with the version of the links. Pods on a database meet only in their
     * entries, so this is what keeps a pod of an earlier release out. Versions 3 to 5 have the same form.
     */
    static final int VERSION = 5;
    /** The first version that was released. All from it up to {@link #VERSION} are read. */
    private static final int OLDEST = 2;
    private static final FileFormat FORMAT = new FileFormat("cluster table", VERSION);

    private ClusterCodec() {}

    private interface Part<T> {
        void write(T value, DataOutputStream out) throws IOException;
    }

    private interface Source<T> {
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
        return read(bytes, in -> bytes[0] == OLDEST ? readTable(in) : readPods(readTable(in).with(readFacts(in)), in));
    }

    /** Whether a table or an entry was written by a release whose machines cannot share a cluster with this one. */
    public static boolean isOfEarlierRelease(byte[] bytes) {
        return bytes.length > 0 && bytes[0] >= OLDEST && bytes[0] < VERSION;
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
                        + " machine knows version " + VERSION + ". Start all machines with the same version of kay."
                        + " To change that version, stop them all once");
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
            case Join join -> writeJoin(join, out);
            case Enter enter -> writeEnter(enter, out);
            case DeadLinks dead -> {
                ofMachine(26, dead.machine(), dead.incarnation(), out);
                writeNames(dead.peers(), out);
            }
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
            case Arrive arrive -> {
                out.writeByte(15);
                writeArrive(arrive, out);
            }
            case Stored stored -> {
                out.writeByte(16);
                out.writeInt(stored.domain());
                writeMark(stored.mark(), out);
            }
            case Released released -> {
                ofDomain(17, released.domain(), released.epoch(), released.by(), out);
                out.writeBoolean(released.saved());
                writeMark(released.mark(), out);
            }
            case Ready ready -> ofDomain(18, ready.domain(), ready.epoch(), ready.by(), out);
            case Blocked blocked -> ofDomain(19, blocked.domain(), blocked.epoch(), blocked.reason(), out);
            case CallOff off -> {
                ofDomain(20, off.domain(), off.epoch(), off.target(), out);
                out.writeUTF(off.reason());
            }
            case Assign assign -> ofDomain(21, assign.domain(), assign.epoch(), assign.to(), out);
            case ChangeVoters change -> {
                out.writeByte(22);
                writeNames(change.from(), out);
                writeNames(change.to(), out);
            }
            case Drain drain -> {
                out.writeByte(23);
                out.writeUTF(drain.machine());
            }
            case GiveUp giveUp -> {
                out.writeByte(24);
                out.writeInt(giveUp.domain());
                out.writeInt(giveUp.epoch());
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
            case 15 -> readArrive(in);
            case 16 -> new Stored(in.readInt(), readMark(in));
            case 17 -> new Released(in.readInt(), in.readInt(), in.readUTF(), in.readBoolean(), readMark(in));
            case 18 -> new Ready(in.readInt(), in.readInt(), in.readUTF());
            case 19 -> new Blocked(in.readInt(), in.readInt(), in.readUTF());
            case 20 -> new CallOff(in.readInt(), in.readInt(), in.readUTF(), in.readUTF());
            case 21 -> new Assign(in.readInt(), in.readInt(), in.readUTF());
            case 22 -> new ChangeVoters(readNames(in), readNames(in));
            case 23 -> new Drain(in.readUTF());
            case 24 -> new GiveUp(in.readInt(), in.readInt());
            case 25 -> new Enter(in.readUTF(), in.readLong(), in.readUTF(), in.readInt(), readNumbers(in),
                    readMap(in, from -> Map.entry(from.readInt(), from.readInt())), in.readInt(), in.readBoolean());
            case 26 -> new DeadLinks(in.readUTF(), in.readLong(), readNames(in));
            default -> throw new IllegalArgumentException("No entry has the kind " + kind);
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

    private static void ofDomain(int kind, int domain, int epoch, String machine, DataOutputStream out)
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
        writeNames(join.voters(), out);
        writeNumbers(join.numbers(), out);
        out.writeInt(join.domain());
        out.writeInt(join.domainIncarnation());
    }

    private static Join readJoin(DataInputStream in) throws IOException {
        return new Join(in.readUTF(), in.readLong(), in.readUTF(), in.readInt(), readNames(in),
                readNumbers(in), in.readInt(), in.readInt());
    }

    private static void writeTable(ClusterTable table, DataOutputStream out) throws IOException {
        out.writeLong(table.version());
        writeNames(table.voters(), out);
        writeAll(table.machines().values(), out, ClusterCodec::writeMachine);
        writeAll(table.domains().values(), out, ClusterCodec::writeDomain);
        writeNumbers(table.numbers(), out);
        writeSnapshots(table.snapshots(), out);
        writeFacts(table.facts(), out);
        if (table.hasFronts()) {
            writePods(table.pods(), out);
        }
    }

    private static ClusterTable readTable(DataInputStream in) throws IOException {
        long version = in.readLong();
        List<String> voters = readNames(in);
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

    private static void writeNumbers(AgreedNumbers numbers, DataOutputStream out) throws IOException {
        for (Map<String, Integer> byName : List.of(numbers.types(), numbers.traits())) {
            writeAll(byName.entrySet(), out, (named, to) -> {
                to.writeUTF(named.getKey());
                to.writeInt(named.getValue());
            });
        }
    }

    private static AgreedNumbers readNumbers(DataInputStream in) throws IOException {
        return new AgreedNumbers(readByName(in), readByName(in));
    }

    private static Map<String, Integer> readByName(DataInputStream in) throws IOException {
        return readMap(in, from -> Map.entry(from.readUTF(), from.readInt()));
    }

    private static <K, V> SortedMap<K, V> readMap(DataInputStream in, Source<Map.Entry<K, V>> source)
            throws IOException {
        SortedMap<K, V> map = new TreeMap<>();
        readAll(in, source).forEach(entry -> map.put(entry.getKey(), entry.getValue()));
        return map;
    }

    private static <T> void writeAll(Collection<? extends T> values, DataOutputStream out, Part<T> part)
            throws IOException {
        out.writeInt(values.size());
        for (T value : values) {
            part.write(value, out);
        }
    }

    /** Every value takes a byte or more, so a wrong count ends with the bytes instead of the memory. */
    private static <T> List<T> readAll(DataInputStream in, Source<T> source) throws IOException {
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

    /** From format 3 on. */
    private static void writeFacts(ClusterFacts facts, DataOutputStream out) throws IOException {
        out.writeLong(facts.id());
        out.writeBoolean(facts.rebuilt());
        writeAll(facts.founders().values(), out, ClusterCodec::writeArrive);
        writeAll(facts.domains().entrySet(), out, (domain, to) -> {
            to.writeInt(domain.getKey());
            writeDomainFacts(domain.getValue(), to);
        });
        writeNames(facts.drained(), out);
        writeNames(facts.voterSettings().applied(), out);
        writeAll(facts.voterSettings().started().entrySet(), out, (machine, to) -> {
            to.writeUTF(machine.getKey());
            writeNames(machine.getValue(), to);
        });
    }

    private static ClusterFacts readFacts(DataInputStream in) throws IOException {
        long id = in.readLong();
        boolean rebuilt = in.readBoolean();
        SortedMap<String, Arrive> founders = new TreeMap<>();
        readAll(in, ClusterCodec::readArrive).forEach(founder -> founders.put(founder.machine(), founder));
        return new ClusterFacts(id, rebuilt, founders,
                readMap(in, from -> Map.entry(from.readInt(), readDomainFacts(from))), Set.copyOf(readNames(in)),
                new VoterSettings(readNames(in), readMap(in, from -> Map.entry(from.readUTF(), readNames(from)))));
    }

    private static void writeDomainFacts(DomainFacts facts, DataOutputStream out) throws IOException {
        out.writeUTF(facts.origin());
        out.writeUTF(facts.knowledge().name());
        writeMark(facts.mark(), out);
        out.writeUTF(facts.obstacle());
        out.writeBoolean(facts.transfer().settles());
        out.writeBoolean(facts.transfer().ready());
        out.writeUTF(facts.transfer().failedOn());
        out.writeUTF(facts.transfer().failure());
    }

    private static DomainFacts readDomainFacts(DataInputStream in) throws IOException {
        return new DomainFacts(in.readUTF(), Knowledge.valueOf(in.readUTF()), readMark(in), in.readUTF(),
                new Transfer(in.readBoolean(), in.readBoolean(), in.readUTF(), in.readUTF()));
    }

    private static void writeArrive(Arrive arrive, DataOutputStream out) throws IOException {
        out.writeUTF(arrive.machine());
        out.writeLong(arrive.incarnation());
        out.writeUTF(arrive.host());
        out.writeInt(arrive.port());
        writeNames(arrive.voters(), out);
        writeNumbers(arrive.names(), out);
        out.writeUTF(arrive.root());
        writeAll(arrive.folders(), out, ClusterCodec::writeFolder);
        out.writeUTF(arrive.acceptLoss());
        out.writeInt(arrive.incarnationFloor());
    }

    private static Arrive readArrive(DataInputStream in) throws IOException {
        return new Arrive(in.readUTF(), in.readLong(), in.readUTF(), in.readInt(), readNames(in), readNumbers(in),
                in.readUTF(), readAll(in, ClusterCodec::readFolder), in.readUTF(), in.readInt());
    }

    private static void writeFolder(DomainFolder folder, DataOutputStream out) throws IOException {
        out.writeInt(folder.number());
        writeAll(folder.label().stream().toList(), out, ClusterCodec::writeLabel);
        out.writeLong(folder.snapshot());
        out.writeBoolean(folder.journal());
    }

    private static DomainFolder readFolder(DataInputStream in) throws IOException {
        return new DomainFolder(in.readInt(), readAll(in, ClusterCodec::readLabel).stream().findFirst(), in.readLong(),
                in.readBoolean());
    }

    private static void writeLabel(StoredDomain label, DataOutputStream out) throws IOException {
        out.writeInt(label.number());
        out.writeUTF(label.home());
        out.writeInt(label.incarnation());
        writeNumbers(AgreedNumbers.of(label), out);
        out.writeLong(label.cluster());
        out.writeUTF(label.origin());
        writeMark(label.mark(), out);
        out.writeInt(label.sharesKeysSince());
        writeAll(label.others(), out, ClusterCodec::writeOther);
    }

    private static StoredDomain readLabel(DataInputStream in) throws IOException {
        int number = in.readInt();
        String home = in.readUTF();
        int incarnation = in.readInt();
        AgreedNumbers numbers = readNumbers(in);
        return new StoredDomain(number, home, incarnation, numbers.types(), numbers.traits(), in.readLong(),
                in.readUTF(), readMark(in), in.readInt(), readAll(in, ClusterCodec::readOther));
    }

    private static void writeOther(Other other, DataOutputStream out) throws IOException {
        out.writeInt(other.number());
        out.writeUTF(other.home());
        out.writeInt(other.epoch());
        out.writeInt(other.incarnation());
        out.writeInt(other.sharesKeysSince());
        out.writeBoolean(other.lost());
    }

    private static Other readOther(DataInputStream in) throws IOException {
        return new Other(in.readInt(), in.readUTF(), in.readInt(), in.readInt(), in.readInt(), in.readBoolean());
    }

    private static void writeMark(StateMark mark, DataOutputStream out) throws IOException {
        out.writeInt(mark.epoch());
        out.writeLong(mark.snapshot());
        out.writeBoolean(mark.journal());
    }

    private static StateMark readMark(DataInputStream in) throws IOException {
        return new StateMark(in.readInt(), in.readLong(), in.readBoolean());
    }

    private static void writeNames(Collection<String> names, DataOutputStream out) throws IOException {
        writeAll(names, out, (name, to) -> to.writeUTF(name));
    }

    private static List<String> readNames(DataInputStream in) throws IOException {
        return readAll(in, from -> from.readUTF());
    }

    // Only in clusters with fronts, so in no Raft log

    private static void writeEnter(Enter enter, DataOutputStream out) throws IOException {
        ofMachine(25, enter.machine(), enter.incarnation(), out);
        out.writeUTF(enter.host());
        out.writeInt(enter.port());
        writeNumbers(enter.names(), out);
        writeAll(enter.domains().entrySet(), out, (domain, to) -> {
            to.writeInt(domain.getKey());
            to.writeInt(domain.getValue());
        });
        out.writeInt(enter.incarnationFloor());
        out.writeBoolean(enter.again());
    }

    private static void writePods(PodFacts pods, DataOutputStream out) throws IOException {
        writeAll(pods.fronts().values(), out, (front, to) -> {
            to.writeInt(front.number());
            to.writeUTF(front.machine());
            to.writeLong(front.start());
            to.writeInt(front.epoch());
            to.writeInt(front.incarnation());
            to.writeLong(front.endedAt());
        });
        writeAll(pods.deadLinks().entrySet(), out, (machine, to) -> {
            to.writeUTF(machine.getKey());
            writeNames(machine.getValue(), to);
        });
    }

    private static ClusterTable readPods(ClusterTable table, DataInputStream in) throws IOException {
        if (!table.hasFronts()) {
            return table;
        }
        SortedMap<Integer, FrontLease> fronts = new TreeMap<>();
        readAll(in, from -> new FrontLease(from.readInt(), from.readUTF(), from.readLong(), from.readInt(),
                from.readInt(), from.readLong())).forEach(front -> fronts.put(front.number(), front));
        return table.with(table.facts()
                .with(new PodFacts(fronts, readMap(in, from -> Map.entry(from.readUTF(), readNames(from))))));
    }
}
