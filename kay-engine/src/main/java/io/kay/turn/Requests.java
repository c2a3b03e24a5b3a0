package io.kay.turn;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Fate;
import io.kay.LimitExceededException;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.message.AnswerHandles;
import io.kay.message.LateAnswer;
import io.kay.message.MessageCodec;
import io.kay.message.MessageType;
import io.kay.reply.KeptOutcome;
import io.kay.route.RegisteredType;
import io.kay.state.RequestTable;
import io.kay.state.RequestTable.Known;
import io.kay.state.RequestTable.Request;
import io.kay.state.RequestTable.Waiter;
import io.kay.store.InstanceStore;

/**
 * Calls the handlers of one partition that take an answer handle, or whose message has a request id, unless the instance
 * remembers the request. The record is written after the handler has returned, so a panic keeps nothing. What a handler
 * throws is passed on, as from the dispatcher. Owner only.
 */
public final class Requests {

    private static final byte[] NO_OUTCOME = {};

    private final TurnState turn;
    private final InstanceStore store;
    private final ActorTypeDefinition<?> definition;
    private final HandleAnswers answers;
    private final RequestTables tables;
    private final AwaitedRequests awaited;
    /** By handler. */
    private final boolean[] taken;

    Requests(TurnState turn, HandleAnswers answers) {
        this.turn = turn;
        this.store = turn.store();
        this.definition = turn.type().definition();
        this.answers = answers;
        this.tables = new RequestTables(turn);
        this.awaited = new AwaitedRequests(turn, tables, answers);
        this.taken = new boolean[definition.handled().size()];
        for (int handler = 0; handler < taken.length; handler++) {
            MessageCodec<?> codec = definition.handled().get(handler);
            taken[handler] = definition.answersLater(handler) || codec.requestIdName() != null;
            if (taken[handler]) {
                answers.requireDistinct(codec);
            }
        }
        if (definition.handled().contains(LateAnswer.CODEC)) {
            store.beforeRemoval(awaited::dies);
        }
    }

    /** Whether a handler must be called through this class. */
    public boolean takes(int handler) {
        return handler != RegisteredType.NO_HANDLER && taken[handler];
    }

    public HandleAnswers answers() {
        return answers;
    }

    AwaitedRequests awaited() {
        return awaited;
    }

    /**
     * Handles a message or question.
     *
     * @param asker gets the answer, now or later; {@link AnswerHandles#unasked} if nobody asked
     */
    Fate handle(int row, MessageType type, Object message, Answer<?> asker) {
        tables.beginChange(row);
        Request request = RequestHash.of(type.untyped(), message);
        Known known = request == null ? null : find(row, type, request);
        if (known != null) {
            repeat(row, known, asker);
            return Fate.LIVE;
        }
        if (type.codec().kind() != MessageCodec.Kind.QUESTION) {
            return receive(row, type, message, request);
        }
        if (definition.answersLater(handler(type))) {
            return askForLater(row, type, message, request, asker);
        }
        answers.answer(asker, ask(row, type, message, request));
        return Fate.LIVE;
    }

    /** The answer of one of many instances that are asked together. */
    public Object collect(int row, MessageType type, Object question) {
        tables.beginChange(row);
        if (definition.answersLater(handler(type))) {
            throw new RefusedException(uncollectable(turn.type().name(), type));
        }
        Request request = RequestHash.of(type.untyped(), question);
        Known known = request == null ? null : find(row, type, request);
        if (known == null) {
            return ask(row, type, question, request);
        }
        KeptOutcome outcome = outcome(known);
        if (outcome != null && outcome.isAnswerTo(type)) {
            return outcome.answer(type);
        }
        throw outcome != null && outcome.refused() ? outcome.refusal() : new RefusedException(Answers.unreadable(type));
    }

    /** Why many instances of a type cannot be asked a question together. */
    public static String uncollectable(String actorType, MessageType question) {
        return actorType + " answers " + question.codec().type().getSimpleName()
                + " later, by an Answer, so its answers"
                + " cannot be collected; ask each instance, or let the handler return the answer";
    }

    /** The record of a request; null if it is new, and there is room for it. */
    private @Nullable Known find(int row, MessageType type, Request request) {
        RequestTable table = tables.of(row);
        if (table.isCrowded()) {
            tables.compact(row);
        }
        Known known = table.find(request);
        if (known != null && !isSame(known.request(), request, type)) {
            throw new RequestConflictException(
                    idPath(type) + " was used before for a request with other content; repeat"
                            + " that one unchanged, or use a new id");
        }
        if (known == null && table.bytes() > RequestTable.MAX_BYTES) {
            throw new LimitExceededException(idPath(type) + ": this " + turn.type().name() + " remembers "
                    + (RequestTable.MAX_BYTES >> 20)
                    + " MiB of requests and takes no more; try again later, lower keep,"
                    + " or spread the requests over more instances");
        }
        return known;
    }

    private static String idPath(MessageType type) {
        return type.codec().type().getSimpleName() + "." + type.codec().requestIdName();
    }

    /** Contents cannot be compared if an upgrade has changed the components in between. */
    private static boolean isSame(Request first, Request again, MessageType type) {
        return type.codec().hasNameHash(first.question())
                && (first.schema() != again.schema() || first.content() == again.content());
    }

    private void repeat(int row, Known known, Answer<?> asker) {
        if (AnswerHandles.leadsNowhere(asker)) {
            return;
        }
        if (known.outcome() != null) {
            answers.tell(asker, outcome(known));
        } else if (tables.of(row).bytes() <= RequestTable.MAX_BYTES) { // else it times out: a refusal would be untrue
            tables.of(row).add(new Waiter(known.ticket(), asker, known.expiry()));
        }
    }

    /** Null if none has come, or if the class was no question then. */
    private static @Nullable KeptOutcome outcome(Known known) {
        byte[] bytes = known.outcome();
        return bytes == null || bytes.length == 0 ? null : KeptOutcome.read(bytes);
    }

    private Fate receive(int row, MessageType type, Object message, @Nullable Request request) {
        if (turn.dispatcher().broadcast(handler(type), message, store.chunk(row), store.offset(row), 1, turn.world())
                == 0) {
            return Fate.DIE;
        }
        if (request != null) {
            remember(row, type, request, NO_OUTCOME);
        }
        return Fate.LIVE;
    }

    private Object ask(int row, MessageType type, Object question, @Nullable Request request) {
        try {
            Object answer = Answers.present(turn.dispatcher().answer(handler(type), question, turn.world()),
                    turn.type(), question);
            if (request != null) {
                remember(row, type, request, KeptOutcome.answered(type, answer).bytes());
            }
            return answer;
        } catch (RefusedException | LimitExceededException e) {
            rememberRefusal(row, type, request, e);
            throw e;
        }
    }

    private Fate askForLater(int row, MessageType type, Object question, @Nullable Request request, Answer<?> asker) {
        Answer<?> handle = request == null ? asker : awaited.handle(row, request);
        try {
            Fate fate = turn.dispatcher().answerLater(handler(type), question, handle, turn.world());
            answers.owed().handled(handle, fate);
            if (request != null) {
                long expiry = expiry(row, type);
                RequestTable table = tables.of(row);
                table.add(new Waiter(AnswerHandles.ticket(handle), asker, expiry));
                table.add(request, expiry, AnswerHandles.ticket(handle), NO_OUTCOME);
            }
            return fate;
        } catch (RefusedException | LimitExceededException e) {
            rememberRefusal(row, type, request, e);
            throw e;
        }
    }

    /** Undoes the handler first, and then puts the record out of reach of the caller's undo. */
    private void rememberRefusal(int row, MessageType type, @Nullable Request request, RuntimeException thrown) {
        if (request != null && (thrown instanceof RefusedException || ExceededLimits.isCause(type, thrown))) {
            turn.undo(row);
            tables.beginChange(row);
            remember(row, type, request, KeptOutcome.of(type, ExceededLimits.refusal(thrown)).bytes());
            tables.beginChange(row);
        }
    }

    private void remember(int row, MessageType type, Request request, byte[] outcome) {
        tables.of(row).add(request, expiry(row, type), RequestTable.NO_TICKET, outcome);
    }

    private long expiry(int row, MessageType type) {
        long expiry = tables.now() + type.codec().keepMicros();
        tables.expect(row, expiry);
        return expiry;
    }

    private int handler(MessageType type) {
        return turn.type().handler(type.tag());
    }
}
