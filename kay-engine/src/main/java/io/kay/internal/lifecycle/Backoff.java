package io.kay.internal.lifecycle;

/**
 * The first steps of waiting for something that usually comes soon, as waking a thread takes several times as long as these
 * steps. After them the caller sleeps. One thread.
 *
 * <p>A step spins. It yields only if threads of the same system want the processor: beside a busy thread of another
 * process, a yield costs several milliseconds.
 */
public final class Backoff {

    /** A yield takes about as long as this many spins. */
    private static final int YIELD = 6;

    private final int spins;
    private int taken;

    /**
     * Steps of waiting.
     *
     * @param spins how often to spin
     */
    public Backoff(int spins) {
        this.spins = spins;
    }

    /**
     * Waits one step. Returns false if all steps are taken: then the caller sleeps.
     *
     * @param crowded whether to let other threads run meanwhile
     */
    @SuppressWarnings("ThreadPriorityCheck") // a step of waiting, not a way to order things
    public boolean await(boolean crowded) {
        if (taken >= spins) {
            return false;
        }
        if (crowded) {
            taken += YIELD;
            Thread.yield();
        } else {
            taken++;
            Thread.onSpinWait();
        }
        return true;
    }

    /** The next wait begins with the first step. */
    public void reset() {
        taken = 0;
    }
}
