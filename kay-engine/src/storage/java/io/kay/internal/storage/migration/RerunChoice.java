package io.kay.internal.storage.migration;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** On which instances a migration runs again when it returns, after a version without it has had the state. */
public enum RerunChoice {

    ALL,
    /** Those that have not had it. */
    REST,
    NONE;

    static final String SETTING = "kay.snapshot.rerun-migrations";

    /**
     * Reads the setting.
     *
     * @param written entries such as {@code Order.sumUp:all}
     * @return by the name of the actor type, a dot and the method
     */
    public static Map<String, RerunChoice> parse(Set<String> written) {
        Map<String, RerunChoice> choices = new HashMap<>();
        for (String entry : written) {
            int colon = entry.lastIndexOf(':');
            String method = entry.substring(0, Math.max(0, colon)).strip();
            RerunChoice choice = Stream.of(values())
                    .filter(each -> method.contains(".")
                            && each.name().equalsIgnoreCase(entry.substring(colon + 1).strip()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(SETTING + " (builder: rerunMigrations) contains '"
                            + entry + "'. Write the actor type, the method, and all, rest or none, as in"
                            + " Order.sumUp:all"));
            if (choices.getOrDefault(method, choice) != choice) {
                throw new IllegalArgumentException(
                        SETTING + " (builder: rerunMigrations) has two choices for " + method + ". Keep one");
            }
            choices.put(method, choice);
        }
        return Map.copyOf(choices);
    }

    /** The entry of the setting that makes this choice. */
    String of(String method) {
        return method + ":" + name().toLowerCase(Locale.ROOT);
    }
}
