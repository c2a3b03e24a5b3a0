package io.kay.simulation;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

import io.kay.Id;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Routing;
import io.kay.internal.route.SendProbe;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.timer.TimerProbe;

/** Sees each message of a simulation when it is sent and before it is handled, with its sender. One thread. */
final class SimulationProbe {

    private final Trace trace;
    private final SimulationFaults faults = new SimulationFaults();
    private final Publications publications = new Publications();
    /** The instance that set the timer that fired last, by the identity of its message. */
    private final IdentityHashMap<EncodedMessage, Id<?>> timed = new IdentityHashMap<>();
    private Id<?> sender = Id.none();

    SimulationProbe(LongSupplier steps) {
        trace = new Trace(steps);
    }

    Trace trace() {
        return trace;
    }

    SimulationFaults faults() {
        return faults;
    }

    Publications publications() {
        return publications;
    }

    /** Sets the sender from now on. */
    void sender(Id<?> id) {
        sender = id;
    }

    /** Records the messages of one system's timers as sent by those who have set them. */
    TimerProbe ofTimers(Routing routing) {
        Map<String, Id<?>> setters = new HashMap<>();
        return new TimerProbe() {
            @Override
            public void set(String timer) {
                setters.put(timer, sender);
            }

            @Override
            public void fires(String timer, long to, EncodedMessage message, boolean direct) {
                timed.clear();
                timed.put(message, setters.getOrDefault(timer, Id.none()));
                if (direct) {
                    sentEncoded(to, message, routing);
                }
            }
        };
    }

    /** Called just before a message's handler. Throws if a fault is planned. */
    void handling(Id<?> recipient, Object message) {
        trace.handled(recipient, message);
        faults.handling(message);
    }

    /** Records the messages that an outbox takes. */
    SendProbe ofSends(Routing routing) {
        return new SendProbe() {
            @Override
            public void sent(long to, Object message) {
                if (message instanceof EncodedMessage encoded) {
                    sentEncoded(to, encoded, routing);
                } else if (!(message instanceof LateAnswer)) { // a trace shows no answers
                    trace.sent(sender, to, null, message);
                }
            }
        };
    }

    /** Records that a message encoded earlier was sent, such as one sent by key or a timer's. */
    private void sentEncoded(long recipient, EncodedMessage message, Routing routing) {
        RegisteredType<?> type = routing.registry().typeAnywhere(recipient);
        KeyFormat keys = type == null ? null : type.keyFormat();
        String key = keys != null && KeySuffix.isNamedBy(recipient) ? keys.show(message.key()) : null;
        trace.sent(timed.getOrDefault(message, sender), recipient, key, message.shown(routing.blocks()));
    }
}
