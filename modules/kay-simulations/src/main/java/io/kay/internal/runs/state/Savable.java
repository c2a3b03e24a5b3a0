package io.kay.internal.runs.state;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.guard.DeathGuard;
import io.kay.internal.message.schema.FieldForms;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.SchemaParser;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RequestTable;
import io.kay.internal.row.StateField;
import io.kay.internal.transaction.rule.UniqueRule;

/** Refuses the actor types whose instances are more than their fields. */
final class Savable {

    private Savable() {}

    /** Instances are removed without a handler, so nothing outside them may depend on how they end. */
    static void requireRemovable(ActorTypeDefinition<?> type) {
        if (!UniqueRule.of(type).isEmpty()) {
            throw new IllegalArgumentException(type.name() + " has unique values, which would stay taken when a run"
                    + " removes its instances; remove @Unique, or make the value the @Key");
        } else if (type.traits().stream().anyMatch(trait -> trait.isAnnotationPresent(DeathGuard.class))) {
            throw new IllegalArgumentException(type.name() + " takes part in bookings, so a run cannot remove its"
                    + " instances; keep it out of the run");
        }
    }

    static void require(ActorTypeDefinition<?> type) {
        requireRemovable(type);
        if (type.layout().fields().stream().anyMatch(field -> field.name().equals(RequestTable.FIELD))) {
            throw refusal(type.name(), "remembers request ids", "remove @RequestId");
        } else if (!type.alarms().isEmpty()) {
            throw refusal(type.name(), "has an alarm or expires when it is idle", "count ticks in a field instead");
        }
        for (StateField field : type.layout().fields()) {
            if (holds(field, FieldKind.EXTERNAL)) {
                throw refusal(type.name() + "." + field.name(), "is an External", "keep the value in ordinary fields");
            } else if (holds(field, FieldKind.ANSWER)) {
                throw refusal(type.name() + "." + field.name(), "keeps an Answer", "reply by a message instead");
            }
        }
    }

    private static IllegalArgumentException refusal(String subject, String problem, String wayOut) {
        return new IllegalArgumentException(subject + " " + problem + ", which a checkpoint would lose; " + wayOut
                + ", or run without checkpoints");
    }

    /** Whether a field can have ids in it, at any depth. */
    static boolean holdsIds(StateField field) {
        return holds(field, FieldKind.ID) || holds(field, FieldKind.ID_LIST) || holds(field, FieldKind.ID_MAP)
                || holds(field, FieldKind.ID_TEXT_MAP);
    }

    private static boolean holds(StateField field, FieldKind kind) {
        return field.kind() == kind || field.element().stream().anyMatch(part -> holds(part, kind))
                || switch (field.form()) {
                    case FieldForms.Packed(String schema) -> holds(SchemaParser.parse(schema), kind);
                    case FieldForms.Keys(String schema) -> holds(SchemaParser.parse(schema), kind);
                    case null, default -> false;
                };
    }

    private static boolean holds(Schema schema, FieldKind kind) {
        return switch (schema) {
            case Schema.Fixed fixed -> fixed.kind() == kind;
            case Schema.Sequence(Schema element) -> holds(element, kind);
            case Schema.Option(Schema element) -> holds(element, kind);
            case Schema.Mapping(Schema key, Schema value) -> holds(key, kind) || holds(value, kind);
            case Schema.Named named -> holds(named.stored(), kind);
            case Schema.Composite whole -> whole.components().stream().anyMatch(part -> holds(part.schema(), kind));
            case Schema.Text _,Schema.Decimal _,Schema.Enumeration _,Schema.Recursion _ -> false;
        };
    }
}
