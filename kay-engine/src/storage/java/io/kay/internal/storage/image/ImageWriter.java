package io.kay.internal.storage.image;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.AskTimeoutException;
import io.kay.internal.guard.UserCode;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.RetainedBlock;
import io.kay.internal.message.Envelope;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.panic.RollbackFormat;
import io.kay.internal.reply.PendingReply;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Registry;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotWriter;
import io.kay.internal.storage.migration.MigrationHistory;
import io.kay.internal.storage.migration.StoredBackfills;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.turn.run.BroadcastPassImage;
import io.kay.internal.turn.run.PartitionImage;
import io.kay.message.Block;
import io.kay.message.Moment;

/**
 * Writes an image except for its chunks: messages, passes, panics and ids. {@link ImageReader} reads them. One
 * thread.
 */
public final class ImageWriter {

    /** The section with the number of replies lost on a restart. */
    static final String LOST_REPLIES = "lost-replies";

    private final Sections sections;
    private final EngineImage image;
    private final SnapshotWriter writer;
    private final BlockCopier copier = new BlockCopier();
    private long messages;
    private long lostReplies;

    /**
     * What a snapshot contains besides the image.
     *
     * @param system name of the system
     * @param position says where the log continues
     * @param times says what time it was at the cut
     * @param ids says which ids may have been given out
     * @param forwarding null without a cluster
     */
    public record Sections(String system, Registry registry, BlockPool blocks, LogPosition position,
            RecordedTimes times, IdReservations ids, @Nullable ForwardingSection forwarding,
            MigrationHistory migrations) {}

    public ImageWriter(Sections sections, EngineImage image, SnapshotWriter writer) {
        this.sections = sections;
        this.image = image;
        this.writer = writer;
    }

    /** Unread messages written so far. */
    public long messages() {
        return messages;
    }

    /**
     * Writes all sections.
     *
     * @param isLast whether the system stops, so that replies handlers wait for will not come
     */
    public void write(boolean isLast) {
        for (PartitionImage partition : image.partitions()) {
            String name = name(partition);
            lane("user-" + name, partition.ofUsers());
            lane("essential-" + name, partition.ofEssential());
            messages += TransactionsReader.write(name, partition.transactions(), writer);
            if (!partition.passes().isEmpty()) {
                writer.section("sweeps-" + name, out -> passes(out, partition.passes()));
            }
        }
        sections.position().write(writer);
        sections.ids().write(writer);
        sections.migrations().write(writer);
        writer.section("replies", out -> replies(out, isLast));
        writer.section(Manifest.CLOCK, out -> sections.times().writeClock(out, image.uptime()));
        sections.times().writeOutages(writer);
        writer.section("panics", this::panics);
        PanicChanges.writeRestored(image.panics(), writer);
        image.ids().forEach(this::ids);
        if (image.domain() != null) {
            StreamsWriter.write(image.domain(), sections.registry().messages(), isLast, writer);
        }
        StoredBackfills.write(sections.registry(), image.domain() != null, writer);
        ForwardingSection forwarding = sections.forwarding();
        if (forwarding != null) {
            writer.section(Manifest.FORWARDING, out -> forwarding.write(image, out));
        }
        if (lostReplies > 0) {
            writer.section(LOST_REPLIES, out -> out.writeLong(lostReplies));
        }
    }

    /** Whether a snapshot has anything unread. Its count of messages leaves out ticks, and alarms that threw. */
    public static boolean hasUnread(Manifest snapshot) {
        return snapshot.messages() > 0 || snapshot.sections()
                .stream()
                .anyMatch(section -> section.length() > 0 && section.name().matches("(user|essential)-.*|panics"));
    }

    static String name(PartitionImage image) {
        return image.mailbox().type().number() + "-" + image.mailbox().index();
    }

    /** Messages as encoded, without those that mean nothing to another process. */
    private void lane(String name, List<RetainedBlock> held) {
        if (held.stream().anyMatch(range -> range.to() > range.from())) {
            writer.section(name, out -> lane(out, held));
        }
    }

    private void lane(DataOutputStream out, List<RetainedBlock> held) throws IOException {
        Moment moment = null;
        for (RetainedBlock range : held) {
            Block block = range.block();
            if (!Objects.equals(moment, block.moment())) {
                moment = block.moment();
                out.write(entry(moment));
            }
            for (int at = range.from(); at < range.to(); at += Envelope.length(block, at)) {
                if (Envelope.isStored(Envelope.kind(block, at))) {
                    copier.copy(block, at, Envelope.length(block, at), out);
                    messages += Envelope.isFromUser(Envelope.kind(block, at)) ? 1 : 0;
                }
            }
        }
    }

    private static byte[] entry(@Nullable Moment moment) {
        int envelope = Envelope.size(Envelope.MOMENT);
        byte[] bytes = new byte[envelope + (moment == null ? 0 : Moment.BYTES)];
        Block entry = EncodedMessage.open(bytes);
        if (moment != null) {
            moment.write(entry, envelope);
        }
        Envelope.write(entry, 0, bytes.length, (short) 0, Envelope.MOMENT, 0, 0, 0);
        return bytes;
    }

    private void passes(DataOutputStream out, List<BroadcastPassImage> passes) throws IOException {
        out.writeInt(passes.size());
        for (BroadcastPassImage pass : passes) {
            out.writeBoolean(pass.essential());
            out.writeInt(pass.row());
            long[] ids = pass.ids();
            out.writeInt(ids == null ? -1 : ids.length);
            if (ids != null) {
                write(out, ids);
            }
            letter(out, Envelope.MESSAGE, 0, pass.message());
            messages++;
        }
    }

    private static void letter(DataOutputStream out, byte kind, long to, EncodedMessage message) throws IOException {
        byte[] letter = message.letter(kind, to);
        out.writeInt(letter.length);
        out.write(letter);
    }

    /**
     * After a restart, replies that handlers wait for will not come, so their failure messages are sent instead. A
     * function is called only in the last snapshot. Called at every snapshot, it would run although its reply comes in
     * time.
     */
    private void replies(DataOutputStream out, boolean isLast) throws IOException {
        for (PartitionImage partition : image.partitions()) {
            for (PendingReply.Unanswered reply : partition.replies()) {
                byte[] letter = reply.fixed() != null || isLast ? letter(reply) : null;
                if (letter == null) {
                    lostReplies++;
                } else {
                    out.writeInt(letter.length);
                    out.write(letter);
                    messages++;
                }
            }
        }
    }

    /** The message to send if no reply comes; null if there is none. */
    private byte @Nullable [] letter(PendingReply.Unanswered reply) {
        if (reply.onFailure() == null) {
            return null;
        }
        UserCode.Outcome<byte[]> made = UserCode.call(() -> {
            Object message = reply.message(new AskTimeoutException(
                    reply.what() + " was requested before the system was restarted from a snapshot"));
            EncodedMessage encoded =
                    EncodedMessage.of(sections.blocks(), sections.registry().messages().of(message), message);
            return reply.letter(encoded, sections.registry());
        });
        if (made.failure() != null) {
            UserCode.report("The function for " + reply.what() + " given to orElseSend", reply.onFailure(),
                    made.failure());
        }
        return made.value();
    }

    private void panics(DataOutputStream out) throws IOException {
        for (EngineImage.PanicImage taken : image.panics()) {
            PanicCase panic = taken.panic();
            PanicEvidence evidence = taken.evidence();
            EncodedMessage message = evidence.encoded();
            if (panic.isRestored() || (message == null && evidence.kind() != PanicEvidence.Kind.ALARM)) {
                continue;
            }
            out.writeInt(panic.mailbox().type().number());
            out.writeInt(panic.mailbox().index());
            RollbackFormat.write(out, taken.before());
            if (message == null) { // an alarm: only the id, which is shorter than any message
                out.writeInt(Long.BYTES);
                out.writeLong(evidence.instance().bits());
                continue;
            }
            byte kind = panic.isBirth() ? Envelope.SPAWN : Envelope.MESSAGE;
            letter(out, kind, evidence.instance().bits(), message);
            messages++;
        }
    }

    private void ids(int type, EngineImage.Ids ids) {
        writer.section("ids-" + type, out -> {
            for (long[] batch : ids.batches()) {
                write(out, batch);
            }
        });
    }

    /** Writes ids in the native byte order. */
    private static void write(DataOutputStream out, long[] ids) throws IOException {
        for (long id : ids) {
            out.writeLong(ByteOrder.nativeOrder() == ByteOrder.BIG_ENDIAN ? id : Long.reverseBytes(id));
        }
    }

    /** The snapshot's description of itself. */
    public Manifest manifest(String name, Instant time, long instances, long unread, Manifest.@Nullable Thin thin) {
        Registry registry = sections.registry();
        List<Manifest.Type> types = registry.types()
                .stream()
                .map(type -> new Manifest.Type(type.number(), type.name(), type.mailboxes().size(),
                        Objects.requireNonNull(image.ids().get(type.number())).fresh(), type.definition().layout()))
                .toList();
        List<Manifest.Numbered> traits = new ArrayList<>();
        registry.traits().forEach((trait, number) -> traits.add(new Manifest.Numbered(number, trait)));
        List<Manifest.Numbered> retired = registry.retired()
                .stream()
                .map(gone -> new Manifest.Numbered(gone.number(), gone.name()))
                .toList();
        List<Manifest.MessageEntry> known = StoredMessages.entries(registry.messages());
        List<Manifest.Store> stores = image.partitions()
                .stream()
                .map(partition -> new Manifest.Store(partition.mailbox().type().number(),
                        partition.mailbox().index(), partition.store()))
                .toList();
        stores = Stream.concat(stores.stream(), image.tombstones().stream()).toList();
        return new Manifest(name, sections.system(), registry.domain(), time, ByteOrder.nativeOrder(), instances,
                unread, types, traits, retired, known, stores, writer.sections(), writer.bytes(), thin);
    }
}
