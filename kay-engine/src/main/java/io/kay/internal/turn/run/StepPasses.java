package io.kay.internal.turn.run;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.IdentityHashMap;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.TurnSteps;
import io.kay.internal.turn.TurnState;
import io.kay.message.Step;

/**
 * The broadcasts of steps on one partition. All partitions know a step's broadcast before the first of them begins it.
 * A partition that meets a message of the step earlier than the signal to begin runs the broadcast first. So the
 * broadcast reaches no instance that the step has borne, and needs no check of each row. Owner only.
 */
public final class StepPasses {

    private final TurnState turn;
    private final TurnSteps steps;
    private final Passes passes;
    private final IdentityHashMap<Step, Announced> announced = new IdentityHashMap<>(1);
    /** Those to run before the next user message. */
    private final ArrayDeque<Announced> due = new ArrayDeque<>(1);
    /** The steps of the suspended passes that have one. */
    private final IdentityHashMap<BroadcastPass, Step> suspended = new IdentityHashMap<>(1);

    private static final class Announced {

        final Step step;
        final EncodedMessage message;
        boolean isDue;
        /** The instances that it is for; null for all. */
        long @Nullable [] ids;

        Announced(Step step, EncodedMessage message) {
            this.step = step;
            this.message = message;
        }
    }

    StepPasses(TurnState turn, Passes passes) {
        this.turn = turn;
        this.steps = turn.steps();
        this.passes = passes;
        steps.beforeBirth(this::fixRecipients);
    }

    /** The partition is to run the broadcast of a step, once that has begun. */
    public void announce(Step step, EncodedMessage message) {
        announced.put(step, new Announced(step, message));
    }

    /** An announced step will never begin. */
    public void withdraw(Step step) {
        announced.remove(step);
    }

    /** A step has begun. Returns whether its broadcast has yet to run here, which it does before the next user message. */
    public boolean begin(Step step) {
        Announced broadcast = announced.get(step);
        if (broadcast != null && !broadcast.isDue) {
            broadcast.isDue = true;
            due.add(broadcast);
            var _ = steps.waits(step);
        }
        return broadcast != null;
    }

    /** Essential messages and transactions wait for no broadcast. So before they bear an instance, its recipients are fixed. */
    private void fixRecipients(Step step) {
        Announced broadcast = announced.get(step);
        if (broadcast != null && broadcast.ids == null) {
            InstanceStore store = turn.store();
            long[] ids = new long[store.count()];
            Arrays.setAll(ids, store::id);
            broadcast.ids = ids;
        }
    }

    boolean isAnyDue() {
        return !due.isEmpty();
    }

    /** Runs the broadcasts that are due, until one of them is suspended. */
    void runDue() {
        while (!due.isEmpty() && !passes.hasSuspended() && !turn.isPaused()) {
            Announced next = due.remove();
            announced.remove(next.step);
            int handler = turn.type().handler(next.message.type().tag());
            turn.watermark().raise();
            run(next.ids == null ? new BroadcastPass(passes, handler, next.message, turn.user(), null)
                    : BroadcastPass.of(new BroadcastPassImage(next.message, false, 0, next.ids), passes, handler,
                            turn.user()),
                    next.step);
        }
    }

    /** Keeps a pass in the step of the running handler until it is {@linkplain #resume resumed}. */
    void suspend(BroadcastPass pass) {
        Step step = steps.waits();
        if (step != null) {
            suspended.put(pass, step);
        }
    }

    void resume(BroadcastPass pass) {
        run(pass, suspended.remove(pass));
    }

    private void run(BroadcastPass pass, @Nullable Step step) {
        steps.enter(step);
        steps.done(step);
        pass.run();
        steps.enter(null);
    }
}
