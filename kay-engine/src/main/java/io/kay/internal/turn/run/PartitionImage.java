package io.kay.internal.turn.run;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.inbox.RetainedBlock;
import io.kay.internal.memory.StoreImage;
import io.kay.internal.reply.PendingReply;
import io.kay.internal.route.Mailbox;

/**
 * One partition at a cut.
 *
 * @param mailbox the partition
 * @param store its instances
 * @param tombstones the requests of its dead instances; null if its type has no request ids
 * @param freed ids that can be reused
 * @param ofUsers unread user messages in reading order
 * @param ofEssential unread essential messages
 * @param passes broadcasts that have not reached all instances
 * @param replies replies that handlers wait for
 */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared
public record PartitionImage(Mailbox mailbox, StoreImage store, @Nullable StoreImage tombstones, long[] freed,
        List<RetainedBlock> ofUsers,
        List<RetainedBlock> ofEssential, List<BroadcastPassImage> passes, List<PendingReply.Unanswered> replies,
        Map<Long, byte[]> transactions) {

    /** All retained blocks. */
    public Stream<RetainedBlock> retained() {
        return Stream.concat(ofUsers.stream(), ofEssential.stream());
    }
}
