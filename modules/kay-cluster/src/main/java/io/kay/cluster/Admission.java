package io.kay.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.kay.cluster.ClusterEntry.Join;
import io.kay.cluster.ClusterTable.Outcome;
import io.kay.internal.route.GuestIncarnations;

/**
 * Applies a {@link Join}, which takes the machine's word for what it has stored. Logs of format 2 contain such entries,
 * so their meaning must not change. A {@link ClusteredSystem} joins by an {@link Arrival}.
 */
final class Admission {

    private final ClusterTable table;
    private final Join join;
    private final List<ClusterDomain> changed = new ArrayList<>();

    Admission(ClusterTable table, Join join) {
        this.table = table;
        this.join = join;
    }

    Outcome outcome() {
        String name = join.machine();
        ClusterMachine known = table.machines().get(name);
        if (known != null) {
            return repeated(table, known, join.incarnation());
        }
        if (!table.voters().isEmpty() && !table.voters().equals(join.voters())) {
            return table.refused("The voters of " + name + " are " + join.voters() + ", but those of the cluster are "
                    + table.voters() + ". Give all machines the same voters");
        }
        try {
            AgreedNumbers numbers = table.numbers().with(join.numbers());
            String refusal = isNew() ? newDomain() : ownDomain();
            return refusal.isEmpty() ? admitted(numbers) : table.refused(refusal);
        } catch (AgreedNumbers.ConflictException e) {
            return table.refused(name + " cannot join: " + e.getMessage() + ". Start it with an empty directory");
        }
    }

    /** A machine asks to join under a name that the table has. */
    static Outcome repeated(ClusterTable table, ClusterMachine known, long incarnation) {
        return known.incarnation() == incarnation
                ? table.accepted()
                : table.refused("The name " + known.name() + " is taken by the machine at " + known.host() + ":"
                        + known.port() + ". Give this machine another name, or wait until the other one has left");
    }

    private boolean isNew() {
        return join.domain() == ClusterEntry.NO_DOMAIN || join.domain() == ClusterEntry.NO_STATE;
    }

    private Outcome admitted(AgreedNumbers numbers) {
        ClusterMachine machine = new ClusterMachine(join.machine(), join.incarnation(), join.host(), join.port(),
                join.voters().contains(join.machine()), join.domain() != ClusterEntry.NO_STATE,
                ClusterMachine.State.JOINING, Set.of());
        return table.withVoters(join.voters()).with(machine).withDomains(changed).with(numbers).accepted();
    }

    /**
     * The machine comes with the state of a domain. If another machine has run that domain since, the state is out of
     * date; the domain then comes back by a move.
     */
    private String ownDomain() {
        int number = join.domain();
        String directory = "The directory of " + join.machine() + " has domain " + number + ", which ";
        if (number < 0 || number > ClusterDomain.MAX_NUMBER) {
            return directory + "is no number of a domain; use 0 to " + ClusterDomain.MAX_NUMBER;
        }
        ClusterDomain domain = table.domains().get(number);
        if (domain == null) {
            ClusterDomain other = living().get(GuestIncarnations.shareOfDomain(number));
            if (other != null) {
                return directory + "would give pages of browsers the same ids as domain " + other.number()
                        + ". Start " + other.home() + " with an empty directory first, so that it gets another domain";
            }
            changed.add(ClusterDomain.first(number, join.machine(), join.domainIncarnation() + 1));
            return "";
        }
        if (domain.state() == ClusterDomain.State.LOST) {
            return directory + "the cluster has given up. Start the machine with an empty directory";
        }
        boolean ranHere = domain.owner().equals(join.machine());
        if (!ranHere && !domain.home().equals(join.machine())) {
            return directory + "belongs to " + domain.home() + ". Start the machine with its own or an empty directory";
        }
        if (domain.isVacant() && ranHere) {
            changed.add(domain.runBy(join.machine()));
        }
        return "";
    }

    /** All domains that are not lost, by the incarnations that they give to pages. */
    private Map<Integer, ClusterDomain> living() {
        Map<Integer, ClusterDomain> living = new HashMap<>();
        for (ClusterDomain domain : table.domains().values()) {
            if (domain.state() != ClusterDomain.State.LOST) {
                living.put(GuestIncarnations.shareOfDomain(domain.number()), domain);
            }
        }
        changed.stream()
                .filter(domain -> domain.state() == ClusterDomain.State.LOST)
                .forEach(domain -> living.remove(GuestIncarnations.shareOfDomain(domain.number())));
        return living;
    }

    /** The machine has no state. What it once had is lost, unless another machine runs it. */
    private String newDomain() {
        for (ClusterDomain domain : table.domains().values()) {
            if (domain.home().equals(join.machine())) {
                changed.add(without(domain));
            }
        }
        Set<Integer> taken = living().keySet();
        if (taken.size() == GuestIncarnations.DOMAINS) {
            return "The cluster has " + taken.size() + " domains, as many as it can have at a time. Run fewer machines";
        }
        int number = 0;
        while (table.domains().containsKey(number) || taken.contains(GuestIncarnations.shareOfDomain(number))) {
            number++;
        }
        if (number > ClusterDomain.MAX_NUMBER) {
            return "The cluster has used all " + (ClusterDomain.MAX_NUMBER + 1) + " numbers of domains. Start "
                    + join.machine() + " with the directory that it had before";
        }
        changed.add(ClusterDomain.first(number, join.machine(), 1));
        return "";
    }

    private static ClusterDomain without(ClusterDomain domain) {
        return domain.isRunning() ? domain.home(domain.owner())
                : domain.isRestoring() ? domain.home(domain.target()) : domain.lost();
    }
}
