package io.kay.internal.turn.run;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.Fate;
import io.kay.Id;
import io.kay.Panic;
import io.kay.PanickedException;
import io.kay.QueuedBehindPanicException;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.door.RemoteAnswers;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.panic.Panics;
import io.kay.internal.reply.PendingReplies;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.Counters;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Operation;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Routing;
import io.kay.internal.timer.PartitionTime;
import io.kay.internal.timer.PartitionTimers;
import io.kay.internal.timer.Tick;
import io.kay.internal.turn.Answers;
import io.kay.internal.turn.BirthWaitlist;
import io.kay.internal.turn.CallProbe;
import io.kay.internal.turn.Ending;
import io.kay.internal.turn.HandlerRun;
import io.kay.internal.turn.MessageBatch;
import io.kay.internal.turn.NamedRecipients;
import io.kay.internal.turn.Parking;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.Suspended;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.WaitingRetries;
import io.kay.internal.turn.Way;
import io.kay.internal.turn.failure.ExitDetector;
import io.kay.internal.turn.failure.FailedCalls;
import io.kay.internal.turn.request.Requests;
import io.kay.message.Block;
import io.kay.message.Moment;
import io.kay.message.Step;

/** Walks blocks of messages and has each message handled by its recipient. Used by the owner of one partition. */
final class MessageLoop {

    /** A turn begins few transactions, so that these end while their objects are in the caches, and hold their locks briefly. */
    private static final int ROOTS_OF_TURN = 16;

    private final TurnState turn;
    private final RegisteredType<?> type;
    private final InstanceStore store;
    private final Counters counters;
    private final CallProbe probe;
    private final Passes passes;
    private final Firings firings;
    private final PartitionTime time;
    private final HandlerRun run;
    private final BirthWaitlist waitlist;
    private final PendingReplies replies;
    private final Answers answers;
    private final Requests requests;
    private final Routing routing;
    private final MessageTypes messages;
    private final Undelivered undelivered;
    private final Parking parking;
    private final PartitionTimers timers;
    private final Panics panics;
    private final MessageBatch batch;
    private final Births births;
    private final FailedCalls failures;
    private final NamedRecipients named;
    private final KeyForwarder forwarder;
    private final FirstUse firstUse;

    /** Null unless the instances watch single pages. */
    private @Nullable BroadcastFilter filter;
    /** The number of messages the turn may still handle. */
    private int left;
    /** Offset of the message being handled. */
    private int current;
    /** Whether an inbox is being read, and which. A reference would cost the barriers of the garbage collector. */
    private boolean reading;
    private boolean readingEssential;
    private boolean yieldedToEssential;
    /** For the inbox's counts: {@link #left} and the read offset when reading of the block began. */
    private int leftBefore;
    private int start;

    MessageLoop(TurnState turn, Passes passes, Firings firings, BirthWaitlist waitlist, PendingReplies replies,
            FirstUse firstUse, PartitionServices services) {
        this.turn = turn;
        this.type = turn.type();
        this.store = turn.store();
        this.counters = turn.counters();
        this.probe = turn.probe();
        this.passes = passes;
        this.firings = firings;
        this.time = turn.time();
        this.run = turn.run();
        this.waitlist = waitlist;
        this.replies = replies;
        this.routing = services.routing();
        this.answers = new Answers(turn, routing, services.replies());
        this.requests = passes.requests();
        this.messages = routing.registry().messages();
        this.undelivered = new Undelivered(turn, requests.handles(), services);
        this.parking = services.parking();
        this.timers = services.timers().of(turn.mailbox());
        this.panics = services.panics();
        this.named = new NamedRecipients(store);
        this.batch = new MessageBatch(type, store, named);
        this.forwarder = new KeyForwarder(turn, routing.registry(), services.sender().durability());
        this.births = new Births(turn, waitlist, answers, forwarder, passes, firstUse, undelivered, services);
        this.failures = passes.failures();
        this.firstUse = firstUse;
    }

    /** Passes some broadcasts on to the few instances that they concern. */
    interface BroadcastFilter {

        /** Whether it has dealt with the broadcast at an offset. */
        boolean takes(Block block, int offset);
    }

    void filterBroadcasts(BroadcastFilter ofPages) {
        filter = ofPages;
    }

    private boolean paused(InboxReader from) {
        return from.essential ? passes.hasGivenWay() : turn.isPaused() || passes.isSuspended() || passes.blocksInbox();
    }

    /** Handles messages of an inbox, fewer if a task waits for the turn to end, or the turn is spent. */
    void handle(InboxReader from, int atMost) {
        reading = true;
        readingEssential = from.essential;
        left = atMost;
        readBlocks(from, atMost);
        turn.steps().enter(null);
        probe.endReading();
        reading = false;
    }

    private void readBlocks(InboxReader from, int atMost) {
        do {
            turn.runner().standIfWanted();
            Block block = from.current();
            if (block == null) {
                return;
            }
            if (turn.transactions().isHeldByViews() || (!from.essential && awaitsEssential(block))) {
                return;
            }
            Step step = block.step();
            if (step != null && awaitsBroadcast(step, from)) {
                return;
            }
            turn.steps().enter(step);
            Moment moment = block.moment();
            if (moment != null) {
                turn.cause().enter(moment, turn.runner());
            }
            start = block.readOffset();
            leftBefore = left;
            boolean waits = false;
            try {
                while (!waits && block.readOffset() < block.end() && from.isCurrent(block) && !isWanted()
                        && continues(from, atMost)) {
                    time.expire();
                    probe.reads(block);
                    int most = isPlain() ? left : 1;
                    if (turn.isEnlisted() && (most = unlocked(from, block, most)) == 0) {
                        turn.locks().queue(block, block.readOffset());
                        passOver(block, block.readOffset());
                        continue;
                    }
                    if (batch.decode(block, block.readOffset(), most) > 0) {
                        receive(from, block);
                        continue;
                    }
                    int offset = block.readOffset();
                    long head = Envelope.head(block, offset);
                    if (Envelope.kind(head) == Envelope.TICK) {
                        tick(block, offset);
                    } else if (awaitsResume(from, Envelope.kind(head)) || awaitsBirths(from, block)) {
                        waits = true;
                    } else {
                        handle(from, block, offset, head);
                    }
                }
            } catch (Throwable thrown) { // everything: JVM errors are panics too
                threw(thrown, from, block);
            }
            read(from, block);
            if (waits) {
                return;
            }
        } while (!from.isEmpty() && continues(from, atMost));
    }

    /** Whether essential messages have come during the turn, which may have been sent before a block. It waits once. */
    private boolean awaitsEssential(Block block) {
        yieldedToEssential = !yieldedToEssential && block.readOffset() == 0 && !turn.essential().isEmpty();
        return yieldedToEssential;
    }

    /** Whether a block of a step has overtaken the step's broadcast, and must wait for it. */
    private boolean awaitsBroadcast(Step step, InboxReader from) {
        if (from.essential) {
            turn.steps().precedeBirth(step);
            return false;
        }
        return passes.ofSteps().begin(step);
    }

    /** Ticks, answers and operations catch what user code throws, so there the engine has failed. */
    private void threw(Throwable caught, InboxReader from, Block block) {
        Throwable thrown = run.causeOf(caught);
        int offset = current;
        switch (Envelope.kind(block, offset)) {
            case Envelope.TICK -> {
                failures.engine(thrown, "tick");
                firings.abandon(Tick.read(block, offset));
                reached(block, offset, offset + Tick.BYTES, 1);
            }
            case Envelope.ANSWER -> failures.engine(thrown,
                    "reply to " + messages.of(Envelope.tag(block, offset)).codec().type().getSimpleName());
            case Envelope.OPERATION -> failures.engine(thrown, "reply");
            default -> failed(thrown, from, block, offset);
        }
    }

    private void suspend(Block block) {
        int spent = Math.max(0, left - ROOTS_OF_TURN); // counts against the turn, but not as messages of the inbox
        left -= spent;
        leftBefore -= spent;
        turn.locks().suspend(named.id(block, current), block, current);
        if (BirthPair.isAt(block, current)) {
            passOver(block, block.readOffset());
        }
    }

    /** How many messages from the next one on may form a batch; 0 if the next must wait for a lock. */
    private int unlocked(InboxReader from, Block block, int atMost) {
        int most = turn.locks().isCalling() ? 1 : Math.min(atMost, MessageBatch.MAX);
        int at = block.readOffset();
        for (int count = 0; count < most && at < block.end() && turn.locks().hasLocks(); count++) {
            if (turn.locks().mustWait(block, at, from.essential)) {
                return count;
            }
            if (Envelope.kind(block, at) != Envelope.MESSAGE) {
                return count + 1;
            }
            at += Envelope.length(block, at);
        }
        return most;
    }

    /** Goes past a message that waits elsewhere, and past its follower. */
    private void passOver(Block block, int offset) {
        reached(block, offset, offset + BirthPair.span(block, offset), BirthPair.isAt(block, offset) ? 2 : 1);
    }

    /** Whether the next entry goes to all instances, of which transactions are still creating some. */
    private boolean awaitsBirths(InboxReader from, Block block) {
        if (!turn.isEnlisted() || from.essential) {
            return false;
        }
        byte kind = Envelope.kind(block, block.readOffset());
        boolean toAll = kind == Envelope.MESSAGE || kind == Envelope.TIMED
                || (kind == Envelope.OPERATION
                        && routing.operations().isCollect(Envelope.recipient(block, block.readOffset())));
        if (toAll) {
            turn.transactions().receive();
        }
        return toAll && (!from.isCurrent(block) || turn.locks().delaysBroadcast());
    }

    /** Handles a message that has its turn at a lock, as the first of the inbox. No cut falls in between, which would find it twice. */
    void handleGranted(Block block) {
        InboxReader from = turn.user();
        from.inbox.handled(-block.messages(), -block.end());
        block.step(turn.steps().current());
        from.readFirst(List.of(block));
        var _ = from.current();
        reading = true;
        readingEssential = false;
        start = 0;
        leftBefore = left = block.messages();
        while (block.readOffset() < block.end() && from.isCurrent(block)) {
            try {
                time.expire();
                probe.reads(block);
                handleNext(from, block);
            } catch (Throwable thrown) { // as in readBlocks
                threw(thrown, from, block);
            }
        }
        read(from, block);
        probe.endReading();
        reading = false;
    }

    /** Tells the inbox what was handled of a block, and returns the block if it has been read to its end. */
    private void read(InboxReader from, Block block) {
        from.inbox.handled(leftBefore - left, block.readOffset() - start);
        if (block.readOffset() >= block.end() && from.isCurrent(block)) {
            from.next();
            block.step(null); // now, as a snapshot may keep the block for long
            turn.runner().outbox().shelf().release(block);
        }
    }

    /**
     * Ends the handling of a block as if the running handler had done nothing: its thread never returns. Called only by
     * the thread that takes over from the owner.
     *
     * @param panic what the handler is taken to have thrown instead, if anything
     */
    void cutShort(ExitDetector.Call call, @Nullable Throwable panic) {
        InboxReader from = turn.reader(readingEssential);
        Block block = reading && from.isReading() ? from.current() : null;
        if (block == null) {
            return;
        }
        reading = false;
        int row = switch (call) {
            case RECEIVE -> endBatch(block);
            case SPAWN -> store.find(Envelope.recipient(block, current));
            case ASK -> named.row(block, current);
            case BROADCAST, PAGE, ALARM, OTHER -> InstanceStore.NONE; // ended already, or changes nothing
        };
        if (panic != null && row != InstanceStore.NONE) {
            failed(panic, from, block, current);
        } else if (call == ExitDetector.Call.SPAWN) {
            failures.abortBirth(Envelope.recipient(block, current));
        } else {
            turn.undo(row);
            firstUse.failed(Ending.FAILED);
        }
        read(from, block);
    }

    /** The block that is being read; null if a handler runs for something else. */
    @Nullable
    Block runningBlock() {
        InboxReader from = turn.reader(readingEssential);
        return reading && from.isReading() ? from.current() : null;
    }

    /** Where the message whose handler runs lies in that block; -1 unless it is for one instance. */
    int runningOffset(Block block) {
        if (!batch.isEmpty()) {
            return batch.offset(turn.dispatcher().reached());
        }
        byte kind = Envelope.kind(block, current);
        return kind == Envelope.QUESTION || Envelope.isSpawn(kind) ? current : -1;
    }

    /** Where the entry that is being handled lies in that block, whatever its kind. */
    int currentOffset() {
        return batch.isEmpty() ? current : batch.offset(turn.dispatcher().reached());
    }

    /** Records the messages of the batch as handled, up to the running one. Returns its row. */
    private int endBatch(Block block) {
        int failed = turn.dispatcher().reached();
        int first = failed;
        while (first > 0 && batch.start(first) > block.readOffset()) {
            first--;
        }
        reachedInBatch(block, first, failed);
        return batch.rows[failed];
    }

    /** Whether the turn handles more of this inbox. A waiting task ends it only after at least one message. */
    private boolean continues(InboxReader from, int atMost) {
        return left > 0 && !paused(from) && (left == atMost || !(turn.hasTasks() || isSpent(from)));
    }

    /** Essential messages go on in a spent turn, as user messages would otherwise overtake them. */
    private boolean isSpent(InboxReader from) {
        return turn.isSpent() && !from.essential;
    }

    /** Whether the worker is wanted at a safepoint. Messages decoded ahead are decoded again after it. */
    private boolean isWanted() {
        return turn.runner().safepoint().isWanted();
    }

    /** Records more messages as handled. The last of them begins at the offset, and may be the one that throws. */
    private void reached(Block block, int offset, int end, int messages) {
        current = offset;
        left -= messages;
        block.readOffset(end);
    }

    /** The same for messages of the batch, and for the births that came with them in vain. */
    private void reachedInBatch(Block block, int first, int last) {
        int declined = batch.declineBirths(block, first, last);
        counters.birthsInVain(declined);
        reached(block, batch.offset(last), batch.end(last), last - first + 1 + declined);
    }

    /** Does a part of a tick. One that does not end it counts against the turn, but not as a message of the inbox. */
    private void tick(Block block, int offset) {
        turn.watermark().raise();
        current = offset;
        if (firings.fire(Tick.read(block, offset))) {
            reached(block, offset, offset + Tick.BYTES, 1);
        } else {
            int spent = Math.min(left, MessageBatch.MAX);
            left -= spent;
            leftBefore -= spent;
        }
    }

    /** Whether handling a message takes only a call of its handler. */
    private boolean isPlain() {
        return turn.paused().isEmpty() && turn.watches().isEmpty();
    }

    /** Handles an entry that belongs to no batch. */
    private void handle(InboxReader from, Block block, int offset, long head) {
        reached(block, offset, offset + Envelope.length(head), 1);
        byte kind = Envelope.kind(head);
        if (RemoteAnswers.mayComeAgain(kind, block, offset, routing.registry())) {
            turn.watermark().raise();
        }
        switch (kind) {
            case Envelope.MESSAGE, Envelope.TIMED -> broadcast(from, block, offset);
            case Envelope.SPAWN, Envelope.TRY_SPAWN, Envelope.FIND_OR_SPAWN -> spawn(from, block, offset);
            case Envelope.QUESTION -> ask(from, block, offset, messages.of(Envelope.tag(head)));
            case Envelope.FIND -> find(block, offset);
            case Envelope.ANSWER -> {
                turn.watermark().raise();
                replies.answered(block, offset);
            }
            case Envelope.OPERATION -> operate(block, offset);
            default -> throw new IllegalStateException("Unknown kind of message: " + kind);
        }
    }

    /** Handles the messages decoded ahead, at least the first. */
    private void receive(InboxReader from, Block block) {
        turn.watermark().raise();
        int message = 0;
        while (message < batch.count() && (message == 0 || !(isWanted() || isSpent(from)))) {
            if (batch.rows[message] == InstanceStore.NONE) {
                turn.dispatcher().reached(message);
                reachedInBatch(block, message, message);
                notFound(from, block, batch.offset(message));
                message++;
            } else if (isDeferred(from, batch.recipient(message))) {
                reachedInBatch(block, message, message);
                turn.deferred().add(batch.recipient(message), block, batch.offset(message));
                message++;
            } else if (batch.isGuarded() && isOvertaken(block)) {
                message++;
            } else {
                message = receive(block, message);
            }
        }
    }

    /** Whether the guarded retry that is alone in the batch is parked again. */
    private boolean isOvertaken(Block block) {
        boolean parked = true; // if that throws, a panic keeps it
        try {
            turn.dispatcher().reached(0);
            // A rollback must not undo the previous call.
            turn.dispatcher().at(store.chunk(batch.rows[0]), store.offset(batch.rows[0]));
            parked = parking.parkIfOvertaken(turn, block, batch.offset(0));
            turn.dispatcher().leave();
            return parked;
        } finally {
            if (parked) {
                reachedInBatch(block, 0, 0);
            }
        }
    }

    private boolean isDeferred(InboxReader from, long recipient) {
        return !from.essential && turn.paused().reason(recipient) != null;
    }

    /** Handles one message that has a request id, or whose handler takes an answer handle. Returns whether it dies. */
    private boolean receive(int row, Block block, int message) {
        MessageType sent = messages.of(Envelope.tag(block, batch.offset(message)));
        turn.dispatcher().at(store.chunk(row), store.offset(row));
        return requests.handleSent(row, sent, sent.untyped().read(block, batch.payloads[message])) == Fate.DIE;
    }

    /** Handles messages with one handler until an instance dies or the worker is wanted at a safepoint. */
    private int receive(Block block, int first) {
        Dispatcher dispatcher = turn.dispatcher();
        dispatcher.reached(first);
        boolean request = requests.takes(batch.handler(first));
        WaitingRetries waiting = turn.retries();
        int same = request ? first + 1 : batch.sameHandler(first);
        int to = run.beginBatch(batch, block, first, waiting == null ? same : endBeside(waiting, first, same));
        int last = first;
        boolean died;
        try {
            if (request) {
                died = receive(batch.rows[first], block, first);
            } else {
                int end = dispatcher.receive(batch.handler(first), block, batch.payloads, batch.rows, store, first, to,
                        turn.world());
                died = end >= 0 && end < to;
                last = end < 0 ? ~end : Math.min(end, to - 1);
                run.returned(batch.rows[last], died);
            }
        } catch (Throwable thrown) { // rethrown, after recording which message failed
            int failed = dispatcher.reached();
            run.keepEarlier(failed - first);
            reachedInBatch(block, first, failed);
            throw thrown;
        }
        run.keepEarlier(last - first);
        reachedInBatch(block, first, last);
        if (waiting != null) {
            overtake(waiting, block, last, !(request && requests.wasRepeated()));
        }
        run.keep(batch.rows[last], died);
        if (died) {
            batch.died(last, store.count());
        }
        return last + 1;
    }

    /** Ends a run of messages so that one to an instance with waiting retries is alone. */
    private int endBeside(WaitingRetries waiting, int first, int end) {
        int message = first;
        while (message < end && !waiting.concerns(batch.rows[message])) {
            message++;
        }
        return Math.max(message, first + 1);
    }

    private void overtake(WaitingRetries waiting, Block block, int message, boolean hasRun) {
        int offset = batch.offset(message);
        if (Envelope.attempts(block, offset) > 0) {
            waiting.retried(batch.rows[message], parking.fingerprint(block, offset),
                    hasRun && turn.mayHaveWritten(batch.rows[message], batch.handler(message)));
        } else if (hasRun) {
            turn.overtakeRetries(batch.rows[message], batch.handler(message));
        }
    }

    private void broadcast(InboxReader from, Block block, int offset) {
        turn.watermark().raise();
        if (filter != null && filter.takes(block, offset)) {
            return;
        }
        MessageType sent = messages.of(Envelope.tag(block, offset));
        // Under the policy undo the pass decodes it, so that a failure there is one of each instance.
        EncodedMessage message =
                turn.undoes() ? EncodedMessage.at(sent, block, offset) : EncodedMessage.readAt(sent, block, offset);
        new BroadcastPass(passes, type.handler(sent.tag()), message, from, null).run();
    }

    private void notFound(InboxReader from, Block block, int offset) {
        if (messages.of(Envelope.tag(block, offset)).codec().type() == LateAnswer.class) {
            requests.awaited().settle(block, offset);
        } else if (parking.isOwn(block, offset)) {
            counters.handled++;
        } else if (isDeferred(from, Envelope.recipient(block, offset))) { // its birth failed before it got a row
            turn.deferred().add(Envelope.recipient(block, offset), block, offset);
        } else if (isUndeliverable(from, block, offset)) {
            undelivered.message(block, offset);
            if (Envelope.kind(block, offset) == Envelope.TIMED) {
                timers.cancel(Envelope.number(block, offset));
            }
        }
    }

    /** Tries what is left for a message whose recipient is not alive here. Returns whether nothing has taken it. */
    private boolean isUndeliverable(InboxReader from, Block block, int offset) {
        return !requests.handleForDead(block, offset) && !awaitBirth(from, block, offset)
                && !forwarder.passIfByKey(block, offset);
    }

    private void spawn(InboxReader from, Block block, int offset) {
        if (Envelope.isGuarded(block, offset) && isBirthOvertaken(block, offset)) {
            return;
        }
        births.spawn(block, offset);
        if (store.keys() == null) {
            return; // only a birth by key has a follower
        }
        if (BirthPair.isAt(block, offset) && from.isCurrent(block)) { // else earlier messages waited for this birth
            handleNext(from, block);
        }
        firstUse.confirm();
    }

    /** Whether the guarded retry of a birth is parked again, with its follower. */
    private boolean isBirthOvertaken(Block block, int offset) {
        long id = Envelope.recipient(block, offset);
        if (!BirthPair.isAt(block, offset) || !store.unborn(id) || !parking.parkIfOvertaken(turn, block, offset)) {
            return false;
        }
        failures.abortBirth(id);
        counters.birthsInVain(1);
        reached(block, block.readOffset(), offset + BirthPair.span(block, offset), 1);
        return true;
    }

    /** Handles one message, even if the turn should end or a cut waits. */
    private void handleNext(InboxReader from, Block block) {
        int offset = block.readOffset();
        if (batch.decode(block, offset, 1) > 0) {
            receive(from, block);
        } else {
            handle(from, block, offset, Envelope.head(block, offset));
        }
    }

    private void ask(InboxReader from, Block block, int offset, MessageType asked) {
        int row = named.row(block, offset);
        if (row == InstanceStore.NONE) {
            if (isUndeliverable(from, block, offset)) {
                undelivered.question(block, offset);
                noInstance(asked, block, offset);
            }
            return;
        }
        long recipient = store.id(row);
        PanickedException standing = from.essential ? null : turn.paused().reason(recipient);
        if (standing != null) {
            askPaused(recipient, standing.panic(), block, offset);
            return;
        }
        int handler = type.handler(asked.tag());
        if (batch.writes(handler)) {
            store.touch(row);
        }
        run.begin(Way.QUESTION, row, block, offset);
        Object question = asked.untyped().read(block, offset + Envelope.size(Envelope.QUESTION));
        if (requests.takes(handler)) {
            Fate fate = requests.handleAsked(row, asked, question,
                    requests.answers().of(asked, Envelope.asker(block, offset), Envelope.number(block, offset)));
            if (!requests.wasRepeated()) {
                turn.overtakeRetries(row, handler);
            }
            run.keep(row, fate == Fate.DIE);
            return;
        }
        Object answer = Answers.present(turn.dispatcher().answer(handler, question, turn.world()), type, asked);
        boolean unused = firstUse.hasOnlyRead(row, block, offset, answer);
        run.returned(row, false);
        answers.answer(asked, Envelope.asker(block, offset), Envelope.number(block, offset), answer, row);
        turn.overtakeRetries(row, handler);
        if (unused) {
            firstUse.takeBack();
        }
        run.keep(row, unused);
    }

    /** A question meets a paused instance. It waits for the resume, unless its type has the policy undo. */
    private void askPaused(long recipient, Panic panic, Block block, int offset) {
        boolean resumed = turn.paused().isBeingResumed(recipient, panics);
        boolean queued = resumed || !turn.undoes();
        if (!resumed) {
            answers.panicked(messages.of(Envelope.tag(block, offset)), Envelope.asker(block, offset),
                    Envelope.number(block, offset), false,
                    queued ? new QueuedBehindPanicException(panic) : new PanickedException(panic));
        }
        if (queued) {
            turn.deferred().add(recipient, block, offset);
        } else {
            counters.handled++;
        }
    }

    /** Tells another domain who has a key. */
    private void find(Block block, int offset) {
        int row = named.rowByKey(block, offset);
        if (row != InstanceStore.NONE || !forwarder.passIfByKey(block, offset)) {
            answers.instance(messages.of(Envelope.tag(block, offset)), Envelope.asker(block, offset),
                    Envelope.number(block, offset), row == InstanceStore.NONE ? Id.none().bits() : store.id(row));
        }
    }

    private void noInstance(MessageType asked, Block block, int offset) {
        String question = asked.codec().type().getSimpleName();
        answers.noInstance(asked, Envelope.asker(block, offset), Envelope.number(block, offset),
                !named.isByKey(block, offset)
                        ? type.name() + " " + new Id<>(Envelope.recipient(block, offset))
                                + " is dead and cannot answer " + question
                        : "No " + type.name() + " has the key, so nobody answers " + question);
    }

    private void operate(Block block, int offset) {
        Operation operation = routing.operations().take(Envelope.recipient(block, offset));
        if (operation != null && operation.isQuery() && !readingEssential && turn.isEnlisted()
                && turn.locks().delaysQueries()) {
            turn.locks().delay(operation);
        } else if (operation != null) {
            if (!operation.onlyReads()) {
                turn.watermark().raise();
            }
            operation.run();
        }
    }

    /**
     * Whether a find or a question to many must wait because instances are being resumed. Their deferred messages
     * come first: the resume is a task, and puts them before the question.
     */
    private boolean awaitsResume(InboxReader from, byte kind) {
        return !from.essential && (kind == Envelope.OPERATION || kind == Envelope.FIND)
                && turn.paused().isAnyBeingResumed(panics);
    }

    /** Puts a message on the waitlist if its recipient may still be born. */
    private boolean awaitBirth(InboxReader from, Block block, int offset) {
        long recipient = Envelope.recipient(block, offset);
        if (store.unborn(recipient) && turn.transactions().isPromised(recipient)) {
            turn.enlist();
            turn.locks().queue(block, offset);
            return true;
        }
        if (Envelope.hopeless(block, offset) || !(store.unborn(recipient) || mayPrecedeBirth(from, block, offset))) {
            return false;
        }
        waitlist.add(from, named.isByKey(block, offset) ? KeyedRecipient.unmarked(recipient) : recipient, block,
                offset);
        return true;
    }

    /**
     * Whether an essential message by key has overtaken the birth that it was sent with, or follows one that has. A
     * question is answered during a panic, so it does not wait for a birth that is paused.
     */
    private boolean mayPrecedeBirth(InboxReader from, Block block, int offset) {
        long recipient = Envelope.recipient(block, offset);
        return from.essential && named.isByKey(block, offset) && forwarder.isLast(block, offset)
                && (KeyedRecipient.unmarked(recipient) != recipient || waitlist.contains(recipient))
                && !(turn.isPaused() && Envelope.kind(block, offset) == Envelope.QUESTION);
    }

    /** Ends the message, question or birth at an offset, whose handling threw. */
    private void failed(Throwable thrown, InboxReader from, Block block, int offset) {
        long instance = named.id(block, offset);
        run.threw(thrown, instance, () -> EncodedMessage.at(messages.of(Envelope.tag(block, offset)), block, offset));
        if (thrown instanceof Suspended) {
            suspend(block);
            return;
        }
        if (failures.message(thrown, instance, block, offset, firstUse.withBirth(offset), from.essential)) {
            counters.birthsInVain(1); // the failure has counted, and stands for the follower too
            reached(block, block.readOffset(), offset + BirthPair.span(block, offset), 1);
        }
        firstUse.failed(failures.lastEnding());
    }

}
