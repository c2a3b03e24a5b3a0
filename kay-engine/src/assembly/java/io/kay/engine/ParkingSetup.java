package io.kay.engine;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ResumeAction;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.panic.Panics;
import io.kay.internal.reply.Results;
import io.kay.internal.route.Routing;
import io.kay.internal.route.TypeNumbers;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.storage.parking.Parked;
import io.kay.internal.storage.parking.ParkingLot;
import io.kay.internal.storage.parking.SetAside;
import io.kay.internal.turn.Parking;
import io.kay.internal.turn.SetAsideException;
import io.kay.internal.turn.run.PanicResolver;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.parking.ParkedMessage;
import io.kay.parking.ParkedMessages;

/**
 * Decides whether a system parks messages, and builds what that needs, step by step with the other parts. Each domain
 * decides by itself, from its settings and from what it has stored.
 */
final class ParkingSetup {

    private static final Logger LOG = LoggerFactory.getLogger(ParkedMessage.class);

    private final Set<String> entries;
    private final SetAside setAside;
    private final boolean on;
    private @Nullable ParkingLot lot;
    private @Nullable Supplier<ParkedMessages> messages;

    /**
     * The parking of one system.
     *
     * @param noted the entries of the note of stuck calls
     * @throws IllegalArgumentException if an entry is wrong
     */
    ParkingSetup(Settings.Failures failures, List<String> noted, Collection<ActorTypeDefinition<?>> types, Past past) {
        this.entries = failures.park();
        this.setAside = new SetAside(entries, types);
        setAside.note(noted, types);
        this.on = !entries.isEmpty() || failures.policies().any() || past.hasParkedMessages() || !setAside.isEmpty();
    }

    /** The actor types of the system: those of the application, and perhaps the built-in one. */
    List<ActorTypeDefinition<?>> types(Collection<ActorTypeDefinition<?>> ofApplication) {
        return Stream.concat(ofApplication.stream(), on ? Stream.of(ParkingLot.TYPE) : Stream.empty()).toList();
    }

    /** Gives the built-in type its number. */
    TypeNumbers numbers(TypeNumbers numbers) {
        numbers.local(Parked.NAME, on);
        return numbers;
    }

    /** What the partitions call. */
    Parking intake(Routing routing, ChunkStorage storage, TimeSource time, boolean commits) {
        setAside.check(routing.registry());
        lot = on ? new ParkingLot(routing, storage, time, setAside, commits) : null;
        return lot == null ? Parking.NONE : lot.intake();
    }

    /** Before anything is restored. */
    void connect(Partitions partitions, Results results, Callbacks callbacks, DomainCalls calls,
            StoredMessages stored) {
        if (lot != null) {
            lot.connect(partitions, results, callbacks, calls, stored);
        }
        messages = () -> ParkingLot.all(lot, partitions.registry(), calls, results, callbacks);
    }

    /** After the instances are restored, and before the upgrade is accepted. */
    void restored() {
        if (lot != null) {
            lot.restored();
        }
    }

    /** Makes the dispatcher of a partition. */
    Dispatcher dispatcher(Partition partition, Map<ActorTypeDefinition<?>, Dependencies> ofApplication) {
        ActorTypeDefinition<?> type = partition.type().definition();
        Dependencies arguments =
                lot != null && type.equals(ParkingLot.TYPE) ? lot.dependencies() : ofApplication.get(type);
        return setAside.guard(type, type.dispatcher(Objects.requireNonNull(arguments), partition.store().tails()));
    }

    /** The system runs. An open panic whose handler is set aside is retried, which rolls it back and parks its message. */
    void start(Panics panics, PanicResolver resolver) {
        if (lot == null) {
            return;
        }
        lot.start();
        if (!entries.isEmpty()) {
            LOG.warn("kay.failures.park is set, so no handler is called for {}", new TreeSet<>(entries));
        }
        if (!setAside.isEmpty()) {
            Set<Long> covered = panics.open()
                    .stream()
                    .filter(open -> setAside.covers(open) && !(open.panic().cause() instanceof SetAsideException))
                    .map(open -> open.panic().number())
                    .collect(Collectors.toSet());
            var _ = resolver.resume(panic -> covered.contains(panic.number()), ResumeAction.RETRY_MESSAGE);
        }
    }

    SetAside setAside() {
        return setAside;
    }

    ParkedMessages messages() {
        return Objects.requireNonNull(messages).get();
    }

    /** Empty if the domain parks nothing. */
    Optional<ParkingLot> lot() {
        return Optional.ofNullable(lot);
    }
}
