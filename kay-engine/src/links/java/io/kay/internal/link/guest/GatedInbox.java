package io.kay.internal.link.guest;

import java.util.ArrayDeque;

import org.jspecify.annotations.Nullable;

import io.kay.KayException;
import io.kay.internal.door.Durability;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.OutputGate;
import io.kay.internal.door.RemoteAnswers;
import io.kay.internal.inbox.Inbox;
import io.kay.internal.link.stream.Bell;
import io.kay.message.Block;

/**
 * An inbox of the guests that gives out a block only when what sent it is durable. Until then the block counts towards
 * the limit of the inbox. The thread of {@link Departures} only, which the gate wakes.
 */
final class GatedInbox implements OutputGate.Output {

    private final Inbox inbox;
    private final OutputGate gate;
    private final Durability durability;
    private final Bell bell;
    private final ArrayDeque<Held> held = new ArrayDeque<>();

    private record Held(Block block, long commit) {}

    GatedInbox(Inbox inbox, Ingress ingress, Bell bell) {
        this.inbox = inbox;
        this.gate = ingress.gate();
        this.durability = ingress.durability();
        this.bell = bell;
    }

    /** Removes the oldest block; null if there is none that may leave. */
    @Nullable
    Block poll() {
        for (Block block = inbox.poll(); block != null; block = inbox.poll()) {
            long commit = durability.commitForPages();
            if (commit == Durability.UNGATED) {
                return block;
            }
            if (RemoteAnswers.areCleared(block)) {
                commit = OutputGate.NO_COMMIT;
            }
            held.add(new Held(block, commit));
            var _ = gate.hold(commit, this);
        }
        return !held.isEmpty() && gate.passes(held.getFirst().commit) ? held.removeFirst().block : null;
    }

    void handled(Block block) {
        inbox.left(block);
        inbox.handled(block.messages(), block.end());
    }

    @Override
    public void release() {
        bell.ring();
    }

    @Override
    public void fail(KayException reason) {
        // the block never leaves, and its memory is returned with that of the system
    }
}
