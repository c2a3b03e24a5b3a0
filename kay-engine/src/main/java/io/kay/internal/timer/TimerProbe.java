package io.kay.internal.timer;

import io.kay.internal.route.EncodedMessage;

/** Lets the simulator tell who has set the timer that sends a message. Timers are given by their generated names. */
public interface TimerProbe {

    void set(String timer);

    /**
     * A timer is about to send.
     *
     * @param direct whether the message bypasses the outbox
     */
    void fires(String timer, long to, EncodedMessage message, boolean direct);
}
