package io.kay.inspect;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.inspect.Scans;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.sample.DueCounts;
import io.kay.internal.storage.parking.Parked;
import io.kay.internal.timer.TimerCensus;
import io.kay.internal.timer.Timers;

/** Counts timers and alarms, once for all who ask meanwhile. Any thread. */
final class DueCensus {

    private static final Duration SCAN_TIMEOUT = Duration.ofMinutes(1);

    private final Registry registry;
    private final Timers timers;
    private final Scans scans;
    /** Guarded by this. */
    private @Nullable CompletableFuture<DueView> last;

    DueCensus(Timers timers, Scans scans) {
        this.registry = timers.routing().registry();
        this.timers = timers;
        this.scans = scans;
    }

    synchronized CompletableFuture<DueView> take() {
        if (last == null || last.isDone()) {
            last = start();
        }
        return last.copy(); // who gives up cancels nothing for the others
    }

    /** Scans one type after the other, which leaves the other places for scans free. */
    private CompletableFuture<DueView> start() {
        CompletableFuture<List<DueView.Group>> groups =
                CompletableFuture.completedFuture(timers).thenApply(TimerCensus::of).thenApply(this::describe);
        for (RegisteredType<?> type : registry.types()) {
            AlarmCounts alarms = new AlarmCounts(type.definition(), timers.ticks().time());
            if (alarms.isNeeded()) {
                groups = groups.thenCompose(before -> scans.start(type, scan -> scan.pass(alarms), SCAN_TIMEOUT)
                        .thenApply(found -> Stream.concat(before.stream(), found.groups().stream()).toList()));
            }
        }
        return groups
                .thenApply(all -> new DueView(DueCounts.bounds(), all.stream().filter(DueCensus::isShown).toList()));
    }

    /** Nearly each application has the type of parked messages, which concerns it only while one waits for its retry. */
    private static boolean isShown(DueView.Group group) {
        return group.count() > 0 || !Parked.NAME.equals(group.type());
    }

    private List<DueView.Group> describe(Map<TimerCensus.Group, DueCounts> counted) {
        List<DueView.Group> groups = new ArrayList<>();
        counted.forEach((group, counts) -> groups.add(DueView.Group.of(Party.typeName(group.type(), registry),
                DueView.Kind.TIMER, registry.messages().of(group.tag()).codec().name(), counts)));
        groups.sort(Comparator.comparing(DueView.Group::name));
        return List.copyOf(groups);
    }
}
