package io.kay.erasure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A value that consists of one byte, repeated. So a search finds eight bytes of it in any encoding and byte order, also in
 * a column. Stored directories contain these bytes: add constants at the end only.
 */
enum Mark {
    STAYS, KEY, STRING, BOUNDED_TEXT, BYTES, NUMBER, UUID, DECIMAL, LIST, BOUNDED_LIST, RECORD_LIST, LONG_MAP,
    TEXT_LIST,
    TEXT_MAP, MESSAGE, TIMER, TIMER_NAME, ANSWER, REFUSAL, REQUEST_ID, EVIDENCE;

    /** A letter, which kay's own numbers do not repeat; a decimal is stored as its digits. */
    byte value() {
        return (byte) (this == DECIMAL ? '7' : 'A' + ordinal());
    }

    String text(int length) {
        return String.valueOf((char) value()).repeat(length);
    }

    /** For places with two bytes for each char. */
    String wideText(int length) {
        return String.valueOf((char) (value() * 0x0101)).repeat(length);
    }

    long number() {
        return value() * 0x0101_0101_0101_0101L;
    }

    /** Those that any file in a tree contains. */
    static Set<Mark> in(Path tree) {
        Set<Mark> found = EnumSet.noneOf(Mark.class);
        try (Stream<Path> files = Files.walk(tree)) {
            // Opening the lock would release it.
            for (Path file : files.filter(file -> Files.isRegularFile(file) && !file.endsWith("lock")).toList()) {
                String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
                Stream.of(values()).filter(mark -> bytes.contains(mark.text(Long.BYTES))).forEach(found::add);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }
}
