package io.kay.cluster;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.kay.cluster.HostEntry.Arrive;
import io.kay.cluster.table.DomainFacts;
import io.kay.cluster.table.DomainFacts.Knowledge;
import io.kay.cluster.table.DomainFolder;
import io.kay.cluster.table.StateMark;
import io.kay.cluster.table.StoredDomain;
import io.kay.cluster.table.StoredDomain.Other;
import io.kay.internal.route.GuestIncarnations;

/**
 * Founds a table on what the machines have on their disks. An empty table may belong to a new cluster, or to one that
 * has lost its table; a machine with an empty disk cannot tell. So no domain gets a number before all voters have
 * arrived. Each label lists all domains, so one label is enough to wait for the others.
 */
final class Founding {

    private Founding() {}

    /** The table after an arrival at one that has no id. It still has none if voters are missing. */
    static ClusterTable after(ClusterTable table, Arrive arrive) {
        long fresh = arrive.incarnation() == StoredDomain.NO_ID ? 1 : arrive.incarnation();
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
        ClusterTable next = table.with(table.facts().founded(id, false, table.voters()));
        for (ClusterDomain domain : table.living()) {
            next = next.with(domain.number(), DomainFacts.of(domain.home(), Knowledge.UNRECORDED))
                    .with(domain.isRunning() ? domain : domain.vacant(false));
        }
        return next;
    }

    /** The id that most machines have, so that one foreign volume does not decide. */
    private static Optional<Long> commonId(Collection<Arrive> founders) {
        SortedMap<Long, Long> counts = founders.stream()
                .flatMap(founder -> founder.folders().stream().map(DomainFolder::cluster).distinct())
                .filter(id -> id != StoredDomain.NO_ID)
                .collect(Collectors.groupingBy(id -> id, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** Adds what labels say about domains that have not run since the table was rebuilt. */
    static ClusterTable learn(ClusterTable table, List<DomainFolder> folders, int incarnationFloor) {
        if (!table.facts().rebuilt()) {
            return table;
        }
        List<StoredDomain> labels = folders.stream()
                .filter(folder -> folder.cluster() == table.facts().id() || folder.cluster() == StoredDomain.NO_ID)
                .flatMap(folder -> folder.label().filter(label -> label.number() == folder.number()).stream())
                .sorted(Comparator.comparing(StoredDomain::isOfSingleSystem))
                .toList();
        ClusterTable next = table;
        for (Other other : labels.stream().flatMap(label -> label.others().stream()).toList()) {
            next = learn(next, other, new StateMark(other.epoch(), 0, false), "", incarnationFloor);
        }
        for (StoredDomain label : labels) {
            boolean hasId = label.cluster() != StoredDomain.NO_ID;
            if (numbersFit(next, label) && (hasId || hasRoom(next, label))) {
                // Without a recorded order, domains began to share the keys in the order of their numbers.
                Other own = new Other(label.number(), label.home(), label.mark().epoch(), label.incarnation(),
                        hasId ? label.sharesKeysSince() : label.number() + 1, false);
                next = learn(next.with(next.numbers().with(AgreedNumbers.of(label))), own, label.mark(), label.origin(),
                        incarnationFloor);
            }
        }
        return next;
    }

    /** A label without an id is believed only while all domains share the keys in the order of their numbers. */
    private static boolean hasRoom(ClusterTable table, StoredDomain label) {
        if (label.isOfSingleSystem()) {
            return table.domains().isEmpty(); // it may have an instance for any key
        }
        int number = label.number();
        return !table.domains().containsKey(number)
                && !table.pageShares().contains(GuestIncarnations.shareOfDomain(number))
                && table.living()
                        .stream()
                        .allMatch(domain -> domain.sharesKeysSince() == domain.number() + 1
                                || domain.sharesKeysSince() == ClusterDomain.NOT_YET);
    }

    /** The machine of a label that does not fit is refused when it asks for its domain. */
    private static boolean numbersFit(ClusterTable table, StoredDomain label) {
        try {
            var _ = table.numbers().with(AgreedNumbers.of(label));
            return true;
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
