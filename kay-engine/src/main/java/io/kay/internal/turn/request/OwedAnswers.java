package io.kay.internal.turn.request;

import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Fate;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.row.RequestTable;
import io.kay.internal.row.StoredHandles;
import io.kay.internal.turn.TurnState;

/**
 * Refuses the asks of one partition to which no answer can come any longer, so that their askers do not wait for their
 * timeouts. A handle does not know whether it has been answered; if it has, the refusal comes second and is dropped.
 * Owner only.
 */
public final class OwedAnswers {

    /** The type {@code answer} in a schema. A component of that name is followed by a space. */
    private static final Pattern HANDLE = Pattern.compile("(^|[ \\[])answer($|[,)\\]?:])");

    private final TurnState turn;
    private final InstanceStore store;
    private final HandleAnswers answers;
    private final MessageTypes messages;
    private final StoredHandles handles;
    /** Null if no request is answered later. */
    private final @Nullable RequestTables requests;
    /** Whether no message can carry a handle, so that only the instance which got one can answer by it. */
    private @Nullable Boolean exclusive;
    /** Whether the instance that is being removed has expired. */
    private boolean expiring;

    OwedAnswers(TurnState turn, HandleAnswers answers, MessageTypes messages) {
        this.turn = turn;
        this.store = turn.store();
        this.answers = answers;
        this.handles = new StoredHandles(store.layout());
        this.requests = turn.type().definition().handled().contains(LateAnswer.CODEC) ? new RequestTables(turn) : null;
        this.messages = messages;
    }

    private boolean isExclusive() {
        if (exclusive == null) {
            exclusive = messages.all().stream().noneMatch(OwedAnswers::carriesHandle);
        }
        return exclusive;
    }

    private static boolean carriesHandle(MessageType type) {
        MessageCodec<?> codec = type.codec();
        return codec.type() != LateAnswer.class && (HANDLE.matcher(codec.schema()).find()
                || (codec.kind() == MessageCodec.Kind.QUESTION
                        && HANDLE.matcher(type.question().answerSchema()).find()));
    }

    /** Watches the deaths from here on. Those of a restore happen outside a turn, where nothing can be sent. */
    public void begin() {
        if (!handles.isEmpty()) {
            store.beforeRemoval(this::dies);
        }
    }

    /** Removes an instance that was idle. */
    public void expire(int row) {
        refuseForgotten(row);
        expiring = true;
        try {
            store.remove(row);
        } finally {
            expiring = false;
        }
    }

    /** A handler may pass a handle on and die without clearing it. Then a refusal would overtake the true answer. */
    private void dies(int row) {
        if (expiring || isExclusive()) {
            for (Answer<?> handle : handles.of(store.chunk(row), store.offset(row), store.tails())) {
                refuse(handle, expiring ? "expired as idle" : "died");
            }
        }
    }

    /** The handler that got a handle has returned. */
    void handled(Answer<?> handle, Fate fate) {
        if (fate == Fate.DIE && isExclusive()) {
            refuse(handle, "died");
        }
    }

    private void refuse(Answer<?> handle, String end) {
        if (!AnswerHandles.leadsNowhere(handle)) {
            answers.abandon(handle, turn.type().name() + " took the question, but " + end + " before it answered");
        }
    }

    /** Refuses those who still wait for a request whose {@code keep} is over: its answer would be dropped. */
    public void refuseForgotten(int row) {
        if (requests == null) {
            return;
        }
        for (RequestTable.Waiter waiter : requests.of(row).expiredWaiters()) {
            answers.abandon(waiter.asker(), turn.type().name() + " took the request, but has not answered within the"
                    + " keep of its @RequestId; ask the instance for its state");
        }
    }
}
