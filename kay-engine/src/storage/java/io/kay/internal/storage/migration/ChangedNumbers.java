package io.kay.internal.storage.migration;

import java.util.Optional;

import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.Schema.Component;
import io.kay.internal.message.schema.Schema.Composite;

/**
 * Finds the numbers of a message that have another type now. A conversion keeps their value. But beside a migration the new
 * type may stand for a new unit, as when a {@code long} of cents becomes a {@code BigDecimal} of euros.
 */
final class ChangedNumbers {

    private ChangedNumbers() {}

    /** The name of the first component with such a number. */
    static Optional<String> first(Schema stored, Schema now) {
        return stored instanceof Composite before && now instanceof Composite after
                ? after.components().stream().filter(each -> hasChanged(before, each)).map(Component::name).findFirst()
                : Optional.empty();
    }

    private static boolean hasChanged(Composite before, Component now) {
        return before.components()
                .stream()
                .anyMatch(old -> (old.name().equals(now.name()) || now.formerly().contains(old.name()))
                        && hasChanged(old.schema(), now.schema()));
    }

    private static boolean hasChanged(Schema stored, Schema now) {
        Schema before = content(stored);
        Schema after = content(now);
        return switch (before) {
            case Schema.Fixed _,Schema.Decimal _ -> !before.equals(after);
            case Schema.Mapping map when after instanceof Schema.Mapping other ->
                hasChanged(map.key(), other.key()) || hasChanged(map.value(), other.value());
            default -> first(before, after).isPresent();
        };
    }

    private static Schema content(Schema schema) {
        return switch (schema) {
            case Schema.Option option -> content(option.element());
            case Schema.Sequence list -> content(list.element());
            case Schema.Named named -> content(named.stored());
            default -> schema;
        };
    }
}
