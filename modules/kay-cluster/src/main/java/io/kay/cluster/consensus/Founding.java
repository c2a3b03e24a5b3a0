package io.kay.cluster.consensus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

import io.kay.cluster.consensus.ConsensusMessage.Invitation;
import io.kay.cluster.consensus.ConsensusMessage.Phase;
import io.kay.cluster.consensus.ConsensusMessage.Status;

/**
 * Whether a machine without a group may found one, or enter one. Of the configured voters, the first by name founds. It
 * stores the group before it invites the others, and they have stored their tokens, so a crash of any only delays it.
 *
 * @param self the status of this machine
 * @param others the statuses of the connected machines
 * @param silent connected machines whose status is unknown
 */
record Founding(Status self, List<Status> others, List<String> silent) {

    Stream<Status> all() {
        return Stream.concat(Stream.of(self), others.stream());
    }

    private Stream<Status> voters() {
        return all().filter(status -> self.configured().contains(status.name()) && status.phase() == Phase.RUNNING);
    }

    /** The new group, if it is for this machine to found it now. */
    Optional<Group> found(Random random) {
        if (!self.configured().getFirst().equals(self.name()) || all().anyMatch(status -> status.group() != 0)
                || !obstacle().isEmpty()) {
            return Optional.empty();
        }
        List<Member> founders = voters().map(voter -> new Member(voter.name(), voter.token(), 0)).toList();
        return Optional.of(new Group(random.nextLong() | 1, new Configuration(0, founders, founders),
                newestLog().map(FormerLog::state).orElse(new byte[0])));
    }

    /** Only a founder enters a group without a leader: that group may be the remains of a lost majority. */
    boolean accepts(Invitation invitation) {
        return invitation.configuration().find(self.name(), self.token()).isPresent() || others.stream()
                .filter(status -> status.leads() > 0)
                .map(Status::group)
                .distinct()
                .toList()
                .equals(List.of(invitation.group().id()));
    }

    /** Why no group is founded although none exists; empty if nothing is in the way. */
    String obstacle() {
        List<String> missing = new ArrayList<>(self.configured());
        missing.removeAll(voters().map(Status::name).toList());
        missing.removeAll(silent);
        if (!missing.isEmpty()) {
            return "Missing voters: " + String.join(", ", missing) + ". No running cluster is found, and the first"
                    + " start" + (hasFormerLogs() ? " after this upgrade" : "") + " needs all of the voters "
                    + String.join(", ", self.configured());
        }
        if (!silent.isEmpty()) {
            return Obstacles.silence(silent);
        }
        return voters().filter(voter -> !voter.configured().equals(self.configured()))
                .findFirst()
                .map(other -> self.name() + " has the voters " + String.join(", ", self.configured()) + ", but "
                        + other.name() + " has " + String.join(", ", other.configured())
                        + ". For the first start, give all the same kay.cluster.voters")
                .orElseGet(this::migrationObstacle);
    }

    private boolean hasFormerLogs() {
        return all().anyMatch(status -> status.former().isPresent());
    }

    /** As in an election: the newest log among those of a majority has all that was committed. */
    private Optional<FormerLog> newestLog() {
        return all().flatMap(status -> status.former().stream())
                .filter(FormerLog::intact)
                .max(Comparator.comparingLong(FormerLog::term).thenComparingLong(FormerLog::index));
    }

    private String migrationObstacle() {
        List<String> voted =
                newestLog().map(FormerLog::voters).filter(names -> !names.isEmpty()).orElse(self.configured());
        List<String> intact = all().filter(status -> status.former().filter(FormerLog::intact).isPresent())
                .map(Status::name)
                .filter(voted::contains)
                .sorted()
                .toList();
        if (!hasFormerLogs() || intact.size() > voted.size() / 2) {
            return "";
        }
        return "The Raft log of the earlier version of kay cannot be migrated: that needs intact logs of a majority of "
                + String.join(", ", voted) + ". Intact: " + Obstacles.listed(intact, "none")
                + ". Start the others with the kay.cluster.directory that they had. If those are lost or damaged, "
                + Obstacles.REBUILD;
    }
}
