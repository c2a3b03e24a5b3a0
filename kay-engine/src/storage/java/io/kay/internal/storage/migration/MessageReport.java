package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** What one start has done with the stored messages of all its files. One thread. */
final class MessageReport {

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

    /** The findings, line by line. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        converted.forEach((counted, count) -> lines.add(counted.line(count, "converted")));
        changed.stream()
                .flatMap(stored -> stored.changes().stream().map(change -> stored.name() + ": " + change))
                .distinct() // each file has the class again
                .forEach(lines::add);
        discarded.forEach((counted, count) -> lines.add(losses.warnOf(counted.line(count, "discarded"))));
        return lines;
    }
}
