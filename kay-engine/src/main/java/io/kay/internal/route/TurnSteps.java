package io.kay.internal.route;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.PanickedException;
import io.kay.message.Step;

/**
 * Passes the step of a block on to what the handlers of one partition send. The partition holds a step until the end of
 * its turn, and beyond that while work of the step waits outside blocks. It counts that work itself, so no message
 * costs an atomic operation. Owner only.
 */
@SuppressWarnings("ReferenceEquality") // a step equals only itself
public final class TurnSteps {

    private final List<Held> held = new ArrayList<>(0);
    private @Nullable Outbox outbox;
    private @Nullable Step current;
    private Consumer<Step> beforeBirth = _ -> {};

    private static final class Held {

        final Step step;
        int waiting;

        Held(Step step) {
            this.step = step;
        }
    }

    /** A turn begins. It inherits nothing from one that was cut short. */
    public void begin(Outbox ofWorker) {
        if (outbox != ofWorker) { // storing a reference costs the barriers of the garbage collector
            outbox = ofWorker;
        }
        if (current != null) {
            current = null;
        }
        ofWorker.step(null);
    }

    /** The step of the running handler, if it has one. */
    public @Nullable Step current() {
        return current;
    }

    /** The next handlers belong to a step, or to none. Between two handlers. */
    public void enter(@Nullable Step step) {
        if (step != current) {
            current = step == null || step.isOver() ? null : hold(step).step;
            Objects.requireNonNull(outbox).step(current);
        }
    }

    private Held hold(Step step) {
        Held known = find(step);
        if (known == null) {
            known = new Held(step);
            held.add(known);
            step.hold();
        }
        return known;
    }

    private @Nullable Held find(Step step) {
        for (int i = 0; i < held.size(); i++) {
            if (held.get(i).step == step) {
                return held.get(i);
            }
        }
        return null;
    }

    /** Work of the running handler's step waits until {@link #done}. Returns that step, if there is one. */
    public @Nullable Step waits() {
        return waits(current);
    }

    /** The same for work of any step. */
    public @Nullable Step waits(@Nullable Step step) {
        if (step == null || step.isOver()) {
            return null;
        }
        hold(step).waiting++;
        return step;
    }

    /** Work waits no longer. Its step cannot end before this turn does. */
    public void done(@Nullable Step step) {
        Held known = step == null ? null : find(step);
        if (known != null) {
            known.waiting--;
        }
    }

    /** Names who is told of {@link #precedeBirth}. */
    public void beforeBirth(Consumer<Step> listener) {
        beforeBirth = listener;
    }

    /** Work of a step may bear an instance here, although it has not waited for the step's broadcast. */
    public void precedeBirth(Step step) {
        beforeBirth.accept(step);
    }

    /** Lets the step of the running handler fail at its end, if it has one. */
    public void noteFailure(PanickedException failure) {
        if (current != null) {
            current.noteFailure(failure);
        }
    }

    /** Ends each step that has had work in this turn, or has some waiting. */
    public void failAll(RuntimeException reason) {
        held.forEach(each -> each.step.fail(reason));
    }

    /** Publishes what steps have sent, and releases those of which nothing waits here. */
    public void endTurn(Step.Later afterTurn) {
        if (held.isEmpty()) {
            return;
        }
        enter(null);
        for (int i = held.size() - 1; i >= 0; i--) {
            if (held.get(i).waiting == 0 || held.get(i).step.isOver()) {
                held.remove(i).step.release(afterTurn);
            }
        }
    }
}
