package io.kay.spring.boot.actuate.repair;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.kay.internal.guard.Fingerprint;

/**
 * Counts failures by cause, in any order, and keeps only the oldest of each. One thread at a time.
 *
 * @param <M> what is kept of a failure
 */
public final class Grouping<M> {

    public static final int MAX_GROUPS = 100;

    private final int kept;
    private final Function<M, Instant> timeOf;
    private final Map<Fingerprint, Tally<M>> tallies = new LinkedHashMap<>();
    private long notGrouped;

    /** The failures with one cause. Its members are the oldest of them, in their order. */
    public record Tally<M>(Fingerprint cause, long count, Instant newest, List<M> members) {

        public Seen seen() {
            return new Seen(count, Seen.micros(newest));
        }
    }

    /** Keeps so many members of each group, which must be at least one. */
    public Grouping(int kept, Function<M, Instant> timeOf) {
        this.kept = kept;
        this.timeOf = timeOf;
    }

    /** Counts a failure that began at a time. Its member is made only if it is kept. */
    public void add(Fingerprint cause, Instant time, Supplier<M> member) {
        Tally<M> tally = tallies.getOrDefault(cause, new Tally<>(cause, 0, time, new ArrayList<>()));
        if (tally.count == 0 && tallies.size() == MAX_GROUPS) {
            notGrouped++;
            return;
        }
        List<M> members = tally.members;
        if (members.size() == kept && time.isBefore(timeOf.apply(members.getLast()))) {
            members.removeLast();
        }
        if (members.size() < kept) {
            members.add(member.get());
            members.sort(Comparator.comparing(timeOf));
        }
        tallies.put(cause,
                new Tally<>(cause, tally.count + 1, time.isAfter(tally.newest) ? time : tally.newest, members));
    }

    public Stream<Tally<M>> tallies() {
        return tallies.values().stream();
    }

    /** The failures whose causes came after the first {@value #MAX_GROUPS}. */
    public long notGrouped() {
        return notGrouped;
    }
}
