package io.kay.storage.migration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;

/** What one start has done with the stored messages of all its files. One thread. */
final class MessageReport {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    /** What is stored of a class. */
    enum Kind {
        MESSAGES, ANSWERS
    }

    private record Counted(String className, Kind kind) {

        String line(long count, String fate) {
            return className + ": " + count + " " + kind.name().toLowerCase(Locale.ROOT) + " " + fate;
        }
    }

    final Losses losses;

    private final Set<StoredClass> changed = new LinkedHashSet<>();
    private final Map<Counted, Long> converted = new LinkedHashMap<>();
    private final Map<Counted, Long> discarded = new LinkedHashMap<>();

    MessageReport(Losses losses) {
        this.losses = losses;
    }

    void converted(StoredClass stored, Kind kind) {
        changed.add(stored);
        converted.merge(new Counted(stored.name(), kind), 1L, Long::sum);
    }

    void discarded(StoredClass stored, Kind kind) {
        losses.discarded();
        discarded.merge(new Counted(stored.name(), kind), 1L, Long::sum);
    }

    /** Logs the findings and returns them, line by line. */
    List<String> log() {
        List<String> lines = new ArrayList<>();
        converted.forEach((counted, count) -> lines.add(counted.line(count, "converted")));
        changed.stream()
                .flatMap(stored -> stored.changes().stream().map(change -> stored.name() + ": " + change))
                .distinct() // each file has the class again
                .forEach(lines::add);
        lines.forEach(LOG::info);
        discarded.forEach((counted, count) -> {
            lines.add(counted.line(count, "discarded"));
            LOG.warn(lines.getLast());
        });
        return lines;
    }
}
