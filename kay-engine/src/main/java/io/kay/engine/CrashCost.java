package io.kay.engine;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.kay.JournalSettings;
import io.kay.directory.Persistence;

/** Says in one sentence what a crash would cost with the settings of a system. */
final class CrashCost {

    static final String WITH_COMMITS = "a crash loses nothing that was acknowledged or answered, as commits are on";
    private static final String ADVICE = " Set kay.commits.enabled=true to keep all that is acknowledged";

    private CrashCost() {}

    static String of(@Nullable Persistence persistence, boolean commits) {
        if (persistence == null) {
            return "a crash or a stop loses all state, as nothing is stored. Set kay.snapshot.directory and"
                    + " kay.commits.enabled=true to keep it";
        }
        if (commits) {
            return WITH_COMMITS;
        }
        JournalSettings journal = persistence.journalSettings();
        if (journal != null) {
            return withJournal(journal) + "; handlers then run again from the journal, and may decide otherwise";
        }
        Duration interval = persistence.settings().interval();
        return "a crash loses all that happened since the last snapshot, and "
                + (interval.isZero() ? "none is taken periodically" : "one is taken every " + shown(interval)) + "."
                + ADVICE;
    }

    private static String withJournal(JournalSettings journal) {
        return switch (journal.sync()) {
            case ALWAYS -> "a crash loses no acknowledged message from outside";
            case INTERVAL -> "a crash of the machine loses the messages of the last " + shown(journal.interval())
                    + ", one of the process none that was acknowledged";
            case OFF -> "a crash of the machine loses the messages that the operating system has not written, one of"
                    + " the process none that was acknowledged";
        };
    }

    private static String shown(Duration time) {
        return time.toMillisPart() == 0 && time.toSeconds() > 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
    }
}
