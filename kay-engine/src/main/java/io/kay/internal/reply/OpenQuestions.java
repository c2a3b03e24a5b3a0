package io.kay.internal.reply;

import java.util.Arrays;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The questions that one handler call has asked, whose replies must be abandoned if the call is undone. They are kept as
 * numbers, so that an ask makes no object for a failure that seldom comes. One thread at a time.
 */
public final class OpenQuestions {

    private static final int FEW = 64;

    private @Nullable PendingReplies replies;
    private long[] numbers = new long[FEW];
    private int count;

    /** Adds a numbered reply. All of one call belong to the same partition. */
    @SuppressWarnings("ReferenceEquality") // storing a reference costs the barriers of the garbage collector
    public void add(PendingReplies ofPartition, PendingReply<?> reply) {
        if (replies != ofPartition) {
            replies = ofPartition;
        }
        if (count == numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * count);
        }
        numbers[count++] = reply.number();
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** The call has succeeded, so its replies stay. */
    public void keep() {
        if (count > FEW) {
            numbers = new long[FEW];
        }
        count = 0;
    }

    /** Takes all questions out. The result abandons their replies, the latest first. */
    public Runnable take() {
        PendingReplies owner = Objects.requireNonNull(replies);
        long[] taken = numbers;
        int size = count;
        numbers = new long[FEW];
        count = 0;
        return () -> {
            for (int i = size - 1; i >= 0; i--) {
                owner.abandon(taken[i]);
            }
        };
    }
}
