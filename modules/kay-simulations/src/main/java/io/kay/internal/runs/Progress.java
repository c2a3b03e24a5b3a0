package io.kay.internal.runs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.DomainLostException;
import io.kay.SnapshotException;
import io.kay.internal.runs.Protocol.Joined;
import io.kay.internal.runs.state.Instances;
import io.kay.internal.space.SharedSpace;
import io.kay.runs.Reading;
import io.kay.runs.Run;

/**
 * Moves the model: to its beginning or its checkpoint, from tick to tick, and into files. Nothing reaches a file before all
 * machines have confirmed the attempt. For the thread of the run, while it drives.
 */
final class Progress implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Run.class);
    private static final long NONE = -1;

    private final Seat seat;
    private final Model model;
    private @Nullable CheckpointDirectory directory;
    private @Nullable CsvFile csv;
    /** Chosen once, as the other run may write newer ones. */
    private @Nullable Checkpoint origin;
    private long tick = NONE;
    private List<Reading> readings = List.of();
    private long savedAt = NONE;
    /** Whether all instances of the run's types are known to be its own. */
    private boolean claimed;

    Progress(Seat seat) {
        this.seat = seat;
        this.model = seat.model();
    }

    long tick() {
        return tick;
    }

    List<Reading> readings() {
        return readings;
    }

    /** A call waits for its domain to return, so only the attempt can tell that the wait is in vain. */
    private Instances instances(Runnable confirmation) {
        return new Instances(seat.system(), model.types(), model.limit(), () -> {
            try {
                confirmation.run();
            } catch (Attempt.Broken e) {
                throw new DomainLostException(String.valueOf(e.getMessage()));
            }
        });
    }

    /** Locks the files, unless that was done. */
    void open() throws IOException {
        Model.Files files = model.files();
        if (directory == null && files.directory() != null) {
            directory = new CheckpointDirectory(files.directory());
        }
        if (csv == null && files.csv() != null) {
            csv = new CsvFile(files.csv());
        }
    }

    // The beginning of an attempt

    /** For a run that owns nothing: goes on with the instances as they are. */
    void takeOver(Attempt attempt, long ticksDone) throws IOException {
        if (tick != ticksDone) {
            if (tick == NONE && csv != null) {
                csv.begin();
            }
            record(attempt, ticksDone);
        }
    }

    /** Replaces all instances by those of the last checkpoint, or by the populations. All refusals come before that. */
    void rewind(Attempt attempt, Collection<Joined> members) throws IOException {
        Instances instances = instances(attempt::confirm);
        if (directory != null) {
            instances.requireSavable();
        }
        Checkpoint own = ownCheckpoint();
        Checkpoint source = own != null ? own : origin();
        if (source != null) {
            check(instances, source);
        }
        boolean leftovers = claim(instances, members);
        rewindCsv(own);
        if (leftovers && source == null) {
            LOG.info("The run {} has no checkpoint, so it begins again from its seed", model.name());
        }
        if (leftovers) {
            attempt.confirm();
            instances.remove();
        }
        attempt.tell(new Protocol.Clear());
        if (source == null) {
            populate(attempt, instances);
        } else {
            restore(attempt, instances, source);
        }
        long start = source == null ? 0 : source.tick();
        savedAt = own == null ? NONE : start;
        if (own == null) {
            record(attempt, start);
        } else {
            measure(attempt, start);
        }
        if (source != null) {
            save(attempt); // a branch must not depend on the other directory when it is started again
        }
    }

    private @Nullable Checkpoint ownCheckpoint() throws IOException {
        Checkpoint own = directory == null ? null : directory.newest();
        if (own != null) {
            String wayOut = "Give this run another directory, and let it begin from this one if it should;"
                    + " or delete the directory to begin anew";
            own.require(model.identity(), wayOut);
            if ((own.csv() == null) != (csv == null)) {
                throw new IllegalStateException("The checkpoint " + own.folder() + " is of a run "
                        + (csv == null ? "with" : "without") + " a CSV file. " + wayOut);
            }
        }
        return own;
    }

    private @Nullable Checkpoint origin() throws IOException {
        Path from = model.files().origin();
        if (from != null && origin == null) {
            Checkpoint found = CheckpointDirectory.newestIn(from);
            if (found == null) {
                throw new IllegalStateException(
                        from + " has no checkpoint; name the directory that another run has written");
            }
            Map<String, String> shared = model.identity();
            shared.keySet()
                    .retainAll(model.seed() == null ? Set.of(Model.TYPES, Model.SPACES)
                            : Set.of(Model.TYPES, Model.SPACES, Model.SEED));
            found.require(shared, "A run that begins from it needs its types and spaces, and takes no seed of its own,"
                    + " as the generators are in the instances");
            origin = found;
        }
        return origin;
    }

    /** Spring would take a {@link SnapshotException} for one of kay's storage, and give the wrong advice. */
    private static void check(Instances instances, Checkpoint source) {
        try {
            instances.check(source.instances());
        } catch (SnapshotException e) {
            throw new IllegalStateException(e.getMessage(), e.getCause());
        }
    }

    /** Returns whether an earlier attempt may have left instances or messages. Refuses instances that it has not. */
    private boolean claim(Instances instances, Collection<Joined> members) throws IOException {
        boolean leftovers = claimed || members.stream().anyMatch(Joined::claimed)
                || (directory != null && directory.isClaimed() && members.stream().anyMatch(Joined::restored));
        long found = leftovers ? 0 : instances.count();
        if (found > 0) {
            throw new IllegalStateException("It would remove " + found + " instances of "
                    + model.types().stream().map(Class::getSimpleName).toList() + " that it has not made. Make them by"
                    + " populate, or leave populate out to tick them as they are. If kay's storage has kept them from"
                    + " a run that was cut short, start that run with its checkpoints, or empty the storage");
        }
        if (directory != null) {
            directory.claim();
        }
        claimed = true;
        return leftovers;
    }

    private void rewindCsv(@Nullable Checkpoint own) throws IOException {
        if (csv != null && own != null) {
            csv.cutBack(Objects.requireNonNull(own.csv()));
        } else if (csv != null) {
            csv.begin();
        }
    }

    private void populate(Attempt attempt, Instances instances) {
        for (int i = 0; i < model.populations().size(); i++) {
            int position = i;
            Model.Births births = model.populations().get(position);
            attempt.filling(births.fills(),
                    () -> instances.populate(births.population(), model.seedOrZero(), position));
        }
    }

    private void restore(Attempt attempt, Instances instances, Checkpoint source) throws IOException {
        LOG.info("The run {} goes on from tick {} of {}", model.name(), source.tick(), source.folder());
        instances.restore(source.instances());
        for (int space = 0; space < model.spaces().size(); space++) {
            attempt.restore(space, source.space(space));
        }
    }

    // Ticks

    void takeTick(Attempt attempt) throws IOException {
        long next = tick + 1;
        for (Model.Phase phase : model.phases()) {
            if (phase.ticks().test(next)) {
                attempt.filling(phase.fills(), () -> attempt.await(phase.work().begin(model.limit())));
            }
        }
        record(attempt, next);
        if (directory != null && tick % model.files().interval() == 0) {
            save(attempt);
        }
    }

    private void record(Attempt attempt, long ended) throws IOException {
        measure(attempt, ended);
        if (csv != null) {
            csv.append(readings);
        }
    }

    private void measure(Attempt attempt, long ended) {
        Map<String, CompletionStage<?>> results = new LinkedHashMap<>();
        model.records().forEach((series, result) -> results.put(series, result.get()));
        Readings taken = new Readings(ended);
        results.forEach((series, result) -> taken.add(series, attempt.await(result)));
        attempt.confirm();
        tick = ended;
        readings = taken.all();
    }

    // Checkpoints and the end

    /** Code has run between two ticks, and may have changed instances. */
    void touch() {
        savedAt = NONE;
    }

    /** Writes a checkpoint, unless the run has none or this tick is saved. */
    void save(Attempt attempt) throws IOException {
        if (directory == null || savedAt == tick) {
            return;
        }
        Thread.interrupted(); // a phase may have left the flag set, which would close the files
        Path folder = directory.prepare();
        instances(attempt::confirm).save(Checkpoint.instancesIn(folder));
        List<byte[]> spaces = new ArrayList<>();
        for (SharedSpace space : model.spaces()) {
            spaces.add(space.content());
        }
        Checkpoint.of(folder, tick, csv == null ? null : csv.sync(), model.identity()).write(spaces);
        attempt.confirm();
        directory.commit();
        savedAt = tick;
    }

    /**
     * Removes the instances that the run has made, if any.
     *
     * @param confirmation throws an {@link Attempt.Broken} if a machine is lost
     */
    void remove(Runnable confirmation) throws IOException {
        if (claimed) {
            instances(confirmation).remove();
            if (directory != null) {
                directory.giveUpClaim();
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (CheckpointDirectory _ = directory; CsvFile _ = csv) {
            directory = null;
            csv = null;
        }
    }
}
