package io.kay.internal.turn.world;

import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collector;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KayException;
import io.kay.internal.guard.UserCode;
import io.kay.internal.inbox.BlockFiller;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.QuestionCodec;
import io.kay.internal.reply.DomainAnswers;
import io.kay.internal.reply.NoAnswer;
import io.kay.message.Block;

/**
 * Folds the answers of another domain. The link that brings them only copies their bytes; a thread for callbacks runs
 * the collector, which is user code.
 *
 * @param <R> the answers
 * @param <C> the container of the collector
 */
final class DomainPart<R, C> implements DomainAnswers.Receiver {

    private final int domain;
    private final QuestionCodec<Object, Object> question;
    private final Collector<R, C, ?> collector;
    private final BlockPool blocks;
    private final Callbacks callbacks;
    private final Listener<C> listener;
    private final BlockFiller filling;
    private final Queue<Block> arrived = new ConcurrentLinkedQueue<>();
    /** Blocks that are not yet folded. Whoever raises it from 0 folds; it makes what the folding thread wrote visible. */
    private final AtomicInteger unfolded = new AtomicInteger();
    private @Nullable C container;
    private boolean begun;
    /** Volatile: written by the thread that folds, read by it and by the clock. */
    private volatile boolean over;
    /** Volatile: set by the link, cleared by the clock. */
    private volatile boolean heard;

    /** Learns of the end. Called once. */
    interface Listener<C> {

        /** All instances of the domain have answered, but for those left out. */
        void finished(@Nullable C container, CollectEnd end);

        /** There will be no result. */
        void failed(Throwable reason);
    }

    DomainPart(int domain, QuestionCodec<Object, Object> question, Collector<R, C, ?> collector, BlockPool blocks,
            Callbacks callbacks, Listener<C> listener) {
        this.domain = domain;
        this.question = question;
        this.collector = collector;
        this.blocks = blocks;
        this.callbacks = callbacks;
        this.listener = listener;
        this.filling = new BlockFiller(blocks, this::offer);
    }

    @Override
    public int domain() {
        return domain;
    }

    @Override
    public void arrived(Block block, int offset) {
        int length = Envelope.length(block, offset);
        Block copy = filling.room(length);
        copy.copyFrom(block, offset, copy.end(), length);
        copy.append(copy.end() + length, false);
    }

    @Override
    public void flush() {
        heard = true;
        filling.done();
    }

    /** Whether answers are still awaited, and none has arrived since the last call. Only the clock calls it. */
    boolean isSilent() {
        boolean silent = !heard && unfolded.get() == 0 && !over;
        heard = false;
        return silent;
    }

    private void offer(Block block) {
        arrived.add(block);
        if (unfolded.getAndIncrement() == 0) {
            callbacks.run(this::fold);
        }
    }

    private void fold() {
        do {
            Block block = Objects.requireNonNull(arrived.poll());
            for (int offset = 0; !over && offset < block.end(); offset += Envelope.length(block, offset)) {
                fold(block, offset);
            }
            blocks.release(block);
        } while (unfolded.decrementAndGet() > 0);
    }

    private void fold(Block block, int offset) {
        int outcome = offset + Envelope.size(Envelope.ANSWER);
        switch (block.getByte(outcome)) {
            case Envelope.ANSWERED -> attempt(() -> accept(block, outcome + 1));
            case Envelope.ENDED -> {
                attempt(this::begin);
                if (!over) {
                    over = true;
                    listener.finished(container, CollectEnd.read(domain, block, offset));
                }
            }
            default -> fail(KayException.inDoubt( // other instances may have answered
                    NoAnswer.reason(question.type(), Id.bits(domain, 0, 0, 0), block, offset, null)));
        }
    }

    private void attempt(UserCode.Action action) {
        Throwable thrown = UserCode.attempt(action);
        if (thrown != null) {
            fail(thrown);
        }
    }

    private void begin() {
        if (!begun) {
            begun = true;
            container = collector.supplier().get();
        }
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // answers have the question's answer type; containers may be null
    private void accept(Block block, int payload) {
        begin();
        collector.accumulator().accept(container, (R) question.readAnswer(block, payload));
    }

    private void fail(Throwable reason) {
        over = true;
        listener.failed(reason);
    }

    @Override
    public void failed(Throwable reason) {
        callbacks.run(() -> listener.failed(reason));
    }
}
