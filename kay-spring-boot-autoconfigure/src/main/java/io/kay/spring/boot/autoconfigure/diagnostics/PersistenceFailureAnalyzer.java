package io.kay.spring.boot.autoconfigure.diagnostics;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.env.Environment;

import io.kay.JournalException;
import io.kay.KayException;
import io.kay.SnapshotException;
import io.kay.internal.storage.migration.AmbiguousUpgrade;
import io.kay.spring.boot.autoconfigure.Switches;

/** Explains why a system cannot restore its state from disk, or cannot save it there. */
final class PersistenceFailureAnalyzer extends AbstractFailureAnalyzer<KayException> {

    private static final String DIRECTORY = "kay.snapshot.directory";

    private final @Nullable Environment environment;

    PersistenceFailureAnalyzer(@Nullable Environment environment) {
        this.environment = environment;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, KayException cause) {
        if (!(cause instanceof SnapshotException) && !(cause instanceof JournalException)) {
            return null;
        }
        AmbiguousUpgrade upgrade = findCause(cause, AmbiguousUpgrade.class);
        if (upgrade != null) {
            return new FailureAnalysis(String.valueOf(upgrade.getMessage()), upgrade.remedy(), cause);
        }
        boolean inCluster =
                environment != null && Switches.isOn(environment, "kay.cluster.enabled");
        if (environment != null && "jdbc".equalsIgnoreCase(environment.getProperty("kay.store.type"))) {
            if (inCluster) {
                // On a new schema, this pod would serve an empty state beside the pods that still run.
                return new FailureAnalysis(String.valueOf(cause.getMessage()),
                        "Follow the description above, and give each new pod the same settings.", cause);
            }
            return new FailureAnalysis(String.valueOf(cause.getMessage()), "Follow the description above. To start"
                    + " without the saved state and leave it unchanged, set kay.store.jdbc.schema to a new schema.",
                    cause);
        }
        if (inCluster) {
            return new FailureAnalysis(String.valueOf(cause.getMessage()), "Follow the description above. The cluster"
                    + " knows that this machine has state, so it refuses an empty " + DIRECTORY + " or an older copy,"
                    + " unless kay.cluster.accept-loss has the token of that refusal.", cause);
        }
        String directory = environment == null ? null : environment.getProperty(DIRECTORY);
        String other = directory == null ? "" : " than " + directory;
        return new FailureAnalysis(String.valueOf(cause.getMessage()), "Follow the description above. To start without"
                + " the saved state and leave it unchanged, set " + DIRECTORY + " to another directory" + other + ".",
                cause);
    }
}
