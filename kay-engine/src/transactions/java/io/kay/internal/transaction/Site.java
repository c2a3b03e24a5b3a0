package io.kay.internal.transaction;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

import io.kay.Id;
import io.kay.KayException;
import io.kay.internal.door.OutputGate;
import io.kay.internal.inbox.BlockShelf;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.route.Routing;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.TurnState;

/** One partition, as the parts of its transactions use it. Owner only. */
public final class Site {

    /** How long a note to another domain stays without an answer before it is repeated. */
    public static final long REPEAT_NANOS = 500_000_000;

    public final TurnState turn;
    public final InstanceStore store;
    public final PartitionServices services;
    public final Routing routing;
    public final DomainTransactions domain;
    /** Leads to this partition as the id of one of its instances would, also after a restart. */
    public final long address;
    public final StoredEntries stored = new StoredEntries();
    /** Work that may run handlers, and so waits until no other handler or pass is under way. */
    public final ArrayDeque<Runnable> ready = new ArrayDeque<>();
    public final RowChanges changes;
    final EarlierSends earlierSends;
    private List<Runnable> uncommitted = new ArrayList<>();
    private List<Runnable> ofReaders = new ArrayList<>();

    public Site(TurnState turn, PartitionServices services, DomainTransactions domain) {
        this.turn = turn;
        this.store = turn.store();
        this.services = services;
        this.routing = services.routing();
        this.domain = domain;
        this.address = Id.bits(routing.registry().domain(), turn.type().number(), turn.mailbox().index(), 0);
        this.changes = new RowChanges(this);
        this.earlierSends = new EarlierSends(turn, services, domain.router, domain.streams::whenConfirmed);
    }

    ReadViews views() {
        return DomainQueries.of(domain).views();
    }

    /** The empty blocks of the running worker. */
    public BlockShelf blocks() {
        return turn.runner().outbox().shelf();
    }

    /** When the turn began, in nanoseconds. */
    public long now() {
        return turn.runner().now();
    }

    boolean isHere(long other) {
        return domain.router.isHere(other);
    }

    public void send(long to, Note note) {
        if (turn.runner().outbox().mayHaveBirths()) { // a call must not overtake the birth of its recipient
            turn.runner().publishSent();
        }
        if (note instanceof Note.Call call && !call.source().lambda()
                && call.source().precedence().messages() != Precedence.Of.NONE) {
            earlierSends.send(to, call);
        } else {
            domain.router.send(to, note);
        }
    }

    void sendAfterCommit(long to, Note note) {
        afterCommit(() -> domain.router.send(to, note));
    }

    /**
     * Runs a brief action on any thread, once the present state of the partition is durable and no other process can have
     * taken the domain over.
     */
    public void afterCommit(Runnable action) {
        uncommitted.add(action);
    }

    /**
     * Whether the sites of an attempt need only their leases, and no commit of the coordinator. Then those in its own domain
     * vote too, as each alone knows whether what it has shown is committed.
     */
    public boolean readsByLease(Attempt attempt) {
        return attempt.readOnly() && services.sender().gate().usesLease();
    }

    /** As {@link #sendAfterCommit}, but a lease can prove that no other process had run when the turn ended. */
    void sendAfterRead(long to, Note note) {
        ofReaders.add(() -> domain.router.send(to, note));
    }

    /** The watermark of the turn is known. */
    public void endTurn() {
        if (!ofReaders.isEmpty()) {
            Actions votes = new Actions(ofReaders);
            ofReaders = new ArrayList<>();
            OutputGate gate = services.sender().gate();
            var _ = gate.hold(gate.neededForRead(turn.watermark().commit(), Duration.ZERO), votes);
        }
        if (uncommitted.isEmpty()) {
            return;
        }
        Actions actions = new Actions(uncommitted);
        uncommitted = new ArrayList<>();
        if (domain.options.commits()) {
            OutputGate gate = services.sender().gate();
            var _ = gate.hold(gate.neededFor(turn.watermark().commit()), actions);
        } else {
            actions.release();
        }
    }

    private record Actions(List<Runnable> actions) implements OutputGate.Output {

        @Override
        public void release() {
            actions.forEach(Runnable::run);
        }

        @Override
        public void fail(KayException reason) {
            // The next owner of the domain repeats what is stored.
        }
    }

    /** Names the type and the domain of an address, for people. */
    public String describe(long other) {
        return routing.registry().typeAnywhere(other)
                + (domain.options.inCluster() ? " in domain " + Id.domain(other) : "");
    }
}
