package io.kay.internal.turn.world;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.AnswerPage;
import io.kay.KayException;
import io.kay.PanickedException;
import io.kay.internal.door.Entry;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Policy;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Operation;
import io.kay.internal.route.Outbox;
import io.kay.internal.turn.run.BroadcastPass;
import io.kay.internal.turn.run.Partition;

/**
 * Asks all instances of an address on behalf of another domain, which gets each answer as a message, and after the last
 * one their end.
 */
public final class DomainCollect {

    private static final Logger LOG = LoggerFactory.getLogger(DomainCollect.class);

    private final EncodedMessage question;
    private final List<Partition> partitions;
    private final int asker;
    private final long number;
    private final Ingress sender;
    private final Questions questions;
    /** Partitions that have not finished. Decremented after their answers are published; the last one sends the end. */
    private final AtomicInteger outstanding;
    private final AtomicLong leftOut = new AtomicLong();
    private final AtomicReference<@Nullable PanickedException> reason = new AtomicReference<>();
    /** Whoever completes it tells the other domain that all have answered, or that not all will. */
    private final CompletableFuture<Boolean> over = new CompletableFuture<>();

    /**
     * A question of another domain.
     *
     * @param asker who asked, as {@link Envelope#askerOf} names it
     */
    DomainCollect(EncodedMessage question, List<Partition> partitions, int asker, long number, Ingress sender,
            Questions questions) {
        this.question = question;
        this.partitions = partitions;
        this.asker = asker;
        this.number = number;
        this.sender = sender;
        this.questions = questions;
        this.outstanding = new AtomicInteger(partitions.size());
    }

    /** Sends the question to the partitions. */
    void send(Outbox outbox, long to) {
        questions.begin(asker, number);
        if (partitions.isEmpty()) {
            end(outbox);
            return;
        }
        PanickedException refused = questions.refusalNowOrLater(to, type(), over, this::fail);
        if (refused != null) {
            if (over.complete(true)) {
                questions.refuse(outbox, asker, number, type(), refused);
            }
            return;
        }
        partitions.forEach(partition -> outbox.operation(partition.mailbox(), type().essential(), new Part(partition)));
    }

    private MessageType type() {
        return question.type();
    }

    private void end(Outbox outbox) {
        outbox.noAnswer(asker, type().tag(), type().essential(), number, Envelope.ENDED,
                new CollectEnd(AnswerPage.END, leftOut.get(), reason.get()).bytes());
        questions.end(asker, number);
    }

    private final class Part implements Operation, BroadcastPass.Answers {

        private final Partition partition;

        Part(Partition partition) {
            this.partition = partition;
        }

        @Override
        public void run() {
            if (!cancelled()) {
                partition.collect(question, this);
            }
        }

        @Override
        @SuppressWarnings("NullAway") // no answer of a handler is null
        public void accept(@Nullable Object answer) {
            partition.turn().runner().outbox().answer(asker, type(), number, answer);
        }

        @Override
        public void leftOut(PanickedException because) {
            leftOut.incrementAndGet();
            reason.compareAndSet(null, because);
        }

        @Override
        public boolean cancelled() {
            return over.isDone();
        }

        @Override
        public void finished() {
            partition.turn().completions().afterTurn(() -> {
                if (outstanding.decrementAndGet() == 0 && over.complete(true)) {
                    tell(DomainCollect.this::end);
                }
            });
        }

        @Override
        public void failed(KayException because) {
            partition.turn().completions().afterTurn(() -> fail(because));
        }

        @Override
        public void abandon(Throwable stopped) {
            // The other domain learns it when this one resumes, or that this one has ended.
        }
    }

    private void fail(KayException because) {
        if (over.complete(true)) {
            tell(outbox -> questions.refuse(outbox, asker, number, type(), because));
        }
    }

    private void tell(Consumer<Outbox> message) {
        try (Entry entry = sender.admit(Policy.RESULT)) {
            message.accept(entry.outbox());
        } catch (ActorSystemStoppedException e) {
            LOG.debug("The other domain learns it when this one resumes, or that this one has ended", e);
        }
    }
}
