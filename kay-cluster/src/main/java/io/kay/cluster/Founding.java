package io.kay.cluster;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.kay.cluster.DomainFacts.Knowledge;
import io.kay.cluster.HostEntry.Arrive;
import io.kay.cluster.StoredDomain.Other;
import io.kay.route.PageIncarnations;

/**
 * Founds a table on what the machines have on their disks. An empty table may belong to a new cluster, or to one that
 * has lost its table; a machine with an empty disk cannot tell. So no domain gets a number before all voters have
 * arrived. Each label lists all domains, so one label is enough to wait for the others.
 */
final class Founding {

    private Founding() {}

    /** The table after an arrival at one that has no id. It still has none if voters are missing. */
    static ClusterTable after(ClusterTable table, Arrive arrive) {
        long fresh = arrive.incarnation() == ClusterFacts.NO_ID ? 1 : arrive.incarnation();
        if (!table.domains().isEmpty()) {
            return upgraded(table, fresh);
        }
        ClusterFacts facts = table.facts().withFounder(arrive);
        if (!facts.founders().keySet().containsAll(arrive.voters())) {
            return table.with(facts);
        }
        Collection<Arrive> founders = facts.founders().values();
        List<DomainFolder> folders = founders.stream().flatMap(founder -> founder.folders().stream()).toList();
        boolean onState = folders.stream().anyMatch(folder -> folder.label().isPresent());
        ClusterTable founded = table.withVoters(arrive.voters())
                .with(facts.founded(commonId(founders).orElse(fresh), onState, arrive.voters()));
        return learn(founded, folders, arrive.incarnationFloor());
    }

    /** A table of format 2 calls a domain saved even if its last snapshot has failed. */
    private static ClusterTable upgraded(ClusterTable table, long id) {
        return table.with(table.facts().founded(id, false, table.voters()))
                .withDomains(table.living()
                        .stream()
                        .filter(domain -> !domain.isRunning())
                        .map(domain -> domain.vacant(false))
                        .toList());
    }

    /** The id that most machines have, so that one foreign volume does not decide. */
    private static Optional<Long> commonId(Collection<Arrive> founders) {
        SortedMap<Long, Long> counts = founders.stream()
                .flatMap(founder -> founder.folders().stream().map(DomainFolder::cluster).distinct())
                .filter(id -> id != ClusterFacts.NO_ID)
                .collect(Collectors.groupingBy(id -> id, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** Adds what labels say about domains that have not run since the table was rebuilt. */
    static ClusterTable learn(ClusterTable table, List<DomainFolder> folders, int incarnationFloor) {
        if (!table.facts().rebuilt()) {
            return table;
        }
        List<StoredDomain> labels = folders.stream()
                .filter(folder -> folder.cluster() == table.facts().id() || folder.cluster() == ClusterFacts.NO_ID)
                .flatMap(folder -> folder.label().filter(label -> label.number() == folder.number()).stream())
                .toList();
        ClusterTable next = table;
        for (Other other : labels.stream().flatMap(label -> label.others().stream()).toList()) {
            next = learn(next, other, new StateMark(other.epoch(), 0, false), "", incarnationFloor);
        }
        for (StoredDomain label : labels) {
            boolean hasId = label.cluster() != ClusterFacts.NO_ID;
            if (fits(next, label) && (hasId || !next.domains().containsKey(label.number()))) {
                // Without a recorded order, domains began to share the keys in the order of their numbers.
                Other own = new Other(label.number(), label.home(), label.mark().epoch(), label.incarnation(),
                        hasId ? label.sharesKeysSince() : label.number() + 1, false);
                next = learn(next.with(next.numbers().with(label.numbers())), own, label.mark(), label.origin(),
                        incarnationFloor);
            }
        }
        return next;
    }

    /** The machine of a label that does not fit is refused when it asks for its domain. */
    private static boolean fits(ClusterTable table, StoredDomain label) {
        try {
            var _ = table.numbers().with(label.numbers());
            return table.domains().containsKey(label.number()) || label.cluster() != ClusterFacts.NO_ID
                    || !table.pageShares().contains(PageIncarnations.shareOfDomain(label.number()));
        } catch (AgreedNumbers.ConflictException e) {
            return false;
        }
    }

    /** The latest mark names the home; at the same mark, the domain's own label, which alone has an origin. */
    private static ClusterTable learn(ClusterTable table, Other told, StateMark mark, String origin, int floor) {
        int number = told.number();
        DomainFacts facts = table.facts().of(number);
        ClusterDomain known = table.domains().get(number);
        if (known == null) {
            known = ClusterDomain.first(number, told.home(), floor).vacant(false);
        } else if (facts.knowledge() != Knowledge.REBUILT || known.isRunning()) {
            return table;
        }
        StateMark latest = facts.mark().max(mark);
        boolean later = !latest.equals(facts.mark())
                || (latest.equals(mark) && facts.origin().isEmpty() && !origin.isEmpty());
        ClusterDomain domain = new ClusterDomain(number, later ? told.home() : known.home(),
                later ? told.home() : known.owner(), known.target(), Math.max(known.epoch(), told.epoch()),
                Math.max(known.incarnation(), told.incarnation()), known.state(),
                Math.max(known.sharesKeysSince(), told.sharesKeysSince()));
        if (told.lost()) {
            return table.with(domain.lost());
        }
        // A target that is restoring it would do so with an outdated incarnation.
        return table.with(number, new DomainFacts(origin.isEmpty() ? facts.origin() : origin, Knowledge.REBUILT, latest,
                facts.obstacle(), facts.transfer())).with(domain.equals(known) ? domain : domain.withdrawn());
    }
}
