package io.kay.turn.transaction;

import java.nio.ByteBuffer;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.kay.MessageTooLargeException;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.guard.Durations;
import io.kay.message.Block;
import io.kay.plain.Caller;
import io.kay.plain.KeptValues;
import io.kay.plain.LambdaRequest;
import io.kay.reply.InstanceOutcome;
import io.kay.route.EncodedMessage;
import io.kay.turn.request.RequestHash;

/**
 * Reads and writes the {@link Receipt} of one request, by calls of its transaction. So a receipt has an answer exactly if
 * the transaction has taken effect. The numbers of a receipt are a stored format:
 *
 * <pre>
 * | hash of the content | kind of the outcome | its length in bytes | its bytes, eight in each number |
 * </pre>
 */
final class Receipts {

    private static final long ANSWER = 1;
    private static final long REFUSAL = 2;
    private static final int HEAD_BYTES = 3 * Long.BYTES;
    private static final int MAX_CHARS = 1 << 20;

    private final LambdaRequest request;
    private final Receipt.Open receipt;
    private final long content;

    Receipts(LambdaRequest request) {
        this.request = request;
        this.receipt = new Receipt.Open(KeyEntry.digestOf(request.operation(), request.id().toString()));
        this.content = RequestHash.digest(KeptValues.ofContent(request.content())).getMostSignificantBits();
    }

    /** Returns no numbers for a new request. The birth of its receipt takes the lock, so a repetition waits. */
    long[] read(Caller transaction) {
        return transaction.call(receipt, new Receipt.Read());
    }

    void keepAnswer(Caller transaction, @Nullable Object answer) {
        String text = KeptValues.ofAnswer(request.answer(), answer);
        if (text.length() > MAX_CHARS) {
            throw new MessageTooLargeException("The answer of " + request + " takes " + text.length()
                    + " characters, and at most " + MAX_CHARS + " are kept for a request id; return less");
        }
        byte[] bytes = new byte[Block.stringBound(text)];
        Block block = EncodedMessage.open(bytes);
        block.seek(0);
        block.putString(text);
        keep(transaction, ANSWER, Arrays.copyOf(bytes, block.cursor()));
    }

    /** Any exception but a refusal is kept only if its transaction commits all the same, as for a checked one in Spring. */
    void keepThrown(Caller transaction, Throwable thrown) {
        keep(transaction, REFUSAL, InstanceOutcome.describe(thrown instanceof RefusedException refusal ? refusal
                : new RefusedException("This request has taken effect before, and ended with a "
                        + thrown.getClass().getSimpleName() + "; ask for the state")));
    }

    private void keep(Caller transaction, long kind, byte[] outcome) {
        long[] numbers = new long[Math.ceilDiv(HEAD_BYTES + outcome.length, Long.BYTES)];
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.putLong(content).putLong(kind).putLong(outcome.length).put(outcome).rewind().asLongBuffer().get(numbers);
        var _ = transaction.call(receipt, new Receipt.Keep(Durations.nanos(request.keep()), numbers));
    }

    /** Returns or throws the first outcome. The loader of a class of the application finds the record of a refusal. */
    @Nullable
    Object outcome(long[] numbers, Class<?> ofApplication) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.asLongBuffer().put(numbers);
        if (bytes.getLong() != content) {
            throw new RequestConflictException(
                    "The request id was used before with other content. To retry that request, send it unchanged");
        }
        long kind = bytes.getLong();
        byte[] outcome = new byte[(int) bytes.getLong()];
        bytes.get(outcome);
        if (kind == REFUSAL) {
            throw InstanceOutcome.refusal(outcome, ofApplication);
        }
        Block block = EncodedMessage.open(outcome);
        block.seek(0);
        try {
            return KeptValues.read(request.answer(), block.nextString());
        } catch (RuntimeException _) { // its message could show a hidden value
            throw new RefusedException(
                    "This request has taken effect, but in a build that answers it in another way; ask for the state");
        }
    }
}
