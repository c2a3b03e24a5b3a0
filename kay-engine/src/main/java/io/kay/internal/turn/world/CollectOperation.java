package io.kay.internal.turn.world;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Collector;

import org.jspecify.annotations.Nullable;

import io.kay.IncompleteException;
import io.kay.KayException;
import io.kay.PanickedException;
import io.kay.internal.door.OutputGate;
import io.kay.internal.guard.UserCode;
import io.kay.internal.reply.Results;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Operation;
import io.kay.internal.route.Outbox;
import io.kay.internal.turn.run.BroadcastPass;
import io.kay.internal.turn.run.Partition;

/**
 * A question to all instances of an address. Each partition folds the answers of its instances into a container of its
 * own, and for each other domain there is one container more. The last one to finish combines them in order.
 */
public final class CollectOperation<R, C, X> {

    private final EncodedMessage question;
    private final Collector<R, C, X> collector;
    private final List<Partition> partitions;
    /** The lanes to the other domains that are asked. */
    private final int[] away;
    private final DomainQuestions elsewhere;
    private final Results results;
    private final CompletableFuture<X> result;
    private final @Nullable Object[] containers;
    /** By container: the number of instances that did not answer, and the reason of one of them. */
    private final long[] leftOut;
    private final @Nullable PanickedException[] reasons;
    /** By container: the commit that its answers need. */
    private final long[] watermarks;
    /** Decremented when a container has been stored, and its partition's turn ended; the last one sees them all. */
    private final AtomicInteger outstanding;

    CollectOperation(Results results, EncodedMessage question, Collector<R, C, X> collector,
            List<Partition> partitions, int[] away, DomainQuestions elsewhere) {
        this.question = question;
        this.collector = collector;
        this.partitions = partitions;
        this.away = away;
        this.elsewhere = elsewhere;
        this.results = results;
        this.result = results.of("all answers to " + question.type().codec().type().getSimpleName(),
                partitions.stream().map(Partition::mailbox).toList());
        int parts = partitions.size() + away.length;
        this.containers = new Object[parts];
        this.leftOut = new long[parts];
        this.watermarks = new long[parts];
        this.reasons = new PanickedException[parts];
        this.outstanding = new AtomicInteger(parts);
    }

    CompletableFuture<X> result() {
        return result;
    }

    /** Sends the question to the partitions and to other domains. */
    void send(Outbox outbox, long to) {
        if (containers.length == 0) {
            combine();
        }
        boolean sent = false;
        try {
            for (int i = 0; i < partitions.size(); i++) {
                outbox.operation(partitions.get(i).mailbox(), question.type().essential(),
                        new Part(i, partitions.get(i)));
            }
            for (int i = 0; i < away.length; i++) {
                elsewhere.ask(outbox, away[i], to, question, collector, result, new OfDomain(partitions.size() + i));
            }
            sent = true;
        } finally {
            if (!sent) {
                result.cancel(false); // partitions that have received it need not ask their instances
            }
        }
    }

    /** Stores the container of another domain. */
    private final class OfDomain implements DomainPart.Listener<C> {

        private final int index;

        OfDomain(int index) {
            this.index = index;
        }

        @Override
        public void finished(@Nullable C container, CollectEnd end) {
            containers[index] = container;
            leftOut[index] = end.leftOut();
            reasons[index] = end.reason();
            if (outstanding.decrementAndGet() == 0) {
                combine();
            }
        }

        @Override
        public void failed(Throwable reason) {
            results.release(result, null, reason);
        }
    }

    private final class Part implements Operation, BroadcastPass.Answers {

        private final int index;
        private final Partition partition;
        private @Nullable C container;
        private @Nullable BiConsumer<C, R> accumulator;
        /** Whether the collector or a handler threw; the collector is not called again. */
        private boolean failed;

        Part(int index, Partition partition) {
            this.index = index;
            this.partition = partition;
        }

        @Override
        public void run() {
            if (cancelled()) {
                return;
            }
            Throwable thrown = UserCode.attempt(() -> {
                container = collector.supplier().get();
                accumulator = Objects.requireNonNull(collector.accumulator(), "accumulator");
            });
            if (thrown == null) {
                partition.collect(question, this);
            } else {
                fail(thrown);
            }
        }

        @Override
        @SuppressWarnings({"unchecked", "NullAway"}) // answers have the question's answer type; containers may be null
        public void accept(@Nullable Object answer) {
            if (failed) {
                return;
            }
            try {
                accumulator.accept(container, (R) answer);
            } catch (Throwable thrown) { // as UserCode.attempt, but without one call per answer
                fail(thrown);
            }
        }

        /** Called before the container is stored, so the thread that combines sees it. */
        @Override
        public void leftOut(PanickedException reason) {
            leftOut[index]++;
            reasons[index] = reason;
        }

        @Override
        public boolean cancelled() {
            return failed || result.isDone();
        }

        @Override
        public void finished() {
            // Only after this partition's messages are flushed: code that receives the result may rely on that.
            partition.turn().completions().afterTurn(() -> {
                containers[index] = container;
                watermarks[index] = partition.turn().watermark().commit();
                if (outstanding.decrementAndGet() == 0) {
                    combine();
                }
            });
        }

        @Override
        public void failed(KayException reason) {
            fail(reason);
        }

        private void fail(Throwable reason) {
            failed = true;
            partition.turn()
                    .completions()
                    .afterTurn(() -> results.release(result, null, reason));
        }

        @Override
        public boolean onlyReads() {
            return true;
        }

        @Override
        public boolean isCollect() {
            return true;
        }

        @Override
        public void abandon(Throwable reason) {
            result.completeExceptionally(reason);
        }
    }

    private void combine() {
        UserCode.Outcome<X> made = UserCode.call(this::combined);
        long missing = Arrays.stream(leftOut).sum();
        long watermark = Arrays.stream(watermarks).max().orElse(OutputGate.NO_COMMIT);
        if (made.failure() != null || missing == 0) {
            results.release(result, made.value(), made.failure(), watermark);
        } else {
            results.release(result, null,
                    new IncompleteException(question.type().codec().type().getSimpleName(), missing, made.value(),
                            Arrays.stream(reasons).filter(Objects::nonNull).findFirst().orElse(null)),
                    watermark);
        }
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // containers have the collector's type, and may be null
    private X combined() {
        C combined = containers.length == 0 ? collector.supplier().get() : (C) containers[0];
        for (int i = 1; i < containers.length; i++) {
            combined = collector.combiner().apply(combined, (C) containers[i]);
        }
        return collector.finisher().apply(combined);
    }
}
