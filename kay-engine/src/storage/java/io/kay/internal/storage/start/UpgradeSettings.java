package io.kay.internal.storage.start;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

import io.kay.internal.storage.migration.RerunChoice;

/**
 * How a start treats stored values that the classes have no place for.
 *
 * @param discardFields removed fields, as written in the settings
 * @param reruns where the migrations that return run again
 * @param keep how long the state from before the start is kept if values are dropped
 * @param dryRun whether nothing may be written
 * @param inCluster whether the same settings must also fit other domains
 */
public record UpgradeSettings(Set<String> discardFields, Map<String, RerunChoice> reruns, Duration keep,
        boolean dryRun, boolean inCluster) {

    /** The default of {@link #keep}. */
    public static final Duration KEEP = Duration.ofDays(7);
}
