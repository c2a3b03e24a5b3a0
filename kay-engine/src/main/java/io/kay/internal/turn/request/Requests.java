package io.kay.internal.turn.request;

import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyTakenException;
import io.kay.LimitExceededException;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.guard.UserCode;
import io.kay.internal.memory.ChunkSink;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.StoreImage;
import io.kay.internal.memory.Tombstones;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.reply.KeptOutcome;
import io.kay.internal.route.FormerCalls;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.RequestTable;
import io.kay.internal.row.RequestTable.Known;
import io.kay.internal.row.RequestTable.Request;
import io.kay.internal.row.RequestTable.Waiter;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.turn.Answers;
import io.kay.internal.turn.Ending;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.Suspended;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;

/**
 * Calls the handlers of one partition that take an answer handle, or whose message has a request id, unless the instance
 * remembers the request, or a dead one with its key. The record is written after the handler has returned, so a panic keeps nothing. What a handler
 * throws is passed on, as from the dispatcher. Owner only.
 */
public final class Requests {

    private static final byte[] NO_OUTCOME = {};

    private final TurnState turn;
    private final InstanceStore store;
    private final ActorTypeDefinition<?> definition;
    private final HandleAnswers answers;
    private final CarriedHandles handles;
    private final RequestTables tables;
    private final MessageTypes messages;
    private final FormerCalls former;
    private final RequestLimits limits;
    private boolean fullEntries;
    /** Null if the type has no request ids. */
    private final @Nullable DeadRequests dead;
    private final AwaitedRequests awaited;
    /** By handler. */
    private final boolean[] taken;
    private boolean repeated;

    /** The record of a request, and the row that has it. */
    private record Found(RequestTables tables, int row, Known known) {}

    public Requests(TurnState turn, PartitionServices services) {
        this.turn = turn;
        this.store = turn.store();
        this.definition = turn.type().definition();
        this.answers = new HandleAnswers(turn, services);
        this.handles = new CarriedHandles(turn, answers, services);
        handles.serve(services.deadLetters());
        this.tables = new RequestTables(turn);

        this.messages = services.routing().registry().messages();
        this.former = services.routing().registry().formerCalls();
        this.limits = new RequestLimits(turn, services.routing().logLimit());
        this.dead = tables.exist() ? new DeadRequests(turn, tables, services) : null;
        this.awaited = new AwaitedRequests(turn, tables, dead, answers);
        this.taken = new boolean[definition.handled().size()];
        for (int handler = 0; handler < taken.length; handler++) {
            MessageCodec<?> codec = definition.handled().get(handler);
            taken[handler] = definition.answersLater(handler) || codec.requestIdName() != null;
            if (taken[handler]) {
                answers.requireDistinct(codec);
            }
        }
        if (dead != null) {
            store.beforeRemoval(dead::dies);
        }
    }

    /** Whether a handler must be called through this class. */
    public boolean takes(int handler) {
        return handler != RegisteredType.NO_HANDLER && taken[handler];
    }

    public HandleAnswers answers() {
        return answers;
    }

    /** Fails the handles inside messages that end unhandled. */
    public CarriedHandles handles() {
        return handles;
    }

    public AwaitedRequests awaited() {
        return awaited;
    }

    /** What dead instances have left; null if the type has no request ids. */
    public @Nullable Tombstones tombstones() {
        return dead == null ? null : dead.tombstones();
    }

    /** The memory of the tombstones, in bytes. */
    public long bytes() {
        return dead == null ? 0 : dead.tombstones().store().bytes();
    }

    /** As {@link InstanceStore#tidy}, for the tombstones. */
    public boolean tidy() {
        return dead != null && dead.tombstones().store().tidy();
    }

    /** As {@link InstanceStore#image}, for the tombstones; null if the type has no request ids. */
    @Nullable
    public StoreImage image(String name, ChunkSink snapshot) {
        return dead == null ? null : dead.tombstones().store().image("dead-" + name, snapshot);
    }

    /** As {@link InstanceStore#saveNext}, for the tombstones. */
    public boolean saveNext() {
        return dead != null && dead.tombstones().store().saveNext();
    }

    /** When {@link #forget} has work, in microseconds since 1970. */
    public long nextDue() {
        return dead == null ? RowAlarm.NEVER : dead.nextDue();
    }

    /**
     * Drops some of the requests of dead instances that have expired. Returns whether that is enough for one tick. In a
     * replay only all are, as the size of a table may refuse a request, and a replay has other messages waiting.
     */
    public boolean forget() {
        return dead == null || dead.forget(fullEntries);
    }

    /** Handles a message or question that was sent. Its sender may have been told that it will be handled. */
    public Fate handleSent(int row, MessageType type, Object message) {
        return handle(row, type, message, AnswerHandles.unasked(), false);
    }

    /**
     * Handles a question that was asked.
     *
     * @param asker gets the answer, now or later; {@link AnswerHandles#unasked} in a replay
     */
    public Fate handleAsked(int row, MessageType type, Object question, Answer<?> asker) {
        return handle(row, type, question, asker, true);
    }

    /** Whether the last message that was sent or asked has only repeated a request, so that no handler has run. */
    public boolean wasRepeated() {
        return repeated;
    }

    private Fate handle(int row, MessageType type, Object message, Answer<?> asker, boolean asked) {
        tables.beginChange(row);
        Request request = RequestHash.of(type.untyped(), message);
        Found found = request == null ? null : find(row, type, message, request, asked);
        repeated = found != null;
        if (found != null) {
            repeat(found, asker);
            return Fate.LIVE;
        }
        if (type.codec().kind() != MessageCodec.Kind.QUESTION) {
            return receive(row, type, message, request);
        }
        // A sent request that is refused is parked, and its retry must run the handler.
        boolean keepsRefusal = asked || !turn.undoes() || !turn.type().withdraws();
        if (definition.answersLater(handler(type))) {
            return askForLater(row, type, message, request, asker, keepsRefusal);
        }
        answers.answer(asker, ask(row, type, message, request, keepsRefusal));
        return Fate.LIVE;
    }

    /** The answer of one of many instances that are asked together. */
    public Object collect(int row, MessageType type, Object question) {
        if (!takes(handler(type))) {
            return ask(row, type, question, null, true);
        }
        tables.beginChange(row);
        if (definition.answersLater(handler(type))) {
            throw new RefusedException(uncollectable(turn.type().name(), type));
        }
        Request request = RequestHash.of(type.untyped(), question);
        Found found = request == null ? null : find(row, type, question, request, true);
        return found == null ? ask(row, type, question, request, true) : knownAnswer(found, type);
    }

    /** The answer of a callee. Its request is remembered as a part of its change, and so not if it refuses. */
    public Object call(int row, MessageType type, Object question, Supplier<Object> handler) {
        Request request = RequestHash.of(type.untyped(), question);
        Found found = request == null ? null : find(row, type, question, request, true);
        if (found != null) {
            return knownAnswer(found, type);
        }
        Object answer = handler.get();
        if (request != null) {
            remember(row, type, request, KeptOutcome.answered(type, answer).bytes());
        }
        return answer;
    }

    private Object knownAnswer(Found found, MessageType type) {
        KeptOutcome outcome = outcome(found.known);
        if (outcome != null && outcome.isAnswerTo(type)) {
            return outcome.answer(type);
        }
        throw outcome != null && outcome.refused() ? answers.refusal(type, outcome)
                : new RefusedException(Answers.unreadable(type));
    }

    /** Why many instances of a type cannot be asked a question together. */
    public static String uncollectable(String actorType, MessageType question) {
        return actorType + " answers " + question.codec().type().getSimpleName()
                + " later, by an Answer, so its answers"
                + " cannot be collected; ask each instance, or let the handler return the answer";
    }

    /** Whether a live instance, or a dead one with its key, remembers a request id. It changes nothing. */
    public boolean remembers(Id<?> instance, String requestId) {
        int row = store.find(instance.bits());
        if (dead == null || row == InstanceStore.NONE) {
            return false;
        }
        UUID id = RequestHash.digest(requestId);
        Request request = new Request(id.getMostSignificantBits(), id.getLeastSignificantBits(), 0, 0, 0);
        int predecessors = dead.predecessors(row);
        return tables.has(row, request)
                || (predecessors != InstanceStore.NONE && dead.tables().has(predecessors, request));
    }

    /** The record of a request; null if it is new, and there is room for it. */
    private @Nullable Found find(int row, MessageType type, Object message, Request request, boolean asked) {
        if (tables.of(row).isCrowded()) {
            var _ = tables.compact(row);
        }
        Found found = find(tables, row, request);
        int predecessors = found != null || dead == null ? InstanceStore.NONE : dead.predecessors(row);
        if (dead != null && predecessors != InstanceStore.NONE) {
            found = find(dead.tables(), predecessors, request);
        }
        if (found == null) {
            requireRoom(row, predecessors, type, asked);
        } else if (!isSame(found.known.request(), request, type, message)) {
            throw conflict(found.known.request(), type);
        } else {
            turn.run().answers();
        }
        return found;
    }

    private static @Nullable Found find(RequestTables in, int row, Request request) {
        Known known = in.of(row).find(request);
        return known == null ? null : new Found(in, row, known);
    }

    /** The tombstone counts too, as the instance's death adds its table to it. */
    private void requireRoom(int row, int predecessors, MessageType type, boolean asked) {
        int left = dead == null || predecessors == InstanceStore.NONE ? 0 : dead.tables().of(predecessors).bytes();
        if (!asked && tables.of(row).bytes() + left > RequestTable.MAX_BYTES_OF_SENT) { // better slow than a panic
            var _ = tables.compact(row);
            left = dead != null && left > 0 && dead.compact(predecessors) ? dead.tables().of(predecessors).bytes() : 0;
        }
        limits.requireRoom(row, type, tables.of(row).bytes() + left, asked);
    }

    /** The text does not suggest another id, as the sender may be repeating a request that has taken effect. */
    private RequestConflictException conflict(Request first, MessageType type) {
        boolean known = definition.handled().stream().anyMatch(codec -> codec.hasNameHash(first.question()));
        return new RequestConflictException(RequestLimits.idPath(type) + " was used before " + (known
                ? "for a request with other content, which keeps its outcome. To retry that one, send it unchanged"
                : "by a class that " + turn.type().name() + " no longer handles, and that request keeps its outcome."
                        + " If the class was renamed, annotate it with @Formerly"));
    }

    /** Short entries keep half of the hash. */
    private boolean isSame(Request first, Request again, MessageType type, Object message) {
        if (!type.codec().hasNameHash(first.question())) {
            return false;
        } else if (first.schema() != again.schema()) {
            return !FormerContent.differs(former, first.schema(), first.content(), type, message);
        }
        return (int) first.content() == (int) again.content()
                || RequestHash.isOfSpelling(first.content(), type.codec(), message);
    }

    private void repeat(Found found, Answer<?> asker) {
        if (AnswerHandles.leadsNowhere(asker)) {
            return;
        }
        RequestTable table = found.tables.of(found.row);
        if (found.known.outcome() != null) {
            answers.tell(asker, outcome(found.known));
        } else if (table.bytes() <= RequestTable.MAX_BYTES_OF_SENT) { // else it times out: a refusal would be untrue
            found.tables.beginChange(found.row);
            table.add(new Waiter(found.known.ticket(), asker, found.known.expiry()));
        }
    }

    // Recipients that are dead

    /** A message whose id a tombstone has, and what the tombstone knows of it. */
    private record Repetition(Found found, boolean isSame) {}

    /** Whether the recipient of the message at an offset, which is not alive, has had a request with its id. */
    public boolean isKnownToDead(Block block, int offset) {
        return repetition(block, offset) != null;
    }

    /**
     * Handles the message or question at an offset in the place of its recipient, which is not alive, if that has had its
     * id. Returns whether it did. A message with other content is left to become a dead letter.
     */
    public boolean handleForDead(Block block, int offset) {
        Repetition repetition = repetition(block, offset);
        boolean asked = Envelope.kind(block, offset) == Envelope.QUESTION;
        if (repetition == null || !(asked || repetition.isSame)) {
            return false;
        }
        turn.counters().handled++;
        if (asked) {
            MessageType type = messages.of(Envelope.tag(block, offset));
            Answer<?> asker = answers.of(type, Envelope.asker(block, offset), Envelope.number(block, offset));
            if (repetition.isSame) {
                repeat(repetition.found, asker);
            } else {
                answers.fail(asker, conflict(repetition.found.known.request(), type));
            }
        }
        return true;
    }

    /** A timer's message never counts as a repetition: it must become a dead letter, which cancels its timer. */
    private @Nullable Repetition repetition(Block block, int offset) {
        if (dead == null) {
            return null;
        }
        byte kind = Envelope.kind(block, offset);
        MessageType type = messages.of(Envelope.tag(block, offset));
        int row = kind == Envelope.TIMED || type.codec().requestIdName() == null ? InstanceStore.NONE
                : dead.recipient(block, offset);
        if (row == InstanceStore.NONE) {
            return null;
        }
        RequestTables left = dead.tables();
        return UserCode.call(() -> { // a record that its constructor rejects is no repetition of one that was handled
            Object message = type.untyped().read(block, offset + Envelope.size(kind));
            Request request = RequestHash.of(type.untyped(), message);
            Found found = request == null ? null : find(left, row, request);
            return request == null || found == null ? null
                    : new Repetition(found, isSame(found.known.request(), request, type, message));
        }).value();
    }

    // Calls of handlers

    /** Returns the remembered outcome, or null if the request has none yet or was no question at its time. */
    private static @Nullable KeptOutcome outcome(Known known) {
        byte[] bytes = known.outcome();
        return bytes == null || bytes.length == 0 ? null : KeptOutcome.read(bytes);
    }

    private Fate receive(int row, MessageType type, Object message, @Nullable Request request) {
        int survivors =
                turn.dispatcher()
                        .broadcast(handler(type), message, store.chunk(row), store.offset(row), 1, turn.world());
        turn.run().returned(row, survivors == 0);
        if (request != null) {
            remember(row, type, request, NO_OUTCOME);
        }
        return survivors == 0 ? Fate.DIE : Fate.LIVE;
    }

    private Object ask(int row, MessageType type, Object question, @Nullable Request request, boolean keepsRefusal) {
        try {
            Object answer = Answers.present(turn.dispatcher().answer(handler(type), question, turn.world()),
                    turn.type(), type);
            turn.run().returned(row, false);
            if (request != null) {
                remember(row, type, request, KeptOutcome.answered(type, answer).bytes());
            }
            return answer;
        } catch (RefusedException | LimitExceededException | NoSuchInstanceException | KeyTakenException e) {
            throw rememberRefusal(row, type, keepsRefusal ? request : null, e);
        }
    }

    private Fate askForLater(int row, MessageType type, Object question, @Nullable Request request, Answer<?> asker,
            boolean keepsRefusal) {
        Answer<?> handle =
                request == null ? asker : awaited.handle(row, request, RequestHash.asWritten(type.codec(), question));
        try {
            Fate fate = turn.dispatcher().answerLater(handler(type), question, handle, turn.world());
            turn.run().returned(row, fate == Fate.DIE);
            answers.owed().handled(handle, fate);
            if (request != null) {
                long expiry = expiry(row, type);
                RequestTable table = tables.of(row);
                table.add(new Waiter(AnswerHandles.ticket(handle), asker, expiry));
                table.add(request, expiry, AnswerHandles.ticket(handle), NO_OUTCOME);
            }
            return fate;
        } catch (RefusedException | LimitExceededException | NoSuchInstanceException | KeyTakenException e) {
            throw rememberRefusal(row, type, keepsRefusal ? request : null, e);
        }
    }

    /** Undoes the handler first, and then puts the record out of reach of the caller's undo. */
    private RuntimeException rememberRefusal(int row, MessageType type, @Nullable Request request, Throwable caught) {
        if (!(turn.run().causeOf(caught) instanceof RuntimeException thrown)) {
            throw Suspended.SIGNAL; // a transaction may have to wait for votes before its refusal counts
        }
        if (request != null && Ending.Thrown.of(thrown, type).refuses()) {
            turn.undo(row);
            tables.beginChange(row);
            remember(row, type, request, KeptOutcome.of(type, Ending.refusal(thrown)).bytes());
            tables.beginChange(row);
        }
        return thrown;
    }

    /** A journal recognizes calls by the sizes of the instance's values, so these must stay as in earlier releases. */
    public void keepFullEntries(boolean keep) {
        fullEntries = keep;
    }

    private void remember(int row, MessageType type, Request request, byte[] outcome) {
        long expiry = expiry(row, type);
        if (fullEntries || !tables.of(row).addShort(request, expiry, outcome)) {
            tables.of(row).add(request, expiry, RequestTable.NO_TICKET, outcome);
        }
    }

    private long expiry(int row, MessageType type) {
        long expiry = tables.now() + type.codec().keepMicros();
        tables.expect(row, expiry);
        return expiry;
    }

    private int handler(MessageType type) {
        return turn.type().handler(type.tag());
    }

    /** The upper halves of the hashes of those keys for which dead instances have left requests. */
    public LongStream keysOfDead() {
        Tombstones kept = tombstones();
        return kept == null ? LongStream.empty()
                : IntStream.range(0, kept.store().count())
                        .filter(row -> !kept.isLink(row))
                        .mapToLong(row -> AwaitedRequests.keyHashIn(kept.name(row)));
    }
}
