package io.kay.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.jgroups.protocols.raft.AppendEntriesResponse;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.protocols.raft.AppendResult.Result;
import org.jgroups.protocols.raft.InternalCommand;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.RaftHeader;
import org.jgroups.raft.util.CommitTable;
import org.jgroups.util.ByteArrayDataInputStream;
import org.jgroups.util.Streamable;
import org.jgroups.util.Util;

/**
 * The Raft of jgroups-raft 1.1.4, with three changes.
 *
 * <p>A follower applies and confirms only entries that it has compared with those of the current leader, as in figure 2 of
 * Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm". The library's follower also applies an entry
 * that an earlier leader could not get agreed. Its log then differs from all others for ever.
 *
 * <p>A leader counts confirmations only for entries of its own term, as in figure 8 of that paper. The library's leader also
 * applies an older entry that a majority has, although a later leader may still replace it.
 *
 * <p>The leader says at once that an entry is agreed. By itself it does so only after it was idle for a while, and a
 * domain that moves waits that long. {@code sendCommitsImmediately} also tells machines that lack entries, and again at
 * each of their answers. The leader is then never idle, so it never sends what they lack. This one tells only machines that
 * have all entries, and each once.
 */
final class JGroupsRaft extends RAFT {

    /** The last agreed entry, and the machines that were told of it. Only Raft's own thread. */
    private long agreed;
    private final Set<Address> told = new HashSet<>();
    /** Up to which entry the log equals that of the leader of a term. Only Raft's own thread. */
    private long matched;
    private long matchedTerm;
    /** The last term in which this leader asked for an empty entry. Only Raft's own thread. */
    private long emptyEntryTerm;

    JGroupsRaft() {
        setId(RAFT_ID);
    }

    @Override
    public void handleUpRequest(Message message, RaftHeader header) {
        if (!(header instanceof AppendEntriesRequest request)) {
            super.handleUpRequest(message, header);
        } else if (currentTerm(request.currTerm()) >= 0) {
            LogEntries entries = message.getObject();
            AppendResult result = follow(Append.of(request), entries == null ? new LogEntry[0] : entries.toArray());
            down_prot.down(new EmptyMessage(message.src()).putHeader(id,
                    new AppendEntriesResponse(request.currTerm(), result.commitIndex(commitIndex()))));
        }
        if (log().currentTerm() < currentTerm()) { // the log on disk takes the term of its last entry
            log().currentTerm(currentTerm());
        }
    }

    /** Takes entries of the leader. Whether it can or not, the leader continues after those that are known to match. */
    private AppendResult follow(Append request, LogEntry[] entries) {
        leader(request.leader());
        matched = Math.clamp(matchedTerm == request.currTerm() ? matched : 0, commitIndex(), lastAppended());
        matchedTerm = request.currTerm();
        if (entries.length > 0) {
            if (!has(request.previous(), request.previousTerm())) {
                return new AppendResult(Result.FAIL_ENTRY_NOT_FOUND, matched);
            }
            appendMissing(request.previous() + 1, entries);
            matched = Math.max(matched, request.previous() + entries.length);
        }
        super.commitLogTo(Math.min(request.agreed(), matched), false);
        return new AppendResult(Result.OK, matched);
    }

    private boolean has(long index, long term) {
        return index <= matched || (index <= lastAppended() && log().get(index).term() == term);
    }

    private void appendMissing(long first, LogEntry[] entries) {
        int known = 0;
        while (known < entries.length && has(first + known, entries[known].term())) {
            known++;
        }
        if (known < entries.length) {
            if (first + known <= lastAppended()) {
                deleteAllLogEntriesStartingFrom(first + known);
            }
            append(first + known, LogEntries.create(Arrays.copyOfRange(entries, known, entries.length)));
        }
    }

    /** A majority has confirmed an entry to this leader. One of an earlier term waits for one of this term, if only an empty one. */
    @Override
    protected RAFT commitLogTo(long confirmed, boolean serializeResponse) {
        long index = Math.min(confirmed, lastAppended()); // a sole voter names the entry after its last
        if (index <= commitIndex() || isOfThisTerm(index)) {
            return super.commitLogTo(index, serializeResponse);
        }
        if (!isOfThisTerm(lastAppended()) && emptyEntryTerm != currentTerm()) {
            emptyEntryTerm = currentTerm();
            byte[] empty = bytesOf(new InternalCommand(InternalCommand.Type.noop, ""));
            var _ = setAsync(empty, 0, empty.length, true, null); // fails only if other entries or another leader follow
        }
        return this;
    }

    private boolean isOfThisTerm(long index) {
        return log().get(index).term() == currentTerm();
    }

    private static byte[] bytesOf(Streamable value) {
        try {
            return Util.streamableToByteBuffer(value);
        } catch (IOException e) {
            throw new UncheckedIOException(value + " cannot be written to an array", e);
        }
    }

    @Override
    protected void process(List<Request> requests) {
        try {
            super.process(requests);
        } catch (RuntimeException e) { // Raft's own thread would drop it without a word
            log.warn(raftId() + " could not finish " + requests.size() + " requests of Raft", e);
        }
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

    /** A copy of a request, as only its subclasses may read its fields. */
    private static final class Append extends AppendEntriesRequest {

        static Append of(AppendEntriesRequest request) {
            Append copy = new Append();
            try {
                copy.readFrom(new ByteArrayDataInputStream(bytesOf(request)));
            } catch (IOException | ClassNotFoundException e) {
                throw new IllegalStateException("A request that was just received cannot be copied", e);
            }
            return copy;
        }

        Address leader() {
            return leader;
        }

        /** The index of the entry before those that are sent. */
        long previous() {
            return prev_log_index;
        }

        long previousTerm() {
            return prev_log_term;
        }

        /** The index of the last entry that the leader knows to be agreed. */
        long agreed() {
            return leader_commit;
        }
    }
}
