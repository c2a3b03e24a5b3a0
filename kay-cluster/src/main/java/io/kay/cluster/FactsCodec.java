package io.kay.cluster;

import static io.kay.cluster.ClusterCodec.ofDomain;
import static io.kay.cluster.ClusterCodec.readAll;
import static io.kay.cluster.ClusterCodec.readMap;
import static io.kay.cluster.ClusterCodec.readNumbers;
import static io.kay.cluster.ClusterCodec.writeAll;
import static io.kay.cluster.ClusterCodec.writeNumbers;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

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
import io.kay.cluster.table.DomainFacts;
import io.kay.cluster.table.DomainFacts.Knowledge;
import io.kay.cluster.table.DomainFacts.Transfer;
import io.kay.cluster.table.DomainFolder;
import io.kay.cluster.table.StateMark;
import io.kay.cluster.table.StoredDomain;
import io.kay.cluster.table.StoredDomain.Other;

/** The part of {@link ClusterCodec} for {@link ClusterFacts} and the entries that change them, from format 3 on. */
final class FactsCodec {

    private FactsCodec() {}

    static void write(HostEntry entry, DataOutputStream out) throws IOException {
        switch (entry) {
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
        }
    }

    static void write(OperatorEntry entry, DataOutputStream out) throws IOException {
        switch (entry) {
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

    static ClusterEntry readEntry(int kind, DataInputStream in) throws IOException {
        return switch (kind) {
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
            default -> throw new IllegalArgumentException("No entry has the kind " + kind);
        };
    }

    static void write(ClusterFacts facts, DataOutputStream out) throws IOException {
        out.writeLong(facts.id());
        out.writeBoolean(facts.rebuilt());
        writeAll(facts.founders().values(), out, FactsCodec::writeArrive);
        writeAll(facts.domains().entrySet(), out, (domain, to) -> {
            to.writeInt(domain.getKey());
            writeDomain(domain.getValue(), to);
        });
        writeNames(facts.drained(), out);
        writeNames(facts.voterSettings().applied(), out);
        writeAll(facts.voterSettings().started().entrySet(), out, (machine, to) -> {
            to.writeUTF(machine.getKey());
            writeNames(machine.getValue(), to);
        });
    }

    static ClusterFacts readFacts(DataInputStream in) throws IOException {
        long id = in.readLong();
        boolean rebuilt = in.readBoolean();
        SortedMap<String, Arrive> founders = new TreeMap<>();
        readAll(in, FactsCodec::readArrive).forEach(founder -> founders.put(founder.machine(), founder));
        return new ClusterFacts(id, rebuilt, founders, readMap(in, from -> Map.entry(from.readInt(), readDomain(from))),
                Set.copyOf(readNames(in)),
                new VoterSettings(readNames(in), readMap(in, from -> Map.entry(from.readUTF(), readNames(from)))));
    }

    private static void writeDomain(DomainFacts facts, DataOutputStream out) throws IOException {
        out.writeUTF(facts.origin());
        out.writeUTF(facts.knowledge().name());
        writeMark(facts.mark(), out);
        out.writeUTF(facts.obstacle());
        out.writeBoolean(facts.transfer().settles());
        out.writeBoolean(facts.transfer().ready());
        out.writeUTF(facts.transfer().failedOn());
        out.writeUTF(facts.transfer().failure());
    }

    private static DomainFacts readDomain(DataInputStream in) throws IOException {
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
        writeAll(arrive.folders(), out, FactsCodec::writeFolder);
        out.writeUTF(arrive.acceptLoss());
        out.writeInt(arrive.incarnationFloor());
    }

    private static Arrive readArrive(DataInputStream in) throws IOException {
        return new Arrive(in.readUTF(), in.readLong(), in.readUTF(), in.readInt(), readNames(in), readNumbers(in),
                in.readUTF(), readAll(in, FactsCodec::readFolder), in.readUTF(), in.readInt());
    }

    private static void writeFolder(DomainFolder folder, DataOutputStream out) throws IOException {
        out.writeInt(folder.number());
        writeAll(folder.label().stream().toList(), out, FactsCodec::writeLabel);
        out.writeLong(folder.snapshot());
        out.writeBoolean(folder.journal());
    }

    private static DomainFolder readFolder(DataInputStream in) throws IOException {
        return new DomainFolder(in.readInt(), readAll(in, FactsCodec::readLabel).stream().findFirst(), in.readLong(),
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
        writeAll(label.others(), out, FactsCodec::writeOther);
    }

    private static StoredDomain readLabel(DataInputStream in) throws IOException {
        int number = in.readInt();
        String home = in.readUTF();
        int incarnation = in.readInt();
        AgreedNumbers numbers = readNumbers(in);
        return new StoredDomain(number, home, incarnation, numbers.types(), numbers.traits(), in.readLong(),
                in.readUTF(), readMark(in), in.readInt(), readAll(in, FactsCodec::readOther));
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
}
