package io.kay.persistence;

import io.kay.Id;
import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.door.Ingress;
import io.kay.door.Input;
import io.kay.door.Policy;
import io.kay.ingress.ArrivalRecord;
import io.kay.ingress.Forwarding;
import io.kay.ingress.SuccessorLog;
import io.kay.journal.JournalContents;
import io.kay.journal.JournalTables;
import io.kay.link.DomainStreams;
import io.kay.link.PeerMessages;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.message.MessageType;
import io.kay.route.EncodedMessage;
import io.kay.route.KeySuffix;
import io.kay.route.Mailbox;
import io.kay.route.RegisteredType;
import io.kay.route.Registry;
import io.kay.route.Stamp;
import io.kay.snapshot.Manifest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replays a journal into a system that starts, restored from a snapshot if there is one. One thread.
 *
 * <p>Instances spawned from outside are spawned again under their old ids. Messages that may
 * have been sent because earlier ones were handled are sent when nothing is left to do. Some systems always have
 * something to do, and some handlers wait for others. So each wait has a limit, which shrinks when it is reached.
 */
public final class JournalReplay implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    private static final long FIRST_PATIENCE_NANOS = 5_000_000_000L;
    /** A stage ends after this many bytes, so that messages never fill the memory. */
    private static final int MOST_IN_STAGE = 16 << 20;

    private final Registry registry;
    private final Ingress ingress;
    private final JournalContents contents;
    private final @Nullable Forwarding forwarding;

    /** The successors in the snapshot, of which some partitions may not have learnt before its cut. */
    private final @Nullable Set<Integer> savedSuccessors;

    private final IdentityHashMap<JournalTables, TagTranslation> tags = new IdentityHashMap<>();
    private long messages;
    /** Bytes of the messages sent in this stage. */
    private long inStage;
    private long patience = FIRST_PATIENCE_NANOS;

    /** One message of the journal, or a record of {@link Envelope#SUCCESSORS}. */
    @FunctionalInterface
    private interface Visitor {

        void message(JournalTables tables, boolean stage, Block block, int offset);
    }

    /** Waits until a system has nothing left to do. */
    @FunctionalInterface
    public interface Rest {

        /**
         * Waits.
         *
         * @return whether nothing is left; false if the time has elapsed first
         */
        boolean await(long nanos);
    }

    /**
     * Prepares the replay of a system's journal, before other threads use the system. Messages from outside wait until it
     * has {@linkplain #run run}.
     *
     * @param streams learn what other domains need not send again; null without a cluster
     * @param forwarding learns which stamps were given and seen; null without a cluster
     * @param keys those of the snapshot
     * @throws SnapshotException if this build cannot read or handle a message
     */
    public JournalReplay(Registry registry, Ingress ingress, IdReservations ids, @Nullable DomainStreams streams,
            @Nullable Forwarding forwarding, JournalContents contents, StoredKeys keys) {
        this.registry = registry;
        this.ingress = ingress;
        this.contents = contents;
        this.forwarding = forwarding;
        this.savedSuccessors = forwarding == null ? null : forwarding.successors().recorded();
        for (JournalTables tables : contents.tables()) {
            requireMachine(tables);
            List<Manifest.MessageEntry> entries = entries(tables);
            tags.put(tables, new TagTranslation("journal", entries, keys.ofJournal(entries)));
        }
        if (!contents.isEmpty()) {
            ids.exclude(born());
            ingress.hold();
            if (streams != null && forwarding != null) {
                resume(streams, forwarding);
            }
        }
    }

    private void requireMachine(JournalTables tables) {
        if (tables.domain() != registry.domain()) {
            throw new SnapshotException("The journal was written by domain " + tables.domain()
                    + ", but this is domain " + registry.domain()
                    + ". " + DomainAdvice.toOpen(tables.domain()));
        }
    }

    private static List<Manifest.MessageEntry> entries(JournalTables tables) {
        Manifest.MessageEntry[] entries = new Manifest.MessageEntry[tables.messages().size()];
        for (short tag = 0; tag < entries.length; tag++) {
            JournalTables.MessageSchema message = tables.messages().get(tag);
            entries[tag] = new Manifest.MessageEntry(tag, message.name(), message.schema());
        }
        return List.of(entries);
    }

    /**
     * Sends all journaled messages again, and then those that have waited. The workers run, and the caller is none of them.
     *
     * @param rest waits for the workers
     * @throws io.kay.ActorSystemStoppedException if the system is being stopped
     */
    public void run(Rest rest) {
        announce(savedSuccessors);
        if (!contents.isEmpty()) {
            sendAll(rest);
        }
        if (forwarding != null) {
            forwarding.successors().replayed();
        }
    }

    private void announce(@Nullable Set<Integer> successors) {
        if (forwarding != null) {
            forwarding.successors().announce(successors);
        }
    }

    private void sendAll(Rest rest) {
        LOG.info("The journal is replayed");
        forEach((tables, stage, block, offset) -> {
            if (stage || inStage > MOST_IN_STAGE) {
                endStage(rest);
            }
            if (Envelope.kind(block, offset) == Envelope.SUCCESSORS) {
                announce(SuccessorLog.read(block));
                return;
            }
            inStage += Envelope.length(block, offset);
            send(tables, block, offset);
        });
        endStage(rest);
        ingress.publishAll();
        LOG.info("{} messages from the journal were replayed", messages);
    }

    private void endStage(Rest rest) {
        inStage = 0;
        if (patience > 0 && !rest.await(patience)) {
            if (patience == FIRST_PATIENCE_NANOS) {
                LOG.warn("Handlers still had something to do {} s after a part of the journal was sent to them. The"
                        + " replay continues; messages may be handled in another order than before",
                        TimeUnit.NANOSECONDS.toSeconds(patience));
            }
            patience /= 4;
        }
    }

    @Override
    public void close() {
        contents.close();
    }

    private void resume(DomainStreams streams, Forwarding restored) {
        contents.forEach((tables, _, bytes, offset, length) -> {
            Block record = new Block(bytes.asSlice(offset, length));
            if (Envelope.kind(record, 0) == Envelope.ARRIVAL) {
                ArrivalRecord arrived = ArrivalRecord.read(registry.domain(), tables.version(), record);
                streams.resume(arrived.arrival());
                arrived.stamps().forEach(restored.seen(arrived.arrival().stream())::add);
            } else if (Envelope.kind(record, 0) == Envelope.SUCCESSORS) {
                restored.successors().recorded(SuccessorLog.read(record));
            }
        });
        forEach((_, _, block, offset) -> {
            Stamp stamp = KeySuffix.stampOfAny(block, offset);
            if (stamp != null && hasKey(block, offset)) {
                restored.stamper().resumeAt(stamp.number() + 1);
            }
        });
    }

    /** The payload of any other message could end with bytes that look like a stamp. */
    private boolean hasKey(Block block, int offset) {
        RegisteredType<?> type = registry.typeOf(Envelope.recipient(block, offset));
        return type != null && type.keyFormat() != null && !Envelope.isFromGuest(block, offset);
    }

    /** Visits what threads outside sent, and what other domains did. */
    private void forEach(Visitor visitor) {
        boolean[] begins = {false}; // a stage may begin with a frame of which nothing is repeated
        contents.forEach((tables, stage, bytes, offset, length) -> {
            Block record = new Block(bytes.asSlice(offset, length));
            begins[0] |= stage;
            if (Envelope.kind(record, 0) != Envelope.ARRIVAL) {
                visitor.message(tables, begins[0], record, 0);
                begins[0] = false;
                return;
            }
            Block arrived = ArrivalRecord.read(registry.domain(), tables.version(), record).arrival().messages();
            for (int at = 0; at < arrived.end(); at += Envelope.length(arrived, at)) {
                if (isToRepeat(arrived, at)) {
                    visitor.message(tables, begins[0], arrived, at);
                    begins[0] = false;
                }
            }
        });
    }

    /** Nobody waits for answers any longer, and what the build did not know then is still lost. */
    private static boolean isToRepeat(Block messages, int at) {
        byte kind = Envelope.kind(messages, at);
        return Envelope.isFromUser(kind) && kind != Envelope.FIND
                && Envelope.tag(messages, at) != PeerMessages.UNKNOWN;
    }

    /** The ids of instances to be spawned again. Rejects messages without a handler, before any is sent. */
    private Map<RegisteredType<?>, Set<Long>> born() {
        Map<RegisteredType<?>, Set<Long>> born = new HashMap<>();
        forEach((tables, _, block, offset) -> {
            if (Envelope.kind(block, offset) == Envelope.SUCCESSORS) {
                return;
            }
            MessageType type = tags(tables).checked(block, offset);
            long id = Envelope.recipient(block, offset);
            requireHandler(id, type);
            Mailbox mailbox = Id.slot(id) == Id.ALL_SLOTS ? null : registry.mailboxOf(id);
            if (mailbox == null && Envelope.kind(block, offset) != Envelope.MESSAGE) {
                throw new SnapshotException("The journal contains " + type.codec().type().getName() + " to "
                        + new Id<>(id) + ", whose actor type no longer exists. Start the version that wrote the journal"
                        + " again and stop it, then upgrade");
            }
            if (mailbox != null && Envelope.isSpawn(Envelope.kind(block, offset))) {
                born.computeIfAbsent(mailbox.type(), _ -> new HashSet<>()).add(id);
            }
        });
        return born;
    }

    private TagTranslation tags(JournalTables tables) {
        TagTranslation known = tags.get(tables);
        if (known == null) {
            throw new IllegalStateException("A record in a file without tables");
        }
        return known;
    }

    /** Each message had a handler when it was sent, or it would not be in the journal. */
    private void requireHandler(long to, MessageType type) {
        if (registry.types(to).length > 0 && !registry.reaches(to, type)) {
            throw new SnapshotException("The journal contains a message " + type.codec().type().getName() + " to "
                    + new Id<>(to) + ", which no longer has a handler for it. Start the version that wrote the journal"
                    + " again and stop it, then upgrade");
        }
    }

    private void send(JournalTables tables, Block block, int offset) {
        byte kind = Envelope.kind(block, offset);
        MessageType type = tags(tables).of(Envelope.tag(block, offset));
        long to = Envelope.recipient(block, offset);
        EncodedMessage message = EncodedMessage.at(type, block, offset); // not decoded: the recipient may refuse it first
        messages++;
        byte again = Envelope.isSpawn(kind) ? Envelope.SPAWN : kind == Envelope.MESSAGE ? kind : Envelope.QUESTION;
        long here = Id.domain(to) == Id.EVERYWHERE ? Id.here(to) : to; // the others received it before
        ingress.submit(Policy.REPLAY, new Input(again, here, message, Envelope.isFromGuest(block, offset)));
    }
}
