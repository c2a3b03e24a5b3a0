package io.kay.internal.runs;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.runs.state.Population;
import io.kay.internal.space.SharedSpace;

/**
 * All that a builder was told about a run.
 *
 * @param seed null if none was given
 * @param limit of a step, and of each other wait for the instances
 */
public record Model(String name, @Nullable Long seed, String parameters, List<Births> populations, List<Phase> phases,
        SequencedMap<String, Supplier<? extends CompletionStage<?>>> records, List<Class<?>> types,
        List<SharedSpace> spaces, Files files, Duration limit, boolean local) {

    static final String SEED = "seed";
    static final String TYPES = "types";
    static final String SPACES = "spaces";

    /** What a phase does. */
    public interface Work {

        CompletionStage<?> begin(Duration limit);
    }

    /** A population, and the positions of the spaces that it fills. */
    public record Births(String description, Population<?> population, List<Integer> fills) {}

    /** A phase, the ticks that have it, and the positions of the spaces that it fills. */
    public record Phase(String description, Work work, LongPredicate ticks, List<Integer> fills) {}

    /**
     * Where a run writes and reads.
     *
     * @param directory of its checkpoints
     * @param interval the ticks between two checkpoints
     * @param origin the directory of the run from whose checkpoint it begins
     */
    public record Files(@Nullable Path csv, @Nullable Path directory, long interval, @Nullable Path origin) {}

    /** Whether the run makes, saves and removes the instances of its types. */
    public boolean owns() {
        return !populations.isEmpty() || files.origin != null;
    }

    long seedOrZero() {
        return Objects.requireNonNullElse(seed, 0L);
    }

    /** What a checkpoint and all machines must agree on. The keys and values are stored in checkpoints. */
    SequencedMap<String, String> identity() {
        SequencedMap<String, String> identity = new LinkedHashMap<>();
        identity.put(SEED, Long.toString(seedOrZero()));
        identity.put("parameters", parameters);
        identity.put(TYPES, types.stream().map(Class::getName).toList().toString());
        identity.put(SPACES, spaces.stream().map(SharedSpace::description).toList().toString());
        identity.put("populations", populations.stream().map(Births::description).toList().toString());
        identity.put("phases", phases.stream().map(Phase::description).toList().toString());
        identity.put("records", records.keySet().toString());
        return identity;
    }
}
