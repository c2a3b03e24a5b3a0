package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.KeptOutcome;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.RequestTable;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.message.Block;

/**
 * Converts the answers that one file keeps for request ids: in instances, and on their way to them. One thread.
 *
 * <p>A discarded answer stays as it is, and is never decoded. So its request is still not handled a second time.
 *
 * <p>Files have an entry such as {@code answer to shop.Wallet$Pay} for each question with a request id, with the schema
 * of its answers.
 */
public final class KeptAnswers {

    /** Begins the name of an entry in a file's list of messages that has the schema of a question's answers. */
    static final String ANSWER_TO = "answer to ";

    private final String file;
    private final Set<String> discarded;
    private final MessageReport report;
    /** By hash of their stored names. */
    private final Map<Integer, Changed> questions = new HashMap<>();

    private record Changed(StoredClass question, String answerSchema) {}

    KeptAnswers(String file, Set<String> discarded, MessageReport report) {
        this.file = file;
        this.discarded = discarded;
        this.report = report;
    }

    /** Notes a question of the file, and the schema that its answers have there. */
    void add(StoredClass question, String answerSchema) {
        if (question.hasOtherAnswers(answerSchema)) {
            questions.put(AnswerHandles.hash(question.name()), new Changed(question, answerSchema));
        }
    }

    /** Converts what the instances of a partition keep beyond a time. Reads no row unless a question has changed. */
    void convert(InstanceStore store, String type, long now) {
        for (StateField field : store.layout().fields()) {
            if (field.name().equals(RequestTable.FIELD) && !questions.isEmpty()) {
                for (int row = 0; row < store.count(); row++) {
                    convert(store, row, field.offset(), type, now);
                }
            }
        }
    }

    private void convert(InstanceStore store, int row, int field, String type, long now) {
        byte[] table = store.tails().getBytes(store.chunk(row), store.offset(row), field);
        String place = "the requests of " + type + " " + new Id<>(store.id(row));
        byte[] converted = RequestTable.converted(table, now, outcome -> outcome(outcome, place));
        if (!Arrays.equals(table, converted)) {
            store.touch(row);
            store.tails().setBytes(store.chunk(row), store.offset(row), field, converted);
        }
    }

    /** Whether messages of a type may carry an answer that must be converted. */
    boolean concerns(MessageType type) {
        return !questions.isEmpty() && type.codec().type() == LateAnswer.class;
    }

    /** Converts the {@link LateAnswer} whose payload begins at an offset. */
    SchemaMigration.Converted convert(Block block, int payload, String place) {
        LateAnswer stored = LateAnswer.CODEC.read(block, payload);
        LateAnswer converted = new LateAnswer(stored.handle(), outcome(stored.outcome(), place));
        Block bytes = EncodedMessage.open(new byte[LateAnswer.CODEC.bound(converted)]);
        LateAnswer.CODEC.write(converted, bytes, 0);
        return new SchemaMigration.Converted(bytes.bytes(), LateAnswer.CODEC.bound(stored));
    }

    private byte[] outcome(byte[] bytes, String place) {
        KeptOutcome kept = KeptOutcome.read(bytes);
        Changed changed = questions.get(kept.question());
        if (changed == null || kept.format() != AnswerHandles.hash(changed.answerSchema())) {
            return bytes;
        }
        StoredClass question = changed.question();
        try {
            byte[] payload = kept.refused() ? kept.payload()
                    : question.convertAnswer(changed.answerSchema(), MemorySegment.ofArray(kept.payload()))
                            .toArray(RowAccess.BYTE);
            MessageType now = question.type();
            report.converted(question, MessageReport.Kind.ANSWERS);
            return new KeptOutcome(now.codec().nameHash(), AnswerHandles.hash(now.question().answerSchema()),
                    kept.refused(), payload).bytes();
        } catch (SnapshotException e) {
            if (!discarded.contains(question.name())) {
                question.refuse("The " + file + " contains answers to " + question.name() + e.getMessage()
                        + ". One is stored in " + place + ". " + question.remedy()
                        + ". A repetition of such a request then fails, and is not handled again");
            }
            report.discarded(question, MessageReport.Kind.ANSWERS);
            return bytes;
        }
    }
}
