package io.kay.message;

import io.kay.PanickedException;
import io.kay.api.Internal;

/**
 * A step as one domain sees it: a broadcast with all that it causes. Blocks carry it to the handlers, and on with what
 * these send. Each block and each partition with work of the step holds it, so the domain has done its share when
 * nothing holds it any longer. Nothing stores it. Any thread.
 */
@Internal
public interface Step {

    /** Runs an action when its caller has left its turn, and holds no lock. */
    interface Later {

        void afterTurn(Runnable action);
    }

    /** Keeps the step from ending until {@link #release}. */
    void hold();

    void release();

    /** The same in a turn. If the step can go on, the worker may see to that after the turn, which spares waking a thread. */
    void release(Later afterTurn);

    /** Whether it has ended or failed. What is left of its work is ordinary traffic then. */
    boolean isOver();

    /** Ends the step with a reason, unless it is over. */
    void fail(RuntimeException reason);

    /** One of its messages was not handled. The step goes on, and fails at its end. The caller holds it. */
    void noteFailure(PanickedException failure);

    /** One of its messages has found its instance dead, which fails no step. The caller holds it. */
    void noteDeadRecipient(String type, Class<?> sent);

    /** As {@link #noteFailure}, for a dead letter to a key that nobody has, or to an address that no instance can have. */
    void noteNoRecipient(String type, long to, Class<?> sent, String why);

    /** One of its blocks is about to be put into the inbox of a lane. */
    void publishes(Block block, int lane);

    /** So many of its messages have come from another domain. The caller holds it. */
    void received(int messages);

    /** Names the step to other domains. Frames and calls carry this in the place of a trace. */
    TraceContext mark();
}
