package io.kay.internal.storage.image;

import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.commit.StoredQueues;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.StateLayout;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.SnapshotWriter;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.storage.migration.TypeMigration;
import io.kay.internal.transaction.WriteSet;
import io.kay.internal.transaction.run.PartitionTransactions;
import io.kay.internal.transaction.run.TransactionParts;
import io.kay.internal.turn.run.Partition;
import io.kay.message.Block;

/**
 * Restores what the transactions of one actor type have stored. A snapshot has a section for each partition that has
 * entries, and commits edit them as queues. One thread.
 *
 * <pre>
 * for each entry:  number (8) | length (4) | bytes
 * </pre>
 */
final class TransactionsReader {

    private static final String SECTION = "transactions-";

    private final Manifest.Type old;
    private final StoredMessages messages;
    private final Supplier<TransactionParts> transactions;
    /** By partition, in the order in which they were made. */
    private final List<List<byte[]>> entries = new ArrayList<>();

    TransactionsReader(Manifest.Type old, SnapshotReader snapshot, StoredCommits commits, StoredMessages messages,
            Supplier<TransactionParts> transactions) {
        this.transactions = transactions;
        this.old = old;
        this.messages = messages;
        for (int partition = 0; partition < old.partitions(); partition++) {
            ByteBuffer in = CommitSection.load(snapshot, SECTION + old.number() + "-" + partition, commits);
            StoredQueues.Source source = (place, target, to, length) -> in.get((int) place, target, to, length);
            StoredQueues queues = new StoredQueues(commits);
            while (in.hasRemaining()) {
                long number = in.getLong();
                int length = in.getInt();
                queues.append(number, source, in.position(), length);
                in.position(in.position() + length);
            }
            entries.add(queues.apply(Section.TRANSACTIONS, Section.key(old.number(), partition))
                    .numbers()
                    .stream()
                    .map(queues::bytes)
                    .toList());
        }
    }

    /** Returns the number of messages among the entries. */
    static long write(String partition, Map<Long, byte[]> entries, SnapshotWriter writer) {
        if (!entries.isEmpty()) {
            writer.section(SECTION + partition, out -> {
                for (Map.Entry<Long, byte[]> entry : entries.entrySet()) {
                    out.writeLong(entry.getKey());
                    out.writeInt(entry.getValue().length);
                    out.write(entry.getValue());
                }
            });
        }
        return entries.values().stream().filter(PartitionTransactions::isMessage).count();
    }

    boolean hasUnfinished() {
        return entries.stream().flatMap(List::stream).anyMatch(PartitionTransactions::isUnfinished);
    }

    /** How many instances are to be born by messages that wait at locks. */
    long births() {
        return entries.stream()
                .flatMap(List::stream)
                .filter(entry -> PartitionTransactions.isMessage(entry)
                        && Envelope.isSpawn(Envelope.kind(EncodedMessage.open(entry), 1)))
                .count();
    }

    /** Refuses a change that would leave half of a transaction. */
    void requireFinished(String change) {
        if (hasUnfinished()) {
            throw new SnapshotException(
                    old.name() + " " + change + ", but takes part in a transaction that has not ended."
                            + " Start the version that wrote the snapshot, let the transaction end, then upgrade");
        }
    }

    /**
     * Restores all but the messages.
     *
     * @param stores the instances in the stored layout
     * @param unborn is told the ids that are reserved, which may be of other types
     */
    void restoreChanges(List<Partition> partitions, List<InstanceStore> stores, TypeMigration conversion,
            LongConsumer unborn) {
        for (Partition partition : partitions) {
            int index = partition.mailbox().index();
            for (byte[] entry : entries.get(index)) {
                if (!PartitionTransactions.isMessage(entry)) {
                    transactions.get()
                            .of(partition)
                            .restore(entry, new Converted(stores.get(index), conversion), unborn);
                }
            }
        }
    }

    /** Queues the messages at their locks again, where nothing else can overtake them. */
    void restoreMessages(Partition partition, LaneReader lanes, LongConsumer unborn) {
        for (byte[] entry : entries.get(partition.mailbox().index())) {
            if (PartitionTransactions.isMessage(entry)) {
                lanes.forEach(new ByteArrayInputStream(entry, 1, entry.length - 1), partition, (block, offset) -> {
                    if (Envelope.isSpawn(Envelope.kind(block, offset))) {
                        unborn.accept(Envelope.recipient(block, offset));
                    }
                    transactions.get().of(partition).queue(block, offset);
                });
            }
        }
    }

    private final class Converted implements WriteSet.Conversion {

        private final InstanceStore store;
        private final TypeMigration conversion;

        Converted(InstanceStore store, TypeMigration conversion) {
            this.store = store;
            this.conversion = conversion;
        }

        @Override
        public StateLayout storedLayout() {
            return old.layout();
        }

        @Override
        public StateBefore.@Nullable Image state(WriteSet.Change stored) {
            int row = store.find(stored.id());
            return stored.born() ? conversion.ofBirth(stored.id(), stored.state())
                    : row == InstanceStore.NONE ? null : conversion.ofChange(store, row, stored.state());
        }

        @Override
        public byte @Nullable [] letter(byte[] stored) {
            Block block = EncodedMessage.open(stored);
            if (Envelope.kind(block, 0) == Envelope.CANCEL_NAMED_TIMER) {
                return stored;
            }
            StoredMessages.Letter letter = messages.readAddressed(block, 0, "a transaction of " + old.name());
            if (letter == null) {
                return null;
            }
            byte[] bytes = new byte[Envelope.length(letter.block(), letter.offset())];
            letter.block().copyTo(letter.offset(), bytes, 0, bytes.length);
            Envelope.tag(EncodedMessage.open(bytes), 0, letter.type().tag());
            return bytes;
        }
    }
}
