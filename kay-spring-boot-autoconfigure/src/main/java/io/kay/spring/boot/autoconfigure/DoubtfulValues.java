package io.kay.spring.boot.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.util.unit.DataSize;

import io.kay.internal.storage.start.StateLocation;

/**
 * Finds values that Spring binds, but hardly as their author meant. They are refused where they would put the state
 * into a place in which nobody looks for it.
 */
record DoubtfulValues(GivenSettings settings, SettingsCheck check) {

    private static final String SNAPSHOTS = "kay.snapshot.directory";
    private static final String RAFT_LOG = "kay.cluster.directory";
    private static final String EXPORT = "kay.store.export-to";
    private static final String SCHEMA = "kay.store.jdbc.schema";
    /** The places have a check of their own, and a password may contain anything. */
    private static final Set<String> LEFT_OUT =
            Set.of(SNAPSHOTS, RAFT_LOG, EXPORT, SCHEMA, StorageDefaults.NAME, "kay.tables.password", "kay.tables.url");

    private static final Pattern BARE_NUMBER = Pattern.compile("\\+?0*[1-9]\\d*");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]*)}");
    /** As a shell, Kubernetes and Windows write them. */
    private static final Pattern FOREIGN_VARIABLE =
            Pattern.compile("\\$([A-Z_][A-Z_0-9]*)|\\$\\((\\w+)\\)|%([A-Za-z_]\\w*)%");
    /** Files of properties or of environment variables keep these. */
    private static final Pattern WRAPPING = Pattern.compile("^[\\s\"']+|[\\s\"']*(\\s#.*)?$");

    void findInAll() {
        for (String name : Switches.OF_BEANS) {
            String value = settings.text(name);
            if (!value.isEmpty() && !Switches.isBoolean(value)) {
                check.refuse(settings.placed(name) + " is [" + value + "]. Write " + name + "=true, or false");
            }
        }
        for (DeclaredProperty property : settings.declared()) {
            if (!LEFT_OUT.contains(property.name()) && !property.is(Boolean.class)) {
                settings.values(property)
                        .forEach(value -> doubt(property, value)
                                .ifPresent(doubt -> check.advise(settings.placed(property.name()) + " " + doubt)));
            }
        }
    }

    /** Only the places that this start uses count, as the others may have placeholders that only production fills. */
    void findInPlaces() {
        if (settings.isJdbc()) {
            literally(SCHEMA).ifPresent(doubt -> check.refuse(doubt + ". Rename a schema that has state already"));
            literally(EXPORT).ifPresent(check::refuse);
            return;
        }
        checkDirectory(SNAPSHOTS);
        if (settings.isOn("kay.cluster.enabled")) {
            checkDirectory(RAFT_LOG);
            if (settings.isEmpty(RAFT_LOG)) {
                check.refuse(settings.placed(RAFT_LOG) + " is empty. Name a directory that survives a restart");
            }
        }
    }

    /** State that was stored under the literal name must still open. */
    private void checkDirectory(String name) {
        literally(name).ifPresent(doubt -> {
            if (hasState(name)) {
                check.advise(doubt + ", and move the state that is stored under the literal name");
            } else {
                check.refuse(doubt);
            }
        });
    }

    private boolean hasState(String name) {
        try {
            Path directory = Path.of(settings.exactText(name));
            if (name.equals(SNAPSHOTS)) {
                return StateLocation.hasState(directory) || !StateLocation.domainFolders(directory).isEmpty();
            }
            try (Stream<Path> files = Files.list(directory)) {
                return files.anyMatch(file -> file.toString().endsWith(".raft"));
            }
        } catch (IOException | InvalidPathException _) {
            return false;
        }
    }

    private Optional<String> literally(String name) {
        String value = settings.exactText(name);
        if (name.equals(SNAPSHOTS) && value.equals(StorageDefaults.directory(settings.environment()))) {
            return literally(StorageDefaults.NAME + "=file:", value)
                    .map(doubt -> "The directory of " + settings.placed(StorageDefaults.NAME) + " " + doubt);
        }
        return literally(name + "=", value).map(doubt -> settings.placed(name) + " " + doubt);
    }

    private static Optional<String> doubt(DeclaredProperty property, String value) {
        String line = property.name() + "=";
        String number = value.strip();
        if (property.is(Duration.class) && BARE_NUMBER.matcher(number).matches()) {
            return Optional.of("is " + number + " without a unit, which means milliseconds. Write " + line + number
                    + "s for seconds, or " + line + number + "ms");
        }
        if (property.is(DataSize.class) && BARE_NUMBER.matcher(number).matches()) {
            return Optional.of("is " + number + " without a unit, which means bytes. Write " + line + number
                    + "MB for megabytes, or " + line + number + "B");
        }
        return property.is(Path.class) || property.is(String.class) || PLACEHOLDER.matcher(value).find()
                ? literally(line, value)
                : Optional.empty();
    }

    /** What is wrong with a text that only a shell would understand. {@code line} is what precedes it in a file. */
    private static Optional<String> literally(String line, String value) {
        Matcher placeholder = PLACEHOLDER.matcher(value);
        if (placeholder.find()) {
            return Optional.of("has the placeholder " + placeholder.group() + ", which nothing resolves. Set "
                    + placeholder.group(1) + ", or give it a default: ${" + placeholder.group(1) + ":...}");
        }
        String meant = FOREIGN_VARIABLE.matcher(WRAPPING.matcher(value).replaceAll(""))
                .replaceAll("\\${$1$2$3}")
                .replaceFirst("^~(?=\\w)", "/home/")
                .replaceFirst("^~", "\\${user.home}");
        return value.isBlank() || meant.equals(value) ? Optional.empty()
                : Optional.of("is [" + value + "], which is taken literally. Write " + line + meant);
    }
}
