package io.kay.spring.boot.autoconfigure;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Refuses the settings of a journal, which kay reads but does not write. They are looked up by name, as an unknown
 * environment variable may get a mere warning, and the application would then lose what it has acknowledged.
 */
final class JournalProperties {

    private static final String ENABLED = "kay.journal.enabled";
    private static final List<String> NAMES =
            List.of("kay.journal", ENABLED, "kay.journal.sync", "kay.journal.interval", "kay.journal.file-size");

    private JournalProperties() {}

    static boolean has(String name) {
        return NAMES.stream().map(NameLikeness::letters).anyMatch(NameLikeness.letters(name)::equals);
    }

    static void find(GivenSettings settings, SettingsCheck check) {
        String given = NAMES.stream()
                .filter(name -> !settings.text(name).isEmpty())
                .map(settings::placed)
                .collect(Collectors.joining(", "));
        if (given.isEmpty()) {
            return;
        }
        String remove = "kay writes no journal. Remove " + given;
        if (Switches.isBoolean(settings.text(ENABLED)) && !settings.isOn(ENABLED)) {
            check.advise(remove); // whoever wrote false gets what they asked for
        } else {
            check.refuse(remove + ", and choose what a crash may cost. With commits (kay.commits.enabled=true), it"
                    + " loses nothing that was acknowledged. With commits at intervals (also kay.commits.sync=interval),"
                    + " it loses the last kay.commits.interval. With snapshots alone (only kay.snapshot.directory), it"
                    + " loses all since the last snapshot. Each of them first replays a journal that is left. With a"
                    + " journal, a handler that threw was a panic; to keep that, write kay.failures.policy=panic");
        }
    }
}
