package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.guard.UserCode;
import io.kay.internal.link.InconvertibleException;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.schema.DeepValues;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.Schema.Component;
import io.kay.internal.message.schema.Schema.Composite;
import io.kay.internal.message.schema.Schema.Enumeration;
import io.kay.internal.message.schema.Schema.Mapping;
import io.kay.internal.message.schema.Schema.Option;
import io.kay.internal.message.schema.Schema.Sequence;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueTexts;
import io.kay.internal.row.form.ValueType;
import io.kay.message.Block;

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
 * <p>It converts bytes without code of the user. Immutable; any thread.
 */
public final class VersionRules extends Resolver {

    private static final byte[] ABSENT = {0};
    /** What {@code void} travels as. */
    private static final Plan TRUE = new Plan.Fill(new Schema.Fixed(FieldKind.BOOLEAN), new byte[] {1});
    /** Compares the elements of a set without their class. */
    private static final Plan.Distinct SAME_VALUES =
            new Plan.Distinct("", new ValueType.Unsupported(Object.class, Object.class));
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

    private final ValueShape writer;
    private final ValueShape reader;
    private final boolean ofAnswer;
    private final boolean guardsRoundTrips;
    private final List<Obstacle> obstacles = new ArrayList<>();
    private Plan whole = new Plan.Fill(new Composite("", List.of()), new byte[0]);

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
            rules.whole = waitsForTheEnd ? TRUE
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
            whole = value(new Site("", "", "", false), writer.root, reader.root);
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
        try {
            return DeepValues.call(() -> {
                PlanReader bytes = new PlanReader(this, MemorySegment.ofArray(payload), MessageType.MAX_BYTES,
                        new FieldChanges());
                int end = bytes.check(writer.root);
                return bytes.convert(whole, ofAnswer ? payload.length : end).toArray(RowAccess.BYTE);
            });
        } catch (MalformedMessageException e) {
            throw new InconvertibleException(String.valueOf(e.getMessage()));
        } catch (SnapshotException _) {
            throw new InconvertibleException("it would grow beyond 64 MiB; send it in parts");
        }
    }

    /** Reads the text of a kept answer, which runs the constructors and converters of its type. */
    @Nullable
    Object read(ValueType type, String text) {
        requirePossible();
        return KeptTextReader.read(whole, type, text);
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
                && (Conversions.scalarMayBecome(from, to) || Conversions.scalarMayBecome(to, from));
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
            Component source = source(part, from, goneFrom(from, to));
            return source != null && (ofReader.isEmpty() || ofReader.equals(part.name()))
                    && (ofWriter.isEmpty() || ofWriter.equals(source.name())) && part.schema().equals(source.schema());
        });
    }

    // The policy

    @Override
    Schema resolved(Schema schema) {
        return ValueShape.resolved(schema);
    }

    /** On the way back, a list becomes its only element. */
    @Override
    Plan present(Site site, Schema from, Schema to) {
        if (!Conversions.wraps(Conversions.present(to), from)) {
            return super.present(site, from, to);
        }
        Plan only = value(site, ((Sequence) Conversions.stored(from)).element(), to);
        Plan several = failing(sometimes(
                name(writer, from) + " has not exactly one element, and is a single value in one version", LATER));
        return new Plan.Unwrap(to instanceof Option || Conversions.isNoneIfEmpty(to) ? blank(to) : several, only,
                several);
    }

    @Override
    Plan absent(Site site, Schema from, Schema to) {
        byte[] instead = reader.replacement(to);
        return instead != null ? new Plan.Fill(to, instead)
                : failing(sometimes(name(writer, from) + " is absent, which one version does not allow",
                        "give it a value until the rollout is over"));
    }

    @Override
    Plan compare(Site site, Schema from, Schema to) {
        if (!eitherMayBecome(from, to)) {
            return never(name(writer, from) + " is " + JavaTypes.of(from) + " in one version and " + JavaTypes.of(to)
                    + " in the other", NEW_METHOD);
        } else if (mayChangeUnit(Conversions.stored(from), Conversions.stored(to))) {
            return never(name(writer, from) + " is a whole number in only one version, and a migration may have"
                    + " changed its unit", NEW_METHOD);
        }
        Plan content = content(site, from, to);
        return Conversions.isSet(to) && content instanceof Plan.Elements elements ? elements.without(SAME_VALUES)
                : ofForm(from, to, content);
    }

    /** Whether a start could make one type of the other. Neither version knows which of them is the newer one. */
    private boolean eitherMayBecome(Schema from, Schema to) {
        String was = Conversions.form(from);
        String is = Conversions.form(to);
        boolean renamed = was.startsWith("$") && is.startsWith("$")
                && (reader.presentName(to, was).equals(is) || writer.presentName(from, is).equals(was));
        Schema given = renamed ? new Schema.Named(is, Conversions.stored(from)) : from;
        return !Conversions.nestsElements(given, to) && !Conversions.nestsElements(to, given)
                && (Conversions.mayBecome(given, to, null) || Conversions.mayBecome(to, given, null));
    }

    /** A class of the JDK may lack a value of its stored type, as a {@code Date} lacks nanoseconds. */
    private Plan ofForm(Schema from, Schema to, Plan content) {
        Schema plain = Conversions.stored(to);
        Form form = Conversions.form(from).isEmpty() ? Form.named(Conversions.form(to)).orElse(null) : null;
        if (form == null || plain instanceof Composite) {
            return content;
        }
        Obstacle misfit = misfit(from, to);
        return new Plan.Checked(content, bytes -> {
            Object value = ValueTexts.parse(form.storedClass(), (String) Scalars.read(plain, new Block(bytes)));
            if (!value.equals(UserCode.call(() -> form.toStored(form.fromStored(value))).value())) {
                throw misfit.failure();
            }
        });
    }

    @Override
    Plan.Rule rule(Site site, Schema from, Schema to) {
        if (to instanceof Enumeration all) {
            Obstacle unknown = unknownConstant(from, all);
            return name -> {
                int ordinal = constant((String) name, from, all);
                if (ordinal < 0) {
                    throw unknown.failure();
                }
                return all.constants().get(ordinal);
            };
        } else if (from instanceof Enumeration all) {
            return name -> writer.formerName(all, (String) name);
        } else if (Conversions.scalarMayBecome(from, to)) {
            return number -> Scalars.convert(number, from, to);
        }
        Obstacle misfit = misfit(from, to);
        return number -> {
            try {
                return Scalars.convert(number, from, to);
            } catch (SnapshotException _) {
                throw misfit.failure();
            }
        };
    }

    private Obstacle unknownConstant(Schema from, Enumeration to) {
        if (!(from instanceof Enumeration all)) {
            return sometimes(name(writer, from) + " is a text that is none of " + to.constants(),
                    "use only those during the rollout");
        }
        List<String> lacking = all.constants().stream().filter(name -> constant(name, from, to) < 0).toList();
        // The value may be hidden, so the text does not say which of them it is.
        String reason = name(writer, from) + " is one of " + lacking + ", which only one version has";
        return lacking.isEmpty() ? new Obstacle(false, reason, LATER) : sometimes(reason, LATER);
    }

    @Override
    Plan added(Site site, Component component) {
        byte[] bytes = substitute(component.schema());
        boolean isParameter = Backfills.parent(site.declared()).isEmpty();
        if (bytes == null) {
            return onlyInOne(reader, component.schema());
        } else if (guardsRoundTrips && !ofAnswer && !isParameter && reader.makesRoundTrips(component)) {
            return failing(sometimes("it passes a record without " + name(reader, component.schema())
                    + ", which only one version has, and could erase the stored value",
                    "repeat the call after the rollout, or keep the record as it was and add another"));
        }
        return new Plan.Fill(component.schema(), bytes);
    }

    @Override
    Plan.@Nullable Drop dropped(Site site, Component component) {
        Schema lost = component.schema();
        boolean backfilled = writer.initial(lost) != null;
        if (ofAnswer && !(guardsRoundTrips && writer.makesRoundTrips(component))) {
            return null;
        } else if (!backfilled && !(lost instanceof Option)) {
            var _ = onlyInOne(writer, lost);
            return null;
        }
        Obstacle matters = sometimes(name(writer, lost) + (backfilled ? " differs from its @Backfill" : " is present")
                + ", and only one version has it", LATER);
        return new Plan.Drop(site.shown(), value -> {
            if (!mayLose(lost, value.toArray(RowAccess.BYTE))) {
                throw matters.failure();
            }
        });
    }

    @Override
    Plan.Check sameKey(Site site, Mapping from, Mapping to) {
        return _ -> {
            throw new InconvertibleException(name(writer, from) + " has two keys that one version takes for the same;"
                    + " use only one of them");
        };
    }

    // Obstacles

    private String name(ValueShape shape, Schema part) {
        String path = FieldChanges.subject(shape.path(part));
        return !ofAnswer ? path : path.isEmpty() ? "the answer" : path + " in the answer";
    }

    private Plan onlyInOne(ValueShape shape, Schema component) {
        return never("only one version has " + name(shape, component),
                "make it @Nullable or give it a @Backfill in that version");
    }

    private Obstacle misfit(Schema from, Schema to) {
        return sometimes(name(writer, from) + " does not fit " + JavaTypes.of(to) + ", its type in one version", LATER);
    }

    private Obstacle sometimes(String reason, String remedy) {
        obstacles.add(new Obstacle(false, reason, remedy));
        return obstacles.getLast();
    }

    private Plan never(String reason, String remedy) {
        obstacles.add(new Obstacle(true, reason, remedy));
        return failing(obstacles.getLast());
    }

    private static Plan failing(Obstacle obstacle) {
        return new Plan.Refuse(obstacle::failure);
    }
}
