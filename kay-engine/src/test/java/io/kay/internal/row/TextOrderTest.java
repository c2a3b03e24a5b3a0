package io.kay.internal.row;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.List;

import org.junit.jupiter.api.Test;

/** Stored maps are sorted by {@link String#compareTo}, so a search in their bytes must follow the same order. */
class TextOrderTest {

    /** These have both encodings, prefixes of each other, bytes with the highest bit, and a lone surrogate. */
    private static final List<String> TEXTS = List.of("", "\0", "a", "a\0", "ab", "b", "aé", "a€", "a€b", "é", "ÿ", "Ā",
            "ƀ", "€", "\ud83d", "😀", "\uffff");

    @Test
    void aStoredTextComparesAsItsStringDoes() {
        for (String stored : TEXTS) {
            byte[] bytes = TextBytes.encode(stored);
            MemorySegment memory = MemorySegment.ofArray(new byte[3 + bytes.length]);
            MemorySegment.copy(bytes, 0, memory, RowAccess.BYTE, 3, bytes.length);
            for (String other : TEXTS) {
                assertThat(TextBytes.compare(memory, 3, bytes.length, other)).as("'%s' and '%s'", stored, other)
                        .isEqualTo(stored.compareTo(other));
            }
        }
    }
}
