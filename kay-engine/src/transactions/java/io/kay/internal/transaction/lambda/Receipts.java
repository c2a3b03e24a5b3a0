package io.kay.internal.transaction.lambda;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.MessageTooLargeException;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.internal.dispatch.plain.CallMaker;
import io.kay.internal.dispatch.plain.KeptValues;
import io.kay.internal.dispatch.plain.LambdaRequest;
import io.kay.internal.guard.Durations;
import io.kay.internal.message.schema.ValueSchemas;
import io.kay.internal.reply.InstanceOutcome;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.PayloadConverter;
import io.kay.internal.transaction.KeyEntry;
import io.kay.internal.transaction.Receipt;
import io.kay.internal.turn.request.RequestHash;
import io.kay.message.Block;

/**
 * Reads and writes the {@link Receipt} of one request, by calls of its transaction. So a receipt has an answer exactly if
 * the transaction has taken effect. The numbers of a receipt are a stored format:
 *
 * <pre>
 * | hash of the content | kind of the outcome | its length in bytes | its bytes, eight in each number | more hashes |
 * </pre>
 *
 * <p>The further hashes are those of the content {@linkplain KeptValues#ofEarlierContent in earlier versions}. They are
 * left out if they equal the first one. Receipts of the release Elm have none.
 *
 * <p>Those hashes reach to the end, so nothing can be appended. The kind is the version of a receipt, and an unknown
 * kind is not read.
 */
final class Receipts {

    /** The {@linkplain KeptValues text of an answer}. */
    private static final long ANSWER = 1;
    private static final long REFUSAL = 2;
    /** The text of an answer, and then its {@linkplain ValueSchemas#ofKept schema}. */
    private static final long ANSWER_WITH_SCHEMA = 3;
    private static final int HEAD_BYTES = 3 * Long.BYTES;
    private static final int MAX_CHARS = 1 << 20;

    private final LambdaRequest request;
    /** One for each name of the operation, so that a version from before a rename finds the request too. */
    private final List<Receipt.Open> receipts;
    private final long content;
    private final List<Long> earlier;

    Receipts(LambdaRequest request) {
        this.request = request;
        this.receipts = Stream.concat(Stream.of(request.operation()), request.formerOperations().stream())
                .map(operation -> new Receipt.Open(KeyEntry.digestOf(operation, request.id().toString())))
                .toList();
        String text = KeptValues.ofContent(request.content());
        this.content = hash(text);
        this.earlier = KeptValues.ofEarlierContent(request.content())
                .stream()
                .map(other -> other.equals(text) ? content : hash(other))
                .toList();
    }

    private static long hash(String text) {
        return RequestHash.digest(text).getMostSignificantBits();
    }

    private boolean hasSameContent(long[] numbers) {
        int end = Math.ceilDiv(HEAD_BYTES + (int) numbers[2], Long.BYTES);
        return numbers[0] == content || (end == numbers.length ? earlier.contains(numbers[0])
                : Arrays.stream(numbers, end, numbers.length).anyMatch(earlier::contains));
    }

    /** Returns no numbers for a new request. The birth of its receipt takes the lock, so a repetition waits. */
    long[] read(CallMaker transaction) {
        for (int i = 0; i < receipts.size(); i++) {
            long[] numbers = transaction.call(receipts.get(i), new Receipt.Read());
            if (numbers.length > 0) {
                // The reads before this one have created empty receipts, which no timer would end.
                receipts.subList(0, i).forEach(empty -> transaction.call(empty, new Receipt.Forget()));
                return numbers;
            }
        }
        return new long[0];
    }

    void keepAnswer(CallMaker transaction, @Nullable Object answer) {
        String text = KeptValues.ofAnswer(request.answer(), answer);
        if (text.length() > MAX_CHARS) {
            throw new MessageTooLargeException("The answer of " + request + " takes " + text.length()
                    + " characters, and at most " + MAX_CHARS + " are kept for a request id; return less");
        }
        String schema = ValueSchemas.ofKept(request.answer());
        byte[] bytes = new byte[Block.stringBound(text) + (schema == null ? 0 : Block.stringBound(schema))];
        Block block = EncodedMessage.open(bytes);
        block.seek(0);
        block.putString(text);
        if (schema != null) {
            block.putString(schema);
        }
        keep(transaction, schema == null ? ANSWER : ANSWER_WITH_SCHEMA, Arrays.copyOf(bytes, block.cursor()));
    }

    /** Any exception but a refusal is kept only if its transaction commits all the same, as for a checked one in Spring. */
    void keepThrown(CallMaker transaction, Throwable thrown) {
        keep(transaction, REFUSAL, InstanceOutcome.describe(thrown instanceof RefusedException refusal ? refusal
                : new RefusedException("This request has taken effect before, and ended with a "
                        + thrown.getClass().getSimpleName() + "; ask for the state")));
    }

    private void keep(CallMaker transaction, long kind, byte[] outcome) {
        List<Long> more = earlier.equals(List.of(content)) ? List.of() : earlier;
        int end = Math.ceilDiv(HEAD_BYTES + outcome.length, Long.BYTES);
        long[] numbers = new long[end + more.size()];
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.putLong(content).putLong(kind).putLong(outcome.length).put(outcome).position(end * Long.BYTES);
        more.forEach(bytes::putLong);
        bytes.rewind().asLongBuffer().get(numbers);
        for (Receipt.Open receipt : receipts) {
            var _ = transaction.call(receipt, new Receipt.Keep(Durations.nanos(request.keep()), numbers));
        }
    }

    /** Returns or throws the first outcome. The loader of a class of the application finds the record of a refusal. */
    @Nullable
    Object outcome(long[] numbers, Class<?> ofApplication, PayloadConverter converter) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.asLongBuffer().put(numbers);
        long kind = numbers[1];
        if (kind > ANSWER_WITH_SCHEMA) {
            throw new RefusedException("This request was handled by a newer version of kay; ask for the state");
        } else if (!hasSameContent(numbers)) {
            throw new RequestConflictException(
                    "The request id was used before with other content. To retry that request, send it unchanged");
        }
        byte[] outcome = new byte[(int) numbers[2]];
        bytes.get(HEAD_BYTES, outcome);
        if (kind == REFUSAL) {
            throw InstanceOutcome.refusal(outcome, ofApplication, converter);
        }
        Block block = EncodedMessage.open(outcome);
        block.seek(0);
        try {
            String text = block.nextString();
            String schema = kind == ANSWER ? null : block.nextString();
            String own = ValueSchemas.ofKept(request.answer());
            return schema == null || schema.equals(own) || "".equals(own) ? KeptValues.read(request.answer(), text)
                    : converter.readKept(schema, text, request.answer());
        } catch (RuntimeException _) { // its message could show a hidden value
            throw new RefusedException(
                    "This request has taken effect, but in a build that answers it in another way; ask for the state");
        }
    }
}
