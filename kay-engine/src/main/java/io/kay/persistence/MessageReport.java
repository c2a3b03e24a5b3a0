package io.kay.persistence;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;

/** What one start has done with the stored messages of all its files. One thread. */
final class MessageReport {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    private final Map<StoredClass, Long> converted = new LinkedHashMap<>();
    private final Map<String, Long> discarded = new TreeMap<>();

    void converted(StoredClass stored) {
        converted.merge(stored, 1L, Long::sum);
    }

    void discarded(StoredClass stored) {
        discarded.merge(stored.name(), 1L, Long::sum);
    }

    /** Logs the findings and returns them, line by line. */
    List<String> log() {
        Map<String, Long> totals = new TreeMap<>();
        converted.forEach((stored, count) -> totals.merge(stored.name(), count, Long::sum));
        Set<String> lines = new LinkedHashSet<>();
        for (StoredClass stored : converted.keySet()) {
            lines.add(stored.name() + ": " + totals.get(stored.name()) + " messages converted");
            stored.changes().forEach(change -> lines.add(stored.name() + ": " + change));
        }
        lines.forEach(LOG::info);
        discarded.forEach((name, count) -> {
            LOG.warn("{} stored messages {} are discarded", count, name);
            lines.add(name + ": " + count + " messages discarded");
        });
        return List.copyOf(lines);
    }
}
