package io.kay.internal.message;

import io.kay.message.Block;

/**
 * The codec of a question: also writes and reads its answers.
 *
 * @param <Q> the question record
 * @param <R> the answer
 */
public abstract class QuestionCodec<Q, R> extends MessageCodec<Q> {

    private final int answerSize;
    private final String answerSchema;

    /**
     * For generated code, like {@link MessageCodec}.
     *
     * @param answerSize bytes of each answer, or {@link #VARIABLE}
     * @param answerSchema describes the answer, see {@link #answerSchema()}
     */
    protected QuestionCodec(Class<Q> type, boolean essential, int size, String schema, int answerSize,
            String answerSchema) {
        super(type, Kind.QUESTION, essential, size, schema);
        this.answerSize = answerSize;
        this.answerSchema = answerSchema;
    }

    /** Describes the answer, like {@link #schema} the question. */
    public final String answerSchema() {
        return answerSchema;
    }

    /** Describes the answer, like {@link #declaredSchema} the question. */
    public String declaredAnswerSchema() {
        return answerSchema;
    }

    /** Whether answers contain arrays or lists, which a handler could modify after answering. */
    public boolean isAnswerMutable() {
        return false;
    }

    /** Upper bound of the bytes that {@link #writeAnswer} takes. Overridden if answers differ in size. */
    public int answerBound(R answer) {
        return answerSize;
    }

    /**
     * Writes an answer.
     *
     * @return the offset after its last byte
     */
    public abstract int writeAnswer(R answer, Block block, int offset);

    /** Reads what {@link #writeAnswer} wrote at this offset. */
    public abstract R readAnswer(Block block, int offset);

    /**
     * Checks an answer that came from another process, like {@link #check} a question, so that {@link #readAnswer} can
     * read it. Overridden unless all answers have one size and may consist of any bytes.
     *
     * @return the offset after the answer, at most {@code to}
     * @throws MalformedMessageException if there is no answer; names the record and the component, but no values
     */
    public int checkAnswer(Block block, int from, int to) {
        if (answerSize > to - from) {
            throw BlockCheck.missing("The answer to " + type().getSimpleName());
        }
        return from + answerSize;
    }

    /** Whether the answer is {@code Void}. The engine carries it as {@code true}, and {@link #readAnswer} returns null. */
    public boolean answersNothing() {
        return false;
    }

    /** Whether a handler may answer null. */
    public boolean mayAnswerNull() {
        return false;
    }
}
