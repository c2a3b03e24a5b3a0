package io.kay.internal.storage.former.replay;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.SnapshotException;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.panic.Panics;
import io.kay.internal.panic.ReplayedPanic;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Routing;
import io.kay.internal.row.StateBefore;
import io.kay.internal.storage.former.replay.Event.Failure;
import io.kay.internal.storage.former.replay.Event.Position;
import io.kay.internal.storage.former.replay.Event.Replied;
import io.kay.internal.storage.former.replay.Event.Resolved;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.failure.PanicLog;
import io.kay.internal.turn.run.PanicResolver;
import io.kay.internal.turn.run.Partition;
import io.kay.message.Moment;

/**
 * Repeats how panics were resolved. A replay does not run their handlers, which might now succeed. It panics in their
 * place and resolves that at the record, so the same messages wait in between.
 */
final class Resolutions {

    private final Routing routing;
    private final Panics panics;
    private final PanicResolver resolver;
    private final EqualMessages equal;
    private final List<OfPartition> partitions = new ArrayList<>();
    /** The recorded failures that the replay has yet to meet, by {@link Call#anyInstance}. Under this object's lock. */
    private final Map<Call, List<Failure>> expected = new LinkedHashMap<>();
    /**
     * The records that the replay has reached and not yet carried out. One panic may pause the partition of another
     * before that is met; it is then resolved as soon as it is. A retry that threw again has an equal failure, so one
     * failure may have several records. Their lists are never changed, only replaced.
     */
    private final Map<Failure, List<Due>> due = new ConcurrentHashMap<>();
    /** The failures that were thrown again and are still open. Their records mean no other panic. */
    private final Collection<Failure> thrown = new ConcurrentLinkedQueue<>();
    /** The ids in recorded failures that handlers gave out after the snapshot. Complete before the first turn. */
    private final Set<Long> lostIds = new HashSet<>();
    private volatile boolean replaying = true; // cleared by the thread that replays, read by the workers
    /** Calls with later causes began after the snapshot. */
    private final Moment cut;

    private record Due(ResumeAction action, Moment moment) {}

    Resolutions(Routing routing, Panics panics, PanicResolver resolver, EqualMessages equal, Moment cut) {
        this.routing = routing;
        this.panics = panics;
        this.resolver = resolver;
        this.equal = equal;
        this.cut = cut;
    }

    PanicLog of(Partition partition, Replies.OfPartition replies) {
        partitions.add(new OfPartition(partition, replies));
        return partitions.getLast();
    }

    /**
     * Notes a record that the replay will reach.
     *
     * @throws SnapshotException if the state that it left does not fit this build
     */
    synchronized void foresee(Resolved event) {
        Failure failure = event.failure();
        for (OfPartition each : ofType(failure.call())) {
            each.intercepts = true;
            failure.left().forEach(value -> requireFit(value, each.turn));
        }
        long id = failure.call().instance();
        if (ofType(failure.call()).stream()
                .map(each -> each.turn.store())
                .allMatch(store -> store.keys() == null && store.find(id) == InstanceStore.NONE)) {
            lostIds.add(id);
        }
        if ((!failure.first() || lostIds.contains(id)) && event.action() != ResumeAction.RETRY_MESSAGE) {
            ofType(failure.call()).forEach(each -> requireRecognisable(failure, each.turn));
        }
        Position position = failure.position();
        if (position != null && position.partitions() == ofType(failure.call()).size()) {
            equal.watch(failure);
        }
        expected.computeIfAbsent(failure.call().anyInstance(), _ -> new ArrayList<>()).add(failure);
    }

    /** Refuses a failure whose call a replay could not recognise, as it might then do what was skipped. */
    private static void requireRecognisable(Failure failure, TurnState turn) {
        for (MessageCodec<?> handled : turn.type().definition().handled()) {
            if (handled.name().equals(failure.call().subject())
                    && !Checksums.schemas(turn.store().layout(), handled).containsAll(failure.schemas())) {
                throw new SnapshotException("The journal says that one of several " + failure.call().subject()
                        + " to " + turn.type().name() + " was skipped after a panic. That class or the state has"
                        + " changed, so it is not known which. Start the version that wrote the journal again and stop"
                        + " it, then upgrade");
            }
        }
    }

    private static void requireFit(FieldValue value, TurnState turn) {
        if (!value.in(turn.store().layout()).map(value::fits).orElse(true)) {
            throw new SnapshotException("The journal contains what a skipped handler left in the field " + value.name()
                    + " of " + turn.type().name() + ", which has another type now. Start the version that wrote the"
                    + " journal again and stop it, then upgrade");
        }
    }

    private List<OfPartition> ofType(Call call) {
        return partitions.stream().filter(each -> each.turn.type().number() == call.type()).toList();
    }

    boolean hasLostIds() {
        return !lostIds.isEmpty();
    }

    void foreseeBirth(long id) {
        lostIds.remove(id);
    }

    /** Puts the replay before the handlers of the types that had panics. Before the first turn. */
    void intercept() {
        for (OfPartition each : partitions) {
            if (each.intercepts) {
                each.turn.dispatchBy(new ReplayDispatcher(each.turn, each));
            }
        }
    }

    /** Whether the replay has met the call of a record. */
    synchronized boolean isMet(Resolved event) {
        return !candidates(event.failure().call(), false).contains(event.failure());
    }

    /** The replay has reached a record. */
    void replay(Resolved event, Moment moment) {
        due.merge(event.failure(), List.of(new Due(event.action(), moment)),
                (earlier, added) -> Stream.concat(earlier.stream(), added.stream()).toList());
        for (OfPartition each : ofType(event.failure().call())) {
            Pace.inTurn(each.partition, () -> each.resolve(event.failure()));
        }
    }

    private synchronized List<Failure> candidates(Call call, boolean restored) {
        if (!restored) {
            return List.copyOf(expected.getOrDefault(call.anyInstance(), List.of()));
        }
        return expected.values()
                .stream()
                .flatMap(List::stream)
                .filter(each -> each.call().anyCause().equals(call.anyCause()) && !each.call().cause().isAfter(cut))
                .toList();
    }

    private synchronized boolean take(Failure failure) {
        List<Failure> alike = expected.get(failure.call().anyInstance());
        return alike != null && alike.remove(failure);
    }

    /** Ends the replay. Returns false if recorded resolutions still wait for their calls. */
    boolean finish() {
        replaying = false;
        if (!due.isEmpty() && !panics.all().isEmpty()) {
            return false; // their calls wait behind a panic that is still open
        }
        for (OfPartition each : partitions) {
            if (each.intercepts) {
                Pace.inTurn(each.partition,
                        () -> each.turn.dispatchBy(((ReplayDispatcher) each.turn.dispatcher()).handlers()));
            }
        }
        return true;
    }

    /** The panics of one partition. Owner only. */
    private final class OfPartition implements PanicLog, ReplayDispatcher.Interceptor {
        private final Partition partition;
        private final TurnState turn;
        private final Replies.OfPartition replies;
        /** Weak, as a resolution may fail after its record, and is then tried again. */
        private final Map<PanicCase, Failure> failures = new WeakHashMap<>();
        private boolean intercepts;
        /** The failure that is being thrown again. */
        private @Nullable Failure repeated;
        /** The cause and the partition's count of calls at the last call, and the calls since that count changed. */
        private @Nullable Moment countedCause;
        private long counted;
        private int uncounted;
        /**
         * The records whose messages were deferred behind a panic that only the replay has, each with the number of
         * equal messages that wait. A deferred message loses its cause, so nothing else leads to its record.
         */
        private final Map<Failure, Integer> deferred = new LinkedHashMap<>();
        /** The instances whose next call is a retry, which comes before the deferred messages. */
        private final Set<Long> retried = new HashSet<>();

        private OfPartition(Partition partition, Replies.OfPartition replies) {
            this.partition = partition;
            this.turn = partition.turn();
            this.replies = replies;
        }

        @Override
        public void panicked(PanicCase panic) {
            failures.put(panic, repeated == null ? failure(panic.evidence()) : repeated);
            Failure recorded = repeated;
            repeated = null;
            if (recorded != null && due.containsKey(recorded)) {
                Pace.inTurn(partition, () -> resolve(recorded));
            }
        }

        /** A panic that stayed open over a restart does so in the replay too. No call is like it. */
        private Failure restored(PanicCase open) {
            Call call = Call.of(turn, open.panic().id().bits(), "panic " + open.panic().number());
            return Failure.without(call, 0);
        }

        /** As much of a failure as is needed to compare it with the recorded ones. */
        private Failure failure(PanicEvidence evidence) {
            InstanceStore store = turn.store();
            EncodedMessage message = evidence.encoded();
            Call call = Call.of(turn, evidence.instance().bits(),
                    message == null ? (String) evidence.message() : message.type().codec().name());
            int row = store.find(evidence.instance().bits());
            StateBefore state = evidence.state();
            if (state == null || row == InstanceStore.NONE) {
                Replied reply = replies.completing();
                return Failure.without(call, reply == null ? 0 : Checksums.of(reply));
            }
            return new Failure(call, true, message == null ? 0 : Checksums.of(routing, evidence.message()),
                    Checksums.of(store, row, state.image()), List.of(), List.of(), null);
        }

        @Override
        public void resolving(PanicCase panic, ResumeAction action) {
            if (action == ResumeAction.RETRY_MESSAGE && !deferred.isEmpty()) {
                retried.add(panic.panic().id().bits());
            }
        }

        @Override
        public void beforeCall(long id, String subject, @Nullable Object message) {
            Call call = Call.of(turn, id, subject);
            InstanceStore store = turn.store();
            int row = store.find(id);
            long position = countCall();
            List<Failure> meant = new ArrayList<>(0); // all are looked at, as each counts the calls that are like it
            boolean retry = retried.remove(id);
            for (Failure failure : candidates(call, turn.cause().isRestored())) {
                // A retry has the cause of the last message, which may be one that waits behind it.
                if (!(retry && deferred.containsKey(failure)) && mayBe(failure.call(), call)
                        && !isBefore(failure, call, id, message, position)
                        && isRecognised(failure, call, row, message)) {
                    meant.add(failure);
                }
            }
            if (!deferred.isEmpty() && !retry && message != null) {
                findDeferred(call, row, message, meant);
            }
            for (Failure failure : meant) {
                if (take(failure)) {
                    deferred.remove(failure);
                    failure.left().forEach(value -> value.install(store, row));
                    repeated = failure;
                    thrown.add(failure);
                    throw new ReplayedPanic(!replaying && due.containsKey(failure));
                }
            }
        }

        /** The position of the call that begins, as the run counts it; 0 if unknown. A batch is counted at its end. */
        private long countCall() {
            long calls = turn.cause().callsSoFar();
            if (calls != counted || !turn.cause().moment().equals(countedCause)) {
                countedCause = turn.cause().moment();
                counted = calls;
                uncounted = 0;
            }
            return calls < 0 ? 0 : calls + ++uncounted;
        }

        /** Races can move the position of a call. So it only chooses among equal messages, of which one must follow. */
        private boolean isBefore(Failure failure, Call call, long id, @Nullable Object message, long position) {
            Position recorded = failure.position();
            return recorded != null && message != null && failure.message() == Checksums.of(routing, message)
                    && equal.meet(failure, id, call) && position > 0 && position < recorded.calls();
        }

        private boolean isRecognised(Failure failure, Call call, int row, @Nullable Object message) {
            if (!failure.first() || failure.call().instance() != call.instance()) {
                return isLike(failure, row, message);
            }
            if (!turn.cause().isRestored() || message == null || failure.schemas().isEmpty()) {
                return true;
            }
            // Work without a cause is compared with the records of all causes, and is not the first of each.
            MessageCodec<?> codec = routing.registry().messages().of(message).codec();
            return !Checksums.schemas(turn.store().layout(), codec).containsAll(failure.schemas())
                    || (codec.kind() == MessageCodec.Kind.SPAWNING ? failure.message() == Checksums.of(routing, message)
                            : isLike(failure, row, message));
        }

        private void findDeferred(Call call, int row, Object message, List<Failure> meant) {
            for (Failure failure : List.copyOf(deferred.keySet())) {
                if (mayBe(failure.call(), call) && failure.call().subject().equals(call.subject())
                        && failure.message() == Checksums.of(routing, message)) {
                    deferred.computeIfPresent(failure, (_, left) -> left == 1 ? null : left - 1);
                    if (isLike(failure, row, message)) {
                        meant.add(failure);
                    }
                }
            }
        }

        private boolean isLike(Failure failure, int row, @Nullable Object message) {
            return (message == null || failure.message() == Checksums.of(routing, message))
                    && failure.state() == Checksums.of(turn.store(), row, null);
        }

        /** Whether a call of the run may have had the instance of one of the replay. */
        private boolean mayBe(Call recorded, Call replayed) {
            return recorded.instance() == replayed.instance() || lostIds.contains(recorded.instance());
        }

        private void resolve(Failure recorded) {
            List<Due> reached = due.get(recorded);
            if (reached == null) { // another partition had the panic
                return;
            }
            for (PanicCase open : panics.open()) {
                // The replay throws once for each record. A handler that threw by itself gets the final decision.
                boolean replayed = open.evidence().cause() instanceof ReplayedPanic;
                int used = replayed ? 1 : reached.size();
                if (isMeant(open, recorded) && takeDue(recorded, reached, used)) {
                    Due resolution = reached.get(used - 1);
                    if (replayed) {
                        thrown.remove(recorded);
                    } else {
                        take(recorded);
                    }
                    turn.cause().enter(resolution.moment(), turn.runner());
                    resolving(open, resolution.action());
                    resolver.replay(open, resolution.action());
                    return;
                }
            }
            noteDeferred(recorded);
            if (reached.getLast().action() == ResumeAction.KILL_INSTANCE && !partition.isPaused()) {
                kill(recorded.call().instance());
            }
        }

        /** Removes the oldest records of a failure, unless another thread has changed them meanwhile. */
        private boolean takeDue(Failure recorded, List<Due> reached, int count) {
            return count == reached.size() ? due.remove(recorded, reached)
                    : due.replace(recorded, reached, reached.subList(count, reached.size()));
        }

        private void noteDeferred(Failure recorded) {
            for (PanicCase open : panics.open()) {
                Failure failure = failures.get(open);
                if (failure != null && open.panic().scope() == PanicScope.INSTANCE && !thrown.contains(recorded)
                        && mayBe(recorded.call(), failure.call())) {
                    int waiting = waiting(recorded, open);
                    if (waiting > 0) {
                        deferred.put(recorded, waiting);
                    }
                }
            }
        }

        /** How many messages wait behind a panic that may be the one of a recorded failure. */
        private int waiting(Failure recorded, PanicCase open) {
            int[] count = {0};
            partition.queued().forEachTo(open.panic().id().bits(), recorded.call().subject(), (block, offset) -> {
                if ((block.moment() == null || recorded.call().cause().equals(block.moment()))
                        && Checksums.of(block, offset) == recorded.message()) {
                    count[0]++;
                }
            });
            return count[0];
        }

        /** A call that was not recognised, or a function of a reply, may have thrown again by itself. */
        private boolean isMeant(PanicCase open, Failure recorded) {
            Failure failure =
                    open.isRestored() && open.mailbox() == partition.mailbox() ? restored(open) : failures.get(open);
            if (failure == null || !panics.awaitsResolution(open.panic())) {
                return false;
            }
            return open.evidence().cause() instanceof ReplayedPanic ? failure.equals(recorded)
                    : !thrown.contains(recorded) && isSameCall(recorded, failure, open);
        }

        /**
         * A call that the run has handled must not be skipped for a later one, just because it throws now. In doubt its
         * panic stays open, which loses nothing. A race may have changed its state, or given it a later cause.
         */
        private boolean isSameCall(Failure recorded, Failure replayed, PanicCase open) {
            if (!recorded.call().subject().equals(replayed.call().subject()) || !mayBe(recorded.call(), replayed.call())
                    || (recorded.call().instance() != replayed.call().instance()
                            && recorded.state() != replayed.state())) {
                return false;
            }
            if (open.isRestored()) {
                return true;
            }
            if (open.evidence().kind() == PanicEvidence.Kind.REPLY) { // its cause is whatever the partition saw last
                return recorded.message() == 0 || recorded.message() == replayed.message();
            }
            return !recorded.call().cause().isAfter(replayed.call().cause()) && (recorded.schemas().isEmpty()
                    || (recorded.message() == replayed.message() && waiting(recorded, open) == 0));
        }

        /** The panic was on something that no replay repeats, such as a question to many. */
        private void kill(long instance) {
            InstanceStore store = turn.store();
            KeyedRows keys = store.keys();
            int row = keys == null ? store.find(instance)
                    : keys.candidates((int) (instance >>> Integer.SIZE))
                            .stream()
                            .filter(each -> keys.keyHash(each) == instance)
                            .findFirst()
                            .orElse(InstanceStore.NONE);
            if (row != InstanceStore.NONE && turn.paused().reason(store.id(row)) == null) {
                store.remove(row);
            }
        }
    }
}
