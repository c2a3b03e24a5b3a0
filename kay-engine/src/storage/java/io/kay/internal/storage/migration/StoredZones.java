package io.kay.internal.storage.migration;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneRules;
import java.util.Set;
import java.util.stream.Collectors;

import io.kay.internal.message.schema.FieldForms;
import io.kay.internal.route.Registry;
import io.kay.internal.row.StateField;
import io.kay.internal.row.form.ValueTexts;

/**
 * The rules of the time zones under which a snapshot was written. A map stores a {@link ZonedDateTime} key as its text,
 * and that has the offset which these rules gave. So a start with other rules writes such keys anew.
 *
 * <p>Each such map has a line such as {@code zones/1 Calendar.visits 7d02c4f1} among the {@link StoredBackfills}, which
 * ends with a hash of all rules.
 */
final class StoredZones {

    private StoredZones() {}

    static boolean hasZonedKeys(StateField field) {
        return field.form() instanceof FieldForms.Keys keys && keys.schema().startsWith("ZonedDateTime<");
    }

    /** The text that a stored key has under the present rules. It keeps its instant, as each other zoned time does. */
    static String presentText(String key) {
        return ValueTexts.of(ValueTexts.parse(ZonedDateTime.class, key));
    }

    /** The lines for this build. */
    static String lines(Registry registry) {
        return registry.types()
                .stream()
                .flatMap(type -> type.definition()
                        .layout()
                        .fields()
                        .stream()
                        .filter(StoredZones::hasZonedKeys)
                        .map(map -> subject(type.name(), map.name()) + hash() + "\n"))
                .collect(Collectors.joining());
    }

    private static String subject(String type, String field) {
        return "zones/1 " + type + "." + field + " ";
    }

    private static String hash() {
        int hash = 0;
        for (String zone : ZoneId.getAvailableZoneIds()) {
            ZoneRules rules = ZoneId.of(zone).getRules();
            // The hash of the rules is the same for all that have one fixed offset.
            hash += (zone.hashCode() | 1) * (rules.hashCode() + rules.getOffset(Instant.EPOCH).getTotalSeconds());
        }
        return Integer.toHexString(hash);
    }

    /** Whether the keys of a stored map were written under the present rules. */
    static boolean arePresent(Set<String> lines, String type, String field) {
        String subject = subject(type, field);
        return lines.stream().anyMatch(line -> line.startsWith(subject)) && lines.contains(subject + hash());
    }
}
