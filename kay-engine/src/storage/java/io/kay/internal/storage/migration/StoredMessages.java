package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.message.PageRequest;
import io.kay.internal.message.QuestionCodec;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.timer.TimerCommand;
import io.kay.message.Block;

/**
 * Reads the messages of one snapshot or journal file for this build. Each is taken as it is, converted, discarded or
 * refused. The file does not change. One thread.
 *
 * <p>{@code kay.snapshot.discard-messages} spares messages that can be handled as they are. Otherwise a setting that is
 * left in place would lose new messages at each restart, and at each move of a domain.
 */
public final class StoredMessages {

    /** The calls of online migrations, and those that keep parked messages, come and go without the user. */
    private static final String INTERNAL_CALL = ".*Migration\\d+|io\\.kay\\.parking\\..*";

    private final String file;
    private final StoredKeys keys;
    private final StoredKeyCheck keyCheck;
    private final Set<String> discard;
    private final MessageReport report;
    private final KeptAnswers answers;
    /** The types that have a migration which is newer than the snapshot. */
    private Set<RegisteredType<?>> migrating = Set.of();
    private @Nullable JournaledRequests journaled;
    private final Map<Class<?>, Function<Letter, @Nullable Letter>> carriers = new HashMap<>();
    private final Map<Short, Manifest.MessageEntry> entries = new HashMap<>();
    /** The classes of this file that {@link #discard} names. */
    private final Set<String> discarded = new HashSet<>();
    /** What was found already, by tag: a journal has many messages. */
    private final @Nullable StoredClass[] classes;

    /**
     * A stored message with the payload that this build reads.
     *
     * @param type its class now; the envelope still has the tag of the file
     * @param offset of the envelope in the block
     * @param place where it is stored
     */
    public record Letter(MessageType type, Block block, int offset, String place) {

        public EncodedMessage message() {
            return EncodedMessage.at(type, block, offset);
        }

        /** Returns a letter with this envelope and another payload. */
        public Letter with(byte[] payload) {
            return new Letter(type, replace(block, offset, offset + Envelope.size(Envelope.kind(block, offset)),
                    offset + Envelope.length(block, offset), MemorySegment.ofArray(payload)), 0, place);
        }
    }

    private StoredMessages(String file, List<Manifest.MessageEntry> written, StoredKeys keys, Set<String> discard,
            MessageReport report) {
        this.file = file;
        this.keys = keys;
        this.keyCheck = new StoredKeyCheck(file, keys);
        this.discard = discard;
        this.report = report;
        written.forEach(entry -> entries.put(entry.tag(), entry));
        this.classes = new StoredClass[1 + written.stream().mapToInt(Manifest.MessageEntry::tag).max().orElse(-1)];
        discard.forEach(name -> discarded.addAll(named(name, written)));
        this.answers = new KeptAnswers(file, discarded, report);
        Map<String, String> schemas = new HashMap<>();
        written.forEach(entry -> schemas.put(entry.className(), entry.schema()));
        for (Manifest.MessageEntry entry : written) {
            String answerSchema = schemas.get(KeptAnswers.ANSWER_TO + entry.className());
            if (answerSchema != null) {
                answers.add(storedClass(entry.tag()), answerSchema);
            }
        }
    }

    /**
     * The messages of a snapshot, which is null if there is none.
     *
     * @param discard names of classes, as written in the settings
     */
    public static StoredMessages of(@Nullable SnapshotReader snapshot, StoredKeys keys, Set<String> discard) {
        if (snapshot != null) {
            StoredCalls.restore(snapshot, keys.registry());
        }
        StoredMessages messages = new StoredMessages("snapshot",
                snapshot == null ? List.of() : snapshot.manifest().messageTypes(), keys, discard,
                new MessageReport(new Losses(StoredBackfills.read(snapshot))));
        if (snapshot != null) {
            MigrationHistory history = new MigrationHistory(keys.registry(), snapshot);
            messages.migrating = Set.copyOf(
                    keys.registry().types().stream().filter(type -> !history.due(type).isEmpty()).toList());
        }
        return messages;
    }

    /** The messages of a journal file that follows this snapshot. */
    public StoredMessages ofJournal(List<Manifest.MessageEntry> written) {
        StoredMessages messages = new StoredMessages("journal", written, keys.ofJournal(written), discard, report);
        messages.migrating = migrating;
        messages.journaled = new JournaledRequests(written);
        return messages;
    }

    /** The entries for a file that this build writes: its message classes, its keys, and the answers it keeps. */
    public static List<Manifest.MessageEntry> entries(MessageTypes messages) {
        List<Manifest.MessageEntry> entries = new ArrayList<>();
        for (MessageType type : messages.all()) {
            entries.add(new Manifest.MessageEntry(type.tag(), type.codec().name(), type.codec().schema()));
        }
        messages.keys()
                .forEach((key, schema) -> entries.add(new Manifest.MessageEntry((short) entries.size(), key, schema)));
        for (MessageType type : messages.all()) {
            if (type.codec() instanceof QuestionCodec<?, ?> question && question.requestIdName() != null) {
                entries.add(new Manifest.MessageEntry((short) entries.size(),
                        KeptAnswers.ANSWER_TO + question.name(), question.answerSchema()));
            }
        }
        RequestRule.addEntries(messages, entries);
        return entries;
    }

    /** The class with a full name, or the only one whose name ends so. Shells would expand the {@code $} of a name. */
    private List<String> named(String name, List<Manifest.MessageEntry> written) {
        String end = "." + name.strip().replace('$', '.');
        List<String> found = written.stream()
                .map(Manifest.MessageEntry::className)
                .filter(stored -> !stored.contains(" ") && ("." + stored.replace('$', '.')).endsWith(end))
                .toList();
        List<String> exact = found.stream().filter(stored -> stored.length() + 1 == end.length()).toList();
        if (exact.isEmpty() && found.size() > 1) {
            throw new SnapshotException("kay.snapshot.discard-messages contains " + name + ", which means several"
                    + " classes of the " + file + ": " + found + ". Use the full name");
        }
        return exact.isEmpty() ? found : exact;
    }

    public KeptAnswers answers() {
        return answers;
    }

    /** What the start drops, in the snapshot and its journal. */
    public Losses losses() {
        return report.losses;
    }

    public StoredKeys keys() {
        return keys;
    }

    /** What was converted and discarded in the snapshot and its journal, line by line. */
    public List<String> report() {
        return report.lines();
    }

    /** Tells the obstacles the classes of the file that this build lacks, as other domains may have such messages. */
    public void noteRemovedClasses() {
        entries.values()
                .stream()
                .filter(entry -> !entry.className().contains(" ") && !entry.className().matches(INTERNAL_CALL))
                .map(entry -> storedClass(entry.tag()))
                .filter(stored -> stored.isRemoved() && !discarded.contains(stored.name()))
                .map(stored -> stored.name().replace('$', '.'))
                .sorted()
                .forEach(name -> losses().obstacles().lacks(Obstacles.Discard.MESSAGES, name));
    }

    /** The class with a tag of the file. */
    public StoredClass storedClass(short tag) {
        StoredClass stored = tag >= 0 && tag < classes.length ? classes[tag] : null;
        if (stored == null) {
            Manifest.MessageEntry entry = entries.get(tag);
            if (entry == null) {
                throw new SnapshotException("The " + file + " contains a message with the unknown tag " + tag);
            }
            stored = new StoredClass(entry.className(), entry.schema(), keys.registry().messages(), report.losses);
            classes[tag] = stored;
        }
        return stored;
    }

    /**
     * Reads the message whose envelope is at an offset.
     *
     * @param place where it is stored, for a refusal: {@code the timer "report"}
     * @return null if it is discarded
     * @throws SnapshotException if it cannot be converted, or if its key has changed its meaning
     */
    @Nullable
    public Letter read(Block block, int offset, String place) {
        StoredClass stored = storedClass(Envelope.tag(block, offset));
        boolean changed = !stored.isUnchanged();
        if (changed && discards(stored)) {
            return null;
        }
        Letter letter;
        try {
            letter = new Letter(stored.type(), block, offset, place);
            if (!stored.hasSameBytes() && Envelope.kind(block, offset) != Envelope.FIND) {
                letter = new Letter(letter.type(), convert(stored, block, offset), 0, place);
                for (RegisteredType<?> type : keys.registry().types(Id.here(Envelope.recipient(block, offset)))) {
                    if (migrating.contains(type) && !Envelope.isFromGuest(block, offset)) {
                        stored.requireSameNumbers(type.name());
                    }
                }
            }
            letter = ofCurrentKind(letter);
        } catch (SnapshotException e) {
            discardOrRefuse(block, offset, place, contains(stored) + e.getMessage());
            return null;
        }
        try {
            keyCheck.check(letter.block(), letter.offset(), letter.type());
        } catch (SnapshotException e) {
            discardOrRefuse(block, offset, place, String.valueOf(e.getMessage()));
            return null;
        }
        keyCheck.requirePartition(letter.block(), letter.offset());
        if (journaled != null) {
            journaled.requireSameRule(stored);
        }
        if (changed) {
            report.converted(stored, MessageReport.Kind.MESSAGES);
        }
        Function<Letter, @Nullable Letter> inside = carriers.get(letter.type().codec().type());
        if (inside != null) {
            return inside.apply(letter);
        }
        return answers.concerns(letter.type()) ? withConvertedAnswer(letter) : letter;
    }

    /**
     * Has the messages of a class, which carry other messages, converted further.
     *
     * @param conversion gives null for one that is discarded
     */
    public void convertInside(Class<?> carrier, Function<Letter, @Nullable Letter> conversion) {
        carriers.put(carrier, conversion);
    }

    /** As {@link #read}, for a parked message. Unlike an inbox, it outlives the actor type of its recipient. */
    @Nullable
    public Letter readParked(Block block, int offset) {
        RegisteredType<?> recipient = keys.registry().typeAnywhere(Envelope.recipient(block, offset));
        if (recipient != null) {
            return readFor(recipient, block, offset, "the parked messages of " + recipient.name());
        }
        Letter letter = read(block, offset, "the parked messages of a removed actor type");
        return letter == null ? null : unhandled(letter);
    }

    private Letter withConvertedAnswer(Letter late) {
        int start = late.offset() + Envelope.size(Envelope.kind(late.block(), late.offset()));
        SchemaMigration.Converted payload = answers.convert(late.block(), start, late.place());
        return new Letter(late.type(),
                replace(late.block(), late.offset(), start, start + payload.consumed(), payload.bytes()), 0,
                late.place());
    }

    /** As {@link #read}, for a message that an actor type must handle. */
    @Nullable
    public Letter readFor(RegisteredType<?> recipient, Block block, int offset, String place) {
        Letter letter = read(block, offset, place);
        return letter == null || recipient.handler(letter.type().tag()) != RegisteredType.NO_HANDLER ? letter
                : unhandled(letter);
    }

    /** As {@link #read}, for a message that the recipient in its envelope must handle, if that is in this domain. */
    @Nullable
    public Letter readAddressed(Block block, int offset, String place) {
        Letter letter = read(block, offset, place);
        long to = Envelope.recipient(block, offset);
        return letter == null || keys.registry().types(to).length == 0 || keys.registry().reaches(to, letter.type())
                ? letter
                : unhandled(letter);
    }

    /** Discards or refuses a message that nobody can handle, and returns null. */
    private @Nullable Letter unhandled(Letter letter) {
        StoredClass stored = storedClass(Envelope.tag(letter.block(), letter.offset()));
        discardOrRefuse(letter.block(), letter.offset(), letter.place(),
                contains(stored) + " for a recipient that no longer has a handler for them");
        return null;
    }

    /** A question whose class is now a plain message is handled as one. */
    private static Letter ofCurrentKind(Letter letter) {
        byte stored = Envelope.kind(letter.block(), letter.offset());
        MessageCodec.Kind now = letter.type().codec().kind();
        boolean birth = Envelope.isSpawn(stored) || stored == Envelope.FIND;
        if (birth != (now == MessageCodec.Kind.SPAWNING)) {
            throw new SnapshotException(birth ? ", which is no longer a spawning" : ", which is now a spawning");
        }
        if (now == MessageCodec.Kind.MESSAGE && (stored == Envelope.COLLECT || stored == Envelope.PAGE)) {
            throw new SnapshotException(", which is no longer a question");
        }
        if (now != MessageCodec.Kind.MESSAGE || stored != Envelope.QUESTION) {
            return letter;
        }
        long to = Envelope.recipient(letter.block(), letter.offset());
        Block plain = EncodedMessage.open(letter.message().letter(Envelope.MESSAGE, to));
        Envelope.adopt(plain, 0, Envelope.tag(letter.block(), letter.offset()), to);
        if (Envelope.isFromGuest(letter.block(), letter.offset())) {
            Envelope.markFromGuest(plain, 0);
        }
        return new Letter(letter.type(), plain, 0, letter.place());
    }

    /** Keeps what precedes the payload, and the key that may follow it. */
    private static Block convert(StoredClass stored, Block block, int offset) {
        byte kind = Envelope.kind(block, offset);
        int start = offset + Envelope.size(kind) + (kind == Envelope.PAGE ? PageRequest.BYTES : 0);
        int end = offset + Envelope.length(block, offset);
        SchemaMigration.Converted payload = stored.convert(block.bytes().asSlice(start, end - start));
        int rest = start + payload.consumed();
        if (rest < end && !(KeySuffix.isAt(block.bytes(), rest, end) && KeySuffix.start(block.bytes(), end) == rest)) {
            throw stored.inconvertible("its bytes do not match the stored schema");
        }
        if (!Envelope.isFromGuest(block, offset)) { // what a page sent causes no panic, and must not prevent a start
            stored.construct(payload.bytes());
        }
        return replace(block, offset, start, rest, payload.bytes());
    }

    /** A copy of the message at an offset, with other bytes in the place of those between two offsets. */
    static Block replace(Block block, int offset, int from, int to, MemorySegment bytes) {
        int head = from - offset;
        int tail = offset + Envelope.length(block, offset) - to;
        Block copy = EncodedMessage.open(new byte[head + (int) bytes.byteSize() + tail]);
        copy.copyFrom(block, offset, 0, head);
        copy.bytes().asSlice(head).copyFrom(bytes);
        copy.copyFrom(block, to, copy.capacity() - tail, tail);
        Envelope.length(copy, 0, copy.capacity());
        return copy;
    }

    private boolean discards(StoredClass stored) {
        boolean named = discarded.contains(stored.name());
        if (named) {
            report.discarded(stored, MessageReport.Kind.MESSAGES);
        }
        return named;
    }

    private String contains(StoredClass stored) {
        return "The " + file + " contains unread messages " + stored.name();
    }

    private void discardOrRefuse(Block block, int offset, String place, String problem) {
        StoredClass stored = storedClass(Envelope.tag(block, offset));
        if (!discards(stored)) {
            long to = Envelope.recipient(block, offset);
            String timer = switch (Envelope.kind(block, offset)) {
                case Envelope.SET_NAMED_TIMER -> " that sets the timer \"" + TimerCommand.name(block, offset) + "\"";
                case Envelope.SET_TIMER -> " that sets a timer";
                case Envelope.CANCEL_TIMER -> " that cancels a timer";
                default -> "";
            };
            stored.refuse(problem + ". One is stored in " + place + timer
                    + (KeySuffix.isNamedBy(to) ? "" : ", for " + new Id<>(to)) + ". " + stored.remedy()
                    + ". Start the version that wrote the " + file + " again if they must be handled first");
        }
    }
}
