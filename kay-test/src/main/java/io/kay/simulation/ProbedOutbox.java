package io.kay.simulation;

import io.kay.ingress.IngressLog;
import io.kay.ingress.IngressOutbox;
import io.kay.lifecycle.TimeSource;
import io.kay.route.EncodedMessage;
import io.kay.route.Routing;

/** An outbox for external threads that notifies a probe of each message. */
final class ProbedOutbox extends IngressOutbox {

    private final SimulationProbe probe;

    private final Routing routing;

    ProbedOutbox(Routing routing, int number, TimeSource time, IngressLog log, SimulationProbe probe) {
        super(routing, number, time, log);
        this.routing = routing;
        this.probe = probe;
    }

    @Override
    protected void sent(long to, Object message) {
        probe.sent(to, message);
    }

    @Override
    protected void sent(long to, EncodedMessage message) {
        probe.sent(to, message, routing);
    }
}
