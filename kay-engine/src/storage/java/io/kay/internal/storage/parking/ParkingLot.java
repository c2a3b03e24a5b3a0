package io.kay.internal.storage.parking;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.reply.Results;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.turn.Parking;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.parking.ParkedMessages;

/**
 * The parts that park the messages of one domain. They need the partitions, which need the {@link #intake}; so they are
 * built in two steps. A domain's parked messages are its own: the type and its births never reach another domain.
 */
public final class ParkingLot {

    /** The definition of {@link Parked}. */
    public static final ActorTypeDefinition<Parked> TYPE = new ParkedType();

    private final Routing routing;
    private final SetAside setAside;
    private final Occupancy occupancy;
    private final StackTraces traces = new StackTraces();
    private final RetryTickets tickets;
    private final Intake intake;
    private @Nullable Built built;

    private record Built(Partition partition, ParkedRows rows, Retries retries, ParkedService service,
            ParkedConversion conversion, ParkedMessages messages) {}

    /** The lot of a domain that has the {@link #TYPE}. */
    public ParkingLot(Routing routing, ChunkStorage storage, TimeSource time, SetAside setAside, boolean commits) {
        this.setAside = setAside;
        this.routing = routing;
        this.occupancy = new Occupancy(storage, routing.registry());
        this.tickets = new RetryTickets(routing.registry());
        this.intake = new Intake(routing, time, occupancy, traces, tickets, commits);
    }

    /** What turns call. */
    public Parking intake() {
        return intake;
    }

    /**
     * The second step, before anything is restored.
     *
     * @param stored the messages of the snapshot
     */
    public void connect(Partitions partitions, Results results, Callbacks callbacks, DomainCalls calls,
            StoredMessages stored) {
        Registry registry = routing.registry();
        Partition partition =
                partitions.of(registry.spawned(registry.messages().ofClass(ParkedBirth.class))).getFirst();
        intake.connect(partitions);
        tickets.connect(partitions);
        ParkedRows rows = new ParkedRows(partition.store(), registry, occupancy, traces);
        Retries retries = new Retries(partition, rows, routing, setAside, tickets);
        ParkedConversion conversion = new ParkedConversion(stored, registry, occupancy);
        ParkedService service = new ParkedService(partition, rows, retries, registry, results);
        built = new Built(partition, rows, retries, service, conversion,
                new AllParkedMessages(registry, null, service, results, callbacks));
        stored.convertInside(ParkedBirth.class, conversion::birth);
        calls.serve(ParkedProtocol.SERVICE, service);
    }

    private Built built() {
        return Objects.requireNonNull(built);
    }

    /** Converts the parked messages, after all instances are restored. */
    public void restored() {
        Partition partition = built().partition;
        built().rows.restore(built().conversion::letter);
        built().retries.restored();
        partition.mailbox().counters().publish(partition.store().count(), partition.store().bytes());
    }

    /** What the dispatcher of the {@link #TYPE} needs. */
    public Dependencies dependencies() {
        return new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> type) {
                return type.cast(built().retries);
            }
        };
    }

    /** Retries what waits for a start. */
    public void start() {
        Mailbox mailbox = built().partition.mailbox();
        if (!counts().isEmpty() || mailbox.user().messages() > 0) { // a task makes even an idle system commit
            mailbox.execute(built().retries::started, _ -> {
            });
        }
    }

    /** How many messages are parked, by name of the actor type. Any thread. */
    public Map<String, Long> counts() {
        return occupancy.counts();
    }

    /** The parked messages of this domain alone. */
    public ParkedMessages messages() {
        return built().messages;
    }

    /** Takes the oldest report that nobody has taken; null if there is none. Only a simulation keeps them. */
    public @Nullable ParkingReport takeReport() {
        return intake.takeReport();
    }

    /**
     * The parked messages of all domains.
     *
     * @param own null if this domain parks nothing
     */
    public static ParkedMessages all(@Nullable ParkingLot own, Registry registry, DomainCalls calls, Results results,
            Callbacks callbacks) {
        return new AllParkedMessages(registry, calls, own == null ? null : own.built().service, results, callbacks);
    }

    /** Visits the parked messages. Before the start. */
    public void forEach(MessageVisitor visitor) {
        ParkedRows rows = built().rows;
        for (int row = 0; row < rows.count(); row++) {
            visitor.visitAll(rows.letterBytes(row));
        }
    }

    /** The failed message that another one carries here, if it is of that kind. */
    public static Optional<byte[]> letterIn(EncodedMessage message) {
        return message.type().codec().type() == ParkedBirth.class
                ? Optional.of(((ParkedBirth) message.type().untyped().read(EncodedMessage.open(message.payload()), 0))
                        .letter())
                : Optional.empty();
    }
}
