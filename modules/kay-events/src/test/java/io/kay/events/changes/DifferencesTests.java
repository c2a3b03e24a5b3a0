package io.kay.events.changes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Promise;
import io.kay.internal.row.StoredElements;

@Promise(page = "docs/reference/state.md#what-an-access-costs",
        value = "The history reads no more elements of a large collection than its row could hold")
class DifferencesTests {

    private int read;

    private List<String> texts(int size) {
        return new AbstractList<>() {
            @Override
            public int size() { return size; }

            @Override
            public String get(int index) {
                read++;
                return "x".repeat(1000);
            }
        };
    }

    @Test
    void noMoreElementsAreReadThanARowCouldHold() {
        Differences differences = new Differences();
        List<String> kept = texts(1_000_000);
        differences.addWhole("erased", texts(20_000));
        differences.addLast("dying", kept, kept);
        differences.add("cleared", texts(1_000_000), List.of(), 0);
        differences.addWhole("small", List.of(1, 2));

        assertThat(differences.json(Differences.MAX_CHARS))
                .isEqualTo("{\"erased\":{},\"dying\":{},\"cleared\":{},\"small\":{\"after\":[1,2]}}");
        assertThat(read).isLessThan(100);
    }

    @Test
    void largeMapsGiveTheEntriesThatDifferEvenIfTheWholeOfADeathDoesNotFit() {
        Map<Integer, Integer> was = new TreeMap<>();
        IntStream.range(0, 10_000).forEach(key -> was.put(key, key));
        Map<Integer, Integer> is = new TreeMap<>(was);
        is.remove(3);
        is.put(5000, -1);
        is.put(10_000, 7);
        Differences differences = new Differences();
        differences.addLast("sums", StoredElements.asMap(was.entrySet(), was.size()),
                StoredElements.asMap(is.entrySet(), is.size()));
        differences.add("cleared", was, Map.of(), 0);

        assertThat(differences.json(Differences.MAX_CHARS)).isEqualTo("""
                {"sums":{"before":{"3":3,"5000":5000},"after":{"5000":-1,"10000":7}},"cleared":{}}""");
    }
}
