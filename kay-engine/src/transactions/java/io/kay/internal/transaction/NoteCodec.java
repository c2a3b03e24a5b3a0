package io.kay.internal.transaction;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.DomainCalls;
import io.kay.internal.link.InconvertibleException;
import io.kay.internal.link.Translation;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.QuestionCodec;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySchema;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.transaction.Note.Call;
import io.kay.internal.transaction.Note.Commit;
import io.kay.internal.turn.Bytes;

/** The bytes of notes between domains, which may run different builds. Any thread. */
public final class NoteCodec {

    private static final long NO_MESSAGE = 0;

    /** The payload of the absent question of a birth with a generated key. */
    private static final byte[] GENERATED = {1};

    private final Registry registry;
    private final DomainCalls calls;
    private final Map<RegisteredType<?>, Fingerprints> fingerprints = new ConcurrentHashMap<>();

    /** A fingerprint covers the name and the schemas of a call, and the key of its recipient. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Fingerprints(long[] byTag, Map<Long, MessageType> known, String ofKey) {

        /** The fingerprint that another build gives a call, if its recipient has the same key there. */
        long of(Translation theirs) {
            return hash(theirs.name() + theirs.schema()
                    + (theirs.kind() == MessageCodec.Kind.QUESTION ? theirs.answerSchema() : theirs.kind()) + ofKey);
        }
    }

    NoteCodec(Registry registry, DomainCalls calls) {
        this.calls = calls;
        this.registry = registry;
    }

    /** Writes the address and the note. */
    void write(long to, Note note, DataOutputStream out) throws IOException {
        out.writeLong(to);
        note.attempt().write(out);
        switch (note) {
            case Call call -> {
                head(out, 'C', call.from());
                out.writeInt(call.caller());
                call.progress().write(out);
                write(call.invocation(), out);
                write(call.source(), out);
            }
            case Note.Return back -> {
                head(out, 'R', back.caller());
                back.progress().write(out);
                write(back.outcome(), out);
                Bytes.write(out, back.outcome().blankedText());
            }
            case Note.Prepare prepare -> {
                head(out, 'P', 0);
                Bytes.write(out, prepare.undone().toByteArray());
            }
            case Note.Vote vote -> {
                head(out, 'V', vote.from());
                write(vote.verdict(), out);
                writeViews(vote.views(), out);
            }
            case Note.Restart restart -> {
                head(out, 'S', restart.from());
                write(restart.setback(), out);
            }
            case Commit commit -> {
                head(out, 'M', commit.missed().isKnown() ? 1 : 0);
                writeViews(commit.missed().views(), out);
            }
            case Note.Done done -> head(out, 'D', done.from());
            case Note.Abort _ -> head(out, 'A', 0);
            case Note.Release _ -> head(out, 'L', 0);
            case Note.Inquiry inquiry -> head(out, 'I', inquiry.from());
        }
    }

    private static void head(DataOutputStream out, char kind, long number) throws IOException {
        out.writeByte(kind);
        out.writeLong(number);
    }

    private static void writeViews(Set<Long> views, DataOutputStream out) throws IOException {
        out.writeInt(views.size());
        for (long view : views) {
            out.writeLong(view);
        }
    }

    private static Set<Long> readViews(DataInputStream in) throws IOException {
        Set<Long> views = new HashSet<>();
        for (int left = in.readInt(); left > 0; left--) {
            views.add(in.readLong());
        }
        return views;
    }

    /** Reads the note that follows an address. */
    Note read(DataInputStream in) throws IOException {
        Attempt attempt = Attempt.read(in);
        byte kind = in.readByte();
        long number = in.readLong();
        return switch (kind) {
            case 'C' -> new Call(attempt, number, in.readInt(), AttemptProgress.read(in), readInvocation(in),
                    readSource(in));
            case 'R' ->
                new Note.Return(attempt, (int) number, AttemptProgress.read(in),
                        readOutcome(in).blankedAs(Bytes.read(in)));
            case 'P' -> new Note.Prepare(attempt, BitSet.valueOf(Bytes.read(in)));
            case 'V' -> new Note.Vote(attempt, number, read(Note.Verdict.values(), in), readViews(in));
            case 'S' -> new Note.Restart(attempt, number, readSetback(in));
            case 'M' -> {
                MissedBy missed = new MissedBy(null, readViews(in));
                yield new Commit(attempt, AttemptProgress.NONE.undone(), number == 0 ? MissedBy.UNKNOWN : missed);
            }
            case 'D' -> new Note.Done(attempt, number);
            case 'A' -> new Note.Abort(attempt);
            case 'L' -> new Note.Release(attempt);
            case 'I' -> new Note.Inquiry(attempt, number);
            default -> throw new IOException("A note has the unknown kind " + kind);
        };
    }

    @SuppressWarnings("EnumOrdinal") // these enums promise their order
    private static void write(Enum<?> constant, DataOutputStream out) throws IOException {
        out.writeByte(constant.ordinal());
    }

    private static <E> E read(E[] constants, DataInputStream in) throws IOException {
        return constants[in.readUnsignedByte()];
    }

    public void write(CallSource source, DataOutputStream out) throws IOException {
        source.write(out, registry.time());
    }

    public CallSource readSource(DataInputStream in) throws IOException {
        return CallSource.read(in, registry.time());
    }

    public static void write(Outcome outcome, DataOutputStream out) throws IOException {
        write(outcome.kind(), out);
        Bytes.write(out, outcome.bytes());
    }

    public static Outcome readOutcome(DataInputStream in) throws IOException {
        return new Outcome(read(Outcome.Kind.values(), in), Bytes.read(in), null);
    }

    public static void write(Setback setback, DataOutputStream out) throws IOException {
        write(setback.kind(), out);
        out.writeUTF(setback.reason());
    }

    public static Setback readSetback(DataInputStream in) throws IOException {
        return new Setback(read(Setback.Kind.values(), in), in.readUTF());
    }

    public void write(Invocation call, DataOutputStream out) throws IOException {
        Fingerprints prints = fingerprints(Objects.requireNonNull(registry.typeAnywhere(call.to())));
        out.writeLong(call.to());
        Bytes.write(out, call.suffix());
        if (call.read() != null) {
            call.read().write(out);
            return;
        }
        for (EncodedMessage message : Arrays.asList(call.birth(), call.question())) {
            if (message instanceof EncodedMessage.Converted foreign) {
                // A coordinator passes a lambda's call on as it came, so that the callee answers in the lambda's form.
                out.writeLong(prints.of(foreign.translation));
                Bytes.write(out, foreign.sent);
            } else {
                out.writeLong(message == null ? NO_MESSAGE : prints.byTag[message.type().tag()]);
                Bytes.write(out, message != null ? message.payload() : call.generated() ? GENERATED : Bytes.NONE);
            }
        }
        Invocation.Audit audit = call.audit();
        out.writeBoolean(audit != null);
        if (audit != null) {
            out.writeUTF(audit.rule());
            out.writeLong(audit.digest().getMostSignificantBits());
            out.writeLong(audit.digest().getLeastSignificantBits());
        }
    }

    /** An invocation that this build does not understand has neither a message nor an audit. */
    public Invocation readInvocation(DataInputStream in) throws IOException {
        long to = in.readLong();
        RegisteredType<?> type = registry.typeAnywhere(to);
        byte[] suffix = Bytes.read(in);
        long ofBirth = in.readLong();
        EncodedMessage birth = message(type, ofBirth, Bytes.read(in));
        long ofQuestion = in.readLong();
        if (ofQuestion == Read.FINGERPRINT) {
            return Read.read(type, to, suffix, in);
        }
        byte[] payload = Bytes.read(in);
        EncodedMessage question = message(type, ofQuestion, payload);
        Invocation.Audit audit =
                in.readBoolean() ? new Invocation.Audit(in.readUTF(), new UUID(in.readLong(), in.readLong())) : null;
        if (type == null || (birth == null && ofBirth != NO_MESSAGE)
                || (question == null && ofQuestion != NO_MESSAGE)) {
            return new Invocation(to, Bytes.NONE, null, null, null);
        }
        if (suffix.length > 0) {
            var _ = type.checkKey(MemorySegment.ofArray(suffix), 0, suffix.length);
        }
        Invocation call = new Invocation(to, suffix, birth, question, audit);
        return ofQuestion == NO_MESSAGE && Arrays.equals(payload, GENERATED) ? call.asGenerated() : call;
    }

    /** Null if there is none, or if this build can neither read nor convert it. */
    private @Nullable EncodedMessage message(@Nullable RegisteredType<?> recipient, long fingerprint, byte[] payload) {
        if (recipient == null || fingerprint == NO_MESSAGE) {
            return null;
        }
        Fingerprints prints = fingerprints(recipient);
        MessageType same = prints.known.get(fingerprint);
        if (same != null) {
            return checked(same, payload);
        }
        try {
            return calls.translations()
                    .stream()
                    .filter(theirs -> prints.byTag[theirs.tag()] != NO_MESSAGE && prints.of(theirs) == fingerprint)
                    .findFirst()
                    .map(theirs -> new EncodedMessage.Converted(registry.messages(), theirs, payload))
                    .orElse(null);
        } catch (InconvertibleException _) {
            return null;
        }
    }

    private static @Nullable EncodedMessage checked(MessageType type, byte[] payload) {
        return type.codec().check(EncodedMessage.open(payload), 0, payload.length) == payload.length
                ? EncodedMessage.checked(type, payload)
                : null;
    }

    private Fingerprints fingerprints(RegisteredType<?> recipient) {
        return fingerprints.computeIfAbsent(recipient, type -> {
            KeySchema key = KeySchema.of(type.definition());
            String ofKey = key.parts().stream().map(KeySchema.Part::encoding).toList() + " " + key.shard();
            Fingerprints found = new Fingerprints(new long[registry.messages().size()], new HashMap<>(), ofKey);
            for (MessageCodec<?> codec : type.definition().handled()) {
                MessageType message = registry.messages().ofClass(codec.type());
                String schemas = codec.schema()
                        + (codec instanceof QuestionCodec<?, ?> asked ? asked.answerSchema() : codec.kind()) + ofKey;
                found.byTag[message.tag()] = hash(codec.name() + schemas);
                codec.formerNames().forEach(former -> found.known.putIfAbsent(hash(former + schemas), message));
                found.known.put(found.byTag[message.tag()], message);
            }
            return found;
        });
    }

    private static long hash(String text) {
        return KeyFormat.hash(text.getBytes(StandardCharsets.UTF_8)) | 1;
    }
}
