package io.kay.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.link.stream.Location;
import io.kay.internal.link.stream.Topology;
import io.kay.internal.message.MessageTypes;

/**
 * Connects simulated machines. Each frame between them is sent and received in a step of its own, so others come between.
 * Machines have the numbers in which they joined, from 0. One thread.
 */
public final class SimulatedNetwork implements StepSource {

    private static final int LONGEST_DISTURBANCE_STEPS = 256;
    /** Until the caller ends it. */
    private static final long FOR_GOOD = Long.MAX_VALUE;

    private final Schedule schedule;
    private final Systems systems;
    private final NetworkFaults faults = new NetworkFaults();
    private final List<SteppedLinks> machines = new ArrayList<>();
    /** By domain. */
    private final Map<Integer, LocalEndpoint> gates = new TreeMap<>();
    /** By domain. */
    private final Map<Integer, Location> locations = new TreeMap<>();
    /** The domains that joined before the first step, then each later one. They share the keys of instances. */
    private final List<List<Integer>> joined = new ArrayList<>();
    private long version;
    /** The step at which a direction is open again. */
    private final Map<Direction, Long> cuts = new HashMap<>();
    /** By machine, the step at which it continues. */
    private final Map<Integer, Long> frozen = new HashMap<>();
    /** By direction, when the receiver last looked for room, in steps of systems. */
    private final Map<Direction, Long> looked = new HashMap<>();
    private long ownSteps;

    private record Direction(int from, int to) {}

    /** The systems of the machines. */
    @FunctionalInterface
    interface Systems {

        /** Lets the system of a domain stand still or go on. */
        void freeze(int domain, boolean frozen);
    }

    SimulatedNetwork(Schedule schedule, Systems systems) {
        this.schedule = schedule;
        this.systems = systems;
    }

    /**
     * Connects a machine that runs one system with all others.
     *
     * @param gate where messages leave and enter the system
     * @param streams the messages between the system and others
     */
    @Internal
    public void join(LocalEndpoint gate, DomainStreams streams) {
        SteppedLinks links = new SteppedLinks("machine-" + machines.size(), gate.messages());
        links.add(streams);
        join(gate, links);
    }

    /**
     * As {@link #join(LocalEndpoint, DomainStreams)}, with links that have the system's streams already.
     *
     * @param gate where messages leave and enter the system
     * @param links the links of the machine
     */
    @Internal
    public void join(LocalEndpoint gate, SteppedLinks links) {
        if (machines.isEmpty()) {
            schedule.add(this);
        }
        machines.add(links);
        meetOthers(gate, links);
    }

    /**
     * Lets a domain that has stopped resume, from its newest snapshot. On another machine than before, it has moved.
     *
     * @param machine number of the machine that runs it from now on
     * @param gate where messages leave and enter its new system
     * @param streams the messages between the system and others
     */
    @Internal
    public void resume(int machine, LocalEndpoint gate, DomainStreams streams) {
        SteppedLinks links = machines.get(checked(machine));
        links.add(streams);
        meetOthers(gate, links);
        systems.freeze(gate.domain(), isFrozen(machine));
    }

    /** Lets a machine without domains start again with another version of the application. */
    void replaceBuild(int machine, MessageTypes messages) {
        for (int other = 0; other < machines.size(); other++) {
            disconnect(machine, other);
            SteppedConnection near = connection(machine, other);
            while (near != null && near.arriving() > 0) { // no domain of the new build may get these frames
                near.receive();
            }
        }
        machines.get(machine).replaceBuild(messages);
    }

    private void meetOthers(LocalEndpoint gate, SteppedLinks links) {
        gates.remove(gate.domain());
        gates.values().forEach(other -> {
            other.add(gate.domain());
            gate.add(other.domain());
        });
        gates.put(gate.domain(), gate);
        shareKeys(gate.domain());
        gate.onStop(() -> links.remove(gate.domain()));
        machines.forEach(machine -> machine.domains().forEach((domain, incarnation) -> {
            Location before = locations.get(domain);
            int epoch = before == null ? 0 : before.epoch() + (before.machine().equals(machine.machine()) ? 0 : 1);
            locations.put(domain, new Location(machine.machine(), epoch, incarnation));
        }));
        Topology topology = new Topology(++version, machines.stream().map(SteppedLinks::identity).toList(), locations);
        machines.forEach(machine -> machine.update(topology));
    }

    private void shareKeys(int domain) {
        if (joined.stream().noneMatch(together -> together.contains(domain))) {
            if (joined.isEmpty() || schedule.steps() > 0) {
                joined.add(new ArrayList<>());
            }
            joined.getLast().add(domain);
        }
        gates.values().forEach(gate -> gate.shareKeys(joined));
    }

    /** {@return whether nothing is on its way, and all that was sent is confirmed} */
    public boolean isDrained() {
        return machines.stream().allMatch(SteppedLinks::isDrained);
    }

    /** {@return what disturbs the network by itself} */
    public NetworkFaults faults() {
        return faults;
    }

    // Disturbances by the caller

    /**
     * Cuts two machines off from each other until {@link #heal}. What they send waits. By the seed, their connection also
     * breaks, and what was on its way is sent again.
     *
     * @param one number of a machine
     * @param other number of another machine
     */
    public void cut(int one, int other) {
        cutOneWay(one, other);
        cutOneWay(other, one);
    }

    /**
     * As {@link #cut}, but only for what one of them sends.
     *
     * @param from number of the machine that no longer reaches the other one
     * @param to number of the other machine
     */
    public void cutOneWay(int from, int to) {
        cut(new Direction(checked(from), checked(to)), FOR_GOOD);
    }

    /** Lets all machines reach each other again. */
    public void heal() {
        cuts.clear();
    }

    /**
     * Lets a machine stand still: its handlers, timers and links.
     *
     * @param machine its number
     */
    public void freeze(int machine) {
        freeze(checked(machine), FOR_GOOD);
    }

    /**
     * Lets a frozen machine go on.
     *
     * @param machine its number
     */
    public void thaw(int machine) {
        if (frozen.remove(checked(machine)) != null) {
            machines.get(machine).domains().keySet().forEach(domain -> systems.freeze(domain, false));
        }
    }

    private int checked(int machine) {
        if (machine < 0 || machine >= machines.size()) {
            throw new IllegalArgumentException(
                    "There is no machine " + machine + "; use 0 to " + (machines.size() - 1));
        }
        return machine;
    }

    private void cut(Direction direction, long until) {
        cuts.merge(direction, until, Math::max);
        if (schedule.decisions().happens(1.0 / 2)) {
            disconnect(direction.from, direction.to);
        }
    }

    private void freeze(int machine, long until) {
        frozen.merge(machine, until, Math::max);
        machines.get(machine).domains().keySet().forEach(domain -> systems.freeze(domain, true));
    }

    // Steps

    @Override
    public void addPossible(List<Runnable> steps) {
        if (!steps.isEmpty()) { // else a system that continues now would be asked too late what it has to do
            endDisturbances(schedule.steps());
            disturb();
        }
        for (int one = 0; one < machines.size(); one++) {
            for (int other = one; other < machines.size(); other++) {
                addPossible(steps, one, other);
            }
        }
    }

    private void addPossible(List<Runnable> steps, int one, int other) {
        SteppedConnection near = connection(one, other);
        SteppedConnection far = connection(other, one);
        if (near != null && far != null && !(isOver(near) && isOver(far))) {
            addEnd(steps, near, new Direction(other, one));
            if (one != other) {
                addEnd(steps, far, new Direction(one, other));
            }
        } else if (!isFrozen(one) && !isFrozen(other) && !isCut(new Direction(one, other))
                && !isCut(new Direction(other, one))) {
            add(steps, () -> machines.get(one).connect(machines.get(other)));
        }
    }

    private @Nullable SteppedConnection connection(int at, int peer) {
        return machines.get(at).connection(machines.get(peer));
    }

    private static boolean isOver(SteppedConnection end) {
        return end.isBroken() && end.arriving() == 0;
    }

    private void addEnd(List<Runnable> steps, SteppedConnection end, Direction towards) {
        if (isFrozen(towards.to)) {
            return;
        }
        if (end.arriving() > 0 && (end.isBroken() || !isCut(towards))) {
            add(steps, () -> receive(end, towards));
        }
        if (end.maySend()) {
            add(steps, end::send);
        }
        if (end.mayConfirm()) {
            add(steps, end::confirm);
        }
        long systemSteps = schedule.steps() - ownSteps;
        if (end.withholds() && !Objects.equals(looked.get(towards), systemSteps)) { // else nothing has changed
            add(steps, () -> {
                looked.put(towards, systemSteps);
                end.lookForRoom();
            });
        }
    }

    private void add(List<Runnable> steps, Runnable step) {
        steps.add(() -> {
            ownSteps++;
            step.run();
        });
    }

    private void receive(SteppedConnection end, Direction towards) {
        if (towards.from != towards.to && schedule.decisions().happens(faults.disconnect())) {
            disconnect(towards.from, towards.to);
        } else {
            end.receive();
        }
    }

    private void disconnect(int one, int other) {
        SteppedConnection near = connection(one, other);
        SteppedConnection far = connection(other, one);
        if (near != null && far != null) {
            near.end(schedule.decisions().below(near.arriving() + 1), schedule.decisions().below(far.arriving() + 1));
        }
    }

    // Disturbances by the seed

    private void disturb() {
        DecisionSource decisions = schedule.decisions();
        if (machines.size() > 1 && decisions.happens(faults.cut())) {
            int from = decisions.below(machines.size());
            int to = (from + 1 + decisions.below(machines.size() - 1)) % machines.size();
            long until = schedule.steps() + 1 + decisions.below(LONGEST_DISTURBANCE_STEPS);
            cut(new Direction(from, to), until);
            if (decisions.happens(1.0 / 2)) {
                cut(new Direction(to, from), until);
            }
        }
        if (decisions.happens(faults.freeze())) {
            freeze(decisions.below(machines.size()),
                    schedule.steps() + 1 + decisions.below(LONGEST_DISTURBANCE_STEPS));
        }
    }

    @Override
    public void addHeldBack(List<Runnable> steps) {
        if (hasTemporary(cuts) || hasTemporary(frozen)) {
            add(steps, () -> endDisturbances(FOR_GOOD - 1));
        }
    }

    private static boolean hasTemporary(Map<?, Long> disturbances) {
        return disturbances.values().stream().anyMatch(until -> until < FOR_GOOD);
    }

    private void endDisturbances(long upTo) {
        cuts.values().removeIf(until -> until <= upTo);
        List.copyOf(frozen.entrySet()).forEach(entry -> {
            if (entry.getValue() <= upTo) {
                thaw(entry.getKey());
            }
        });
    }

    private boolean isCut(Direction direction) {
        return cuts.containsKey(direction);
    }

    private boolean isFrozen(int machine) {
        return frozen.containsKey(machine);
    }
}
