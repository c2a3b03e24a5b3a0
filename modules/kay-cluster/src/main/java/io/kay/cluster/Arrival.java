package io.kay.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.kay.cluster.ClusterTable.Outcome;
import io.kay.cluster.HostEntry.Arrive;
import io.kay.cluster.table.DomainFacts;
import io.kay.cluster.table.DomainFacts.Knowledge;
import io.kay.cluster.table.DomainFolder;
import io.kay.cluster.table.StoredDomain;
import io.kay.internal.route.GuestIncarnations;

/**
 * Decides whether a machine may join. The table says which domains belong to it, and the machine must have the state of
 * each. Only one to which no domain belongs gets a new one.
 */
final class Arrival {

    private final Arrive arrive;
    private final String name;
    private final List<String> refusals = new ArrayList<>();
    /** As it will be if nothing is refused. */
    private ClusterTable table;

    private Arrival(ClusterTable table, Arrive arrive) {
        this.table = table;
        this.arrive = arrive;
        this.name = arrive.machine();
    }

    static Outcome outcome(ClusterTable table, Arrive arrive) {
        ClusterMachine known = table.machines().get(arrive.machine());
        if (known != null) {
            return Admission.repeated(table, known, arrive.incarnation());
        }
        if (table.facts().id() != StoredDomain.NO_ID) {
            return new Arrival(table, arrive).decide();
        }
        ClusterTable founded = Founding.after(table, arrive);
        if (founded.facts().id() == StoredDomain.NO_ID) {
            return founded.accepted();
        }
        // The others need the new table even if the last founder is refused. It hears why when it asks again.
        Outcome outcome = new Arrival(founded, arrive).decide();
        return outcome.accepted() || !table.domains().isEmpty() ? outcome : founded.accepted();
    }

    private Outcome decide() {
        table = Founding.learn(table, arrive.folders(), arrive.incarnationFloor());
        table.living().stream().filter(domain -> !domain.isRunning()).forEach(this::acceptLoss);
        try {
            table.living().stream().filter(domain -> domain.home().equals(name)).forEach(this::resume);
            table = table.with(table.numbers().with(arrive.names()));
        } catch (AgreedNumbers.ConflictException e) {
            refusals.add("With kay.snapshot.directory=" + arrive.root() + ", " + e.getMessage()
                    + ". Check that this is the directory of this machine and cluster");
        }
        if (table.ownDomain(name).isEmpty()) {
            arrive.folders().forEach(this::requireKnown);
            createDomain();
        }
        if (!refusals.isEmpty()) {
            return table.refused(name + " cannot join, and nothing was changed. " + String.join(". ", refusals));
        }
        ClusterFacts facts = table.facts().withDrained(name, false);
        return VoterSettings.follow(table.with(facts.with(facts.voterSettings().with(name, arrive.voters())))
                .with(new ClusterMachine(name, arrive.incarnation(), arrive.host(), arrive.port(),
                        table.voters().contains(name), arrive.keepsState(), ClusterMachine.State.JOINING, Set.of())))
                .accepted();
    }

    private DirectoryVerdict verdict(ClusterDomain domain) {
        return DirectoryVerdict.of(table, domain, arrive.root(), arrive.folders());
    }

    /** Any machine may bring a backup. But a folder is missing on most machines, so that counts only at its home. */
    private void acceptLoss(ClusterDomain domain) {
        DirectoryVerdict verdict = verdict(domain);
        if (!verdict.isAcceptedBy(arrive.acceptLoss())) {
            return;
        }
        if (verdict.kind() == DirectoryVerdict.Kind.OLDER) {
            DomainFacts facts = table.facts().of(domain.number());
            table = table.with(domain.number(), facts.with(Knowledge.RECORDED, verdict.found()).blocked(""))
                    .with(domain.vacant(false));
        } else if (domain.home().equals(name)) {
            table = Handovers.givenUp(table, domain);
        }
    }

    private void resume(ClusterDomain domain) {
        int number = domain.number();
        DirectoryVerdict verdict = verdict(domain);
        if (domain.isRunning()) {
            // The owner may have stored more since this machine looked. The move home checks that again.
            if (!verdict.isIntact() && verdict.kind() != DirectoryVerdict.Kind.OLDER) {
                refusals.add(verdict.refusal() + ". To leave the domain on " + domain.owner()
                        + ", which runs it now, move it there; " + name + " then gets a new one");
            }
        } else if (verdict.isIntact()) {
            arrive.folders()
                    .stream()
                    .filter(folder -> folder.number() == number)
                    .flatMap(folder -> folder.label().stream())
                    .forEach(label -> table = table.with(table.numbers().with(AgreedNumbers.of(label))));
            table = table.with(domain.isVacant() ? domain.runBy(name) : domain);
        } else {
            refusals.add(verdict.refusal() + verdict.lastResort());
        }
    }

    /** A machine must not begin empty beside state that the operator takes for part of this cluster. */
    private void requireKnown(DomainFolder folder) {
        ClusterDomain domain = table.domains().get(folder.number());
        if (domain != null && domain.state() == ClusterDomain.State.LOST) {
            return;
        }
        DirectoryVerdict verdict = isImpostor(folder) ? DirectoryVerdict.unknown(arrive.root(), folder.number())
                : DirectoryVerdict.ofOrigin(table, arrive.root(), folder);
        if (!verdict.isIntact()) {
            refusals.add(verdict.refusal());
        }
    }

    /** Whether a label without an id claims for this machine a number that began on another one. */
    private boolean isImpostor(DomainFolder folder) {
        DomainFacts facts = table.facts().of(folder.number());
        return folder.cluster() == StoredDomain.NO_ID && facts.knowledge() != Knowledge.UNRECORDED
                && !facts.origin().equals(name)
                && folder.label().filter(label -> label.home().equals(name)).isPresent();
    }

    /** Gaps are used last: in a table that was rebuilt from labels of format 1, their domains may still turn up. */
    private void createDomain() {
        Set<Integer> shares = table.pageShares();
        int count = ClusterDomain.MAX_NUMBER + 1;
        int first = table.domains().isEmpty() ? 0 : table.domains().lastKey() + 1;
        for (int i = 0; i < count; i++) {
            int number = (first + i) % count;
            if (!table.domains().containsKey(number) && !shares.contains(GuestIncarnations.shareOfDomain(number))) {
                table = table.with(ClusterDomain.first(number, name, 1))
                        .with(number, DomainFacts.of(name, Knowledge.NEW));
                return;
            }
        }
        refusals.add(shares.size() == GuestIncarnations.DOMAINS
                ? "The cluster has " + shares.size() + " domains, as many as it can have at a time. Run fewer machines"
                : "The cluster has used all " + count + " numbers of domains. Start the machine with the name and the"
                        + " directory of one that has a domain");
    }
}
