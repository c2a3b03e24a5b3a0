package io.kay.internal.turn.run;

import java.util.HashMap;
import java.util.Map;

import io.kay.internal.inbox.InboxReader;
import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.inbox.PackedMessages;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.BirthPair;
import io.kay.internal.sample.Ranking;
import io.kay.internal.turn.NamedRecipients;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;

/** Counts the waiting messages and questions of one partition by recipient. Owner only, between two turns. */
public final class Backlog {

    /** Of each inbox. Further messages are not examined, so that a flood makes no long turn. */
    private static final int MAX_WALKED = 20_000;

    private final TurnState turn;
    private final NamedRecipients named;
    private final Map<Long, Waiting> byId = new HashMap<>();
    private int walked;
    private int births;

    private static final class Waiting {

        long messages;
        /** 0 if it is not known. */
        long since;
    }

    private Backlog(TurnState turn) {
        this.turn = turn;
        this.named = new NamedRecipients(turn.store());
    }

    /** The instances for which the most messages wait. Those deferred for a paused instance are all counted. */
    public static Ranking of(Partition partition, long now, int limit) {
        QueuedMessages queued = partition.queued();
        Backlog backlog = new Backlog(partition.turn());
        partition.turn().deferred().forEach(backlog::addDeferred);
        long notCounted = backlog.walk(queued.lane(false)) + backlog.walk(queued.lane(true));
        long counted = backlog.byId.values().stream().mapToLong(waiting -> waiting.messages).sum();
        // A sender adds to an inbox and to its count one after the other.
        long total = Math.max(counted + notCounted,
                queued.lane(false).messages() + queued.lane(true).messages() - backlog.births);
        return Ranking.of(total, notCounted, limit, backlog.byId.entrySet().stream().map(each -> {
            long since = each.getValue().since;
            return new Ranking.Entry(each.getKey(), each.getValue().messages, notCounted,
                    since == 0 ? 0 : Math.max(0, now - since), null);
        }));
    }

    /** A message that was sent with a birth is one message to its sender, and two in a queue. */
    private void addDeferred(long id, PackedMessages deferred) {
        int before = births;
        deferred.walk((block, offset) -> {
            births += BirthPair.isAt(block, offset) ? 1 : 0;
            return ++walked < MAX_WALKED;
        });
        add(id, deferred.messages() - (births - before), deferred.oldest());
    }

    /** Returns how many messages it did not reach. */
    private long walk(QueuedMessages.OfLane lane) {
        walked = 0;
        MessageVisitor counting = (block, offset) -> {
            count(block, offset);
            return ++walked < MAX_WALKED;
        };
        lane.walk(counting);
        return walked < MAX_WALKED ? 0 : Math.max(0, lane.messages() - lane.setAside() - walked);
    }

    /** A broadcast names no row, and neither does a message to an instance that is dead or not yet born. */
    private void count(Block block, int offset) {
        byte kind = Envelope.kind(block, offset);
        if (kind == Envelope.MESSAGE || kind == Envelope.TIMED || kind == Envelope.QUESTION) {
            int row = named.row(block, offset);
            if (row != InstanceStore.NONE) {
                add(turn.store().id(row), 1, block.filledSince());
            }
        }
    }

    private void add(long id, long messages, long since) {
        Waiting waiting = byId.computeIfAbsent(id, _ -> new Waiting());
        waiting.messages += messages;
        waiting.since = InboxReader.earlier(waiting.since, since);
    }
}
