package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.message.QuestionCodec;
import io.kay.internal.message.schema.SchemaParser;
import io.kay.message.Block;

/**
 * A message class as a file describes it, and the class of this build that takes its place. One thread.
 *
 * <p>The text of each {@link SnapshotException} from here is a clause that follows the name of the class.
 */
public final class StoredClass {

    private static final String KEYED = " with a key";

    private final String name;
    private final String schema;
    private final List<MessageType> successors;
    private final boolean sameBytes;
    private final Losses losses;
    private @Nullable SchemaMigration components;
    private @Nullable SchemaMigration answers;

    StoredClass(String name, String schema, MessageTypes current, Losses losses) {
        this.losses = losses;
        this.name = name;
        this.schema = schema;
        List<MessageType> same = current.all().stream().filter(type -> name(type).equals(name)).toList();
        this.successors = !same.isEmpty() ? same
                : current.all().stream().filter(type -> type.codec().formerNames().contains(name)).toList();
        this.sameBytes = successors.size() == 1 && type().codec().schema().equals(schema);
    }

    private static String name(MessageType type) {
        return type.codec().name();
    }

    /** The binary name in the file. */
    String name() {
        return name;
    }

    /** Whether this build reads the stored payloads as they are. */
    boolean hasSameBytes() {
        return sameBytes;
    }

    /** Whether this build has the class with the same name and components. */
    public boolean isUnchanged() {
        return sameBytes && name(type()).equals(name);
    }

    /** Whether this build can still ask the question, but under another name or with other answers. */
    boolean hasOtherAnswers(String before) {
        return successors.size() == 1 && type().codec() instanceof QuestionCodec<?, ?> question
                && !(question.answerSchema().equals(before) && name(type()).equals(name));
    }

    /** The way out of each refusal. */
    String remedy() {
        return "Undo the change, or add " + name.replace('$', '.') + " to kay.snapshot.discard-messages"
                + " (SnapshotSettings.discardMessages) to drop them";
    }

    /** Refuses the start for what is stored of this class. The start goes on to find further obstacles. */
    void refuse(String text) {
        losses.obstacles().add(text, Obstacles.Discard.MESSAGES, name.replace('$', '.'));
    }

    boolean isRemoved() {
        return successors.isEmpty();
    }

    /** The class of this build. */
    MessageType type() {
        if (successors.isEmpty()) {
            throw new SnapshotException(" " + schema + ", which no actor type handles any longer. If the class was"
                    + " renamed, annotate it with @Formerly(\"" + name.replace('$', '.') + "\")");
        }
        if (successors.size() > 1) {
            throw new SnapshotException(", which is the @Formerly of several classes: "
                    + successors.stream().map(StoredClass::name).toList());
        }
        return successors.getFirst();
    }

    /** Converts the payload with which some bytes begin. */
    SchemaMigration.Converted convert(MemorySegment stored) {
        MessageCodec<?> codec = type().codec();
        if (schema.endsWith(KEYED) != codec.schema().endsWith(KEYED)) {
            throw inconvertible("a birth cannot gain or lose its key");
        }
        try {
            if (components == null) {
                components = new SchemaMigration(named(name, schema), named(name(type()), codec.declaredSchema()),
                        Backfills.of(codec.type()));
                losses.follow(name(type()), components.fields());
            }
            String id = codec.requestIdName();
            if (id != null && components.startsAsZero(id)) {
                throw new SnapshotException("the new @RequestId " + id + " would be zero in all of them, so they would"
                        + " count as repetitions; a String would be empty, which is no id");
            }
            if (id != null && components.isBackfilled(id)) {
                throw new SnapshotException("the new @RequestId " + id + " would have its @Backfill in all of them, so"
                        + " they would count as repetitions");
            }
            return components.convert(stored, MessageType.MAX_BYTES);
        } catch (SnapshotException e) {
            throw inconvertible(e.getMessage());
        }
    }

    /** Throws if a number has another type now, as a migration of the recipient's type may have changed its unit. */
    void requireSameNumbers(String recipient) {
        MessageCodec<?> codec = type().codec();
        ChangedNumbers
                .first(SchemaParser.parse(named(name, schema)),
                        SchemaParser.parse(named(name(type()), codec.declaredSchema())))
                .ifPresent(component -> {
                    throw inconvertible(component + " has another type while " + recipient + " is migrated, so its unit"
                            + " may have changed too, and no migration converts a call. Keep the method as it was for"
                            + " one release, and add one with a new name");
                });
    }

    /** A record that contains itself refers to its simple name. */
    private static String named(String className, String schema) {
        String simpleName = className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
        return simpleName + schema.substring(schema.indexOf('('), schema.lastIndexOf(')') + 1);
    }

    /** A constructor that rejects the zero of a new component would otherwise cause a panic, long after the start. */
    void construct(MemorySegment payload) {
        MessageCodec<?> codec = type().codec();
        Throwable thrown = UserCode.attempt(() -> codec.read(new Block(payload), 0));
        if (thrown != null) {
            throw inconvertible(rejection(thrown));
        }
    }

    /** Describes a rejection without the text of the exception, as that may quote the message. */
    private static String rejection(Throwable thrown) {
        return "a constructor rejects the converted values with " + thrown.getClass().getName();
    }

    SnapshotException inconvertible(@Nullable String reason) {
        return new SnapshotException(
                " whose components were " + schema + " and are now " + type().codec().schema() + ": " + reason);
    }

    /**
     * Converts and constructs an answer.
     *
     * @param before the schema of all answers to this class in the file
     */
    MemorySegment convertAnswer(String before, MemorySegment stored) {
        if (!(type().codec() instanceof QuestionCodec<?, ?> codec)) {
            throw new SnapshotException(", which is no longer a question");
        }
        if (codec.answerSchema().equals(before)) {
            return stored;
        }
        try {
            if (answers == null) {
                answers = new SchemaMigration(before, codec.declaredAnswerSchema(), Backfills.ofAnswer(codec.type()));
                losses.followAnswers(name(type()), answers.fields());
            }
            MemorySegment converted = answers.convert(stored, MessageType.MAX_BYTES).bytes();
            Throwable thrown = UserCode.attempt(() -> codec.readAnswer(new Block(converted), 0));
            if (thrown != null) {
                throw new SnapshotException(rejection(thrown));
            }
            return converted;
        } catch (SnapshotException e) {
            throw new SnapshotException(
                    " that were " + before + " and are now " + codec.answerSchema() + ": " + e.getMessage(), e);
        }
    }

    /** What the conversions so far have changed, one change per line. */
    List<String> changes() {
        List<String> changes = new ArrayList<>();
        if (!name(type()).equals(name)) {
            changes.add("is now called " + name(type()));
        }
        if (components != null) {
            changes.addAll(components.changes());
        }
        if (answers != null) {
            answers.changes().forEach(change -> changes.add("in answers, " + change));
        }
        return changes;
    }
}
