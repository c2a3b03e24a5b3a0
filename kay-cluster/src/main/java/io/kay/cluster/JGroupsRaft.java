package io.kay.cluster;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jgroups.Address;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.util.CommitTable;

/**
 * Raft whose leader says at once that an entry is agreed. By itself it does so only after it was idle for a while, and a
 * domain that moves waits that long.
 *
 * <p>{@code sendCommitsImmediately} also tells machines that lack entries, and again at each of their answers. The leader
 * is then never idle, so it never sends what they lack. This one tells only machines that have all entries, and each once.
 */
final class JGroupsRaft extends RAFT {

    /** The last agreed entry, and the machines that were told of it. Only Raft's own thread. */
    private long agreed;
    private final Set<Address> told = new HashSet<>();

    JGroupsRaft() {
        setId(RAFT_ID);
    }

    @Override
    protected void process(List<Request> requests) {
        super.process(requests);
        CommitTable followers = commitTable();
        if (followers == null || !isLeader()) {
            return;
        }
        if (agreed != commitIndex()) {
            agreed = commitIndex();
            told.clear();
        }
        followers.forEach((follower, has) -> {
            if (has.matchIndex() == lastAppended() && has.commitIndex() < agreed && told.add(follower)) {
                sendAppendEntriesMessage(follower, has);
            }
        });
    }
}
