package io.kay.events.lane;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.Kind;
import io.kay.events.runtime.Operated;
import io.kay.events.stored.StoredEvent;
import io.kay.internal.extension.Publisher;

/** The lanes of all listeners, from outside: the way in for events, and the operator's view. */
public final class Lanes implements Operated {

    /** Lanes for each listener. It is no setting, as a change would move instances to other lanes, and mix their order. */
    public static final int COUNT = 4;

    private final EventsRuntime runtime;
    private final List<String> listeners;
    private final BacklogLimit limit;

    public Lanes(EventsRuntime runtime, List<String> listeners, BacklogLimit limit) {
        this.limit = limit;
        this.runtime = runtime;
        this.listeners = List.copyOf(listeners);
    }

    /** Appends an event to the lane of a listener that has all events of its publisher. Within the publisher's handler. */
    public static void append(String listener, StoredEvent event, Publisher from) {
        // Fibonacci hashing, as ids differ in few bits. Stored lanes depend on this, so it must never change.
        int number = (int) ((from.identity() * 0x9E3779B97F4A7C15L) >>> 32) & (COUNT - 1);
        from.world().send(new Lane.Open(new Lane.Name(listener, number)), new Lane.Append(event.line()));
    }

    @Override
    public Kind kind() {
        return Kind.LISTENER;
    }

    @Override
    public List<String> names() {
        return listeners;
    }

    @Override
    public List<Backlog> backlogs() {
        Map<String, List<Lane.Status>> byListener = new TreeMap<>();
        listeners.forEach(listener -> byListener.put(listener, new ArrayList<>()));
        busy().forEach(lane -> byListener.computeIfAbsent(lane.name().listener(), _ -> new ArrayList<>()).add(lane));
        return byListener.entrySet().stream().map(entry -> backlog(entry.getKey(), entry.getValue())).toList();
    }

    @Override
    public Optional<String> whyRefusing(Backlog backlog) {
        return limit.whyRefusing(backlog);
    }

    private List<Lane.Status> busy() {
        ActorSystem system = runtime.system();
        return system.collect(system.all(Lane.class), new Lane.Look(), Collectors.toList())
                .join()
                .stream()
                .filter(lane -> lane.waiting() > 0)
                .toList();
    }

    private static Backlog backlog(String listener, List<Lane.Status> lanes) {
        List<Failure> failures = lanes.stream()
                .flatMap(lane -> lane.failure().stream())
                .sorted(Comparator.comparing(Failure::since))
                .toList();
        return new Backlog(listener, lanes.stream().mapToLong(Lane.Status::waiting).sum(),
                lanes.stream().map(Lane.Status::oldest).min(Instant::compareTo), failures.size(),
                failures.stream().limit(LISTED).toList());
    }

    @Override
    public Stream<Failing> failures() {
        return busy().stream()
                .flatMap(lane -> lane.failure()
                        .map(one -> new Failing(lane.name().listener(), one, lane.place(), one.attempts(), lane.id(),
                                Id.none()))
                        .stream());
    }

    @Override
    public CompletableFuture<Boolean> begin(String name, String id, Id<?> holder, Repair repair) {
        return runtime.system().ask(new Id<Lane>(holder.bits()), new Lane.Mend(id, repair));
    }

    @Override
    public boolean repair(String name, String id, Repair repair) {
        boolean applied = false;
        for (Lane.Status lane : busy()) {
            if (lane.name().listener().equals(name)
                    && (repair == Repair.SKIP_ALL || lane.failure().filter(one -> one.id().equals(id)).isPresent())) {
                applied |= runtime.system()
                        .ask(new KeyAddress<>(Lane.class, lane.name()), new Lane.Mend(id, repair))
                        .join();
            }
        }
        return applied;
    }
}
