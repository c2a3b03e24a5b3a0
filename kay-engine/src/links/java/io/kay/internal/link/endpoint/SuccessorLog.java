package io.kay.internal.link.endpoint;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.kay.internal.door.Ingress;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeyHomes;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Operation;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Successors;
import io.kay.message.Block;

/**
 * Keeps which domains have joined after this one. In the replay of a journal, it tells the partitions at the recorded
 * place among their messages; see {@link Successors}. Any thread.
 */
public final class SuccessorLog {

    private static final int DOMAINS = Envelope.size(Envelope.SUCCESSORS);

    private final KeyHomes homes;
    private final List<Mailbox> partitions;
    private final Ingress ingress;

    /** Volatile: a cut reads it without this object's lock. */
    private volatile @Nullable Set<Integer> recorded;

    private record Announcement(Successors successors, int lane, Set<Integer> domains) implements Operation {

        @Override
        public void run() {
            domains.forEach(domain -> successors.learn(lane, domain));
        }

        @Override
        public void abandon(Throwable reason) {
            // The next start announces them again.
        }
    }

    SuccessorLog(Registry registry, Ingress ingress) {
        this.homes = registry.homes();
        this.partitions = registry.mailboxes().stream().filter(each -> each.type().keyFormat() != null).toList();
        this.ingress = ingress;
    }

    /** The domains in a record of the journal. */
    public static Set<Integer> read(Block record) {
        Set<Integer> domains = new TreeSet<>();
        for (int at = DOMAINS; at < Envelope.length(record, 0); at += Integer.BYTES) {
            domains.add(record.getInt(at));
        }
        return domains;
    }

    /** The domains that were recorded last; null if commits or files of format 1 do not tell them. */
    public @Nullable Set<Integer> recorded() {
        return recorded;
    }

    /** A snapshot or the journal contains these domains. All partitions know the first that are recorded. */
    public void recorded(Set<Integer> domains) {
        if (recorded == null) {
            partitions.forEach(partition -> homes.successors().limit(partition.lane(), domains));
        }
        recorded = domains;
    }

    /** The restored state does not tell to which domains it has forwarded, so each partition knows all. */
    public void forget() {
        recorded = null;
        homes.successors().removeLimits();
    }

    /** As {@link LocalEndpoint#shareKeys}. */
    synchronized void share(List<List<Integer>> domains) {
        homes.share(domains);
        Set<Integer> later = homes.later();
        Set<Integer> before = recorded;
        if (partitions.isEmpty() || !homes.isShared() || (before != null && before.containsAll(later))) {
            return;
        }
        recorded = later;
    }

    /** Tells the partitions of some domains, behind the messages by key that were sent to them so far. */
    public void announce(@Nullable Set<Integer> domains) {
        Successors successors = homes.successors();
        for (Mailbox partition : partitions) {
            if (domains != null && !domains.stream().allMatch(each -> successors.isKnown(partition.lane(), each))) {
                ingress.deliver(partition, new Announcement(successors, partition.lane(), domains));
            }
        }
    }

    /** All messages of the journal have been sent again. */
    public synchronized void replayed() {
        homes.successors().removeLimits();
    }
}
