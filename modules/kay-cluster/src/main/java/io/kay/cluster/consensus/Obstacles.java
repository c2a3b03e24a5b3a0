package io.kay.cluster.consensus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.kay.cluster.ClusterSettings;
import io.kay.cluster.consensus.ConsensusMessage.Status;

/** Tells an operator why a machine knows no leader, and what to do. */
final class Obstacles {

    static final String REBUILD = "stop all machines, move the kay.cluster.directory of each away, and start all again:"
            + " the cluster is then rebuilt from the domains in kay.snapshot.directory";

    private Obstacles() {}

    /** Judges by the newest configuration of this machine's group or, if it has none, of any group. */
    static String of(ClusterSettings settings, Founding known) {
        Status self = known.self();
        List<Status> all = known.all().toList();
        Optional<Status> witness = all.stream()
                .filter(status -> status.group() != 0 && (self.group() == 0 || status.group() == self.group()))
                .max(Comparator.comparingLong(status -> status.configuration().index()));
        String reason = witness.map(status -> strangers(status, all) + voters(status, all, known.silent()))
                .orElseGet(known::obstacle);
        List<String> voters = witness.map(status -> status.configuration().voterNames()).orElse(self.configured());
        List<String> connected =
                Stream.concat(known.others().stream().map(Status::name), known.silent().stream()).sorted().toList();
        return reason.isEmpty() ? "" : explain(settings, voters, connected, reason);
    }

    static String strangers(Status witness, List<Status> all) {
        List<String> strangers = all.stream()
                .filter(status -> status.group() != 0 && status.group() != witness.group())
                .map(Status::name)
                .toList();
        return strangers.isEmpty() ? ""
                : "The kay.cluster.directory of " + String.join(", ", strangers) + " belongs to another cluster than"
                        + " that of " + witness.name() + ", so they ignore each other. Stop the machines with the wrong"
                        + " directory, and start them with the right or an empty one, or another kay.cluster.name. ";
    }

    private static String voters(Status witness, List<Status> all, List<String> silent) {
        Configuration configuration = witness.configuration();
        List<String> missing = new ArrayList<>();
        List<String> emptied = new ArrayList<>();
        List<String> failed = new ArrayList<>();
        for (Member voter : configuration.voters()) {
            Optional<Status> status = all.stream().filter(each -> each.name().equals(voter.name())).findFirst();
            if (status.isEmpty()) {
                missing.add(voter.name());
            } else if (status.get().token() != voter.token()) {
                emptied.add(voter.name());
            } else if (!status.get().phase().canVote()) {
                failed.add(voter.name());
            }
        }
        String voters = String.join(", ", configuration.voterNames());
        if (!configuration.hasMajority(voter -> !emptied.contains(voter.name()))) {
            return "The majority of the voters " + voters + " is lost: the kay.cluster.directory of "
                    + String.join(", ", emptied) + " is empty or not the one that voted. Start them with the"
                    + " directories that they had. If those are gone, " + REBUILD;
        }
        List<String> absent = Stream.of(missing, emptied, failed).flatMap(List::stream).toList();
        if (configuration.hasMajority(voter -> !absent.contains(voter.name()))) {
            return "A majority of the voters " + voters + " is connected, but no leader is known yet. If that lasts,"
                    + " check that they reach each other, and the speed of their kay.cluster.directory";
        }
        if (configuration.hasMajority(voter -> failed.contains(voter.name()) || !absent.contains(voter.name()))) {
            return "Voters that have failed or cannot write to kay.cluster.directory: " + String.join(", ", failed)
                    + ". Their logs say what to do. Missing voters: " + listed(missing, "none");
        }
        return "Missing voters: " + listed(missing, "none") + ". "
                + (emptied.isEmpty() ? "" : "Without their former Raft log: " + String.join(", ", emptied) + ". ")
                + (silent.isEmpty() ? "" : silence(silent) + ". ") + "Check that a majority of the voters " + voters
                + " is running, each with its kay.cluster.directory. Only if those are lost for good, " + REBUILD;
    }

    static String silence(List<String> silent) {
        return "Connected, but silent: " + String.join(", ", silent)
                + ". Check that they are not frozen and have the same version of kay";
    }

    /** Says who was seen, as that tells where to look. */
    private static String explain(ClusterSettings settings, List<String> voters, List<String> connected,
            String reason) {
        boolean complete =
                voters.stream().allMatch(name -> name.equals(settings.machine()) || connected.contains(name));
        return "The cluster does not answer " + settings.machine() + ". Connected: " + listed(connected, "nobody")
                + ". " + reason + (complete ? ""
                        : ". If a machine runs but is not connected, check "
                                + settings.discovery() + ", the membership port " + (settings.port() + 1)
                                + " and the certificates");
    }

    static String listed(List<String> names, String none) {
        return names.isEmpty() ? none : String.join(", ", names);
    }
}
