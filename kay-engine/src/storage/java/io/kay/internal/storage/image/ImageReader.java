package io.kay.internal.storage.image;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.commit.StoredQueues;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Input;
import io.kay.internal.door.Policy;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.ChunkLoader;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.CommittedIds;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.StoreChanges;
import io.kay.internal.message.Envelope;
import io.kay.internal.reply.CommittedReplies;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySchema;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.internal.route.TypeNames;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.StoredSection;
import io.kay.internal.storage.migration.KeyMigration;
import io.kay.internal.storage.migration.LayoutMigration;
import io.kay.internal.storage.migration.Migrations;
import io.kay.internal.storage.migration.Obstacles;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.storage.migration.StoredRequests;
import io.kay.internal.storage.migration.TypeMigration;
import io.kay.internal.storage.migration.ValueCheck;
import io.kay.internal.transaction.Claim;
import io.kay.internal.transaction.run.TransactionParts;
import io.kay.internal.turn.run.BroadcastPassImage;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;

/**
 * Restores a snapshot into a newly built system: the counterpart of {@link ImageWriter}. One thread, before any other
 * thread uses the system.
 */
public final class ImageReader {

    private static final int BATCH = 256;

    private final Registry registry;
    private final BlockPool blocks;
    private final Partitions partitions;
    private final Ingress ingress;
    private final int chunkBytes;
    private final SnapshotReader snapshot;
    private final StoredCommits commits;
    private final Manifest manifest;
    private final Set<String> discarded;
    private final StoredMessages messages;
    private final Migrations migrations;
    private final LaneReader lanes;
    private final ChunkLoader loader;
    private final StoredRequests requests;
    private final Consumer<InstanceStore> unconverted;
    private final Supplier<TransactionParts> transactionParts;
    /** By number. */
    private final Map<Integer, RegisteredType<?>> types = new HashMap<>();
    /** The names of the actor types that this build lacks, by number. */
    private final Map<Integer, String> gone = new HashMap<>();
    /** Rows whose birth threw and is discarded. */
    private final Set<Long> unborn = new LinkedHashSet<>();
    /** Partitions with work to do. */
    private final Set<Partition> busy = new LinkedHashSet<>(); // in order, so that simulations can be repeated
    private final List<String> report = new ArrayList<>();
    /** These two are by the number of the type. */
    private final Map<Integer, CommittedIds> committedIds = new LinkedHashMap<>();
    private final Map<Integer, TransactionsReader> transactions = new HashMap<>();
    /** The ids of the births that transactions have stored. */
    private final List<Long> reserved = new ArrayList<>();
    private final Obstacles obstacles;
    /** The numbers of the types whose instances cannot be restored, and the reason for the first of them. */
    private final Set<Integer> blocked = new HashSet<>();
    private @Nullable SnapshotException firstBlock;

    /**
     * The restoring of a snapshot.
     *
     * @param discarded actor types that are gone and whose instances are given up, as written in the settings
     * @param unconverted gets each store at the moment when it has exactly the stored bytes, if it ever has
     */
    public ImageReader(Routing routing, Partitions partitions, Ingress ingress, TimeSource time, ChunkStorage storage,
            int chunkBytes, SnapshotReader snapshot, StoredCommits commits, StoredMessages messages,
            Migrations migrations, Set<String> discarded, Consumer<InstanceStore> unconverted,
            Supplier<TransactionParts> transactionParts) {
        this.transactionParts = transactionParts;
        this.migrations = migrations;
        this.unconverted = unconverted;
        this.registry = routing.registry();
        this.blocks = routing.blocks();
        this.partitions = partitions;
        this.ingress = ingress;
        this.chunkBytes = chunkBytes;
        this.snapshot = snapshot;
        this.commits = commits;
        this.manifest = snapshot.manifest();
        List<String> names = manifest.types().stream().map(Manifest.Type::name).toList();
        this.discarded = discarded.stream()
                .map(written -> TypeNames.find(written, names))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        this.messages = messages;
        this.obstacles = messages.losses().obstacles();
        this.lanes = new LaneReader(routing.blocks(), time, messages, busy);
        this.loader = snapshot.loader(storage);
        this.requests = new StoredRequests(manifest, commits, loader, partitions, messages, report);
        registry.types().forEach(type -> types.put(type.number(), type));
    }

    /** Reads one section. */
    private interface Content {
        void read(DataInputStream in) throws IOException;
    }

    /** Partitions to be scheduled with the system. */
    public Set<Partition> busy() {
        return busy;
    }

    /** Restores all. It throws only if the start cannot go on, and leaves other refusals among the obstacles. */
    public void read() {
        if (manifest.domain() != registry.domain()) {
            throw new SnapshotException("Snapshot " + manifest.name() + " was taken by domain " + manifest.domain()
                    + ", but this is domain " + registry.domain()
                    + ". " + DomainAdvice.toOpen(manifest.domain()));
        }
        if (manifest.order() != ByteOrder.nativeOrder()) {
            throw new SnapshotException("Snapshot " + manifest.name() + " was written in byte order "
                    + manifest.order() + "; this machine uses " + ByteOrder.nativeOrder());
        }
        plan();
        ClockChanges.restore(commits, partitions.timers().ticks());
        ValueCheck values = new ValueCheck(snapshot, migrations, messages.losses());
        for (Manifest.Type type : manifest.types()) {
            RegisteredType<?> now = types.get(type.number());
            try {
                if (now == null) {
                    gone(type);
                } else if (blocked.contains(type.number())) {
                    survey(type, now);
                } else {
                    type(type, now);
                    if (!blocked.contains(type.number())) {
                        values.check(now, type.layout(), instancesOf(now));
                    }
                }
            } catch (SnapshotException e) {
                block(type, e);
            }
        }
        values.noteRefusals();
        replies();
        new TimersReader(partitions.timers(), snapshot, commits, messages, gone).read();
        if (firstBlock != null) {
            throw firstBlock;
        }
    }

    /** Gives up the instances of a type. The start will be refused, but first looks for further obstacles. */
    private void block(Manifest.Type type, SnapshotException reason) {
        obstacles.add(reason);
        blocked.add(type.number());
        firstBlock = firstBlock == null ? reason : firstBlock;
    }

    /** Decides what becomes of each type, and finds the layouts without a conversion. */
    private void plan() {
        boolean clustered = snapshot.section(StreamsWriter.STREAMS).isPresent();
        for (Manifest.Type type : manifest.types()) {
            RegisteredType<?> now = types.get(type.number());
            if (now == null) {
                migrations.lack(type);
                continue;
            }
            boolean used = count(type) > 0 || transactions(type).hasUnfinished();
            try (ChunkStorage memory = new ChunkStorage(chunkBytes)) {
                migrations.plan(now, snapshot, type, used,
                        used && migrations.needsInstances(now) ? load(type, now, memory) : List.of(), report);
            } catch (SnapshotException e) {
                block(type, e);
                continue;
            }
            List<String> refusals = new ArrayList<>();
            if (clustered) {
                KeyMigration.shardRefusal(now.name(), messages.keys().of(now), KeySchema.of(now.definition()))
                        .ifPresent(refusals::add);
            }
            if (used) {
                LayoutMigration layout = migrations.of(now).layout();
                String ofKey = keyMigration(now, layout).refusal(clustered);
                refusals.add(ofKey.isEmpty() ? layout.refusal() : ofKey);
            }
            refusals.removeIf(String::isEmpty);
            if (!refusals.isEmpty()) {
                block(type, new SnapshotException(mismatch(String.join("\n", refusals))));
            }
        }
    }

    /** Finds the further obstacles of a type whose instances cannot be converted: dropped values and messages. */
    private void survey(Manifest.Type old, RegisteredType<?> type) {
        if (migrations.isPlanned(type)) {
            try (ChunkStorage memory = new ChunkStorage(chunkBytes)) {
                examine(type, load(old, type, memory));
            }
        }
        surveyInboxes(old, type);
    }

    private void surveyInboxes(Manifest.Type old, RegisteredType<?> type) {
        for (Manifest.Store store : stores(old)) {
            Partition partition = partitions.of(type).get(store.partition());
            try (StoredSection user = lane("user-", partition);
                    StoredSection essential = lane("essential-", partition)) {
                List<InputStream> queues = commits.isPresent()
                        ? QueuesReader.unread(commits, Section.key(store.type(), store.partition()), user, essential)
                        : List.of(user.stream(), essential.stream());
                queues.forEach(queue -> lanes.forEach(queue, partition, (_, _) -> {}));
            }
        }
    }

    private List<InstanceStore> instancesOf(RegisteredType<?> type) {
        return partitions.of(type).stream().map(Partition::store).toList();
    }

    private String mismatch(String reason) {
        return "Snapshot " + manifest.name() + " does not match the actor types: " + reason;
    }

    private KeyMigration keyMigration(RegisteredType<?> type, LayoutMigration layout) {
        return new KeyMigration(type.name(), messages.keys().of(type), KeySchema.of(type.definition()), layout);
    }

    /** Applies the births and deaths of the commits to the free ids. Call after {@link IdReservations} was built. */
    public void correctIds() {
        committedIds.forEach((type, ids) -> {
            reserved.stream().filter(id -> Id.type(id) == type).forEach(ids::unborn);
            ids.correct();
        });
    }

    private TransactionsReader transactions(Manifest.Type type) {
        return transactions.computeIfAbsent(type.number(),
                _ -> new TransactionsReader(type, snapshot, commits, messages, transactionParts));
    }

    /** What was done with the actor types, line by line. */
    public List<String> report() {
        return report;
    }

    private void gone(Manifest.Type type) {
        transactions(type).requireFinished("is no longer an actor type");
        long instances = StoredInstances.of(type, snapshot, commits) + transactions(type).births();
        boolean unwanted = instances == 0 || discarded.contains(type.name());
        boolean claims = type.name().equals(Claim.NAME);
        if (!unwanted && claims && snapshot.section(StreamsWriter.STREAMS).isPresent()) {
            obstacles.add("This version has no @Unique, but snapshot " + manifest.name() + " contains " + instances
                    + " entries of unique values, on which other pods may still rely. To drop them, start all pods with"
                    + " kay.snapshot.discard-types=" + Claim.NAME, Obstacles.Discard.TYPES, type.name());
        }
        if (!unwanted && !claims) {
            obstacles.add("Snapshot " + manifest.name() + " contains " + instances + " instances of " + type.name()
                    + ", which is no longer an actor type. If its class was renamed, annotate it with"
                    + " @ActorType(name = \"" + type.name() + "\"). Add it to kay.snapshot.discard-types"
                    + " (SnapshotSettings.discardTypes) to discard them, or restore the type", Obstacles.Discard.TYPES,
                    type.name());
        }
        if (instances > 0) {
            report.add(messages.losses().warnOf(type.name() + ": " + instances + " instances discarded"));
            messages.losses().discarded();
        }
        requests.gone(type);
        gone.put(type.number(), type.name());
    }

    private List<Manifest.Store> stores(Manifest.Type type) {
        return manifest.stores().stream().filter(store -> store.type() == type.number()).toList();
    }

    private List<ByteBuffer> changes(Manifest.Store store) {
        return commits.sections(Section.STORE, Section.key(store.type(), store.partition()));
    }

    private long count(Manifest.Type type) {
        return stores(type).stream().mapToLong(store -> StoreChanges.count(store.image(), changes(store))).sum();
    }

    private void type(Manifest.Type old, RegisteredType<?> type) {
        TypeMigration migration = migrations.of(type);
        KeyMigration key = keyMigration(type, migration.layout());
        OpenPanicsReader open =
                new OpenPanicsReader(PanicChanges.read(old, snapshot, commits), migration, commits::allocate);
        try {
            instances(old, type, migration, key.isChanged(), open);
        } catch (SnapshotException e) {
            block(old, key.isChanged() ? new SnapshotException(mismatch(key.change() + ". " + e.getMessage()), e)
                    : migrations.explain(type, e));
            unborn.clear();
            surveyInboxes(old, type);
            return;
        }
        if (key.isChanged()) {
            report.add(key.change());
        }
        requests.restore(old, type, key.isChanged());
        for (Partition partition : partitions.of(type)) {
            requests.convertAnswers(partition.store(), type.name());
            open.open(partition, messages, blocks, report);
            partition.mailbox().counters().publish(partition.store().count(), partition.store().bytes());
            boolean buildsIndexes = partition.store().indexes().loaded();
            transactions(old).restoreMessages(partition, lanes, reserved::add);
            if (partition.turn().alarms().indexLoaded() || buildsIndexes || !partition.turn().transactions().isIdle()) {
                busy.add(partition);
            }
        }
        if (commits.isPresent()) {
            committedQueues(old, type, open);
        } else {
            partitions.of(type).forEach(this::queues);
        }
        section("ids-" + old.number(), in -> type.reservations().restore(old.freshSlot(), batches(in)));
        unborn.forEach(id -> remove(partitions.of(type).get(Id.slot(id) & (old.partitions() - 1)), id));
        unborn.clear();
        migrations.restored(type, instancesOf(type));
    }

    private static String name(Partition partition) {
        return partition.type().number() + "-" + partition.mailbox().index();
    }

    private StoredSection lane(String prefix, Partition partition) {
        return snapshot.openSection(prefix + name(partition));
    }

    private void queues(Partition partition) {
        section("sweeps-" + name(partition), in -> passes(in, partition));
        section("user-" + name(partition), in -> lanes.read(in, partition, false));
        section("essential-" + name(partition), in -> lanes.read(in, partition, true));
    }

    private void committedQueues(Manifest.Type old, RegisteredType<?> type, OpenPanicsReader open) {
        CommittedIds ids =
                new CommittedIds(type.reservations(), partitions.of(type).stream().map(Partition::store).toList());
        committedIds.put(old.number(), ids);
        open.births().forEach(ids::unborn);
        for (Manifest.Store store : stores(old)) {
            Partition partition = partitions.of(type).get(store.partition());
            QueuesReader queues = new QueuesReader(partition, commits, ids);
            try (StoredSection user = lane("user-", partition);
                    StoredSection essential = lane("essential-", partition)) {
                queues.messages(user, essential, lanes);
            }
            if (queues.passes(messages)) {
                busy.add(partition);
            }
            List<ByteBuffer> beforeCut = commits.beforeCut(store.key());
            if (changes(store).size() > beforeCut.size()) {
                try (ChunkStorage memory = new ChunkStorage(chunkBytes)) {
                    ids.compare(store.partition(), store.image(), beforeCut, memory, snapshot.loader(memory));
                }
            }
        }
    }

    private static void remove(Partition partition, long id) {
        InstanceStore store = partition.store();
        store.remove(store.find(id));
        partition.mailbox().counters().publish(store.count(), store.bytes());
    }

    private void instances(Manifest.Type old, RegisteredType<?> type, TypeMigration migration, boolean rekeyed,
            OpenPanicsReader open) {
        long instances = count(old);
        if (rekeyed) {
            transactions(old).requireFinished("has another key");
        }
        // A new key is indexed by the conversion, after panics were rolled back: their handlers may have set its field.
        boolean newKey = rekeyed && type.keyFormat() != null;
        if (newKey) {
            open.refuseNewKey();
        }
        // Commits need the old layout even if they leave no instance.
        boolean unused = instances == 0 && stores(old).stream().allMatch(store -> changes(store).isEmpty());
        if ((migration.isIdentity() && !newKey) || unused) {
            report.add(type.name() + ": " + instances + " instances unchanged");
            for (Manifest.Store store : stores(old)) {
                InstanceStore restored = partitions.of(type).get(store.partition()).store();
                restored.restore(store.image(), loader, changes(store));
                if (migration.isIdentity() && !rekeyed) {
                    unconverted.accept(restored);
                }
            }
            panics(old, type, instancesOf(type), open);
        } else {
            report.add(type.name() + ": " + instances + " instances converted");
            migrations.changes(type).forEach(change -> report.add(type.name() + ": " + change));
            migrate(old, type, migration, open);
            migrations.ran(type, instances).forEach(line -> report.add(type.name() + ": " + line));
        }
    }

    /** The instances in their stored layout. */
    private List<InstanceStore> load(Manifest.Type old, RegisteredType<?> type, ChunkStorage memory) {
        List<InstanceStore> before = new ArrayList<>();
        for (Manifest.Store store : stores(old)) {
            InstanceStore as = new InstanceStore(memory, old.layout(), Integer.numberOfTrailingZeros(old.partitions()),
                    type.reservations());
            as.restore(store.image(), snapshot.loader(memory), changes(store));
            before.add(as);
        }
        return before;
    }

    /** Finds what a conversion would lose, before anything can stop it. */
    private void examine(RegisteredType<?> type, List<InstanceStore> before) {
        TypeMigration migration = migrations.of(type);
        messages.losses().follow(type.name(), migration.losses());
        before.forEach(from -> requests.converting(from, type));
        before.forEach(migration::countDropped);
        migrations.checkOnline(type, before, report);
    }

    /** Restores instances in their old layout and converts them one by one. */
    private void migrate(Manifest.Type old, RegisteredType<?> type, TypeMigration migration, OpenPanicsReader open) {
        try (ChunkStorage memory = new ChunkStorage(chunkBytes)) {
            List<InstanceStore> before = load(old, type, memory);
            examine(type, before);
            panics(old, type, before, open);
            migration.convert(before, instancesOf(type), unborn);
            for (Partition partition : partitions.of(type)) {
                partition.turn().alarms().converted(partitions.timers().ticks().resumed() / 1000);
            }
        }
    }

    private void panics(Manifest.Type old, RegisteredType<?> type, List<InstanceStore> stores, OpenPanicsReader open) {
        open.readState(stores);
        transactions(old).restoreChanges(partitions.of(type), stores, open.conversion(), reserved::add);
        if (!commits.isPresent()) {
            section("panics", new PanicsReader(old, partitions.of(type), stores, messages, busy, unborn)::read);
        }
    }

    private static long[] longs(byte[] bytes) {
        long[] longs = new long[bytes.length / Long.BYTES];
        ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()).asLongBuffer().get(longs);
        return longs;
    }

    private static List<long[]> batches(DataInputStream in) throws IOException {
        List<long[]> batches = new ArrayList<>();
        while (in.available() > 0) {
            batches.add(longs(in.readNBytes(BATCH * Long.BYTES)));
        }
        return batches;
    }

    private void section(String name, Content content) {
        try (StoredSection section = snapshot.openSection(name)) {
            content.read(section.stream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] letter(DataInputStream in) throws IOException {
        return in.readNBytes(in.readInt());
    }

    private static long recipient(byte[] letter) {
        return Envelope.recipient(EncodedMessage.open(letter), 0);
    }

    private void passes(DataInputStream in, Partition partition) throws IOException {
        for (int left = in.available() == 0 ? 0 : in.readInt(); left > 0; left--) {
            boolean essential = in.readBoolean();
            int row = in.readInt();
            int ids = in.readInt();
            long[] remaining = ids < 0 ? null : longs(in.readNBytes(ids * Long.BYTES));
            if (remaining == null && !unborn.isEmpty()) { // their removal moves rows
                remaining = IntStream.range(0, partition.store().count()).mapToLong(partition.store()::id).toArray();
            }
            StoredMessages.Letter letter = messages.readFor(partition.type(), EncodedMessage.open(letter(in)), 0,
                    "an unfinished broadcast to " + partition.type().name());
            if (letter != null) {
                partition.passes().interrupted(new BroadcastPassImage(letter.message(), essential, row, remaining));
                busy.add(partition);
            }
        }
    }

    /** Unless commits have changed the replies, the snapshot knows more: a last one has the results of functions. */
    private void replies() {
        List<Integer> keys = commits.keys(Section.REPLIES);
        if (keys.stream().allMatch(key -> commits.sections(Section.REPLIES, key).size() == 1)) {
            section("replies", in -> {
                while (in.available() > 0) {
                    orElseSend(letter(in));
                }
            });
            section(ImageWriter.LOST_REPLIES, in -> lostReplies(in.available() > 0 ? in.readLong() : 0));
            return;
        }
        long lost = 0;
        for (int key : keys) {
            StoredQueues replies = commits.queues(Section.REPLIES, key);
            for (long number : replies.numbers()) {
                byte[] reply = replies.bytes(number);
                if (CommittedReplies.isMessage(reply)) {
                    orElseSend(reply);
                } else {
                    lost++;
                }
            }
        }
        lostReplies(lost);
    }

    private void orElseSend(byte[] letter) {
        long to = recipient(letter);
        String removed = gone.get(Id.type(to));
        if (removed != null) {
            messages.losses().withType(removed, "messages");
            return;
        }
        StoredMessages.Letter stored = messages.read(EncodedMessage.open(letter), 0, "the orElseSend of a reply");
        if (stored != null) {
            ingress.submit(Policy.ENGINE, new Input(Envelope.MESSAGE, to, stored.message(), false));
        }
    }

    private void lostReplies(long lost) {
        if (lost > 0) {
            report.add(messages.losses()
                    .warnOf(lost + " replies that handlers waited for were lost when the process ended. A message given"
                            + " to orElseSend would be sent now; the result of a function given to it is unknown"));
        }
    }
}
