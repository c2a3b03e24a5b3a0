package io.kay.internal.storage.image;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.CommitPart;
import io.kay.internal.commit.Edits;
import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.commit.StoredQueues;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.Panics;
import io.kay.internal.row.StateBefore;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.SnapshotWriter;

/**
 * The part of a commit that has the open panics: in the section of its actor type, each is a queue with a
 * {@link StoredPanic}. Essential messages add to its state for a rollback; then only that is replaced.
 */
public final class PanicChanges implements CommitPart {

    /** In a snapshot, the panics that once were committed. They stay open although commits are switched off. */
    private static final String RESTORED = "open-panics";

    private final Panics panics;
    private Map<PanicCase, Committed> committed = Map.of();

    private record Committed(@Nullable StateBefore state, long progress, int stateBytes) {}

    public PanicChanges(Panics panics) {
        this.panics = panics;
    }

    @Override
    public void write(CommitOutput out) {
        Map<PanicCase, Committed> now = new LinkedHashMap<>();
        for (PanicCase open : panics.open()) {
            now.put(open, update(open, committed.get(open), out));
        }
        for (PanicCase known : committed.keySet()) {
            if (!now.containsKey(known)) {
                edits(known, out).clear(known.panic().number());
            }
        }
        committed = now;
    }

    private static Committed update(PanicCase open, @Nullable Committed known, @Nullable CommitOutput out) {
        StateBefore state = open.evidence().state();
        long progress = state == null ? 0 : state.progress();
        if (known != null && known.state == state && known.progress == progress) {
            return known;
        }
        StoredPanic stored = StoredPanic.of(EngineImage.PanicImage.of(open));
        int stateBytes = stored.stateBytes();
        if (out != null) {
            Edits edits = edits(open, out);
            long number = open.panic().number();
            if (known == null) {
                edits.append(number, stored.evidence());
            } else {
                edits.drop(number, known.stateBytes);
            }
            stored.writeState(edits.prepend(number, stateBytes));
        }
        return new Committed(state, progress, stateBytes);
    }

    private static Edits edits(PanicCase panic, CommitOutput out) {
        return new Edits(out, Section.PANICS, panic.mailbox().type().number());
    }

    @Override
    public void reset() {
        committed = new LinkedHashMap<>();
        panics.open().forEach(open -> committed.put(open, update(open, null, null)));
    }

    @Override
    public Base base() {
        List<EngineImage.PanicImage> open = committed.keySet().stream().map(EngineImage.PanicImage::of).toList();
        return out -> open.forEach(image -> writeWhole(image, out));
    }

    private static void writeWhole(EngineImage.PanicImage image, CommitOutput out) {
        StoredPanic stored = StoredPanic.of(image);
        Edits edits = edits(image.panic(), out);
        stored.writeState(edits.append(stored.panic().number(), stored.stateBytes()));
        edits.append(stored.panic().number(), stored.evidence());
    }

    static void writeRestored(List<EngineImage.PanicImage> open, SnapshotWriter writer) {
        try (CommitOutput out = CommitOutput.ofSnapshot()) {
            open.stream().filter(image -> image.panic().isRestored()).forEach(image -> writeWhole(image, out));
            if (!out.isEmpty()) {
                writer.section(RESTORED, out.finish());
            }
        }
    }

    /** The panics of an actor type that stay open, oldest first. */
    static List<StoredPanic> read(Manifest.Type type, SnapshotReader snapshot, StoredCommits commits) {
        if (commits.isPresent()) {
            return read(type, commits);
        }
        try (StoredCommits restored = new StoredCommits()) {
            restored.add(CommitSection.load(snapshot, RESTORED, restored));
            return read(type, restored);
        }
    }

    private static List<StoredPanic> read(Manifest.Type type, StoredCommits commits) {
        StoredQueues stored = commits.queues(Section.PANICS, type.number());
        return stored.numbers().stream().map(number -> StoredPanic.read(number, stored.open(number), type)).toList();
    }
}
