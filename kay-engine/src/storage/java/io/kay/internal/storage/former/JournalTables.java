package io.kay.internal.storage.former;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The meaning of the numbers in the records of a journal file.
 *
 * @param domain number of the domain in ids
 * @param types names of actor types and traits by their number in ids
 * @param messages the message classes, by tag
 * @param version of the format. The second differs only in the records of a domain of a cluster
 * @param started when the system was built that wrote the file, in nanoseconds since 1970; 0 before {@link #TIMED}
 */
public record JournalTables(int domain, SortedMap<Integer, String> types, List<MessageSchema> messages, int version,
        long started) {

    /** The first version with times, events and timers. */
    public static final int TIMED = 3;
    /**
     * The last version. A tick may end with a grace period, which a reader of {@link #TIMED} would pass over.
     * The number between them is {@link io.kay.internal.storage.file.LogFile#WITH_COMMITS}.
     */
    public static final int VERSION = 5;

    /**
     * A message class as it was when the records were written.
     *
     * @param name name of the class
     * @param schema description of its components; equal if the bytes mean the same
     */
    public record MessageSchema(String name, String schema) {}

    /** Copies the tables. */
    public JournalTables {
        types = Collections.unmodifiableSortedMap(new TreeMap<>(types));
        messages = List.copyOf(messages);
    }

    /** By name, the numbers that actor types and traits had when the journal was written, as far as tables tell. */
    public static Map<String, Integer> numbers(List<JournalTables> tables) {
        Map<String, Integer> numbers = new TreeMap<>();
        tables.forEach(table -> table.types().forEach((number, name) -> numbers.put(name, number)));
        return numbers;
    }

    /** Reads the tables of a header, whose checksum has been verified. Each list and text begins with its length. */
    static JournalTables decode(int version, ByteBuffer in) {
        int domain = in.getInt();
        SortedMap<Integer, String> types = new TreeMap<>();
        for (int left = in.getInt(); left > 0; left--) {
            types.put(in.getInt(), read(in));
        }
        List<MessageSchema> messages = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            messages.add(new MessageSchema(read(in), read(in)));
        }
        return new JournalTables(domain, types, messages, version, version >= TIMED ? in.getLong() : 0);
    }

    private static String read(ByteBuffer in) {
        byte[] utf8 = new byte[in.getInt()];
        in.get(utf8);
        return new String(utf8, StandardCharsets.UTF_8);
    }
}
