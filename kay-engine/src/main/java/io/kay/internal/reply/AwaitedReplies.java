package io.kay.internal.reply;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * The replies of one partition by the instance that waits, for a type that expires. A reply counts until it is completed,
 * not until it arrives: a replay holds it back in between. Owner only.
 */
public final class AwaitedReplies {

    private final Map<Long, Set<PendingReply<?>>> byAsker = new HashMap<>();
    private final LongConsumer completed;

    /**
     * Keeps the replies that it is told of.
     *
     * @param completed gets the id of an instance whose reply is about to be sent
     */
    public AwaitedReplies(LongConsumer completed) {
        this.completed = completed;
    }

    void add(PendingReply<?> reply) {
        byAsker.computeIfAbsent(reply.asker(), _ -> HashSet.newHashSet(1)).add(reply);
    }

    void complete(PendingReply<?> reply) {
        byAsker.computeIfPresent(reply.asker(), (_, all) -> all.remove(reply) && all.isEmpty() ? null : all);
        if (sends(reply)) {
            completed.accept(reply.asker());
        }
    }

    /** Whether an instance waits for a reply that will send a message. No journal records when the others come. */
    public boolean isWaiting(long instance) {
        Set<PendingReply<?>> all = byAsker.get(instance);
        return all != null && all.stream().anyMatch(AwaitedReplies::sends);
    }

    private static boolean sends(PendingReply<?> reply) {
        return reply.sendsOnValue() || reply.sendsOnFailure();
    }
}
