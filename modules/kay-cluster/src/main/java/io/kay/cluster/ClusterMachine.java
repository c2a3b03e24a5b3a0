package io.kay.cluster;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.kay.internal.link.stream.Machine;

/**
 * One machine that belongs to a cluster: one process.
 *
 * @param name its name, unique in the cluster
 * @param incarnation a random number of this start of the process
 * @param host host name or IP address where it accepts links
 * @param port port where it accepts links
 * @param voter whether it takes part in decisions; other machines only follow them
 * @param keepsState whether its domains can resume after it has left; else they end with it
 * @param state what it is doing
 * @param unfit numbers of domains that it could not resume, as after an upgrade of other machines
 */
public record ClusterMachine(String name, long incarnation, String host, int port, boolean voter, boolean keepsState,
        State state, Set<Integer> unfit) {

    /** Copies the numbers. */
    public ClusterMachine {
        unfit = Set.copyOf(unfit);
    }

    /** What a machine is doing. */
    public enum State {
        /** It belongs to the cluster, and is still starting. */
        JOINING,
        /** It can run domains of other machines, too. */
        UP,
        /** It is shutting down and takes no further domains. */
        LEAVING
    }

    ClusterMachine with(State next) {
        return new ClusterMachine(name, incarnation, host, port, voter, keepsState, next, unfit);
    }

    ClusterMachine unfitFor(int domain) {
        Set<Integer> numbers = new TreeSet<>(unfit);
        numbers.add(domain);
        return new ClusterMachine(name, incarnation, host, port, voter, keepsState, state, numbers);
    }

    ClusterMachine fitFor(List<Integer> domains) {
        Set<Integer> numbers = new TreeSet<>(unfit);
        domains.forEach(numbers::remove);
        return new ClusterMachine(name, incarnation, host, port, voter, keepsState, state, numbers);
    }

    ClusterMachine voting(boolean votes) {
        return new ClusterMachine(name, incarnation, host, port, votes, keepsState, state, unfit);
    }

    /** As links see it. A host name is looked up at each connect, as its address may change. */
    Machine machine() {
        return new Machine(name, incarnation, address(host, port));
    }

    private static InetSocketAddress address(String host, int port) {
        try {
            return new InetSocketAddress(InetAddress.ofLiteral(host), port);
        } catch (IllegalArgumentException e) {
            return InetSocketAddress.createUnresolved(host, port);
        }
    }
}
