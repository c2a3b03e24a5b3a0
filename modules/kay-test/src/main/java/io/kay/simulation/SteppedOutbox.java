package io.kay.simulation;

import java.util.ArrayList;
import java.util.List;

import io.kay.internal.route.Routing;
import io.kay.internal.route.SendProbe;
import io.kay.internal.turn.TurnPublisher;

/** The outbox of a simulated worker. Published lane by lane, and partly before the turn ends if requested. */
final class SteppedOutbox extends SendProbe {

    private final SteppedExecution execution;
    private final List<Integer> lanes = new ArrayList<>();

    private final SendProbe sends;
    final TurnPublisher publisher;
    private boolean withinPair;

    SteppedOutbox(Routing routing, SteppedExecution execution) {
        this.publisher = new TurnPublisher(routing, this);
        this.sends = execution.probe(routing);
        this.execution = execution;
    }

    @Override
    public void sent(long to, Object message) {
        Trace trace = execution.probe().trace();
        int before = trace.events().size();
        sends.sent(to, message);
        if (trace.events().size() > before) {
            Trace.Event event = trace.events().get(before);
            publisher.call().ifUndone(() -> trace.withdraw(event));
        }
    }

    @Override
    public void pairFollows() {
        withinPair = true;
    }

    @Override
    public void appended(int lane) {
        if (!lanes.contains(lane)) {
            lanes.add(lane);
        }
        if (withinPair) {
            withinPair = false;
        } else if (execution.leavesEarly()) {
            publisher.publishEarly(lane);
        }
    }

    /**
     * Publishes one lane. Lanes with births come first.
     *
     * @return whether there was one
     */
    boolean publishOne(DecisionSource decisions) {
        lanes.removeIf(lane -> publisher.outbox().messages(lane) == 0);
        List<Integer> births = lanes.stream().filter(publisher.outbox()::hasBirths).toList();
        List<Integer> possible = births.isEmpty() ? lanes : births;
        if (possible.isEmpty()) {
            publisher.flush(); // nothing is left to publish: this only clears the lanes
            return false;
        }
        publisher.publish(possible.get(decisions.below(possible.size())), null);
        return true;
    }
}
