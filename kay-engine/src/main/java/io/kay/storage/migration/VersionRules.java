package io.kay.storage.migration;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.form.Form;
import io.kay.form.ValueTexts;
import io.kay.guard.UserCode;
import io.kay.link.InconvertibleException;
import io.kay.message.Block;
import io.kay.message.MalformedMessageException;
import io.kay.message.MessageCodec;
import io.kay.message.MessageType;
import io.kay.message.schema.Schema;
import io.kay.message.schema.Schema.Component;
import io.kay.message.schema.Schema.Composite;
import io.kay.message.schema.Schema.Enumeration;
import io.kay.message.schema.Schema.Mapping;
import io.kay.message.schema.Schema.Option;
import io.kay.message.schema.Schema.Sequence;
import io.kay.route.EncodedMessage;
import io.kay.state.FieldKind;

/**
 * Converts the calls or the answers of one class from one running version to another. Names match and types change as
 * for stored messages, but in both directions, and nothing that matters is invented or dropped:
 *
 * <ul>
 * <li>A component that only the reader has is absent, or has its {@code @Backfill}. It is never zero by default.
 * <li>An answer loses a component that only the writer has. A call does only if that is absent or its {@code @Backfill}.
 * <li>Rules may also guard {@link RoundTrips}. Then no record in a call gains such a component, and an answer loses one
 *     only as a call would.
 * <li>A value that the reader's type lacks, such as a new constant, fails only the message that contains it.
 * </ul>
 *
 * <p>It runs no code of the user. Immutable; any thread.
 */
public final class VersionRules {

    private static final byte[] ABSENT = {0};
    private static final String NOTHING = "()";
    private static final String LATER = "use it only after the rollout";
    private static final String NEW_METHOD = "keep the method as it was, and add another";

    /**
     * Why messages cannot pass.
     *
     * @param always false if it depends on their values
     * @param reason a clause that names the component
     * @param remedy a clause in the imperative
     */
    public record Obstacle(boolean always, String reason, String remedy) {

        InconvertibleException failure() {
            return new InconvertibleException(reason + "; " + remedy);
        }
    }

    /** Converts the value at an offset. */
    private interface Step {

        void convert(Block in, int at, ByteArrayOutputStream out);
    }

    private final ValueShape writer;
    private final ValueShape reader;
    private final boolean ofAnswer;
    private final boolean guardsRoundTrips;
    private final List<Obstacle> obstacles = new ArrayList<>();
    /** By the paths of two records. A record that contains itself finds its own step here. */
    private final Map<List<String>, Step> records = new HashMap<>();
    private Step whole = (_, _, _) -> {};

    private VersionRules(String writer, String reader, boolean ofAnswer, boolean guardsRoundTrips) {
        this.writer = new ValueShape(writer);
        this.reader = new ValueShape(reader);
        this.ofAnswer = ofAnswer;
        this.guardsRoundTrips = guardsRoundTrips;
    }

    /** The rules for the calls, messages or births of a class. */
    public static VersionRules ofCall(Signature sender, Signature receiver) {
        return ofCall(sender, receiver, false);
    }

    /** A birth is never guarded, as it replaces no stored value. */
    static VersionRules ofCall(Signature sender, Signature receiver, boolean guardsRoundTrips) {
        VersionRules rules = new VersionRules(sender.call(), receiver.call(), false,
                guardsRoundTrips && receiver.kind() != MessageCodec.Kind.SPAWNING);
        if (sender.essential() != receiver.essential() || sender.isKeyed() != receiver.isKeyed()
                || (sender.kind() == MessageCodec.Kind.SPAWNING) != (receiver.kind() == MessageCodec.Kind.SPAWNING)) {
            var _ = rules.never("only in one version it is @Essential, creates an instance, or has a key", NEW_METHOD);
        } else if (!rules.keepsRequestId(sender.requestId(), receiver.requestId())) {
            var _ = rules.never("its @RequestId is missing in one version, or has another type", NEW_METHOD);
        }
        return rules.compare();
    }

    /** The rules for the answers to a question. */
    public static VersionRules ofAnswer(Signature answerer, Signature asker) {
        return ofAnswer(answerer, asker, false);
    }

    static VersionRules ofAnswer(Signature answerer, Signature asker, boolean guardsRoundTrips) {
        if (!answerer.answer().isEmpty() && !asker.answer().isEmpty()) {
            return new VersionRules(answerer.answer(), asker.answer(), true, guardsRoundTrips).compare();
        }
        VersionRules rules = new VersionRules(NOTHING, NOTHING, true, false);
        if (asker.kind() == MessageCodec.Kind.QUESTION) {
            boolean waitsForTheEnd = answerer.kind() == MessageCodec.Kind.QUESTION && asker.answer().isEmpty();
            rules.whole = waitsForTheEnd ? (_, _, out) -> out.write(1) // void travels as true
                    : rules.never("the version that is called gives no answer", NEW_METHOD);
        }
        return rules;
    }

    /** The rules for an answer or a refusal, by the texts of two {@link ValueShape}s. */
    static VersionRules ofValue(String writer, String reader) {
        return new VersionRules(writer, reader, true, false).compare();
    }

    private VersionRules compare() {
        try {
            whole = value(writer.root, reader.root);
        } catch (InconvertibleException e) {
            whole = never(String.valueOf(e.getMessage()), NEW_METHOD);
        }
        return this;
    }

    /** All that can make a conversion fail. */
    public List<Obstacle> obstacles() {
        return List.copyOf(obstacles);
    }

    /** Throws if the types do not fit, whatever the values are. */
    void requirePossible() {
        for (Obstacle obstacle : obstacles) {
            if (obstacle.always) {
                throw obstacle.failure();
            }
        }
    }

    /**
     * Converts a payload. What follows that of a call, such as a key, stays as it is.
     *
     * @throws InconvertibleException if it meets an obstacle
     */
    public byte[] convert(byte[] payload) {
        requirePossible();
        Block in = EncodedMessage.open(payload);
        ByteArrayOutputStream out = new ByteArrayOutputStream(payload.length + Long.BYTES);
        try {
            int end = ValueShape.skip(writer.root, in, 0);
            whole.convert(in, 0, out);
            out.write(payload, end, ofAnswer ? 0 : payload.length - end);
        } catch (MalformedMessageException e) {
            throw new InconvertibleException(String.valueOf(e.getMessage()));
        }
        requireRoom(out.size());
        return out.toByteArray();
    }

    private static void requireRoom(int bytes) {
        if (bytes > MessageType.MAX_BYTES) {
            throw new InconvertibleException("it would grow beyond 64 MiB; send it in parts");
        }
    }

    // The rules

    /** Whether a component that the reader lacks may be left out. */
    private boolean mayLose(Schema component, byte[] value) {
        return (component instanceof Option && Arrays.equals(value, ABSENT))
                || Arrays.equals(value, writer.initial(component));
    }

    /** The bytes of a component that the writer lacks; null if they would have to be invented. */
    private byte @Nullable [] substitute(Schema component) {
        byte[] backfill = reader.initial(component);
        return backfill == null && component instanceof Option ? ABSENT : backfill;
    }

    /** The reader's ordinal for a constant or a text of the writer; -1 if it has none. */
    private int constant(String name, Schema from, Enumeration to) {
        List<String> known = to.constants();
        int found = known.indexOf(known.contains(name) ? name : reader.presentName(to, name));
        if (found >= 0) {
            return found;
        }
        // Of several constants that the writer has merged, none is the right one.
        List<String> former = known.stream().filter(each -> writer.presentName(from, each).equals(name)).toList();
        return former.size() == 1 ? known.indexOf(former.getFirst()) : -1;
    }

    /** Whether a number gains or loses its fraction together with a migration, as when cents become euros. */
    private boolean mayChangeUnit(Schema from, Schema to) {
        return writer.hasOtherMigrationsThan(reader) && isWhole(from) != isWhole(to)
                && (Scalars.mayBecome(from, to) || Scalars.mayBecome(to, from));
    }

    private static boolean isWhole(Schema number) {
        return number instanceof Schema.Fixed fixed && Conversions.isWhole(fixed.kind());
    }

    /** Whether both versions have the component that either of them takes for the request id, with one type. */
    private boolean keepsRequestId(String ofWriter, String ofReader) {
        if (ofWriter.isEmpty() && ofReader.isEmpty()) {
            return true;
        }
        Composite from = (Composite) writer.root;
        Composite to = (Composite) reader.root;
        return to.components().stream().anyMatch(part -> {
            int source = source(part, from, to);
            return source >= 0 && (ofReader.isEmpty() || ofReader.equals(part.name()))
                    && (ofWriter.isEmpty() || ofWriter.equals(from.components().get(source).name()))
                    && part.schema().equals(from.components().get(source).schema());
        });
    }

    /** The index of the writer's component with the same name, or else with a former or a later one; -1 if none. */
    private static int source(Component wanted, Composite from, Composite to) {
        int renamed = -1;
        for (int i = 0; i < from.components().size(); i++) {
            Component given = from.components().get(i);
            if (given.name().equals(wanted.name())) {
                return i;
            } else if (renamed < 0
                    && (wanted.formerly().contains(given.name()) || given.formerly().contains(wanted.name()))
                    && to.components().stream().noneMatch(other -> other.name().equals(given.name()))) {
                renamed = i;
            }
        }
        return renamed;
    }

    // The steps

    private Step value(Schema from, Schema to) {
        if (from instanceof Option(Schema element)) {
            Step present = present(element, to, null);
            Step absent = absent(element, to);
            return (in, at, out) -> (in.getBoolean(at) ? present : absent).convert(in, at + 1, out);
        }
        return present(from, to, unset(from));
    }

    /** The bytes of the empty text or of the id of nobody, which stand for an empty list; null for other types. */
    private static byte @Nullable [] unset(Schema single) {
        return single instanceof Schema.Text || single.equals(new Schema.Fixed(FieldKind.ID))
                ? BackfillValue.ofComponent(single, null)
                : null;
    }

    private Step present(Schema from, Schema to, byte @Nullable [] unset) {
        if (depth(from) == depth(to) + 1) {
            return onlyElement((Sequence) Conversions.stored(from), to);
        } else if (to instanceof Option(Schema element)) {
            return after(new byte[] {1}, present(from, element, unset));
        } else if (depth(from) + 1 == depth(to) && Conversions.stored(to) instanceof Sequence(Schema element)
                && !element.isEmpty()) {
            Step one = after(count(1), value(from, element));
            return (in, at, out) -> out
                    .writeBytes(Arrays.equals(bytes(copy(from), in, at), unset) ? count(0) : bytes(one, in, at));
        }
        return keepsMeaning(from, to) ? ofForm(from, to, stored(from, to)) : mismatch(from, to);
    }

    /** How many lists are around the values. Bytes count as one value. */
    private static int depth(Schema schema) {
        return Conversions.stored(SchemaMigration.present(schema)) instanceof Sequence(Schema element)
                && !element.equals(new Schema.Fixed(FieldKind.BYTE)) ? 1 + depth(element) : 0;
    }

    private Step absent(Schema from, Schema to) {
        byte[] instead = to instanceof Option ? ABSENT : depth(to) > depth(from) ? count(0) : reader.replacement(to);
        return instead != null ? (_, _, out) -> out.writeBytes(instead)
                : failing(sometimes(name(writer, from) + " is absent, which one version does not allow",
                        "give it a value until the rollout is over"));
    }

    private Step onlyElement(Sequence from, Schema to) {
        Step element = value(from.element(), to);
        byte[] none = to instanceof Option ? ABSENT : unset(to);
        Obstacle several = sometimes(name(writer, from) + " has not exactly one element, and is a single value in"
                + " one version", LATER);
        return (in, at, out) -> {
            if (in.getInt(at) == 1) {
                element.convert(in, at + Integer.BYTES, out);
            } else if (in.getInt(at) == 0 && none != null) {
                out.writeBytes(none);
            } else {
                throw several.failure();
            }
        };
    }

    private boolean keepsMeaning(Schema from, Schema to) {
        String was = Conversions.form(from);
        String is = Conversions.form(to);
        return Conversions.keepsMeaning(was, is, null) || Conversions.keepsMeaning(is, was, null)
                || reader.presentName(to, was).equals(is) || writer.presentName(from, is).equals(was);
    }

    /** A class of the JDK may lack a value of its stored type, as a {@code Date} lacks nanoseconds. */
    private Step ofForm(Schema from, Schema to, Step stored) {
        Schema plain = Conversions.stored(to);
        Form form = Conversions.form(from).isEmpty() ? Form.named(Conversions.form(to)).orElse(null) : null;
        if (form == null || !isScalar(plain)) {
            return stored;
        }
        Obstacle misfit = misfit(from, to);
        return (in, at, out) -> {
            byte[] bytes = bytes(stored, in, at);
            Object value = ValueTexts.parse(form.storedClass(), (String) read(plain, EncodedMessage.open(bytes), 0));
            if (!value.equals(UserCode.call(() -> form.toStored(form.fromStored(value))).value())) {
                throw misfit.failure();
            }
            out.writeBytes(bytes);
        };
    }

    private Step stored(Schema from, Schema to) {
        Schema is = ValueShape.resolved(Conversions.stored(to));
        boolean distinct = Conversions.form(to).equals("Set");
        return switch (ValueShape.resolved(Conversions.stored(from))) {
            case Composite was when is instanceof Composite now -> record(was, now);
            case Sequence was when was.element() instanceof Schema.Fixed && from.equals(to) -> copy(was);
            case Sequence was when is instanceof Sequence now -> elements(was.element(), now.element(), distinct);
            case Mapping was when is instanceof Mapping now -> entries(was, now);
            case Enumeration was when is instanceof Enumeration now -> constants(was, now);
            case Schema.Text was when is instanceof Enumeration now -> named(was, now);
            case Enumeration was when is instanceof Schema.Text -> texts(was, is);
            case Schema was when isScalar(was) && isScalar(is) -> scalar(was, is);
            default -> mismatch(from, to);
        };
    }

    private static boolean isScalar(Schema schema) {
        return schema instanceof Schema.Fixed || schema instanceof Schema.Text || schema instanceof Schema.Decimal;
    }

    private Step scalar(Schema from, Schema to) {
        if (from.equals(to)) {
            return copy(from);
        } else if (mayChangeUnit(from, to)) {
            return never(name(writer, from) + " is a whole number in only one version, and a migration may have"
                    + " changed its unit", NEW_METHOD);
        } else if (Scalars.mayBecome(from, to)) {
            return (in, at, out) -> out.writeBytes(Scalars.encode(to, Scalars.convert(read(from, in, at), from, to)));
        } else if (!Scalars.mayBecome(to, from)) {
            return mismatch(from, to);
        }
        Obstacle misfit = misfit(from, to);
        return (in, at, out) -> {
            try {
                out.writeBytes(Scalars.encode(to, Scalars.convert(read(from, in, at), from, to)));
            } catch (SnapshotException _) {
                throw misfit.failure();
            }
        };
    }

    private Step constants(Enumeration from, Enumeration to) {
        List<String> lacking = from.constants().stream().filter(name -> constant(name, from, to) < 0).toList();
        // The value may be hidden, so the text does not say which of them it is.
        Obstacle unknown = new Obstacle(false,
                name(writer, from) + " is one of " + lacking + ", which only one version has", LATER);
        if (!lacking.isEmpty()) {
            obstacles.add(unknown);
        }
        int[] ordinals = from.constants().stream().mapToInt(name -> constant(name, from, to)).toArray();
        return (in, at, out) -> writeOrdinal(ordinals[in.getChar(at)], unknown, out);
    }

    private Step named(Schema from, Enumeration to) {
        Obstacle unknown = sometimes(name(writer, from) + " is a text that is none of " + to.constants(),
                "use only those during the rollout");
        return (in, at, out) -> writeOrdinal(constant((String) read(from, in, at), from, to), unknown, out);
    }

    private Step texts(Enumeration from, Schema to) {
        List<byte[]> texts =
                from.constants().stream().map(name -> Scalars.encode(to, writer.formerName(from, name))).toList();
        return (in, at, out) -> out.writeBytes(texts.get(in.getChar(at)));
    }

    private static void writeOrdinal(int ordinal, Obstacle unknown, ByteArrayOutputStream out) {
        if (ordinal < 0) {
            throw unknown.failure();
        }
        out.writeBytes(
                ByteBuffer.allocate(Short.BYTES).order(ByteOrder.nativeOrder()).putShort((short) ordinal).array());
    }

    /** An element without bytes takes one all the same. */
    private Step elements(Schema from, Schema to, boolean distinct) {
        Step element = after(new byte[to.isEmpty() ? 1 : 0], value(from, to));
        return (in, at, out) -> {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            Set<ByteBuffer> seen = new HashSet<>();
            int next = at + Integer.BYTES;
            for (int left = in.getInt(at); left > 0; left--) {
                byte[] bytes = bytes(element, in, next);
                if (!distinct || seen.add(ByteBuffer.wrap(bytes))) {
                    all.writeBytes(bytes);
                    requireRoom(all.size());
                }
                next = Math.max(next + 1, ValueShape.skip(from, in, next));
            }
            out.writeBytes(count(distinct ? seen.size() : in.getInt(at)));
            out.writeBytes(all.toByteArray());
        };
    }

    private Step entries(Mapping from, Mapping to) {
        Step key = value(from.key(), to.key());
        Step value = value(from.value(), to.value());
        return (in, at, out) -> {
            out.writeBytes(count(in.getInt(at)));
            Set<ByteBuffer> seen = new HashSet<>();
            int next = at + Integer.BYTES;
            for (int left = in.getInt(at); left > 0; left--) {
                byte[] bytes = bytes(key, in, next);
                if (!seen.add(ByteBuffer.wrap(bytes))) {
                    throw new InconvertibleException(name(writer, from) + " has two keys that one version takes for"
                            + " the same; use only one of them");
                }
                out.writeBytes(bytes);
                next = ValueShape.skip(from.key(), in, next);
                value.convert(in, next, out);
                next = ValueShape.skip(from.value(), in, next);
                requireRoom(out.size());
            }
        };
    }

    /** A step, and the index of the writer's component that it reads. */
    private record Part(int source, Step step) {}

    private Step record(Composite from, Composite to) {
        List<Component> given = from.components();
        List<Part> parts = new ArrayList<>();
        Step step = (in, at, out) -> {
            int[] starts = new int[given.size() + 1];
            starts[0] = at;
            for (int i = 1; i < given.size(); i++) {
                starts[i] = ValueShape.skip(given.get(i - 1).schema(), in, starts[i - 1]);
            }
            parts.forEach(part -> part.step.convert(in, starts[part.source], out));
        };
        Step known = records.putIfAbsent(List.of(writer.path(from), reader.path(to)), step);
        if (known != null) {
            return known;
        }
        Set<Integer> used = new HashSet<>();
        for (Component wanted : to.components()) {
            int source = source(wanted, from, to);
            parts.add(source < 0 || !used.add(source) ? new Part(0, added(wanted, reader.path(to).isEmpty()))
                    : new Part(source, value(given.get(source).schema(), wanted.schema())));
        }
        for (int i = 0; i < given.size(); i++) {
            if (!used.contains(i) && (!ofAnswer || (guardsRoundTrips && writer.makesRoundTrips(given.get(i))))) {
                parts.add(new Part(i, lost(given.get(i).schema())));
            }
        }
        return step;
    }

    private Step added(Component component, boolean isParameter) {
        byte[] bytes = substitute(component.schema());
        if (bytes == null) {
            return onlyInOne(reader, component.schema());
        } else if (guardsRoundTrips && !ofAnswer && !isParameter && reader.makesRoundTrips(component)) {
            return failing(sometimes("it passes a record without " + name(reader, component.schema())
                    + ", which only one version has, and could erase the stored value",
                    "repeat the call after the rollout, or keep the record as it was and add another"));
        }
        return (_, _, out) -> out.writeBytes(bytes);
    }

    private Step lost(Schema component) {
        boolean backfilled = writer.initial(component) != null;
        if (!backfilled && !(component instanceof Option)) {
            return onlyInOne(writer, component);
        }
        Obstacle matters = sometimes(name(writer, component)
                + (backfilled ? " differs from its @Backfill" : " is present") + ", and only one version has it",
                LATER);
        return (in, at, _) -> {
            if (!mayLose(component, bytes(copy(component), in, at))) {
                throw matters.failure();
            }
        };
    }

    // Obstacles

    private String name(ValueShape shape, Schema part) {
        String path = FieldChanges.subject(shape.path(part));
        return !ofAnswer ? path : path.isEmpty() ? "the answer" : path + " in the answer";
    }

    private Step onlyInOne(ValueShape shape, Schema component) {
        return never("only one version has " + name(shape, component),
                "make it @Nullable or give it a @Backfill in that version");
    }

    private Step mismatch(Schema from, Schema to) {
        return never(name(writer, from) + " is " + JavaTypes.of(from) + " in one version and " + JavaTypes.of(to)
                + " in the other", NEW_METHOD);
    }

    private Obstacle misfit(Schema from, Schema to) {
        return sometimes(name(writer, from) + " does not fit " + JavaTypes.of(to) + ", its type in one version", LATER);
    }

    private Obstacle sometimes(String reason, String remedy) {
        obstacles.add(new Obstacle(false, reason, remedy));
        return obstacles.getLast();
    }

    private Step never(String reason, String remedy) {
        obstacles.add(new Obstacle(true, reason, remedy));
        return failing(obstacles.getLast());
    }

    private static Step failing(Obstacle obstacle) {
        return (_, _, _) -> {
            throw obstacle.failure();
        };
    }

    // Bytes

    private static Step after(byte[] prefix, Step step) {
        return (in, at, out) -> {
            out.writeBytes(prefix);
            step.convert(in, at, out);
        };
    }

    private static Step copy(Schema schema) {
        return (in, at, out) -> {
            byte[] bytes = new byte[ValueShape.skip(schema, in, at) - at];
            in.copyTo(at, bytes, 0, bytes.length);
            out.writeBytes(bytes);
        };
    }

    private static byte[] bytes(Step step, Block in, int at) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        step.convert(in, at, out);
        return out.toByteArray();
    }

    private static Object read(Schema scalar, Block in, int at) {
        in.seek(at);
        return Scalars.read(scalar, in);
    }

    private static byte[] count(int elements) {
        return ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder()).putInt(elements).array();
    }
}
