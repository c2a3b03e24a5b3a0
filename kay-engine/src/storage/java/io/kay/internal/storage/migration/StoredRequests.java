package io.kay.internal.storage.migration;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.memory.ChunkLoader;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.StoreChanges;
import io.kay.internal.memory.Tombstones;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.RequestTable;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;

/**
 * Restores the tombstones of a snapshot, and finds each change that keeps this build from recognising the retry of a
 * request from before it. If the retry of a remembered one would take effect again, the start is refused. One thread.
 */
public final class StoredRequests {

    private static final String AGAIN = "A retry of one of them takes effect again";

    private final Manifest manifest;
    private final StoredCommits commits;
    private final ChunkLoader loader;
    private final Partitions partitions;
    private final KeptAnswers answers;
    private final Losses losses;
    private final List<String> report;
    private final Map<String, RequestRule> rules;

    /**
     * The requests of a snapshot and its commits.
     *
     * @param report gets a line for each change
     */
    public StoredRequests(Manifest manifest, StoredCommits commits, ChunkLoader loader, Partitions partitions,
            StoredMessages messages, List<String> report) {
        this.manifest = manifest;
        this.commits = commits;
        this.loader = loader;
        this.partitions = partitions;
        this.answers = messages.answers();
        this.losses = messages.losses();
        this.report = report;
        this.rules = RequestRule.read(manifest.messageTypes());
    }

    /** Notes a stored actor type that this build does not have. */
    public void gone(Manifest.Type old) {
        if (count(Tombstones.storedNumber(old.number())) > 0) {
            warn(old.name() + " is no longer an actor type, so the request ids of its dead instances are forgotten");
            losses.withType(old.name(), "request ids");
        }
    }

    /** Call with the instances of a partition in their old layout, if they are converted. */
    public void converting(InstanceStore before, RegisteredType<?> type) {
        if (table(before.layout()).isPresent() && table(type.definition().layout()).isEmpty()
                && !remembered(List.of(before)).isEmpty()) {
            forget(type);
        }
    }

    private void forget(RegisteredType<?> type) {
        if (losses.forgetsRequests(type.name())) {
            warn(type.name() + " has no message with a @RequestId any longer, so all requests that it remembers are"
                    + " forgotten. " + AGAIN);
        }
    }

    /** Converts the answers that the instances or tombstones of a partition keep. */
    public void convertAnswers(InstanceStore store, String type) {
        answers.convert(store, type, now());
    }

    private long now() {
        return partitions.timers().ticks().resumed() / 1000;
    }

    /** Call when the instances of a type are restored. */
    public void restore(Manifest.Type old, RegisteredType<?> type, boolean keyChanged) {
        boolean hadIds = table(old.layout()).isPresent();
        boolean hasTombstones = count(Tombstones.storedNumber(old.number())) > 0;
        boolean used = hasTombstones || count(old.number()) > 0;
        if (table(type.definition().layout()).isEmpty()) {
            if (hasTombstones) {
                forget(type);
            }
            return;
        }
        for (Manifest.Store store : stores(Tombstones.storedNumber(old.number()))) {
            Tombstones tombstones = tombstones(partitions.of(type).get(store.partition()));
            tombstones.restore(store.image(), loader, changes(store));
            convertAnswers(tombstones.store(), "a dead " + type.name() + ", in tombstone");
        }
        List<InstanceStore> dead = partitions.of(type).stream().map(each -> tombstones(each).store()).toList();
        if (keyChanged && !remembered(dead).isEmpty()) {
            changed(type.name(), type.name() + ": the key has changed, so the requests of dead instances are known only"
                    + " to their ids. A retry by key takes effect again", "Keep the key until they have expired");
        }
        if (used && !manifest.messageTypes().equals(StoredMessages.entries(partitions.registry().messages()))) {
            compare(type, hadIds); // reads all tables, so only after an upgrade
        }
    }

    private void compare(RegisteredType<?> type, boolean hadIds) {
        Map<Integer, Long> counts = remembered(partitions.of(type)
                .stream()
                .flatMap(partition -> Stream.of(partition.store(), tombstones(partition).store()))
                .toList());
        for (MessageCodec<?> codec : type.definition().handled()) {
            long count = counts.entrySet()
                    .stream()
                    .filter(entry -> codec.hasNameHash(entry.getKey()))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
            counts.keySet().removeIf(codec::hasNameHash);
            Optional<Manifest.MessageEntry> stored = stored(codec);
            if (count > 0) {
                compare(type.name(), type.name() + " remembers " + count + " requests " + codec.name(), codec,
                        stored);
            } else if (codec.requestIdName() != null && stored.isPresent()
                    && (!hadIds || (!rules.isEmpty() && !rules.containsKey(stored.get().className())))) {
                warn(type.name() + ": " + codec.name()
                        + " has gained a @RequestId, so the requests from before"
                        + " this start are not remembered. " + AGAIN);
            }
        }
        counts.forEach((question, count) -> warn(type.name() + " remembers " + count + " requests "
                + stored(question).map(Manifest.MessageEntry::className).orElse("of a class of an earlier version")
                + ", which it no longer handles. If the class was renamed, annotate it with @Formerly; without that, a"
                + " retry is refused as a conflict and does not get its answer"));
    }

    private void compare(String type, String remembered, MessageCodec<?> codec,
            Optional<Manifest.MessageEntry> stored) {
        RequestRule.Component id = RequestRule.id(codec);
        if (stored.isEmpty()) {
            return;
        }
        RequestRule rule = rules.get(stored.get().className());
        if (id == null) {
            if (rule != null || rules.isEmpty()) { // else an earlier start has accepted that
                changed(type, remembered + ", which has no @RequestId any longer. " + AGAIN, "Keep the @RequestId");
            }
            return;
        }
        RequestRule.Component before = RequestRule.predecessor(codec, stored.get().schema());
        if (before == null || (rule != null && !rule.isContinuedBy(codec))) {
            changed(type,
                    remembered + ", whose @RequestId was another component and is now " + codec.requestIdName() + ". "
                            + AGAIN + " unless that has the same type and value",
                    "Keep the id in its place, and rename it only with @Formerly");
        } else if (!before.type().equals(id.type())) {
            changed(type,
                    remembered + ", whose @RequestId was " + before.type() + " and is now " + id.type() + ". " + AGAIN,
                    "Keep the type of the id");
        } else if (!stored.get().schema().equals(codec.schema())
                && !new FormerCall(codec, stored.get().schema()).isComparable()) {
            report.add(remembered + ", whose components have changed. Their retries are compared by id and class only");
        }
        if (rule != null && rule.keepMicros() != codec.keepMicros()) {
            String change = remembered + ", whose keep was " + Duration.of(rule.keepMicros(), ChronoUnit.MICROS)
                    + " and is now " + Duration.of(codec.keepMicros(), ChronoUnit.MICROS)
                    + ". These requests end after the former time";
            if (rule.keepMicros() < codec.keepMicros()) {
                warn(change + ", and a later retry takes effect again");
            } else {
                report.add(change);
            }
        }
    }

    /** The requests in some stores that have not expired, by hash of the name of their class. */
    private Map<Integer, Long> remembered(List<InstanceStore> stores) {
        long now = now();
        Map<Integer, Long> counts = new TreeMap<>();
        for (InstanceStore store : stores) {
            int field = table(store.layout()).orElseThrow().offset();
            for (int row = 0; row < store.count(); row++) {
                new RequestTable(store.tails(), store.chunk(row), store.offset(row), field, now).count(counts);
            }
        }
        return counts;
    }

    /** The class of the snapshot whose place one of this build takes. */
    private Optional<Manifest.MessageEntry> stored(MessageCodec<?> codec) {
        return stored(codec.nameHash()).or(() -> manifest.messageTypes()
                .stream()
                .filter(entry -> codec.formerNames().contains(entry.className()))
                .findFirst());
    }

    private Optional<Manifest.MessageEntry> stored(int nameHash) {
        return manifest.messageTypes()
                .stream()
                .filter(entry -> AnswerHandles.hash(entry.className()) == nameHash)
                .findFirst();
    }

    private static Optional<StateField> table(StateLayout layout) {
        return layout.fields().stream().filter(field -> field.name().equals(RequestTable.FIELD)).findFirst();
    }

    private static Tombstones tombstones(Partition partition) {
        return Objects.requireNonNull(partition.requests().tombstones());
    }

    private List<Manifest.Store> stores(int number) {
        return manifest.stores().stream().filter(store -> store.type() == number).toList();
    }

    private List<ByteBuffer> changes(Manifest.Store store) {
        return commits.sections(Section.STORE, Section.key(store.type(), store.partition()));
    }

    private long count(int number) {
        return stores(number).stream().mapToLong(store -> StoreChanges.count(store.image(), changes(store))).sum();
    }

    private void changed(String type, String line, String remedy) {
        warn(line);
        losses.changesRequestIds(type, line + ". " + remedy);
    }

    private void warn(String line) {
        report.add(losses.warnOf(line));
    }
}
