package io.kay.spring.boot.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.apache.commons.logging.LogFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

import io.kay.DirectoryInUseException;
import io.kay.SnapshotException;

/** Carries out {@code kay.snapshot.discard-on-mismatch}. It deletes nothing, in case the switch has found its way into production. */
final class StateReset {

    private static final String NAME = "kay.snapshot.discard-on-mismatch";
    /** The application may keep files of its own in the directory. */
    private static final Pattern STATE =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d-]+|journal-\\d+|ids|starting|stuck");

    private StateReset() {}

    static void requireDirectory(Environment environment) {
        if (isOn(environment) && (environment.getProperty("kay.store.type", "").strip().equalsIgnoreCase("jdbc")
                || Switches.isOn(environment, "kay.cluster.enabled"))) {
            throw new InvalidConfigurationPropertyValueException(NAME, true,
                    "It is only for one process with a directory, as in kay.storage=file:data. Remove it.");
        }
    }

    static boolean isOn(Environment environment) {
        return environment.getProperty(NAME, Boolean.class, false);
    }

    /** Returns whether the state that a start has refused is out of the way now. */
    static boolean setsAside(Path directory, SnapshotException refusal, Environment environment) {
        if (!isOn(environment) || refusal instanceof DirectoryInUseException) {
            return false;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            List<Path> state =
                    entries.filter(entry -> STATE.matcher(entry.getFileName().toString()).matches()).toList();
            if (state.isEmpty()) {
                return false;
            }
            Path aside = Files.createTempDirectory(Files.createDirectories(directory.resolve("discarded")), "state-");
            for (Path entry : state) {
                Files.move(entry, aside.resolve(entry.getFileName()));
            }
            LogFactory.getLog(StateReset.class)
                    .warn("kay starts empty, as " + NAME + " is set. The stored state is now in " + aside + ". "
                            + refusal.getMessage());
            return true;
        } catch (IOException e) {
            refusal.addSuppressed(e);
            return false;
        }
    }
}
