package io.kay.internal.turn.world;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

import io.kay.Id;
import io.kay.internal.guard.UserCode;
import io.kay.internal.reply.Results;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Operation;
import io.kay.internal.turn.LockView;
import io.kay.internal.turn.run.Partition;

/**
 * Looks for the instance with a key, in order with the messages of its partition.
 *
 * @param result the id of the instance, or that of none
 */
record FindOperation(Questions questions, Results results, Partition partition, KeyedRecipient key, Duration staleness,
        CompletableFuture<Object> result) implements Operation {

    @Override
    public void run() {
        if (result.isDone()) {
            return;
        }
        Id<?> found = partition.find(key);
        long next = partition.type().keyedAfter(key);
        if (!found.isNone() || next == Id.none().bits()) {
            partition.turn()
                    .completions()
                    .afterTurn(() -> results.release(result, found, null, partition.turn().watermark().commit(),
                            staleness));
        } else { // through the outbox of the turn, as the messages before and after it are passed on
            CompletableFuture<Object> answer = questions.findAway(partition.turn().runner().outbox(), next, key);
            partition.turn()
                    .completions()
                    .afterTurn(() -> UserCode.whenDone(answer, (id, failure) -> results.release(result, id, failure)));
        }
    }

    @Override
    public boolean isQuery() {
        return true;
    }

    @Override
    public boolean needsDecisions() {
        byte[] suffix = key.suffix();
        byte[] bare = Arrays.copyOf(suffix, KeySuffix.length(MemorySegment.ofArray(suffix), suffix.length));
        LockView lock = partition.turn().lockOf(Id.none().bits(), bare);
        return !result.isDone() && lock != null && lock.exclusive();
    }

    @Override
    public void abandon(Throwable reason) {
        result.completeExceptionally(reason);
    }
}
