package io.kay.internal.turn;

import io.kay.World;
import io.kay.internal.dispatch.Safepoint;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.RegisteredType;

/** The worker that runs a turn, as the turn sees it. Its own thread only. */
public interface Runner {

    String name();

    /** Whether the calling thread is the worker's. Any thread. */
    boolean isCurrentThread();

    /** The safepoint at which it is asked to pause. */
    Safepoint safepoint();

    /** Between two handlers: if the worker is wanted at the safepoint, publishes everything sent and waits there. */
    void standIfWanted();

    Outbox outbox();

    /** The effects of the running call, unless a journal is replayed. */
    UndoableCall call();

    /** Publishes what the turn has sent so far, or has it wait for the end of a call that can be undone. */
    void publishSent();

    /** The partition of the turn has begun to {@linkplain Mailbox#sends record what it sends}. */
    void recordSends(Mailbox sender);

    /** The world of the handlers. */
    World world();

    Completions completions();

    /** The time as last read. A turn begins when the previous one ends, so one clock read serves both. */
    long now();

    /** Reads the clock. */
    long readClock();

    /** Maximum number of user messages in the turn that begins. */
    int turnMessages();

    /** Whether external messages that have gathered since the given time should gather longer. */
    boolean gathers(long since);

    /** External threads may need this processor, so the runner yields it after the turn. */
    void waits();

    /** Whether it runs this partition next. */
    boolean runsNext(Mailbox mailbox);

    /** Whether no partition waits in its queue. */
    boolean isQueueEmpty();

    /**
     * Whether a pass over the instances of a type should end the turn, as answers or other types wait. If so, the workers
     * do not end before {@link #passGoesOn}.
     */
    boolean interruptsPass(RegisteredType<?> type);

    /** The turn continues a pass that was interrupted. */
    void passGoesOn();

    /** Enqueues a partition that has more to do after its turn. */
    void enqueueAgain(Mailbox mailbox);
}
