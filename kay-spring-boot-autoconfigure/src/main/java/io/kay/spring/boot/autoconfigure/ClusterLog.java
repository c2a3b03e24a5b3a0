package io.kay.spring.boot.autoconfigure;

import java.util.ArrayList;
import java.util.List;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterMachine;
import io.kay.cluster.ClusterSnapshots;
import io.kay.cluster.ClusterTable;

/** Logs one line for each change of the cluster, and a warning for what holds a domain back. */
final class ClusterLog implements Cluster.Listener {

    private static final Log logger = LogFactory.getLog(Cluster.class);

    private ClusterTable last = ClusterTable.EMPTY;

    @Override
    public void changed(ClusterTable table) {
        String change = last.equals(ClusterTable.EMPTY) ? "" : String.join("; ", changes(last, table));
        if (last.equals(ClusterTable.EMPTY)) {
            logger.info("The cluster has the machines " + String.join(", ", table.machines().keySet()));
        } else if (!change.isEmpty()) {
            logger.info(change);
        }
        problems(last, table).forEach(logger::warn);
        last = table;
    }

    /** New reasons why domains do not run or move, whichever machine has found them. */
    static List<String> problems(ClusterTable before, ClusterTable now) {
        List<String> problems = new ArrayList<>();
        now.domains().forEach((number, domain) -> {
            ClusterDomain same = before.domains().get(number);
            // A new state has its line among the changes, and is no cause for alarm.
            if (domain.equals(same) && !now.whyNotRunning(number).equals(before.whyNotRunning(number))) {
                now.whyNotRunning(number).ifPresent(problems::add);
            }
            if (same != null && !now.whyNotMoved(number).equals(before.whyNotMoved(number))) {
                now.whyNotMoved(number)
                        .ifPresent(reason -> problems.add("domain " + number + " did not move. " + reason));
            }
        });
        return problems;
    }

    /** What has changed, in words. */
    static List<String> changes(ClusterTable before, ClusterTable now) {
        List<String> changes = new ArrayList<>();
        before.machines().forEach((name, machine) -> {
            ClusterMachine same = now.machines().get(name);
            if (same == null || same.incarnation() != machine.incarnation()) {
                changes.add(name + " no longer belongs to the cluster");
            }
        });
        now.machines().forEach((name, machine) -> {
            ClusterMachine same = before.machines().get(name);
            if (same == null || same.incarnation() != machine.incarnation() || same.state() != machine.state()) {
                changes.add(name + switch (machine.state()) {
                    case JOINING -> " joins the cluster";
                    case UP -> " is up";
                    case LEAVING -> " is shutting down";
                });
            }
        });
        now.domains().forEach((number, domain) -> {
            ClusterDomain same = before.domains().get(number);
            if (same == null || same.state() != domain.state() || same.epoch() != domain.epoch()) {
                boolean stays = same != null && same.state() == ClusterDomain.State.MOVING
                        && domain.state() == ClusterDomain.State.RUNNING && same.owner().equals(domain.owner());
                changes.add("domain " + number + (stays ? " stays on " + domain.owner() : describe(domain)));
            }
        });
        changes.addAll(orders(before, now));
        changes.addAll(changes(before.snapshots(), now.snapshots()));
        return changes;
    }

    /** What operators have asked for. */
    private static List<String> orders(ClusterTable before, ClusterTable now) {
        List<String> changes = new ArrayList<>();
        if (!before.voters().isEmpty() && !before.voters().equals(now.voters())) {
            changes.add("the voters change to " + String.join(", ", now.voters()));
        }
        for (String name : now.machines().keySet()) {
            if (now.isDrained(name) && !before.isDrained(name)) {
                changes.add(name + " is drained");
            } else if (now.isDraining(name) != before.isDraining(name)) {
                changes.add(name + (now.isDraining(name) ? " is being drained" : " could not be drained"));
            }
        }
        return changes;
    }

    private static List<String> changes(ClusterSnapshots before, ClusterSnapshots now) {
        if (!before.rollingBack().containsAll(now.rollingBack())) {
            return List.of("all domains roll back to the snapshot of " + now.complete().time());
        }
        if (before.isUnderWay() && !now.isUnderWay()) {
            return List.of("snapshot " + now.attempt().number() + " of the cluster "
                    + (now.failure().isEmpty() ? "is complete" : "failed. " + now.failure()));
        }
        return List.of();
    }

    private static String describe(ClusterDomain domain) {
        return switch (domain.state()) {
            case RUNNING -> " runs on " + domain.owner();
            case MOVING -> " moves from " + domain.owner() + " to " + domain.target();
            case SAVED -> " waits for a machine; its state is saved";
            case CRASHED ->
                " waits for a machine; it resumes from its last snapshot, and its commits if any";
            case RESTORING, RECOVERING -> " is being restored by " + domain.target();
            case LOST -> " and its instances are gone for good";
        };
    }
}
