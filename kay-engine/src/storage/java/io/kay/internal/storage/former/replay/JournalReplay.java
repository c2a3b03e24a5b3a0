package io.kay.internal.storage.former.replay;

import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Input;
import io.kay.internal.door.Policy;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.endpoint.ArrivalRecord;
import io.kay.internal.link.endpoint.Forwarding;
import io.kay.internal.link.endpoint.SuccessorLog;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Stamp;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.former.JournalContents;
import io.kay.internal.storage.former.JournalTables;
import io.kay.internal.storage.image.DomainAdvice;
import io.kay.internal.storage.image.IdReservations;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.storage.start.Persistence;
import io.kay.internal.timer.TimerCommand;
import io.kay.message.Block;
import io.kay.message.Moment;

/**
 * Replays a journal into a system that starts, restored from a snapshot if there is one. One thread.
 *
 * <p>Instances spawned from outside are spawned again under their old ids. Messages that may
 * have been sent because earlier ones were handled are sent when nothing is left to do, and so are those with
 * another time.
 */
public final class JournalReplay implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    /** A stage ends after this many bytes, so that messages never fill the memory. */
    private static final int MOST_IN_STAGE = 16 << 20;

    private final Registry registry;
    private final Ingress ingress;
    private final JournalContents contents;
    /** Whether the start repeats work that the last run may have done. */
    private final boolean recovering;
    private final Events events;
    private final @Nullable Forwarding forwarding;

    /** The successors in the snapshot, of which some partitions may not have learnt before its cut. */
    private final @Nullable Set<Integer> savedSuccessors;

    private final IdentityHashMap<JournalTables, StoredMessages> files = new IdentityHashMap<>();
    /** The slots of instances to be spawned again. A set of their ids would take far more heap than the run did. */
    private final Map<RegisteredType<?>, BitSet> born = new HashMap<>();
    private long messages;
    /** Bytes of the messages sent in this stage. */
    private long inStage;
    /** Of the record before. */
    private @Nullable Moment lastMoment;
    private Content last = Content.MESSAGE;
    private boolean lastTimed = true;
    /** A birth that waits for the next record, which may complete a {@link BirthPair}. */
    private @Nullable Input birth;

    /** A stage has records of one of these. */
    private enum Content {
        MESSAGE, TIMER, EVENT;

        static Content of(byte kind) {
            return kind == Envelope.EVENT ? EVENT : TimerCommand.is(kind) ? TIMER : MESSAGE;
        }
    }

    /** Takes one record of the journal, or one message of a frame. */
    @FunctionalInterface
    private interface Visitor {

        void message(JournalTables tables, boolean stage, Moment moment, Block block, int offset);
    }

    /**
     * Prepares the replay of a system's journal, before other threads use the system. Messages from outside wait until
     * {@link Ingress#publishAll}.
     *
     * @param streams learn what other domains need not send again; null without a cluster
     * @param forwarding learns which stamps were given and seen; null without a cluster
     * @param stored the messages of the snapshot
     * @throws SnapshotException if this build cannot read or handle a message
     */
    public JournalReplay(Ingress ingress, Events events, IdReservations ids, @Nullable DomainStreams streams,
            @Nullable Forwarding forwarding, Persistence found, StoredMessages stored) {
        this.registry = ingress.routing().registry();
        this.events = events;
        this.ingress = ingress;
        this.contents = found.journal();
        this.recovering = found.needsReplay();
        this.forwarding = forwarding;
        this.savedSuccessors = forwarding == null ? null : forwarding.successors().recorded();
        for (JournalTables tables : contents.tables()) {
            requireMachine(tables);
            files.put(tables, stored.ofJournal(entries(tables)));
        }
        if (recovering) {
            forEach((tables, _, moment, block, offset) -> foresee(tables, moment, block, offset));
            ids.exclude(born);
            born.clear();
            ingress.hold();
            events.holdTimers();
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

    /** Called when the actors exist, before the first turn. */
    public void prepare() {
        if (events.needsSecondLook()) {
            forEach((tables, _, moment, block, offset) -> lookAgain(tables, moment, block, offset));
        }
        events.begin();
    }

    /** The record of a panic comes after the messages that matter to it. */
    private void lookAgain(JournalTables tables, Moment moment, Block block, int offset) {
        byte kind = Envelope.kind(block, offset);
        if (Envelope.isSpawn(kind)) {
            events.foreseeBirth(Envelope.recipient(block, offset));
        } else if (Envelope.isFromUser(kind) && events.countsMessagesOf(moment)) {
            StoredMessages.Letter letter = read(tables, block, offset);
            if (letter != null) {
                events.foreseeMessage(moment, letter.type(), letter.block(), letter.offset());
            }
        }
    }

    /**
     * Sends all journaled messages again. The workers run, and the caller is none of them.
     *
     * @param pace waits for the workers
     * @throws io.kay.ActorSystemStoppedException if the system is being stopped
     */
    public void run(Pace pace) {
        announce(savedSuccessors);
        if (recovering) {
            sendAll(pace);
        }
        if (events.finish() && recovering) {
            pace.rest();
        }
        if (forwarding != null) {
            forwarding.successors().replayed();
        }
    }

    /** Whether the finished replay has no recorded resolution whose call waits behind an open panic. */
    public boolean hasResolvedAll() {
        return events.hasResolvedAll();
    }

    private void announce(@Nullable Set<Integer> successors) {
        if (forwarding != null) {
            forwarding.successors().announce(successors);
        }
    }

    private void sendAll(Pace pace) {
        LOG.info("The journal is replayed");
        forEach((tables, stage, moment, block, offset) -> {
            byte kind = Envelope.kind(block, offset);
            if (followsBirth(block, offset)) {
                inStage += Envelope.length(block, offset);
                send(tables, block, offset);
                return;
            }
            sendBirth();
            Content content = Content.of(kind);
            if (stage || content != last || !moment.equals(lastMoment) || inStage > MOST_IN_STAGE) {
                beginStage(content, moment, pace);
            }
            if (content == Content.EVENT) {
                events.replay(block, moment, last == Content.EVENT && !stage, pace);
            } else if (kind == Envelope.SUCCESSORS) {
                announce(SuccessorLog.read(block));
            } else if (content == Content.TIMER) {
                timer(tables, block, offset);
            } else {
                inStage += Envelope.length(block, offset);
                send(tables, block, offset);
            }
            last = content;
            lastTimed = tables.version() >= JournalTables.TIMED;
        });
        sendBirth();
        endStage(pace);
        pace.awaitOffloaded(0);
        LOG.info("{} messages from the journal were replayed", messages);
    }

    private void beginStage(Content content, Moment moment, Pace pace) {
        if (content != Content.EVENT || !lastTimed) { // events know what they must wait for
            endStage(pace);
        }
        ingress.replayAt(moment);
        events.replayAt(moment);
        lastMoment = moment;
    }

    private void endStage(Pace pace) {
        inStage = 0;
        pace.rest();
        if (!lastTimed) {
            events.awaitResults(pace);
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
        forEach((_, _, _, block, offset) -> {
            boolean sent = Envelope.isFromUser(Envelope.kind(block, offset));
            Stamp stamp = sent ? KeySuffix.stampOfAny(block, offset) : null;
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
            Moment moment =
                    tables.version() < JournalTables.TIMED ? events.cut() : Moment.read(record, length - Moment.BYTES);
            if (Envelope.kind(record, 0) != Envelope.ARRIVAL) {
                visitor.message(tables, begins[0], moment, record, 0);
                begins[0] = false;
                return;
            }
            Block arrived = ArrivalRecord.read(registry.domain(), tables.version(), record).arrival().messages();
            for (int at = 0; at < arrived.end(); at += Envelope.length(arrived, at)) {
                if (isToRepeat(arrived, at)) {
                    visitor.message(tables, begins[0], moment, arrived, at);
                    begins[0] = false;
                }
            }
        });
    }

    /** Nobody waits for answers any longer, and what the build did not know then is still lost. */
    private static boolean isToRepeat(Block messages, int at) {
        byte kind = Envelope.kind(messages, at);
        if (kind == Envelope.CANCEL_NAMED_TIMER) {
            return true;
        }
        return (Envelope.isFromUser(kind) || TimerCommand.is(kind)) && kind != Envelope.FIND
                && Envelope.tag(messages, at) != PeerMessages.UNKNOWN;
    }

    /** Notes what the replay must know in advance. Refuses what it cannot repeat, before any file changes. */
    private void foresee(JournalTables tables, Moment moment, Block block, int offset) {
        events.reached(moment);
        byte kind = Envelope.kind(block, offset);
        if (kind == Envelope.EVENT) {
            events.foresee(block);
        }
        if (kind == Envelope.EVENT || kind == Envelope.SUCCESSORS || kind == Envelope.CANCEL_NAMED_TIMER) {
            return;
        }
        StoredMessages.Letter letter = read(tables, block, offset);
        long id = Envelope.recipient(block, offset);
        Mailbox mailbox = Id.slot(id) == Id.ALL_SLOTS ? null : registry.mailboxOf(id);
        if (letter != null && mailbox == null && kind != Envelope.MESSAGE && !TimerCommand.is(kind)) {
            throw new SnapshotException("The journal contains " + letter.type().codec().name() + " to "
                    + new Id<>(id) + ", whose actor type no longer exists. Start the version that wrote the journal"
                    + " again and stop it, then upgrade");
        }
        if (mailbox != null && Envelope.isSpawn(kind)) { // also if it is discarded: its id was given out
            born.computeIfAbsent(mailbox.type(), _ -> new BitSet()).set(Id.slot(id));
        }
    }

    /** Reads a message of the journal. Returns null if the upgrade discards it. */
    private StoredMessages.@Nullable Letter read(JournalTables tables, Block block, int offset) {
        return Objects.requireNonNull(files.get(tables)).readAddressed(block, offset, "a record");
    }

    private void timer(JournalTables tables, Block block, int offset) {
        if (Envelope.kind(block, offset) == Envelope.CANCEL_NAMED_TIMER) {
            events.replayTimer(block, offset);
            return;
        }
        StoredMessages.Letter letter = read(tables, block, offset);
        Block from = letter == null ? block : letter.block();
        int at = letter == null ? offset : letter.offset();
        Block copy = EncodedMessage.open(new byte[Envelope.length(from, at)]);
        copy.copyFrom(from, at, 0, copy.capacity());
        if (letter != null) {
            Envelope.adopt(copy, 0, letter.type().tag(), Envelope.recipient(copy, 0));
            events.replayTimer(copy, 0);
        } else if (Envelope.kind(copy, 0) == Envelope.SET_NAMED_TIMER) { // it had replaced the timer of its name
            Envelope.write(copy, 0, copy.capacity(), (short) 0, Envelope.CANCEL_NAMED_TIMER, Id.none().bits(), 0, 0);
            events.replayTimer(copy, 0);
        }
    }

    private void send(JournalTables tables, Block block, int offset) {
        StoredMessages.Letter letter = read(tables, block, offset);
        if (letter == null) {
            return;
        }
        byte kind = Envelope.kind(letter.block(), letter.offset());
        long to = Envelope.recipient(block, offset);
        EncodedMessage message = letter.message(); // not decoded: the recipient may refuse it first
        messages++;
        byte again = Envelope.isSpawn(kind) ? Envelope.SPAWN : kind == Envelope.MESSAGE ? kind : Envelope.QUESTION;
        long here = Id.domain(to) == Id.EVERYWHERE ? Id.here(to) : to; // the others received it before
        Input input = new Input(again, here, message, Envelope.isFromGuest(block, offset));
        if (birth != null) {
            ingress.submit(Policy.REPLAY, birth, input);
            birth = null;
        } else if (kind == Envelope.SPAWN && hasKey(block, offset)) {
            birth = input;
        } else {
            ingress.submit(Policy.REPLAY, input);
        }
    }

    private boolean followsBirth(Block block, int offset) {
        long to = Envelope.recipient(block, offset);
        return birth != null && BirthPair.isFollower(Envelope.kind(block, offset), to)
                && Id.type(to) == Id.type(birth.to()) && ((EncodedMessage) birth.message())
                        .keyHash() == KeySuffix.hash(block.bytes(), offset + Envelope.length(block, offset));
    }

    private void sendBirth() {
        if (birth != null) {
            ingress.submit(Policy.REPLAY, birth);
            birth = null;
        }
    }
}
