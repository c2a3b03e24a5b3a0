package io.kay.internal.turn;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Instance;
import io.kay.World;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.door.OutputGate;
import io.kay.internal.emit.Feeds;
import io.kay.internal.extension.HandlerMethods;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.message.QuestionCodec;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.route.Counters;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Routing;
import io.kay.internal.route.TurnSteps;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowView;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.Tails;
import io.kay.internal.row.redact.HiddenFields;
import io.kay.internal.timer.PartitionTime;
import io.kay.message.Block;

/**
 * What the parts of a partition share: its instances, its messages, and the worker that runs its turn. Owner only, unless
 * a method says otherwise.
 */
public final class TurnState {

    /** So many entries of a table take a few milliseconds. */
    private static final int ENTRIES_PER_TURN = 32_768;

    private final Mailbox mailbox;
    private final RegisteredType<?> type;
    private final Counters counters;
    private final InstanceStore store;
    /** Whether all state of an instance lies in one piece. */
    private final boolean isFlat;
    /** These take copies of a row that no method keeps. The segment shows the first array. */
    private final byte[] earlierRow;
    private final MemorySegment earlierSegment;
    private final byte[] presentRow;
    private final InboxReader user;
    private final InboxReader essential;
    private final DeferredMessages deferred;
    private final PartitionTime clock;
    private final Alarms alarms;
    private final HandlerRun run;
    private final PausedInstances paused = new PausedInstances();
    private final Watches watches = new Watches(this);
    private final Emissions emissions;
    private final Cause cause;
    private final TurnSteps steps = new TurnSteps();
    private final CommitWatermark watermark;
    private final CallProbe probe;
    /** Set when the system starts, before the worker's thread starts. */
    private @Nullable Dispatcher dispatcher;
    /** The worker of the current or last turn. */
    private @Nullable Runner runner;
    /** The handler call that read the wall clock last: its message within a batch, and its instance. */
    private int timedMessage;
    private long timedInstance;
    /** The entries of tables that this turn has gone through. */
    private long spent;
    /** Volatile: a system without the policy undo gets transactions late, from the thread that first needs them. */
    private volatile TransactionWork work = TransactionWork.NONE;
    /** Both are null until the partition is enlisted. */
    @Nullable TransactionHooks transactions;
    private @Nullable TransactionLocks locks;
    private @Nullable WaitingRetries retries;
    /** When a transaction has last changed one of its instances, as a sequence number. At first, decades ago. */
    private long changedByTransaction;

    public TurnState(Mailbox mailbox, InstanceStore store, Routing routing, TimeSource time, PartitionTime clock,
            OutputGate gate, Feeds feeds) {
        this.emissions = new Emissions(mailbox.type(), store, this::runner, feeds, routing.registry().domain());
        this.watermark = new CommitWatermark(gate, store);
        this.probe = new CallProbe(mailbox, routing, time);
        this.clock = clock;
        this.changedByTransaction = time.sequence() - Long.MAX_VALUE / 8;
        this.cause = new Cause(clock, mailbox.counters());
        this.mailbox = mailbox;
        this.type = mailbox.type();
        this.counters = mailbox.counters();
        this.store = store;
        this.isFlat = !store.layout().columnar() && store.layout().growing().isEmpty();
        this.earlierRow = new byte[store.layout().stride()];
        this.earlierSegment = MemorySegment.ofArray(earlierRow);
        this.presentRow = new byte[earlierRow.length];
        this.run = new HandlerRun(this, routing);
        this.alarms = new Alarms(type.definition(), store, paused, clock);
        this.user = new InboxReader(mailbox.user(), false);
        this.essential = new InboxReader(mailbox.essential(), true);
        this.deferred = new DeferredMessages(routing.blocks(), time, user, essential, steps, paused);
    }

    /** Sets the dispatcher, which calls the handlers. Called before the first turn. */
    public void begin(Dispatcher handlers) {
        dispatcher = handlers;
        handlers.alarmClock(alarms());
    }

    /** A turn begins. */
    @SuppressWarnings("ReferenceEquality") // a worker equals only itself
    public void enter(Runner worker) {
        if (runner != worker) { // storing a reference costs the barriers of the garbage collector
            runner = worker;
            dispatcher().runBy(worker.safepoint());
        }
        spent = 0;
        dispatcher().reached(0);
        steps.begin(worker.outbox());
        cause.beginTurn(worker);
        watermark.beginTurn(worker);
        probe.update(worker);
        clock.expire();
    }

    /** The time of the partition. Its wall clock is read at most once for a batch of messages, or by {@link #now}. */
    public PartitionTime time() {
        return clock;
    }

    /** The wall clock in nanoseconds, read once for each handler call that asks, or for a batch if it is shared. */
    public long now() {
        if (clock.isShared()) {
            return clock.sharedNow();
        }
        Dispatcher handlers = dispatcher();
        if (handlers.reached() != timedMessage || handlers.id() != timedInstance) {
            timedMessage = handlers.reached();
            timedInstance = handlers.id();
            clock.expire();
        }
        return clock.now();
    }

    /** Has another dispatcher call the handlers. Between two of them. */
    public void dispatchBy(Dispatcher handlers) {
        dispatcher = handlers;
        if (runner != null) {
            handlers.runBy(runner.safepoint());
        }
    }

    /** Whether user messages wait, other than those for paused instances. */
    public boolean hasUnread() {
        return !user.isEmpty();
    }

    public CommitWatermark watermark() {
        return watermark;
    }

    public TurnSteps steps() {
        return steps;
    }

    public Cause cause() {
        return cause;
    }

    public Mailbox mailbox() {
        return mailbox;
    }

    public RegisteredType<?> type() {
        return type;
    }

    public Counters counters() {
        return counters;
    }

    public InstanceStore store() {
        return store;
    }

    public InboxReader user() {
        return user;
    }

    public InboxReader essential() {
        return essential;
    }

    /** The reader of the inbox for essential messages, or of the other one. */
    public InboxReader reader(boolean ofEssential) {
        return ofEssential ? essential : user;
    }

    public DeferredMessages deferred() {
        return deferred;
    }

    public PausedInstances paused() {
        return paused;
    }

    public Alarms alarms() {
        return alarms;
    }

    public CallProbe probe() {
        return probe;
    }

    public HandlerRun run() {
        return run;
    }

    /** Whether the type has the policy undo. */
    public boolean undoes() {
        return type.undoes();
    }

    /** Any thread, once. */
    public void attach(TransactionWork ofPartition) {
        work = ofPartition;
    }

    /** Any thread. */
    public TransactionWork transactions() {
        return work;
    }

    /** The partition takes part in transactions from now on: it calls, or is called. */
    public void enlist() {
        if (transactions == null) {
            locks = work.locks();
            transactions = work.hooks();
        }
    }

    /** Only once the partition is enlisted. */
    public TransactionHooks hooks() {
        return Objects.requireNonNull(transactions);
    }

    /** Only once the partition is enlisted. */
    public TransactionLocks locks() {
        return Objects.requireNonNull(locks);
    }

    public boolean isLocked(int row) {
        return locks != null && locks.isLocked(row);
    }

    /** See {@link TransactionLocks#lockOf}. */
    public @Nullable LockView lockOf(long id, byte @Nullable [] key) {
        return locks == null ? null : locks.lockOf(id, key);
    }

    /** See {@link TransactionHooks#repeatsDraws}. */
    public boolean repeatsDraws() {
        return transactions != null && transactions.repeatsDraws();
    }

    /** See {@link TransactionHooks#queueIfLocked}. */
    public boolean queueIfLocked(int recipient, Block block, int offset) {
        return transactions != null && transactions.queueIfLocked(recipient, block, offset);
    }

    public boolean isSuspended() {
        return transactions != null && transactions.isSuspended();
    }

    public boolean hasLock(long id) {
        return transactions != null && transactions.hasLock(id);
    }

    public boolean isEnlisted() {
        return transactions != null;
    }

    /** A transaction changes an instance at a sequence number, or may have done so up to then. */
    public void transactionChanges(long now) {
        changedByTransaction = now;
    }

    /** The last time of {@link #transactionChanges}. */
    public long changedByTransaction() {
        return changedByTransaction;
    }

    /** Whether the last handler call, which must be on this row, has changed its instance. */
    public boolean hasChanged(int handled) {
        MemorySegment chunk = store.chunk(handled);
        long offset = store.offset(handled);
        return store.tails().isAnyChanged(chunk, offset)
                || !Arrays.equals(peekBefore(handled), store.layout().copy(chunk, offset, presentRow));
    }

    /** Null unless a parked message of this partition waits for an automatic retry. */
    public @Nullable WaitingRetries retries() {
        if (retries != null && retries.isEmpty()) {
            retries = null;
        }
        return retries;
    }

    /**
     * The same, for a message that is about to get a ticket.
     *
     * @param overtaken takes the keeper of each message that is overtaken, while no call is open. Never throws
     */
    public WaitingRetries retries(LongConsumer overtaken) {
        if (retries == null) {
            retries = new WaitingRetries(store, () -> runner().call(), overtaken);
        }
        return retries;
    }

    /** A handler has returned, and its run on a row is about to be kept; see {@link WaitingRetries#wrote}. */
    public void overtakeRetries(int row, int handler) {
        WaitingRetries waiting = retries();
        if (waiting != null && waiting.concerns(row) && mayHaveWritten(row, handler)) {
            overtakeRetries(row);
        }
    }

    /**
     * Whether the last call has changed its instance, or may have set a value again. The compiler takes most uses of a
     * collection for writes, so a question without arguments that returns something is judged by its effect alone.
     */
    public boolean mayHaveWritten(int row, int handler) {
        boolean getter = type.definition().handled().get(handler) instanceof QuestionCodec<?, ?> question
                && question.size() == 0 && !isVoid(question);
        return !(getter || type.definition().readsOnly(handler)) || hasChanged(row);
    }

    /** Whether a question has no result. The {@code void} method of a plain class answers true, so only it can tell. */
    public boolean isVoid(QuestionCodec<?, ?> question) {
        return question.answersNothing() || (question.answerSchema().equals("boolean")
                && ActorClasses.methods(type.type())
                        .anyMatch(method -> method.getReturnType() == void.class
                                && HandlerMethods.handles(method, question.type())));
    }

    /** The same for a birth or an alarm. */
    public void overtakeRetries(int row) {
        if (retries != null) {
            retries.wrote(retries.recipient(row));
        }
    }

    public Emissions emissions() {
        return emissions;
    }

    public Watches watches() {
        return watches;
    }

    public Dispatcher dispatcher() {
        if (dispatcher == null) {
            throw new IllegalStateException("The system has not been started");
        }
        return dispatcher;
    }

    /**
     * Names the instance whose handler runs: by the hash of its key, which outlasts a replay and a new birth, or without a
     * key by its id.
     */
    public long identity() {
        long id = dispatcher().id();
        KeyedRows keys = store.keys();
        int row = keys == null ? InstanceStore.NONE : store.find(id);
        return keys == null || row == InstanceStore.NONE ? id : keys.keyHash(row);
    }

    public Runner runner() {
        if (runner == null) {
            throw new IllegalStateException("No turn is running");
        }
        return runner;
    }

    public World world() {
        return runner().world();
    }

    public Completions completions() {
        return runner().completions();
    }

    /** Whether only essential messages are handled. */
    public boolean isPaused() {
        return type.isPaused();
    }

    /** Whether tasks that may change something are to run between two turns. */
    public boolean hasTasks() {
        return mailbox.tasks().hasChanges();
    }

    /** Counts upkeep that the number of messages does not show: the entries of a table that were read or moved. */
    public void spend(int entries) {
        spent += entries;
    }

    /** Whether the turn has done so much upkeep that it should end, as the worker's other partitions wait. */
    public boolean isSpent() {
        return spent >= ENTRIES_PER_TURN;
    }

    /** The bytes of a row before the current or last handler call, which must be on this row. */
    public byte[] rowBefore(int changed) {
        byte[] was = store.layout().copy(store.chunk(changed), store.offset(changed));
        dispatcher().before(MemorySegment.ofArray(was));
        return was;
    }

    /** The same without garbage, in an array that the next call of this method overwrites. */
    private byte[] peekBefore(int changed) {
        byte[] was = store.layout().copy(store.chunk(changed), store.offset(changed), earlierRow);
        dispatcher().before(earlierSegment);
        return was;
    }

    /** The state of the instance in a row before the current or last handler call, which must be on this row. */
    public RowView viewBefore(int changed) {
        return RowView.before(store.layout(), rowBefore(changed), store.chunk(changed), store.offset(changed),
                store.tails());
    }

    /** The state of the instance in a row. */
    public RowView view(int shown) {
        return RowView.of(store.layout(), store.chunk(shown), store.offset(shown), store.tails());
    }

    /**
     * The exact state of the instance in a row before the current or last handler call, which must be on this row. Takes
     * over memory that a view of it reads.
     */
    public StateBefore keepBefore(int changed) {
        return store.tails().kept().keepBefore(rowBefore(changed), store.chunk(changed), store.offset(changed));
    }

    /** Rolls the instance in a row back to its state before the current or last handler call, on this row. */
    public void undo(int changed) {
        if (changed != InstanceStore.NONE && changed < store.count()) {
            Tails tails = store.tails();
            if (!tails.isAnyChanged(store.chunk(changed), store.offset(changed))) {
                restoreRow(changed, peekBefore(changed));
                return;
            }
            StateBefore before = keepBefore(changed);
            tails.kept().forget(before);
            store.touchForRollback(changed);
            before.image().restore(store.chunk(changed), store.offset(changed), tails);
        }
    }

    /** Writes a copy of a row back, except for the references to what lies outside it. */
    private void restoreRow(int changed, byte[] copy) {
        store.touchForRollback(changed);
        StateLayout layout = store.layout();
        if (isFlat) {
            MemorySegment.copy(copy, StateLayout.FIRST_FIELD, store.chunk(changed), RowAccess.BYTE,
                    store.offset(changed) + StateLayout.FIRST_FIELD, copy.length - StateLayout.FIRST_FIELD);
            return;
        }
        for (StateField field : layout.fields()) {
            if (!field.hasTail() && field.kind() != FieldKind.EXTERNAL) {
                layout.write(copy, field.offset(), store.chunk(changed), store.offset(changed), field);
            }
        }
    }

    /** Discards the state before a panic. */
    public void forget(PanicEvidence evidence) {
        if (evidence.state() != null) {
            store.tails().kept().forget(evidence.state());
        }
    }

    /** The image of an instance, empty if it is not alive. */
    public <A> Optional<Instance<A>> image(Id<A> id) {
        int found = store.find(id.bits());
        return found == InstanceStore.NONE ? Optional.empty() : Optional.of(image(found));
    }

    /** The image of the instance in a row. */
    public <A> Instance<A> image(int shown) {
        return new Instance<>(new Id<>(store.id(shown)), HiddenFields.of(type.definition().type())
                .maskedInPrint(StateReader.excerpt(type.definition().layout(), store.chunk(shown), store.offset(shown),
                        store.tails())));
    }

    /**
     * The progress of message handling.
     *
     * @param handled messages handled
     * @param reached the current message, if several are handled together
     * @param row the current row, if one message goes to several
     */
    public record Position(long handled, int reached, long row) {}

    /** The current position. Any thread: plain reads that race with the owner; only a change of value matters. */
    public Position position() {
        return new Position(counters.handled, dispatcher().reached(), dispatcher().row());
    }

    /** Whether the current turn has handled nothing yet: its first call is running. Any thread, as above. */
    public boolean hasJustBegun() {
        Position position = position();
        return counters.handled() + counters.uncounted == position.handled() && position.reached() <= 0;
    }
}
