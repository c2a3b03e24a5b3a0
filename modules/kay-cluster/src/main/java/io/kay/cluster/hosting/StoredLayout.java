package io.kay.cluster.hosting;

import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

import io.kay.cluster.AgreedNumbers;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.FixedDomains;
import io.kay.cluster.PodEntry.Enter;
import io.kay.cluster.table.DomainFolder;
import io.kay.cluster.table.StateMark;
import io.kay.cluster.table.StoredDomain;
import io.kay.cluster.table.StoredDomain.Other;
import io.kay.internal.route.Fronts;
import io.kay.internal.route.GuestIncarnations;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.start.StoredNumbers;
import io.kay.remote.DomainStore;

/** The domains with which a cluster begins on a store: those that were imported or ran alone there, and new ones. */
final class StoredLayout {

    /** The machine of all domains after an export, as the names of pods do not last. */
    private static final String EXPORTED_HOME = "kay-0";

    private final AgreedNumbers declared;

    /** By number, since when each shares the keys. */
    private final SortedMap<Integer, Integer> shares = new TreeMap<>();
    private final Set<Integer> lost = new HashSet<>();
    private AgreedNumbers stored = AgreedNumbers.NONE;
    private int incarnationFloor = Math.max(1, MachineHost.secondsSinceBeginning());

    private StoredLayout(AgreedNumbers declared) {
        this.declared = declared;
    }

    /** The entry with which a pod joins. Changes nothing, and throws if the number of domains does not fit. */
    static Enter entry(ClusterSettings settings, long incarnation, AgreedNumbers declared, FixedDomains domains,
            ClusterTable table) {
        StoredLayout layout = new StoredLayout(declared);
        if (!table.hasFronts()) {
            layout.read(domains.store());
            layout.fill(domains.count());
        } else if (table.domains().size() == domains.count()) {
            table.domains().forEach((number, domain) -> layout.shares.put(number, domain.sharesKeysSince()));
        } else {
            throw refusal(table.whyNotOfSize(domains.count()));
        }
        return new Enter(settings.machine(), incarnation, settings.host(), settings.port(),
                merged(declared, layout.stored), layout.shares, layout.incarnationFloor, false);
    }

    /** What an export needs to be a cluster again, on directories or in another store. */
    static String label(ClusterDomain domain, ClusterTable table) {
        StoredDomain label = table.label(domain, new StateMark(domain.epoch(), 0, false));
        List<Other> others = label.others()
                .stream()
                .map(one -> new Other(one.number(), EXPORTED_HOME, 0, one.incarnation(), one.sharesKeysSince(), false))
                .toList();
        return LabelFile.text(new StoredDomain(label.number(), EXPORTED_HOME, label.incarnation(), label.types(),
                label.traits(), label.cluster(), EXPORTED_HOME, label.mark(), label.sharesKeysSince(), others));
    }

    private void read(DomainStore store) {
        SortedSet<Integer> numbers = store.domains();
        for (int number : numbers) {
            store.label(number)
                    .map(text -> LabelFile.read(text, Path.of(DomainFolder.name(number), StoredDomain.FILE)))
                    .ifPresent(this::learn);
        }
        for (int number : numbers) {
            if (shares.putIfAbsent(number, 1) == null && shares.size() > 1) {
                throw refusal("The store has the domains " + numbers + ", but they did not run in one cluster, so their"
                        + " keys may collide. Nothing was changed. Use another kay.store.jdbc.schema");
            }
            Path copy = store.prefetch(number);
            StoredNumbers.read(copy)
                    .ifPresent(
                            found -> stored =
                                    new SingleSystemState(copy, declared, Disk.REAL).added(stored, found, stored));
        }
        shares.keySet().removeAll(lost);
    }

    private void learn(StoredDomain label) {
        // Without a recorded order, domains began to share the keys in the order of their numbers.
        shares.merge(label.number(),
                label.cluster() == StoredDomain.NO_ID ? label.number() + 1 : label.sharesKeysSince(), Math::max);
        incarnationFloor = Math.max(incarnationFloor, label.incarnation() + 1);
        stored = merged(stored, new AgreedNumbers(label.types(), label.traits()));
        for (Other other : label.others()) {
            shares.merge(other.number(), other.sharesKeysSince(), Math::max);
            if (other.lost()) {
                lost.add(other.number());
            }
        }
    }

    /** New domains begin after the stored ones, which may have an instance for any of their keys. */
    private void fill(int count) {
        if (shares.size() > count) {
            throw refusal("kay.cluster.domains is " + count + ", but the store has the domains " + shares.keySet()
                    + ". Nothing was changed. Set it to " + shares.size() + " or more");
        }
        for (int number = 0; shares.size() < count; number++) {
            int pages = GuestIncarnations.shareOfDomain(number);
            if (!lost.contains(number)
                    && shares.keySet().stream().noneMatch(other -> GuestIncarnations.shareOfDomain(other) == pages)) {
                shares.put(number, ClusterDomain.NOT_YET);
            }
        }
        if (shares.lastKey() >= Fronts.FIRST) {
            throw refusal(
                    "The store has domain " + shares.lastKey() + ", but kay.cluster.domains needs the numbers from "
                            + Fronts.FIRST + " for fronts. Nothing was changed. Go on without that property");
        }
        int last = Collections.max(shares.values()) + 1;
        shares.replaceAll((_, since) -> since == ClusterDomain.NOT_YET ? last : since);
    }

    private static AgreedNumbers merged(AgreedNumbers first, AgreedNumbers overriding) {
        Map<String, Integer> types = new TreeMap<>(first.types());
        Map<String, Integer> traits = new TreeMap<>(first.traits());
        types.putAll(overriding.types());
        traits.putAll(overriding.traits());
        return new AgreedNumbers(types, traits);
    }

    private static ClusterException refusal(String reason) {
        return new ClusterException(ClusterException.Reason.REFUSED, reason, null);
    }
}
