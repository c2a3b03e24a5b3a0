package io.kay.internal.turn.run;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import io.kay.Id;
import io.kay.Instance;
import io.kay.KeyAddress;
import io.kay.World;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.door.Durability;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.inbox.RetainedBlock;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.ChunkSink;
import io.kay.internal.memory.IndexDefinition;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.Leftovers;
import io.kay.internal.memory.StoreImage;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.reply.Asker;
import io.kay.internal.reply.PendingReplies;
import io.kay.internal.route.Counters;
import io.kay.internal.route.DeadLetters;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Routing;
import io.kay.internal.route.TaskQueue;
import io.kay.internal.route.TurnSteps;
import io.kay.internal.timer.HandlerTimers;
import io.kay.internal.timer.OrphanSweep;
import io.kay.internal.timer.PartitionTime;
import io.kay.internal.timer.PartitionTimers;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.BirthWaitlist;
import io.kay.internal.turn.Ending;
import io.kay.internal.turn.OutboxFetcher;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.Runner;
import io.kay.internal.turn.TurnExecution;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.failure.ExitDetector;
import io.kay.internal.turn.failure.FailedCalls;
import io.kay.internal.turn.failure.PanicRecorder;
import io.kay.internal.turn.failure.StepFailures;
import io.kay.internal.turn.request.OwedAnswers;
import io.kay.internal.turn.request.Requests;
import io.kay.message.Block;

/**
 * A part of the instances of one actor type, with their messages. One worker at a time runs it, in turns. Owner only,
 * unless a method says otherwise.
 */
public final class Partition implements Asker {

    /** Messages handled before a turn waits for the JIT's preparation: too few for the JIT to compile anything. */
    private static final int FEW_MESSAGES = 100;
    private static final int FIRST_TURN_MESSAGES = 64;
    private static final long TURN_NANOS = 5_000_000;

    private final Mailbox mailbox;
    private final Routing routing;
    private final TimeSource time;
    private final TurnExecution execution;
    private final Timers timers;
    private final TurnState turn;
    private final InstanceStore store;
    private final Counters counters;
    private final PendingReplies replies;
    private final OutboxFetcher gate;
    private final BirthWaitlist waitlist;
    private final PanicRecorder panics;
    private final FailedCalls failures;
    private final Requests requests;
    private final FirstUse firstUse;
    private final Passes passes;
    private final AlarmPass alarmPass;
    private final MessageLoop loop;
    private final Uuids uuids;
    private final Presence presence;
    private final Admission admission;
    private final Yielding yielding;
    private final Firings firings;
    private final PartitionTimers ownTimers;
    private final HandlerTimers handlerTimers;
    private final OrphanSweep orphans;
    private final Leftovers leftovers;
    private final DeadLetters deadLetters;
    private final Durability durability;
    /** Limits the messages per turn, so that the worker's other partitions do not wait long. */
    private final CallBudget budget = new CallBudget(FIRST_TURN_MESSAGES, Integer.MAX_VALUE / 2, TURN_NANOS);
    /** Whether the turn left memory to free, rows to index, or a pass that has given way. */
    private boolean untidy;
    /** Whether a turn has waited for the JIT's preparation. */
    private boolean prepared;
    /** These spare the turns of other partitions the work for alarms, indexes and timers. */
    private final boolean hasAlarms;
    private final boolean hasIndexes;
    private boolean setsTimers;
    /** Whether a task that copies runs at the start of a turn, and not between two rows of a broadcast. */
    private boolean betweenMessages;
    /** Whether the turn has begun no work, as read views held it. */
    private boolean held;
    /** The {@linkplain InstanceStore#writes writes} up to the end of the last turn that had any, and its sequence number. */
    private long writes;
    private long changed = Block.UNKNOWN;

    Partition(Mailbox mailbox, PartitionServices services) {
        this.mailbox = mailbox;
        this.routing = services.routing();
        this.time = services.time();
        this.execution = services.execution();
        this.timers = services.timers();
        this.durability = services.sender().durability();
        BlockPool blocks = routing.blocks();
        RegisteredType<?> type = mailbox.type();
        List<IndexDefinition> indexed = IndexDefinition.of(type.definition());
        this.store = new InstanceStore(services.storage(), type.definition().layout(),
                Integer.numberOfTrailingZeros(type.mailboxes().size()), type.reservations(), type.keyFormat(),
                type.name(), indexed);
        this.hasIndexes = !indexed.isEmpty();
        this.counters = mailbox.counters();
        this.turn = new TurnState(mailbox, store, routing, time, new PartitionTime(timers.ticks()),
                services.sender().gate(), services.feeds());
        this.replies = new PendingReplies(this, mailbox, services.diagnoses(), services.firstAsk(),
                turn.probe().trace(), routing.refusals());
        this.gate = new OutboxFetcher(mailbox, services.sender());
        this.waitlist = new BirthWaitlist(turn, gate, services.turns(), services.sender(), blocks, time);
        this.panics = new PanicRecorder(turn, services.panics(), services.expiry(), blocks);
        this.requests = new Requests(turn, services);
        this.failures = new FailedCalls(turn, panics, waitlist, requests.handles(), services);
        this.firstUse = new FirstUse(turn, routing.registry().messages());
        this.passes = new Passes(turn, panics, failures, requests, services);
        this.yielding = passes.yielding();
        this.hasAlarms = !type.definition().alarms().isEmpty();
        this.ownTimers = timers.of(mailbox);
        OwedAnswers owed = requests.answers().owed();
        this.alarmPass =
                new AlarmPass(turn, failures, new IdleExpiry(turn, replies, ownTimers, owed, timers), owed);
        this.handlerTimers = new HandlerTimers(timers, ownTimers, turn.time(), new TimerTurn(turn));
        this.orphans = new OrphanSweep(ownTimers, store);
        this.leftovers = new Leftovers(store);
        this.deadLetters = services.deadLetters();
        this.firings = new Firings(turn, alarmPass, requests, timers, ownTimers);
        this.loop = new MessageLoop(turn, passes, firings, waitlist, replies, firstUse, services);
        this.uuids = new Uuids(turn, loop, services);
        this.presence = new Presence(turn, loop, uuids, this::timers, routing.registry().messages(), time);
        this.admission = new Admission(turn, loop, services);
    }

    TurnParts parts(PartitionServices services) {
        return new TurnParts(turn, services, firstUse, requests, failures, waitlist, loop::handleGranted, this::timers,
                uuids::next, this::admission, admission::sends, passes::isSuspended);
    }

    public Admission admission() {
        return admission;
    }

    public Presence presence() {
        return presence;
    }

    public Uuids uuids() {
        return uuids;
    }

    /** Sets the dispatcher, which calls the handlers. Called before the first turn. */
    public void begin(Dispatcher dispatcher) {
        boolean recorded = timers.ticks().isRecorded();
        requests.keepFullEntries(recorded);
        if (recorded) {
            firstUse.keepAllBirths();
        }
        turn.begin(execution.dispatcher(turn, dispatcher));
        requests.answers().owed().begin();
        firings.announceAlarms();
        orphans.restored();
        presence.begin(ownTimers);
        turn.transactions().begin();
        if (turn.undoes()) {
            failures.held().begin();
        }
    }

    /** The side of the partition that any thread may use. */
    public Mailbox mailbox() {
        return mailbox;
    }

    public RegisteredType<?> type() {
        return mailbox.type();
    }

    /** What the parts of the partition share during a turn. */
    public TurnState turn() {
        return turn;
    }

    public InstanceStore store() {
        return store;
    }

    BirthWaitlist waitlist() {
        return waitlist;
    }

    public PanicRecorder panics() {
        return panics;
    }

    public FailedCalls failures() {
        return failures;
    }

    public PendingReplies replies() {
        return replies;
    }

    /** The broadcasts under way. */
    public Passes passes() {
        return passes;
    }

    /** The request ids and answer handles of the partition. */
    public Requests requests() {
        return requests;
    }

    /** Sets the timers of its handlers. */
    public HandlerTimers timers() {
        setsTimers = true;
        return handlerTimers;
    }

    // Turns

    /** The first part of a turn. Messages it sends stay in the runner's outbox. */
    public void handle(Runner runner) {
        if (!prepared && counters.handled > FEW_MESSAGES) {
            execution.prepare().join();
            prepared = true;
        }
        long start = runner.now();
        long handledBefore = counters.handled;
        turn.enter(runner);
        passes.beginTurn(start);
        boolean copied = !passes.hasGivenWay() && handleWaiting(runner);
        boolean amidPass = passes.hasGivenWay(); // then nothing may touch the rows
        boolean unfinished = !amidPass && turn.isEnlisted() && turn.transactions().work();
        turn.steps().enter(null);
        turn.dispatcher().leave();
        failures.endTurn();
        waitlist.endTurn();
        replies.endTurn();
        if (routing.blocks().isBursting()) {
            yielding.sent(runner.outbox());
        }
        untidy = amidPass || store.tidy() || unfinished;
        if (!amidPass && (hasAlarms || ownTimers.isUsed())) {
            tidyTimersAndAlarms();
        }
        if (store.hasAbandoned()) {
            runner.completions().announce(store::closeAbandoned);
        }
        mailbox.left(QueuedMessages.oldest(turn, waitlist),
                turn.paused().messages(turn.deferred()) + atLocks(),
                turn.deferred().pairedBirths());
        turn.watermark().endTurn(runner);
        if (turn.isEnlisted()) {
            turn.transactions().endTurn();
        }
        counters.turns++;
        long nanos = runner.readClock() - start;
        if (store.writes() != writes) {
            writes = store.writes();
            changed = time.sequence(start + nanos);
        }
        long handled = counters.handled - handledBefore;
        if (!copied) { // else the turn took longer than its messages
            budget.took(handled, nanos);
        }
        gate.handled(handled, runner.completions());
        if (handled == 0 && gate.isUnderWay()) {
            runner.waits();
        }
        if (hasIndexes && !amidPass) { // after the clock is read, as this is not what the messages took
            untidy |= store.indexes().tidy(handled);
        }
        counters.turnNanos += nanos;
        counters.publish(store.count(), store.bytes() + requests.bytes());
        turn.steps().endTurn(runner.completions()); // last, so that the caller of a step sees the new counts
    }

    /** Handles notes, tasks and both inboxes. Returns whether a task has copied rows. */
    private boolean handleWaiting(Runner runner) {
        if (turn.transactions().hasNotes()) {
            turn.transactions().receive();
        }
        boolean copied = !mailbox.tasks().isEmpty() && runTasks();
        waitlist.fence(); // before the essential inbox is read: see the class BirthWaitlist
        held = turn.transactions().isHeldByViews();
        if (!held && !turn.essential().isEmpty()) {
            loop.handle(turn.essential(), Integer.MAX_VALUE);
        }
        gate.fetch(runner); // also while user messages are pending: they are counted then
        if (!held && !mailbox.isPaused() && !passes.hasGivenWay()) {
            if (hasAlarms) {
                alarmPass.fireRetries();
            }
            int most = Math.min(runner.turnMessages(), budget.calls());
            if (yielding.isActive()) {
                most = yielding.review(most);
            }
            passes.resumeSuspended();
            loop.handle(turn.user(), most);
        }
        return copied;
    }

    private void tidyTimersAndAlarms() {
        untidy |= orphans.step();
        untidy |= ownTimers.compact();
        untidy |= requests.tidy();
        untidy |= turn.alarms().indexLoaded();
        firings.announceAlarms();
    }

    /** The last part of a turn, after its messages are flushed: releases ownership of the partition. */
    public void leave(Runner runner) {
        if (setsTimers) {
            handlerTimers.start();
        }
        if (runner.runsNext(mailbox)) {
            return; // stays scheduled: it sent something to itself
        }
        if (untidy || gate.isUnderWay() || (turn.essential().isReading() && !held)) {
            runner.enqueueAgain(mailbox); // stays scheduled: only the owner knows of this work
            return;
        }
        boolean needsFence = waitlist.needsFence();
        boolean begun = turn.user().isReading() || passes.isSuspended();
        boolean yields = yielding.isActive() && !mailbox.isPaused();
        boolean blocked = passes.blocksInbox();
        boolean waitsForViews = held;
        mailbox.release();
        if (yields) {
            yielding.wakeLater();
        }
        if (needsFence) {
            execution.retry(timers, () -> mailbox.schedule(time.nanoTime()));
        }
        boolean hasWork = waitsForViews ? mailbox.hasTasksOrSenders()
                : blocked ? mailbox.hasUrgentWork() : mailbox.hasWork(begun);
        if ((hasWork || turn.transactions().hasNotes()) && mailbox.reclaim()) {
            runner.enqueueAgain(mailbox);
        }
    }

    /**
     * Replaces {@link #leave} after a turn in which the engine itself threw. It releases ownership, but the partition
     * runs again only when it is scheduled, at the latest by a resume.
     */
    public void leaveAfterFailure(Runner runner) {
        turn.run().keepEffects(); // its state stays too
        handlerTimers.start();
        if (runner.runsNext(mailbox)) {
            return;
        }
        mailbox.release();
        if (!mailbox.tasks().isEmpty() && mailbox.reclaim()) { // the resume came first
            runner.enqueueAgain(mailbox);
        }
    }

    /** Runs one task that copies, and all others. Returns whether there was one that copies. */
    private boolean runTasks() {
        boolean copied;
        betweenMessages = true;
        try {
            copied = mailbox.tasks().runCopy();
        } finally {
            betweenMessages = false;
        }
        turn.runner().standIfWanted();
        TaskQueue tasks = mailbox.tasks();
        for (boolean reads = tasks.nextOnlyReads(); tasks.runNext(); reads = tasks.nextOnlyReads()) {
            if (!reads) {
                turn.watermark().raise();
            }
            turn.runner().standIfWanted();
        }
        return copied;
    }

    /**
     * Takes a block sent by a turn of the given partition. The same worker then runs this partition next and reads the
     * block first. Happens only if this partition is idle, or is the sender itself and delays no other partition.
     *
     * @return whether it took the block and is to run next
     */
    public boolean takes(Block block, boolean toEssential, Partition sender) {
        InboxReader to = turn.reader(toEssential);
        if (mailbox.isPaused()) {
            return false; // messages waiting for a resume are copied into full blocks
        }
        if (sender.equals(this)) {
            return turn.runner().isQueueEmpty() && to.bypass(block);
        }
        if (mailbox.isScheduled() || !mailbox.isToBeRun(block.filledSince())) {
            return false;
        }
        if (!to.bypass(block)) {
            to.inbox.offer(block);
        }
        return true;
    }

    /**
     * Ends the current handler as if it had done nothing, and counts its message as handled: its thread never returns.
     * With commits it panics instead, as its message may be acknowledged. Only the thread that replaces the owner may
     * call this.
     */
    public void cutShort(StackTraceElement[] stack) {
        turn.dispatcher().flush();
        var _ = turn.run().withdraw(List.of()); // this closes the call, so it panics: a retry might end the process again
        ExitDetector.Call call =
                turn.transactions().cutCalleeShort() ? ExitDetector.Call.OTHER : ExitDetector.call(stack);
        Throwable panic = durability.panicOnExit(() -> ExitDetector.cause(stack));
        switch (call) {
            case BROADCAST -> passes.cutShort(panic);
            case PAGE -> panics.cutShort(turn.store().find(turn.dispatcher().id()), null, panic);
            case ALARM -> alarmPass.cutShort(panic);
            default -> {}
        }
        loop.cutShort(call, panic);
        if (turn.isEnlisted()) {
            turn.hooks().endJob();
        }
        turn.watermark().endTurn(turn.runner());
        turn.steps().endTurn(turn.runner().completions());
    }

    /** Asks all instances of this partition, for {@code CollectOperation}. */
    public void collect(EncodedMessage question, BroadcastPass.Answers answers) {
        MessageType asked = question.type();
        turn.probe().collects(asked.tag());
        new BroadcastPass(passes, type().handler(asked.tag()), question, turn.reader(asked.codec().essential()),
                MergedAnswers.of(question, routing.blocks(), answers))
                .run();
    }

    // As the one that asks

    @Override
    public long turnNumber() {
        return counters.turns;
    }

    @Override
    public boolean isCurrentThread() {
        return turn.runner().isCurrentThread();
    }

    @Override
    public TurnSteps steps() {
        return turn.steps();
    }

    @Override
    public MessageTypes messages() {
        return routing.registry().messages();
    }

    @Override
    public void requireKey(KeyAddress<?> key) {
        var _ = routing.registry().recipient(key);
    }

    @Override
    public Object frozen(Object message) {
        MessageType type = messages().of(message);
        return type.isMutable() ? EncodedMessage.of(routing.blocks(), type, message).decode(routing.blocks()) : message;
    }

    @Override
    public World world() {
        return turn.world();
    }

    @Override
    public void leaveInstance() {
        turn.dispatcher().leave();
    }

    @Override
    public boolean isPaused() {
        return mailbox.isPaused();
    }

    @Override
    public boolean thenSendThrew(Throwable thrown, long instance, String reply) {
        return failures.reply(thrown, instance, reply, Ending.Subject.THEN_SEND);
    }

    @Override
    public void unheard(Throwable reason, long instance, String question) {
        StepFailures.unheard(turn, instance, question, reason);
    }

    @Override
    public void orElseSendThrew(Throwable thrown, long instance, String reply) {
        var _ = failures.reply(thrown, instance, reply, Ending.Subject.OR_ELSE_SEND);
    }

    // Between two turns

    /** Takes over all pending messages of external outboxes, and waits for threads that are writing to one. */
    public void fetchFromIngress() {
        gate.fetch(true);
    }

    /** Tells a task that copies rows whether all messages that have arrived are handled completely. */
    public boolean hasHandledAll() {
        return betweenMessages && mailbox.messages() == 0 && !passes.isSuspended() && !mailbox.tasks().hasChanges()
                && !(turn.isEnlisted() && turn.locks().delaysQueries());
    }

    /** A sequence number from after the last change of a row, for a task that reads rows now. */
    public long changedBefore(long now) {
        return store.writes() == writes ? changed : now;
    }

    /** The queued messages, those from external threads included. */
    public QueuedMessages queued() {
        gate.fetch(false);
        return new QueuedMessages(turn, waitlist, routing.registry().messages(), time);
    }

    /** The id of the instance with a key, or that of none. */
    public <A> Id<A> find(KeyedRecipient key) {
        MemorySegment suffix = MemorySegment.ofArray(key.suffix());
        long end = suffix.byteSize();
        int row = Objects.requireNonNull(store.keys())
                .find(suffix, 0, KeySuffix.length(suffix, end), KeySuffix.hash(suffix, end));
        return row == InstanceStore.NONE ? Id.none() : new Id<>(store.id(row));
    }

    /** The image of an instance, empty if it is not alive. */
    public <A> Optional<Instance<A>> image(Id<A> id) {
        return turn.image(id);
    }

    /** The image of the instance in a row. */
    public <A> Instance<A> image(int row) {
        return turn.image(row);
    }

    /** An image of the partition. Under a cut; everything it sent is published. */
    public PartitionImage image(ChunkSink sink) {
        if (orphans.hasSpared()) {
            mailbox.execute(this::endOrphans, _ -> {
            });
        }
        leftovers.erase();
        List<BroadcastPass> underWay = passes.underWay();
        List<RetainedBlock> ofUsers = new ArrayList<>();
        List<RetainedBlock> ofEssential = new ArrayList<>();
        boolean taken = false;
        try {
            turn.deferred().retain(ofUsers);
            waitlist.retain(ofUsers, ofEssential);
            passes.retain(underWay, ofUsers);
            turn.user().retain(ofUsers);
            turn.essential().retain(ofEssential);
            String name = type().number() + "-" + mailbox.index();
            StoreImage kept = sink.kept(type().number(), mailbox.index());
            PartitionImage image = new PartitionImage(mailbox,
                    (kept == null ? store.image(name, sink) : kept).with(ownTimers.image(name, sink)),
                    requests.image(name, sink),
                    store.freed(), ofUsers, ofEssential,
                    underWay.stream().map(BroadcastPass::image).toList(), replies.unanswered(),
                    turn.transactions().image());
            taken = true;
            return image;
        } finally {
            if (!taken) { // the snapshot fails; nothing else would release the blocks
                ofUsers.forEach(retained -> routing.blocks().release(retained.block()));
                ofEssential.forEach(retained -> routing.blocks().release(retained.block()));
            }
        }
    }

    /**
     * Makes dead letters of the timers to dead instances, or all snapshots would have their messages until they are due.
     * Not at the cut: listeners cannot run there, and a snapshot has each message that has not ended before it.
     */
    private void endOrphans() {
        for (byte[] letter : orphans.takeSpared()) {
            Block block = EncodedMessage.open(letter);
            counters.dead++;
            deadLetters.dead(type().name(), Envelope.recipient(block, 0), null, messages().of(Envelope.tag(block, 0)),
                    block, 0);
            requests.handles().dead(block, 0);
        }
    }

    /** Gives the current snapshot one more chunk of the image. Returns whether there was one. */
    public boolean saveNext() {
        return store.saveNext() || ownTimers.saveNext() || requests.saveNext();
    }

    /**
     * Completes the committed transactions of a copy, and removes all other work. Before the first turn.
     *
     * @param sent gets what those transactions send
     * @param queued gets the messages that have waited here
     */
    public void settle(Set<Object> decisions, MessageVisitor sent, MessageVisitor queued,
            Consumer<BroadcastPassImage> unfinished) {
        passes.takeInterrupted(unfinished);
        store.stopReportingRemovals();
        turn.transactions().settle(decisions, sent, queued);
        turn.deferred().walkAll(queued);
        fetchFromIngress();
        for (InboxReader lane : List.of(turn.essential(), turn.user())) {
            for (Block block = lane.current(); block != null; block = lane.current()) {
                var _ = InboxReader.walk(block, queued);
                lane.inbox.handled(block.messages(), block.end());
                lane.next();
                routing.blocks().release(block);
            }
        }
        counters.publish(store.count(), store.bytes());
    }

    // After all workers have ended

    /** Takes the instances' companions from the store, to be closed. */
    public List<AutoCloseable> takeCompanions() {
        return store.takeExternals();
    }

    /**
     * Abandons tasks for between turns and broadcasts that wait for a resume.
     *
     * @param abandonments receives the actions that call user continuations; the caller runs them
     */
    public void abandon(Throwable reason, List<Runnable> abandonments) {
        abandonments.add(turn.watches()::stopped);
        passes.abandon(reason, abandonments);
        turn.transactions().abandon(reason, abandonments);
        mailbox.tasks().abandon(reason, abandonments);
    }

    /** Counts and removes user messages that were never handled. */
    public long unread() {
        return turn.user().countUnread() + turn.essential().countUnread() + turn.deferred().count()
                + waitlist.count(false) + waitlist.count(true) + passes.unread() + atLocks();
    }

    private long atLocks() {
        return turn.isEnlisted() ? turn.locks().waitingMessages() : 0;
    }

    @Override
    public String toString() {
        return mailbox.toString();
    }
}
