package io.kay.internal.storage.image;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.inbox.RetainedBlock;
import io.kay.internal.link.Channel;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.endpoint.Forwarding;
import io.kay.internal.link.endpoint.SeenStamps;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Stamp;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.former.JournalContents;
import io.kay.internal.turn.run.PartitionImage;
import io.kay.message.Block;

/**
 * Saves and restores the {@link Forwarding} of a domain. One thread at a time.
 *
 * <pre>
 * long    number of the next stamp
 * domains the successors that were recorded last: int how many, or -1 if unknown; for each: int its number
 * int     number of partitions, for each: int type, int index, domains the successors that it knows
 * int     number of streams that the domain receives, for each
 *         int other domain, boolean essential
 *         int number of ranges of stamps, for each: long first number, long run, int bytes, the bits
 * </pre>
 *
 * <p>A commit has the stamps that were delivered, as their sender may have a journal: int other domain, boolean
 * essential, long run, long number, long floor.
 */
public final class ForwardingSection implements AtCut {

    private static final int UNKNOWN = -1;

    private final Registry registry;
    private final Forwarding forwarding;

    // Of the snapshot that is being taken
    private long next;
    private long floor;
    private @Nullable Set<Integer> recorded;
    private Map<Integer, Set<Integer>> limits = Map.of();
    private final Map<StreamId, Map<SeenStamps.Range, byte[]>> seen = new HashMap<>();

    /** The section of one domain. */
    public ForwardingSection(Registry registry, Forwarding forwarding) {
        this.registry = registry;
        this.forwarding = forwarding;
    }

    @Override
    public void cut(long snapshot) {
        next = forwarding.stamper().next();
        recorded = forwarding.successors().recorded();
        limits = registry.homes().successors().limits();
        seen.clear();
        for (Map.Entry<StreamId, SeenStamps> stream : forwarding.seen().entrySet()) {
            seen.put(stream.getKey(), stream.getValue().image());
        }
    }

    @Override
    public void complete(long snapshot) {
        forwarding.stamper().floor(floor);
    }

    /** Writes the state at the cut of an image. */
    void write(EngineImage image, DataOutputStream out) throws IOException {
        floor = next;
        if (next > forwarding.stamper().floor()) {
            image.partitions().stream().flatMap(PartitionImage::retained).forEach(this::lowerFloor);
        }
        out.writeLong(next);
        writeDomains(recorded, out);
        out.writeInt(limits.size());
        for (Map.Entry<Integer, Set<Integer>> limit : limits.entrySet()) {
            Mailbox partition = registry.mailbox(limit.getKey());
            out.writeInt(partition.type().number());
            out.writeInt(partition.index());
            writeDomains(limit.getValue(), out);
        }
        out.writeInt(seen.size());
        for (var stream : seen.entrySet()) {
            out.writeInt(stream.getKey().from());
            out.writeBoolean(stream.getKey().channel() == Channel.ESSENTIAL);
            writeRanges(stream.getValue(), out);
        }
    }

    static void writeChanges(Forwarding forwarding, CommitOutput out) {
        out.section(Section.FORWARDING, 0);
        forwarding.seen().forEach((stream, stamps) -> {
            for (Stamp stamp : stamps.takeAdded()) {
                out.writeInt(stream.from());
                out.write(stream.channel() == Channel.ESSENTIAL ? 1 : 0);
                out.writeLong(stamp.run());
                out.writeLong(stamp.number());
                out.writeLong(stamp.floor());
            }
        });
    }

    /** Applies the commits, after {@link #restore}. */
    public void apply(StoredCommits commits) {
        if (commits.isPresent()) { // keys may have been passed on to domains that the snapshot does not know
            forwarding.successors().forget();
        }
        for (ByteBuffer in : commits.sections(Section.FORWARDING, 0)) {
            while (in.hasRemaining()) {
                forwarding.seen(new StreamId(in.getInt(), registry.domain(), StreamsReader.channel(in)))
                        .add(new Stamp(in.getLong(), in.getLong(), in.getLong(), registry.domain()));
            }
        }
    }

    /** Each start from the snapshot forwards its unread messages again. */
    private void lowerFloor(RetainedBlock unread) {
        for (int at = unread.from(); at < unread.to(); at += Envelope.length(unread.block(), at)) {
            Stamp stamp = KeySuffix.stampOfAny(unread.block(), at);
            if (stamp != null) {
                floor = Math.min(floor, stamp.number());
            }
        }
    }

    private static void writeDomains(@Nullable Set<Integer> domains, DataOutputStream out) throws IOException {
        out.writeInt(domains == null ? UNKNOWN : domains.size());
        if (domains != null) {
            for (int domain : domains) {
                out.writeInt(domain);
            }
        }
    }

    private static void writeRanges(Map<SeenStamps.Range, byte[]> ranges, DataOutputStream out) throws IOException {
        out.writeInt(ranges.size());
        for (Map.Entry<SeenStamps.Range, byte[]> range : ranges.entrySet()) {
            out.writeLong(range.getKey().first());
            out.writeLong(range.getKey().run());
            out.writeInt(range.getValue().length);
            out.write(range.getValue());
        }
    }

    /**
     * Restores the state at the beginning of the journal. Before other threads use the system.
     *
     * @param newest the snapshot, null if there is none
     */
    public void restore(@Nullable SnapshotReader newest, JournalContents journal) {
        byte[] section = newest == null ? null : newest.section(Manifest.FORWARDING).orElse(null);
        if (section != null) {
            try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(section))) {
                read(in);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        } else if ((newest == null || newest.section(StreamsWriter.STREAMS).isEmpty()) && !hasOldArrivals(journal)) {
            forwarding.successors().recorded(Set.of()); // it is new, or was a single system
        }
    }

    /** Whether a domain of a cluster wrote the journal in format 1, which does not say to whom it forwarded. */
    private static boolean hasOldArrivals(JournalContents journal) {
        boolean[] found = {false};
        journal.forEach((tables, _, bytes, offset, length) -> found[0] |= tables.version() == 1
                && Envelope.kind(new Block(bytes.asSlice(offset, length)), 0) == Envelope.ARRIVAL);
        return found[0];
    }

    private void read(DataInputStream in) throws IOException {
        forwarding.stamper().resumeAt(in.readLong());
        int successors = in.readInt();
        if (successors != UNKNOWN) {
            forwarding.successors().recorded(readDomains(successors, in));
        }
        for (int left = in.readInt(); left > 0; left--) {
            limit(in.readInt(), in.readInt(), readDomains(in.readInt(), in));
        }
        for (int left = in.readInt(); left > 0; left--) {
            SeenStamps stamps = forwarding.seen(
                    new StreamId(in.readInt(), registry.domain(), in.readBoolean() ? Channel.ESSENTIAL : Channel.USER));
            for (int ranges = in.readInt(); ranges > 0; ranges--) {
                stamps.restore(new SeenStamps.Range(in.readLong(), in.readLong()), in.readNBytes(in.readInt()));
            }
        }
    }

    private void limit(int type, int index, Set<Integer> domains) {
        registry.mailboxes()
                .stream()
                .filter(partition -> partition.type().number() == type && partition.index() == index)
                .forEach(partition -> registry.homes().successors().limit(partition.lane(), domains));
    }

    private static Set<Integer> readDomains(int count, DataInputStream in) throws IOException {
        Set<Integer> domains = new TreeSet<>();
        for (int i = 0; i < count; i++) {
            domains.add(in.readInt());
        }
        return domains;
    }
}
