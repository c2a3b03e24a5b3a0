package io.kay.internal.turn.world;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.kay.AnswerPage;
import io.kay.KayException;
import io.kay.RefusedException;
import io.kay.internal.door.Ingress;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.SlotCursor;
import io.kay.internal.memory.SlotScan;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.Results;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Operation;
import io.kay.internal.turn.AnswerCopy;
import io.kay.internal.turn.Suspended;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.Way;
import io.kay.internal.turn.run.Partition;

/**
 * Asks the next instances of one partition, in slot order. Other threads than the asker's may ask for the pages after the
 * first. So that no birth which the asker sent before is overtaken, the first page of each further partition waits once
 * for all that was sent, unless it is essential.
 */
public final class PageOperation<R> implements Operation {

    private final Partition partition;
    private final TurnState turn;
    private final BlockPool blocks;
    private final SlotCursor from;
    private final int partitions;
    private final EncodedMessage question;
    private final int limit;
    private final Ingress sender;
    private final Results results;
    private final CompletableFuture<AnswerPage<R>> result;
    /** Whether what was sent before the first page has been taken over. */
    private boolean isAfterEarlier;

    /**
     * Creates the operation for one page.
     *
     * @param partition the partition to ask
     * @param partitions number of partitions of the address
     */
    PageOperation(Partition partition, SlotCursor from, int partitions, EncodedMessage question, int limit,
            Results results, Ingress sender) {
        this.partition = partition;
        this.turn = partition.turn();
        this.blocks = sender.routing().blocks();
        this.from = from;
        this.partitions = partitions;
        this.results = results;
        this.result = results.of("a page of answers to " + question.type().codec().type().getSimpleName(),
                List.of(partition.mailbox()));
        this.question = question;
        this.limit = limit;
        this.sender = sender;
        this.isAfterEarlier = from.partition() == 0 || from.slot() > 0 || question.type().essential();
    }

    public CompletableFuture<AnswerPage<R>> result() {
        return result;
    }

    @Override
    public void run() {
        if (result.isDone()) {
            return;
        }
        if (!isAfterEarlier) {
            isAfterEarlier = true;
            partition.fetchFromIngress();
            sender.deliver(partition.mailbox(), this);
            return;
        }
        MessageType asked = question.type();
        int handler = turn.type().handler(asked.tag());
        boolean essential = asked.codec().essential();
        SlotScan scan = new SlotScan(turn.store(), from.slot());
        List<R> answers = new ArrayList<>();
        long leftOut = 0;
        int row = InstanceStore.NONE;
        Object decoded = null;
        try {
            while (answers.size() < limit && (row = scan.next()) != InstanceStore.NONE) {
                if (!essential && turn.paused().reason(turn.store().id(row)) != null) {
                    leftOut++;
                    continue;
                }
                if (!turn.type().definition().readsOnly(handler)) {
                    turn.store().touchOnly(row, 1);
                }
                turn.dispatcher().at(turn.store().chunk(row), turn.store().offset(row));
                turn.run().begin(Way.COLLECT, row, question);
                if (partition.requests().takes(handler) && partition.turn().isLocked(row)) {
                    throw Suspended.SIGNAL; // remembering the request would change the instance
                }
                if (decoded == null || asked.codec().carriesArrays()) {
                    decoded = question.decode(blocks);
                }
                @SuppressWarnings("unchecked") // the handler returns the question's answer type
                R answer = (R) AnswerCopy.of(blocks, asked, partition.requests().collect(row, asked, decoded));
                answers.add(answer);
                turn.overtakeRetries(row, handler);
                turn.run().keep(row, false);
            }
        } catch (Throwable thrown) { // any of them: JVM errors are panics too
            Throwable cause = causeOf(thrown);
            turn.run().threw(cause, turn.store().id(row), () -> question);
            KayException reason = partition.failures().askedOfMany(cause, turn.store().id(row), question);
            turn.completions().afterTurn(() -> results.release(result, null, reason, turn.watermark().commit()));
            return;
        }
        long next = scan.cursor(from, partitions).encoded();
        AnswerPage<R> page = new AnswerPage<>(answers, next, leftOut);
        turn.completions().afterTurn(() -> results.release(result, page, null, turn.watermark().commit()));
    }

    private Throwable causeOf(Throwable caught) {
        Throwable thrown = turn.run().causeOf(caught);
        if (!(thrown instanceof Suspended)) {
            return thrown;
        }
        partition.turn().hooks().dropSuspension();
        return new RefusedException(turn.type().name()
                + " is asked page by page, so it can neither call nor change while a transaction has locked it; use collect or send");
    }

    @Override
    public boolean isQuery() {
        return true;
    }

    @Override
    public void abandon(Throwable reason) {
        result.completeExceptionally(reason);
    }
}
