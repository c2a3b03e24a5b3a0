package io.kay.internal.storage.image;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.commit.StoredQueues;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.memory.CommittedIds;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.storage.file.StoredSection;
import io.kay.internal.storage.migration.LetterCursor;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.turn.run.BroadcastPassImage;
import io.kay.internal.turn.run.CommittedPasses;
import io.kay.internal.turn.run.Partition;

/** Restores the messages and passes that {@code QueueChanges} wrote for one partition, after its panics. One thread. */
final class QueuesReader {

    private final Partition partition;
    private final StoredCommits commits;
    private final CommittedIds ids;
    private final int key;
    private final StoredQueues deferred;
    private final StoredQueues waiting;
    private final StoredQueues inboxes;

    /** A reader that tells the ids of its type about unread births. */
    QueuesReader(Partition partition, StoredCommits commits, CommittedIds ids) {
        this.partition = partition;
        this.commits = commits;
        this.ids = ids;
        this.key = Section.key(partition.type().number(), partition.mailbox().index());
        this.deferred = new StoredQueues(commits);
        this.waiting = new StoredQueues(commits);
        this.inboxes = new StoredQueues(commits);
    }

    /** Enqueues what the commits make of the two lanes of the snapshot. */
    void messages(StoredSection user, StoredSection essential, LaneReader lanes) {
        ByteBuffer extents = commits.sections(Section.EXTENTS, key).getFirst();
        divide(new Lane(user, ids::unbornInSnapshot), extents, false, deferred, waiting, inboxes);
        divide(new Lane(essential, ids::unbornInSnapshot), extents, true, deferred, waiting, inboxes);
        for (long id : deferred.apply(Section.DEFERRED, key).numbers()) {
            lanes.defer(unread(deferred, id), partition, id);
        }
        for (long queue : waiting.apply(Section.WAITING, key).numbers()) {
            lanes.read(unread(waiting, queue), partition, queue % 2 == InboxReader.queue(true));
        }
        for (long queue : inboxes.apply(Section.MESSAGES, key).numbers()) {
            lanes.read(unread(inboxes, queue), partition, queue == InboxReader.queue(true));
        }
    }

    /** The queues that the commits make of the two lanes of a partition, for one that is not restored. */
    static List<InputStream> unread(StoredCommits commits, int key, StoredSection user, StoredSection essential) {
        StoredQueues deferred = new StoredQueues(commits);
        StoredQueues waiting = new StoredQueues(commits);
        StoredQueues inboxes = new StoredQueues(commits);
        ByteBuffer extents = commits.sections(Section.EXTENTS, key).getFirst();
        divide(new Lane(user, _ -> {}), extents, false, deferred, waiting, inboxes);
        divide(new Lane(essential, _ -> {}), extents, true, deferred, waiting, inboxes);
        return Stream
                .of(deferred.apply(Section.DEFERRED, key), waiting.apply(Section.WAITING, key),
                        inboxes.apply(Section.MESSAGES, key))
                .flatMap(queues -> queues.numbers().stream().map(queues::open))
                .toList();
    }

    private static void divide(Lane lane, ByteBuffer extents, boolean essential, StoredQueues deferred,
            StoredQueues waiting, StoredQueues inboxes) {
        for (StoredQueues queues : List.of(deferred, waiting)) {
            for (int left = extents.getInt(); left > 0; left--) {
                lane.move(queues, extents.getLong(), extents.getLong());
            }
        }
        lane.skip(extents.getLong());
        lane.move(inboxes, InboxReader.queue(essential), extents.getLong());
        lane.skipRest();
    }

    /**
     * A lane of the snapshot, read from its beginning. Sizes leave out moments: the replay of a journal may have left
     * some, but commits repeat no handler.
     */
    private static final class Lane implements StoredQueues.Source {

        private final StoredSection section;
        private final LetterCursor letters;
        private final LongConsumer births;
        private long place;

        Lane(StoredSection section, LongConsumer births) {
            this.births = births;
            this.section = section;
            this.letters = new LetterCursor(section.stream());
        }

        @Override
        public void read(long from, byte[] target, int to, int length) {
            section.read(from, ByteBuffer.wrap(target, to, length));
        }

        /** Adds the next messages to a queue. */
        void move(StoredQueues queues, long queue, long bytes) {
            long start = place;
            for (long left = bytes; left > 0;) {
                long before = place;
                int length = next();
                if (length == 0) {
                    queues.append(queue, this, start, before - start);
                    start = place;
                }
                left -= length;
            }
            queues.append(queue, this, start, place - start);
        }

        void skip(long bytes) {
            for (long left = bytes; left > 0;) {
                left -= next();
            }
        }

        void skipRest() {
            while (place < section.size()) {
                var _ = next();
            }
        }

        /** Passes an entry. Returns its length, or 0 if it is a moment. */
        private int next() {
            if (!letters.next()) {
                throw StoredQueues.mismatch("names more messages than the snapshot has");
            }
            noteBirth(letters, births);
            int length = Envelope.length(letters.block(), letters.offset());
            place += length;
            return Envelope.kind(letters.block(), letters.offset()) == Envelope.MOMENT ? 0 : length;
        }
    }

    private InputStream unread(StoredQueues queues, long queue) {
        for (LetterCursor letters = new LetterCursor(queues.open(queue)); letters.next();) {
            noteBirth(letters, ids::unborn);
        }
        return queues.open(queue);
    }

    private static void noteBirth(LetterCursor letter, LongConsumer births) {
        if (Envelope.isSpawn(Envelope.kind(letter.block(), letter.offset()))) {
            births.accept(Envelope.recipient(letter.block(), letter.offset()));
        }
    }

    /** Returns whether there were any. */
    boolean passes(StoredMessages messages) {
        StoredQueues stored = commits.queues(Section.PASSES, key);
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
