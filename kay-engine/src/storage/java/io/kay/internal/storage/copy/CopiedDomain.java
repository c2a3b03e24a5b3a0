package io.kay.internal.storage.copy;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.link.stream.StreamsImage;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.panic.Panics;
import io.kay.internal.row.StateReader;
import io.kay.internal.storage.parking.ParkingLot;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;

/**
 * One domain of a {@link StateCopy}, restored but not started. The calling thread owns its partitions.
 *
 * @param streams null unless it was restored as a domain of a cluster
 */
public record CopiedDomain(Partitions partitions, Panics panics, Optional<ParkingLot> parked,
        @Nullable DomainStreams streams) {

    /** Whether kay itself has a type. Its rows and messages are no business of users, and hold hidden values as text. */
    public static boolean isBuiltIn(ActorTypeDefinition<?> type) {
        return type.isBuiltIn();
    }

    /** The transactions that this domain has committed, and that another may not have heard of. */
    public Stream<Object> decisions() {
        return partitions.all().stream().flatMap(partition -> partition.turn().transactions().decisions().stream());
    }

    /** Completes the committed transactions, and forgets all other work. Afterwards no turn finds anything to handle. */
    public void settle(Set<Object> decisions) {
        partitions.all().forEach(partition -> partition.settle(decisions, (_, _) -> true, (_, _) -> true, _ -> {}));
    }

    /**
     * Settles the domain, and gives all of it to a writer.
     *
     * @param receivers the streams of all domains, which tell what has arrived
     */
    public void writeTo(StateWriter writer, Set<Object> decisions, Map<Integer, DomainStreams> receivers) {
        UnhandledMessages waiting = new UnhandledMessages(partitions, writer, false);
        UnhandledMessages failed = new UnhandledMessages(partitions, writer, true);
        for (Partition partition : partitions.all()) {
            partition.settle(decisions, waiting::sent, (block, offset) -> waiting.queued(partition, block, offset),
                    pass -> waiting.unfinished(partition, pass));
        }
        if (streams != null) {
            listUnreceived(streams.whileStill(streams::image), receivers, waiting);
        }
        parked.ifPresent(lot -> lot.forEach(failed::sent));
        panics.open().reversed().forEach(open -> rollBack(open, failed));
        partitions.all()
                .stream()
                .filter(partition -> !isBuiltIn(partition.type().definition()))
                .forEach(partition -> writeRows(partition, writer));
    }

    /** A frame stays with its sender until it is confirmed, which is later than its arrival. */
    private static void listUnreceived(StreamsImage image, Map<Integer, DomainStreams> receivers,
            UnhandledMessages waiting) {
        for (StreamsImage.Sending end : image.sending()) {
            DomainStreams receiver = receivers.get(end.stream().to());
            for (StreamsImage.Unconfirmed frame : end.unconfirmed()) {
                if (receiver != null && !receiver.incoming(end.stream())
                        .hasReceived(frame.run(), frame.number() + frame.block().messages())) {
                    var _ = InboxReader.walk(frame.block(), waiting::sent);
                }
            }
        }
    }

    /** As in a query, a handler that has panicked counts as not having run. */
    private void rollBack(PanicCase open, UnhandledMessages failed) {
        PanicEvidence evidence = open.evidence();
        if (evidence.encoded() != null) {
            failed.addById(evidence.instance().bits(), evidence.encoded());
        }
        InstanceStore store = partitions.of(open.mailbox()).store();
        int row = evidence.instance().isNone() ? InstanceStore.NONE : store.find(evidence.instance().bits());
        if (row != InstanceStore.NONE && open.isBirth()) {
            store.remove(row);
        } else if (row != InstanceStore.NONE && evidence.state() != null) {
            store.tails().kept().forget(evidence.state());
            store.touchForRollback(row);
            evidence.state().image().restore(store.chunk(row), store.offset(row), store.tails());
        }
    }

    private static void writeRows(Partition partition, StateWriter writer) {
        InstanceStore store = partition.store();
        for (int row = 0; row < store.count(); row++) {
            writer.instance(partition.type().definition(), new Id<>(store.id(row)),
                    StateReader.fields(store.layout(), store.chunk(row), store.offset(row), store.tails()));
        }
    }
}
