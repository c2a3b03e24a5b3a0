package io.kay.simulation;

import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.kay.LimitExceededException;
import io.kay.RefusedException;
import io.kay.api.Internal;
import io.kay.internal.guard.Text;
import io.kay.internal.turn.SetAsideException;

/** Faults to inject into a simulation, all of them possible in a real system. Initially all off. One thread. */
public final class SimulationFaults {

    private double delay;
    private @Nullable UndoneCall undone;
    private @Nullable FailedDelivery failedDelivery;
    private double reorder;
    private double crash;
    private boolean mayCrash;
    private long panicAt;
    private @Nullable Predicate<Object> panicOn;
    private long handled;

    SimulationFaults() {}

    /** A panic requested by a test. */
    public static final class PlannedPanic extends RuntimeException {

        private static final long serialVersionUID = 1L;

        PlannedPanic(String message) {
            super(message);
        }
    }

    /**
     * Holds a turn's messages at its worker for a random time, as if the worker had lost its core.
     *
     * @param probability for each turn, 0 to 1
     * @return this
     */
    public SimulationFaults delay(double probability) {
        delay = checked("delay", probability);
        return this;
    }

    /**
     * Publishes a message before its turn ends, and so before earlier ones to other partitions. In a real system a full
     * block does that. Messages from one sender to one recipient keep their order.
     *
     * @param probability for each message, 0 to 1
     * @return this
     */
    public SimulationFaults reorder(double probability) {
        reorder = checked("reorder", probability);
        return this;
    }

    /**
     * Crashes the system after a step, and restarts it from its commits. Calls under way fail, and
     * {@linkplain io.kay.KayException#mayTakeEffect may take effect}.
     *
     * @param probability for each step, 0 to 1
     * @return this
     * @throws IllegalStateException if the test was built without {@code commits()}
     */
    public SimulationFaults crash(double probability) {
        if (!mayCrash) {
            throw new IllegalStateException("A crash needs commits; build the test by ActorTestKit.of(…).commits()"
                    + ", or give a @KayTest the property kay.test.commits=true");
        }
        crash = checked("crash", probability);
        return this;
    }

    /**
     * Throws instead of calling the handler of the n-th message from now on; 1 is the next one.
     *
     * @param n 1 for the next call
     * @return this
     */
    public SimulationFaults panicAt(long n) {
        if (n < 1) {
            throw new IllegalArgumentException("panicAt is " + n + "; use 1 for the next message");
        }
        panicAt = handled + n;
        return this;
    }

    /**
     * Throws instead of calling the handler of the next message that matches.
     *
     * @param message whether to throw for a message
     * @return this
     */
    public SimulationFaults panicOn(Predicate<Object> message) {
        panicOn = message;
        return this;
    }

    static double checked(String name, double probability) {
        if (!(probability >= 0 && probability <= 1)) {
            throw new IllegalArgumentException(name + " is " + probability + "; use 0 to 1");
        }
        return probability;
    }

    void allowCrashes() {
        mayCrash = true;
    }

    double crash() {
        return crash;
    }

    double delay() {
        return delay;
    }

    double reorder() {
        return reorder;
    }

    /** Called just before a message's handler. */
    void handling(Object message) {
        handled++;
        if (handled == panicAt) {
            throw new PlannedPanic("planned for message number " + handled);
        }
        if (panicOn != null && panicOn.test(message)) {
            panicOn = null;
            throw new PlannedPanic("planned for a message like " + Text.ofMessage(message));
        }
    }

    /** A refusal is no failure. Only the first of a step is kept, as it ends the test. */
    void undone(UndoneCall call) {
        if (undone == null && !(call.cause() instanceof RefusedException || call.cause() instanceof SetAsideException
                || call.cause() instanceof LimitExceededException)) {
            undone = call;
        }
    }

    /** {@return the first call that has failed under the policy undo since this was last called; null if none has} */
    @Internal
    public @Nullable UndoneCall takeUndone() {
        UndoneCall first = undone;
        undone = null;
        return first;
    }

    /**
     * Notes that a listener, task or schedule has thrown. Only the first of a step is kept, as it ends the test.
     *
     * @param what names the call
     * @param cause what it threw
     */
    @Internal
    public void deliveryFailed(String what, Throwable cause) {
        if (failedDelivery == null) {
            failedDelivery = new FailedDelivery(what, cause);
        }
    }

    /** {@return the first listener, task or schedule that has thrown since this was last called; null if none has} */
    @Internal
    public @Nullable FailedDelivery takeFailedDelivery() {
        FailedDelivery first = failedDelivery;
        failedDelivery = null;
        return first;
    }
}
