package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.SnapshotException;

/**
 * Collects the reasons to refuse a start, so that the user need not retry for each. After an obstacle, the start goes
 * on in memory as far as it can, as if the loss had been accepted. One thread.
 */
public final class Obstacles {

    /** The settings that accept a loss. */
    public enum Discard {
        FIELDS, TYPES, MESSAGES;

        /** The setting with some values and a blank before it; empty if none is missing. */
        String with(Set<String> given, Set<String> missing) {
            return missing.isEmpty() ? ""
                    : " kay.snapshot.discard-" + name().toLowerCase(Locale.ROOT) + "="
                            + Stream.concat(given.stream().sorted(), missing.stream())
                                    .distinct()
                                    .collect(Collectors.joining(","));
        }
    }

    /** By their texts. */
    private final Map<String, SnapshotException> found = new LinkedHashMap<>();
    private final Map<Discard, Set<String>> needed = new EnumMap<>(Discard.class);
    private final Map<Discard, Set<String>> possible = new EnumMap<>(Discard.class);
    private boolean passed;

    Obstacles() {}

    /** Adds one whose text has its remedy. Throws it if the start has already been accepted. */
    public void add(SnapshotException obstacle) {
        if (passed) {
            throw obstacle;
        }
        found.putIfAbsent(String.valueOf(obstacle.getMessage()), obstacle);
    }

    /** Adds one that a value of a setting would remove. Only the first one for each value is listed. */
    public void add(String text, Discard setting, String value) {
        if (needs(setting, value) || passed) {
            add(new SnapshotException(text));
        }
    }

    /** Notes a value that a listed obstacle names, and returns whether that is the first to do so. */
    boolean needs(Discard setting, String value) {
        return needed.computeIfAbsent(setting, _ -> new LinkedHashSet<>()).add(value);
    }

    /** Notes something that this version lacks, whether or not this domain has any of it. */
    public void lacks(Discard setting, String value) {
        possible.computeIfAbsent(setting, _ -> new LinkedHashSet<>()).add(value);
    }

    public boolean isEmpty() {
        return found.isEmpty();
    }

    /**
     * Accepts the start, or refuses it with all obstacles.
     *
     * @param given the values that the settings have
     * @param hasOtherDomains whether the settings must also fit domains that this start has not seen
     */
    public void requireNone(Map<Discard, Set<String>> given, boolean hasOtherDomains) {
        List<SnapshotException> all = new ArrayList<>(found.values());
        passed = all.isEmpty();
        if (passed) {
            return;
        }
        String here = settings(given, Map.of());
        String everywhere = hasOtherDomains && !here.isEmpty() ? settings(given, possible) : here;
        String others = everywhere.equals(here) ? ""
                : "\nOther domains may hold more of what this version lacks. To drop that too, start with" + everywhere;
        if (all.size() == 1) {
            SnapshotException only = all.getFirst();
            throw others.isEmpty() ? only : new SnapshotException(only.getMessage() + others, only.getCause());
        }
        StringBuilder text =
                new StringBuilder("The start is refused for " + all.size() + " reasons, and nothing was changed.");
        for (int i = 0; i < all.size(); i++) {
            text.append('\n').append(i + 1).append(". ").append(all.get(i).getMessage());
        }
        // Spring's failure analysis would show an AmbiguousUpgrade in the place of the whole list.
        Throwable cause = all.stream()
                .flatMap(each -> Stream.ofNullable(each.getCause()))
                .filter(each -> !(each instanceof AmbiguousUpgrade))
                .findFirst()
                .orElse(null);
        throw new SnapshotException(
                text + (here.isEmpty() ? "" : "\nTo accept all of these losses, start with" + here) + others, cause);
    }

    private String settings(Map<Discard, Set<String>> given, Map<Discard, Set<String>> further) {
        StringBuilder settings = new StringBuilder();
        for (Discard setting : Discard.values()) {
            Set<String> written = given.getOrDefault(setting, Set.of());
            Set<String> missing = new LinkedHashSet<>(needed.getOrDefault(setting, Set.of()));
            missing.addAll(further.getOrDefault(setting, Set.of()));
            missing.removeAll(written);
            settings.append(setting.with(written, missing));
        }
        return settings.toString();
    }
}
