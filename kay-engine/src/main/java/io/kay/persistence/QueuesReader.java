package io.kay.persistence;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.kay.commit.Section;
import io.kay.commit.StoredCommits;
import io.kay.commit.StoredQueues;
import io.kay.inbox.InboxReader;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.route.EncodedMessage;
import io.kay.store.CommittedIds;
import io.kay.turn.BroadcastPassImage;
import io.kay.turn.CommittedPasses;
import io.kay.turn.Partition;

/** Restores the messages and passes that {@code QueueChanges} wrote for one partition, after its panics. One thread. */
final class QueuesReader {

    private final Partition partition;
    private final StoredCommits commits;
    private final CommittedIds ids;
    private final int key;
    private final StoredQueues deferred = new StoredQueues();
    private final StoredQueues waiting = new StoredQueues();
    private final StoredQueues inboxes = new StoredQueues();

    /** A reader that tells the ids of its type about unread births. */
    QueuesReader(Partition partition, StoredCommits commits, CommittedIds ids) {
        this.partition = partition;
        this.commits = commits;
        this.ids = ids;
        this.key = Section.key(partition.type().number(), partition.mailbox().index());
    }

    /** Enqueues what the commits make of the two lanes of the snapshot. */
    void messages(byte[] user, byte[] essential, LaneReader lanes) {
        ByteBuffer extents = commits.sections(Section.EXTENTS, key).getFirst();
        divide(user, extents, false);
        divide(essential, extents, true);
        for (long id : deferred.apply(commits.sections(Section.DEFERRED, key)).numbers()) {
            lanes.defer(unread(deferred, id), partition, id);
        }
        for (long queue : waiting.apply(commits.sections(Section.WAITING, key)).numbers()) {
            lanes.read(unread(waiting, queue), partition, queue % 2 == InboxReader.queue(true));
        }
        for (long queue : inboxes.apply(commits.sections(Section.MESSAGES, key)).numbers()) {
            lanes.read(unread(inboxes, queue), partition, queue == InboxReader.queue(true));
        }
    }

    private void divide(byte[] letters, ByteBuffer extents, boolean essential) {
        births(letters).forEach(ids::unbornInSnapshot);
        ByteBuffer lane = withoutMoments(letters);
        for (StoredQueues queues : List.of(deferred, waiting)) {
            for (int left = extents.getInt(); left > 0; left--) {
                queues.append(extents.getLong(), lane, Math.toIntExact(extents.getLong()));
            }
        }
        lane.position(Math.toIntExact(lane.position() + extents.getLong()));
        inboxes.append(InboxReader.queue(essential), lane, Math.toIntExact(extents.getLong()));
    }

    /** The replay of a journal may have left some, but commits repeat no handler. */
    private static ByteBuffer withoutMoments(byte[] letters) {
        Block block = EncodedMessage.open(letters);
        ByteBuffer kept = ByteBuffer.allocate(letters.length);
        for (int at = 0; at < letters.length; at += Envelope.length(block, at)) {
            if (Envelope.kind(block, at) != Envelope.MOMENT) {
                kept.put(letters, at, Envelope.length(block, at));
            }
        }
        return kept.flip();
    }

    private byte[] unread(StoredQueues queues, long queue) {
        byte[] letters = queues.bytes(queue);
        births(letters).forEach(ids::unborn);
        return letters;
    }

    private static LongStream births(byte[] letters) {
        Block block = EncodedMessage.open(letters);
        return IntStream.iterate(0, at -> at < letters.length, at -> at + Envelope.length(block, at))
                .filter(at -> Envelope.isSpawn(Envelope.kind(block, at)))
                .mapToLong(at -> Envelope.recipient(block, at));
    }

    /** Returns whether there were any. */
    boolean passes(StoredMessages messages) {
        StoredQueues stored = new StoredQueues().apply(commits.sections(Section.PASSES, key));
        List<BroadcastPassImage> passes = new ArrayList<>();
        for (long number : stored.numbers()) {
            ByteBuffer in = ByteBuffer.wrap(stored.bytes(number));
            if (number == CommittedPasses.RETRIES) {
                Arrays.stream(longs(in, in.remaining() / Long.BYTES)).forEach(partition.turn().alarms()::retry);
                continue;
            }
            int position = in.getInt();
            boolean essential = in.get() != 0;
            int count = in.getInt();
            long[] remaining = count < 0 ? null : longs(in, count);
            StoredMessages.Letter letter = messages.readFor(partition.type(), EncodedMessage.open(in.array()),
                    in.position(), "an unfinished broadcast to " + partition.type().name());
            if (letter != null) { // a pass by rows comes first, as the others may move rows
                passes.add(remaining == null ? 0 : passes.size(),
                        new BroadcastPassImage(letter.message(), essential, position, remaining));
            }
        }
        passes.forEach(partition.passes()::interrupted);
        return !stored.numbers().isEmpty();
    }

    private static long[] longs(ByteBuffer in, int count) {
        long[] values = new long[count];
        Arrays.setAll(values, _ -> in.getLong());
        return values;
    }
}
