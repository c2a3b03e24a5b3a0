package io.kay.cluster.hosting;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterEntry;
import io.kay.cluster.ClusterMachine;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.hosting.LocalDomain.Step;
import io.kay.cluster.hosting.PodRuntime.Claimed;
import io.kay.cluster.table.Shortage;
import io.kay.internal.lifecycle.Pauses;
import io.kay.remote.DomainStore;

/**
 * Which domains fit the memory of one pod, and which it gives away. One thread at a time; the caller gives the time.
 *
 * <p>Moves come to an end. A pod gives domains away only above the mark up to which it takes any, or to make room for a
 * waiting one; and from then on it takes no running domain while that one waits.
 */
final class PodMemory {

    /** What a running system takes beyond its state: its first blocks for messages. */
    private static final long WORKING_BYTES = 1 << 20;
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofSeconds(1), Duration.ofMinutes(10));

    enum Verdict {
        /** It fits, and its room is reserved. */
        TAKE,
        /** Only a dry run can tell. All room is reserved for that. */
        MEASURE,
        /** It depends on domains that are still on their way here. */
        WAIT,
        /** It does not fit. */
        DECLINE
    }

    /**
     * A domain that did not fit.
     *
     * @param refused whether it has run into the limit, so that it may need more
     * @param pause in nanoseconds from {@code time} until it may be tried again
     */
    private record Declined(long need, boolean refused, ClusterDomain offered, boolean urgent, long time, long pause) {}

    private record Reservation(long bytes, boolean measured) {}

    private final String pod;
    private final PodRuntime runtime;

    // By number of the domain
    private final Map<Integer, Claimed> systems = new HashMap<>();
    private final Map<Integer, Reservation> reservations = new HashMap<>();
    private final Map<Integer, Declined> declined = new HashMap<>();

    /** What each domain took when it last ran here. That may be more than a dry run shows, and made it leave. */
    private final Map<Integer, Long> had = new HashMap<>();

    /** The epoch in which each domain waited for which this pod has made room. */
    private final Map<Integer, Integer> awaited = new HashMap<>();

    PodMemory(String pod, PodRuntime runtime) {
        this.pod = pod;
        this.runtime = runtime;
    }

    /** Decides on an offered domain. A log may add nothing to the state, or about twice its size as chunks double. */
    Verdict admit(Step step, DomainStore.Size size) {
        int number = step.domain().number();
        long room = room(step.table(), step.domain(), systems.isEmpty() && reservations.isEmpty());
        long most = size.snapshot() + 2 * size.log();
        Declined before = declined.get(number);
        // One pod must get all domains of a new cluster, to tell that they are empty.
        boolean empty = most == 0 && !step.domain().isRunning();
        if (empty || (most + WORKING_BYTES + reservedBeside(number) <= room && (before == null || !before.refused))) {
            reservations.put(number, new Reservation(most + WORKING_BYTES, false));
            return Verdict.TAKE;
        }
        if (!reservations.isEmpty()) {
            return Verdict.WAIT;
        }
        // An empty pod always tries: this version may discard a part of the snapshot.
        if (size.snapshot() + WORKING_BYTES > room && !systems.isEmpty()) {
            return Verdict.DECLINE;
        }
        reservations.put(number, new Reservation(runtime.memoryLimit(), false));
        return Verdict.MEASURE;
    }

    /** Whether a domain fits with what its dry run has taken. Once it does, it keeps its room until it is claimed. */
    boolean confirm(Step step, long bytes) {
        int number = step.domain().number();
        Reservation known = reservations.get(number);
        if (known != null && known.measured) {
            return true;
        }
        long need = need(step, bytes);
        long others = reservedBeside(number);
        // What others load meanwhile counts twice, so the room that was granted beside them holds.
        boolean granted = known != null && others > 0 && need <= known.bytes;
        if (!granted && need + others > room(step.table(), step.domain(), systems.isEmpty() && others == 0)) {
            return false;
        }
        reservations.put(number, new Reservation(need, true));
        return true;
    }

    private long need(Step step, long bytes) {
        return Math.max(bytes + WORKING_BYTES,
                isUrgent(step.table(), step.domain()) ? 0 : had.getOrDefault(step.domain().number(), 0L));
    }

    private long reservedBeside(int domain) {
        return reservations.entrySet()
                .stream()
                .filter(one -> one.getKey() != domain)
                .mapToLong(one -> one.getValue().bytes)
                .sum();
    }

    private long room(ClusterTable table, ClusterDomain domain, boolean first) {
        long limit = runtime.memoryLimit();
        boolean urgent = isUrgent(table, domain);
        if (!urgent && makesRoom(table)) {
            return 0;
        }
        return first ? Shortage.forFirst(limit)
                : (urgent ? Shortage.forTakeovers(limit) : Shortage.forMoves(limit)) - runtime.memoryHeld();
    }

    /** Whether it would run nowhere otherwise, or an operator wants the move. */
    private static boolean isUrgent(ClusterTable table, ClusterDomain domain) {
        return !domain.isRunning() || !table.canTake(domain.owner())
                || table.factsOf(domain.number()).transfer().settles();
    }

    void unreserve(int domain) {
        reservations.remove(domain);
    }

    void add(int domain, Claimed system) {
        systems.put(domain, system);
        declined.remove(domain);
    }

    void remove(int domain) {
        Claimed system = systems.remove(domain);
        if (system != null) {
            had.put(domain, system.memoryHeld());
        }
    }

    /** Notes that a domain of so many bytes does not fit. */
    Shortage decline(Step step, long bytes, boolean refused) {
        ClusterDomain domain = step.domain();
        Declined before = declined.get(domain.number());
        long pause = PAUSES.next(refused && before != null && before.refused ? before.pause : 0);
        declined.put(domain.number(), new Declined(need(step, bytes), refused, domain,
                isUrgent(step.table(), domain), step.now(), pause));
        return new Shortage(bytes + WORKING_BYTES, runtime.memoryHeld(), runtime.memoryLimit());
    }

    /** A domain is declined for another reason than memory. */
    void forgetDecline(int domain) {
        declined.remove(domain);
    }

    /** Whether all these were declined for memory, so that trying again after a time would be of no use. */
    boolean explainsAll(Set<Integer> unfit) {
        return declined.keySet().containsAll(unfit);
    }

    /**
     * Whether a declined domain may fit by now: there is more room, or it has lost its pod and may have shrunk. If it
     * still does not, the table learns why it runs nowhere.
     */
    boolean hasRoomAgain(ClusterMachine self, ClusterTable table, long now) {
        for (ClusterDomain domain : table.living()) {
            Declined last = declined.get(domain.number());
            if (last != null && self.unfit().contains(domain.number())) {
                boolean changed = isUrgent(table, domain) && (!last.urgent || last.offered.epoch() != domain.epoch()
                        || (last.offered.isRunning() && !domain.isRunning()));
                if (changed || (now - last.time >= last.pause && reservations.isEmpty()
                        && last.need <= room(table, domain, systems.isEmpty()))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The move by which this pod frees memory, if it is nearly full or makes room for a waiting domain. */
    Optional<ClusterEntry> relief(ClusterTable table) {
        if (systems.isEmpty() || !table.canTake(pod)) {
            return Optional.empty();
        }
        boolean full = systems.size() > 1 && runtime.memoryHeld() > Shortage.forTakeovers(runtime.memoryLimit());
        if (!full && !beginsToMakeRoom(table)) {
            return Optional.empty();
        }
        Map<Integer, Long> sizes = new HashMap<>(); // read once, as they change during a sort
        systems.forEach((number, system) -> sizes.put(number, system.memoryHeld()));
        return table.relief(table.living()
                .stream()
                .filter(domain -> domain.isRunning() && domain.owner().equals(pod))
                .sorted(Comparator.comparingLong(domain -> -sizes.getOrDefault(domain.number(), 0L)))
                .toList());
    }

    private boolean beginsToMakeRoom(ClusterTable table) {
        List<ClusterDomain> waiting = table.living().stream().filter(table::waitsForRoom).filter(domain -> {
            Declined last = declined.get(domain.number());
            return last != null && last.need > room(table, domain, false)
                    && last.need <= Shortage.forFirst(runtime.memoryLimit());
        }).toList();
        if (waiting.isEmpty() || !table.roomMaker().equals(Optional.of(pod))) {
            return false;
        }
        waiting.forEach(domain -> awaited.put(domain.number(), domain.epoch()));
        return true;
    }

    private boolean makesRoom(ClusterTable table) {
        return table.living()
                .stream()
                .anyMatch(domain -> !domain.isRunning() && awaited.getOrDefault(domain.number(), -1) == domain.epoch());
    }
}
