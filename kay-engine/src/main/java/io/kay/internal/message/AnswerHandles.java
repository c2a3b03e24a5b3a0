package io.kay.internal.message;

import io.kay.Answer;

/**
 * The bits of an {@link Answer}. They are stored, so they never change their meaning. A handle leads straight to an
 * asker, or to the instance that remembers a request and knows all who wait for it.
 *
 * <pre>
 *              high                 low
 * to an asker  number of the ask    0 | asker with its domain: 31 | question: 32
 * to a record  the instance         1 | ticket of the request: 31 | question: 32
 * </pre>
 *
 * <p>The question is a hash of its class name, as tags change between builds.
 */
public final class AnswerHandles {

    private static final Answer<?> UNASKED = Answer.ofBits(1, 0);

    private AnswerHandles() {}

    /** The hash of the name of a message class, or of a schema. */
    public static int hash(String text) {
        int hash = 0x811C9DC5; // FNV-1a; String.hashCode is equal for names as close as Aa and BB
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x01000193;
        }
        return hash;
    }

    /**
     * The handle of a question that was sent instead of asked. It differs from {@link Answer#none()}: a restart turns
     * questions into messages, and their handlers must decide as before.
     */
    @SuppressWarnings("unchecked") // it has no value
    public static <R> Answer<R> unasked() {
        return (Answer<R>) UNASKED;
    }

    public static boolean isUnasked(Answer<?> handle) {
        return handle.high() == 1 && handle.low() == 0;
    }

    /** A handle for an asker, as {@link Envelope#askerOf} names it. */
    public static <R> Answer<R> toAsker(int question, int asker, long number) {
        return Answer.ofBits(number, ((long) asker << Integer.SIZE) | (question & 0xFFFF_FFFFL));
    }

    /** A handle for the record of a request. The ticket is not negative. */
    public static <R> Answer<R> toRecord(int question, long instance, int ticket) {
        return toAsker(question, ticket | Integer.MIN_VALUE, instance);
    }

    /** Whether it names neither an asker nor a record. */
    public static boolean leadsNowhere(Answer<?> handle) {
        return asker(handle) == 0;
    }

    public static boolean leadsToRecord(Answer<?> handle) {
        return handle.low() < 0;
    }

    public static int question(Answer<?> handle) {
        return (int) handle.low();
    }

    public static int asker(Answer<?> handle) {
        return (int) (handle.low() >>> Integer.SIZE);
    }

    public static int ticket(Answer<?> handle) {
        return asker(handle) & Integer.MAX_VALUE;
    }
}
