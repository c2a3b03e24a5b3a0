package io.kay.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.kay.api.Internal;

/**
 * Agreement inside one process, without network and disk: for simulated clusters and for tests. Entries are agreed in the
 * order of the calls, so the same calls lead to the same result. All replicas are called by the thread that calls.
 */
@Internal
public final class LocalConsensus implements Consensus {

    private final Group group;
    private final Peer self;
    /** Of the group's entries, how many the replica has applied. All fields are guarded by the group. */
    private int applied;
    private boolean connected;
    private Optional<Replica> replica = Optional.empty();

    /** Machines that agree with each other. Any thread may call the methods. */
    public static final class Group {

        private final boolean stepped;
        private final List<Entry> entries = new ArrayList<>();
        private final List<LocalConsensus> members = new ArrayList<>();
        private long term;

        /**
         * Makes a group without members.
         *
         * @param stepped whether machines apply an entry only at {@link LocalConsensus#step}; else all do so at once
         */
        public Group(boolean stepped) {
            this.stepped = stepped;
        }

        private synchronized void run() {
            List.copyOf(members).forEach(member -> {
                boolean more = !stepped;
                while (more) {
                    more = member.step();
                }
            });
        }

        private synchronized List<LocalConsensus> connected() {
            return members.stream().filter(member -> member.connected).toList();
        }
    }

    private static final class Entry {

        private final Peer by;
        private final byte[] bytes;
        private final CompletableFuture<String> result = new CompletableFuture<>();

        Entry(Peer by, byte[] bytes) {
            this.by = by;
            this.bytes = bytes;
        }
    }

    /**
     * Makes the part of one machine.
     *
     * @param group with whom it agrees
     * @param name its name
     * @param incarnation its incarnation
     */
    public LocalConsensus(Group group, String name, long incarnation) {
        this.group = group;
        self = new Peer(name, incarnation);
    }

    @Override
    public void start(Replica follower) {
        synchronized (group) {
            follower.clear();
            replica = Optional.of(follower);
            group.members.add(this);
            connect(true);
        }
    }

    /**
     * Cuts this machine off from the others, or connects it again. While it is cut off it applies nothing and nobody applies
     * what it proposes. The first connected machine of the group leads.
     *
     * @param value whether the others reach it
     */
    public void connect(boolean value) {
        synchronized (group) {
            connected = value;
            group.term++;
            group.run();
        }
    }

    /**
     * Applies the next entry.
     *
     * @return whether there was one
     */
    public boolean step() {
        synchronized (group) {
            if (!connected || replica.isEmpty() || applied == group.entries.size()) {
                return false;
            }
            Entry entry = group.entries.get(applied++);
            String answer = replica.get().apply(entry.bytes);
            if (entry.by.equals(self)) {
                entry.result.complete(answer);
            }
            return true;
        }
    }

    @Override
    public CompletableFuture<String> propose(byte[] entry) {
        Entry proposed = new Entry(self, entry.clone());
        synchronized (group) {
            if (connected) {
                group.entries.add(proposed);
                group.run();
            }
        }
        return proposed.result;
    }

    @Override
    public CompletableFuture<?> decide(byte[] entry) {
        synchronized (group) {
            return leader().filter(leader -> leader.name().equals(self.name())).isPresent()
                    ? propose(entry)
                    : CompletableFuture.failedFuture(new ClusterException(self.name() + " does not lead"));
        }
    }

    @Override
    public Set<Peer> reachable() {
        synchronized (group) {
            return connected ? group.connected().stream().map(member -> member.self).collect(Collectors.toSet())
                    : Set.of(self);
        }
    }

    @Override
    public Optional<Leader> leader() {
        synchronized (group) {
            return connected ? Optional.of(new Leader(group.connected().getFirst().self.name(), group.term))
                    : Optional.empty();
        }
    }

    @Override
    public void close() {
        synchronized (group) {
            connect(false);
            group.members.remove(this);
        }
    }
}
