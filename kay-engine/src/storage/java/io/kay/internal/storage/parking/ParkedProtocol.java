package io.kay.internal.storage.parking;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.kay.internal.turn.Bytes;

/**
 * The calls by which any domain reaches the parked messages of another. A request is the name of a {@link Verb} and
 * numbers. A response begins with a text that says what has failed, which is empty if nothing has.
 */
final class ParkedProtocol {

    static final String SERVICE = "parked/1";

    enum Verb {
        /** Takes no number, and gives one. */
        COUNT,
        /** Takes the number after which a {@link Page} begins, and its most entries. */
        LIST,
        /** Takes the numbers of messages, and gives how many were parked. */
        RETRY,
        /** As {@link #RETRY}. */
        DROP
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Request(Verb verb, long... numbers) {

        byte[] bytes() {
            return Bytes.of(out -> {
                out.writeUTF(verb.name());
                for (long number : numbers) {
                    out.writeLong(number);
                }
            });
        }

        static Request read(byte[] request) {
            return Bytes.parse(request, in -> {
                Verb verb = Verb.valueOf(in.readUTF());
                long[] numbers = new long[in.available() / Long.BYTES];
                ByteBuffer.wrap(in.readAllBytes()).asLongBuffer().get(numbers);
                return new Request(verb, numbers);
            });
        }
    }

    /**
     * Parked messages in the order of their numbers.
     *
     * @param newest the highest number in the domain
     * @param stackTraces by digest
     */
    record Page(long newest, List<ParkedEntry> entries, Map<Long, String> stackTraces) {

        static final Page EMPTY = new Page(0, List.of(), Map.of());

        /** Reads the newest number, then each entry behind a true, with its stack trace or an empty array. */
        static Page read(DataInputStream in) throws IOException {
            Page page = new Page(in.readLong(), new ArrayList<>(), new HashMap<>());
            while (in.readBoolean()) {
                ParkedEntry entry = ParkedEntry.read(in);
                page.entries.add(entry);
                page.stackTraces.putIfAbsent(entry.digest(), new String(Bytes.read(in), StandardCharsets.UTF_8));
            }
            return page;
        }
    }

    private ParkedProtocol() {}
}
