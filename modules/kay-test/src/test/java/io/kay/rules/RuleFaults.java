package io.kay.rules;

import io.kay.internal.inbox.InboxReader;

/** What {@link PlantedRuleFaultsTest} puts in the place of the engine's methods. */
public final class RuleFaults {

    private RuleFaults() {}

    public static boolean never(InboxReader inbox, long sequence) {
        return false;
    }
}
