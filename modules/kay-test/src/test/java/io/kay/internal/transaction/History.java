package io.kay.internal.transaction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The versions that a serial order gives each row, and which of them each transaction has found. Two orders that differ
 * only in transactions without a conflict have equal histories.
 *
 * @param versions by key, from the first birth on; a death leaves an empty one
 * @param writers the transactions that have changed a row
 */
record History(Map<String, List<Optional<Serial.Row>>> versions, Set<Writer> writers) {

    /** A transaction, with the number of versions that it has found of each key that it has called. */
    record Writer(Serial.Root root, Map<String, Integer> found, Set<String> changed) {}

    /**
     * The state after some whole transactions, as the number of versions of each key. With a transaction it has all
     * whose changes that one has seen. It may lack one that has only read a row before, as a snapshot of SQL may.
     */
    record Cut(Map<String, Integer> counts) {

        boolean includes(Writer writer) {
            String any = writer.changed.iterator().next();
            return count(any) > writer.found.get(any);
        }

        private int count(String key) {
            return counts.getOrDefault(key, 0);
        }

        private boolean canTake(Writer writer) {
            return !includes(writer)
                    && writer.found.entrySet().stream().allMatch(found -> count(found.getKey()) >= found.getValue());
        }

        private Cut with(Writer writer) {
            Map<String, Integer> more = new TreeMap<>(counts);
            writer.changed.forEach(key -> more.merge(key, 1, Integer::sum));
            return new Cut(more);
        }
    }

    History() {
        this(Map.of(), Set.of());
    }

    /** This history and one more transaction, which has called some keys and left some rows. */
    History then(Serial.Root root, Set<String> called, Map<String, Serial.Row> rows) {
        Map<String, List<Optional<Serial.Row>>> longer = new HashMap<>(versions);
        Writer writer = new Writer(root, new HashMap<>(), new HashSet<>());
        for (String key : called) {
            List<Optional<Serial.Row>> ofKey = new ArrayList<>(versions.getOrDefault(key, List.of()));
            writer.found.put(key, ofKey.size());
            if (!Objects.equals(ofKey.isEmpty() ? null : ofKey.getLast().orElse(null), rows.get(key))) {
                ofKey.add(Optional.ofNullable(rows.get(key)));
                longer.put(key, ofKey);
                writer.changed.add(key);
            }
        }
        if (writer.changed.isEmpty()) {
            return this;
        }
        Set<Writer> more = new HashSet<>(writers);
        more.add(writer);
        return new History(longer, more);
    }

    /** All that there are, the smaller ones first. */
    List<Cut> cuts() {
        List<Cut> cuts = new ArrayList<>(List.of(new Cut(Map.of())));
        Set<Cut> known = new HashSet<>(cuts);
        for (int i = 0; i < cuts.size(); i++) {
            Cut cut = cuts.get(i);
            writers.stream().filter(cut::canTake).map(cut::with).filter(known::add).forEach(cuts::add);
        }
        return cuts;
    }

    Map<String, Serial.Row> rows(Cut cut) {
        Map<String, Serial.Row> rows = new TreeMap<>();
        cut.counts.forEach((key, count) -> versions.get(key).get(count - 1).ifPresent(row -> rows.put(key, row)));
        return rows;
    }
}
