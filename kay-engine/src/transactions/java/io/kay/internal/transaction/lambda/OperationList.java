package io.kay.internal.transaction.lambda;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

import io.kay.KeyAddress;
import io.kay.NoSuchInstanceException;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.guard.Durations;
import io.kay.internal.transaction.KeyEntry;
import io.kay.internal.transaction.Receipt;

/**
 * Reads and writes the list of the methods that have unexpired requests. The receipt of a request has only a digest of
 * its method's name, so without this list no start could notice a rename. The list is the {@link Receipt} whose operation
 * and id are empty, which no request has. Its numbers are a stored format:
 *
 * <pre>
 * | version | length of the text in bytes | the text in UTF-8, eight bytes in each number |
 * </pre>
 *
 * <p>The text has a line for each method: the epoch second until which it has requests, and all names under which it
 * stores them, with blanks between.
 */
public final class OperationList {

    private static final UUID KEY = KeyEntry.digestOf("", "");
    private static final long VERSION = 1;
    private static final int HEAD_BYTES = 2 * Long.BYTES;
    private static final Duration FOREVER = Duration.ofDays(36_500);

    private OperationList() {}

    /** Returns the time until which requests are kept, by the names of each method. Leaves out what has expired. */
    public static Map<List<String>, Instant> read(OpenTransaction transaction) {
        Map<List<String>, Instant> methods = new HashMap<>();
        long[] numbers;
        try {
            numbers = transaction.call(new KeyAddress<>(Receipt.class, KEY), new Receipt.Read());
        } catch (NoSuchInstanceException _) {
            return methods;
        }
        if (numbers[0] != VERSION) {
            throw new IllegalStateException("A newer version of kay has stored the requests of methods; run that one");
        }
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.asLongBuffer().put(numbers);
        new String(bytes.array(), HEAD_BYTES, (int) numbers[1], StandardCharsets.UTF_8).lines()
                .map(line -> List.of(line.split(" ", -1)))
                .forEach(words -> methods.put(words.subList(1, words.size()),
                        Instant.ofEpochSecond(Long.parseLong(words.getFirst()))));
        methods.values().removeIf(transaction.now()::isAfter);
        return methods;
    }

    /** Replaces the list. Its receipt stays, as the timer that ends one cannot be moved. */
    public static void write(OpenTransaction transaction, Map<List<String>, Instant> methods) {
        byte[] text = methods.entrySet()
                .stream()
                .map(method -> method.getValue().getEpochSecond() + " " + String.join(" ", method.getKey()))
                .sorted()
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
        long[] numbers = new long[Math.ceilDiv(HEAD_BYTES + text.length, Long.BYTES)];
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.putLong(VERSION).putLong(text.length).put(text).rewind().asLongBuffer().get(numbers);
        var _ = transaction.call(new Receipt.Open(KEY), new Receipt.Keep(Durations.nanos(FOREVER), numbers));
    }
}
