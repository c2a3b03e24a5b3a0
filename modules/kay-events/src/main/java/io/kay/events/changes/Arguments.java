package io.kay.events.changes;

import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;
import io.kay.internal.row.redact.HiddenFields;
import io.kay.internal.row.redact.ShownRecord;
import io.kay.internal.row.redact.SqlValues;

/** Writes the arguments of one class of message as a JSON object, without the request id and hidden ones. Immutable. */
final class Arguments {

    private static final int MAX_CHARS = 10_000;

    private final List<RecordComponent> shown;
    private final ShownRecord record;
    private final boolean mutable;
    private final boolean request;

    /** A parameter with the name of a hidden field counts as hidden, as a forgotten mark would store the secret. */
    Arguments(MessageCodec<?> codec, HiddenFields fields) {
        this.shown = Stream.of(codec.type().getRecordComponents())
                .filter(part -> !part.getName().equals(codec.requestIdName()) && !HiddenComponents.isHidden(part)
                        && !fields.at(part.getName()).isWhole())
                .toList();
        this.record = ShownRecord.of(codec.type());
        this.mutable = !shown.stream().map(RecordComponent::getType).allMatch(Arguments::isImmutable);
        this.request = codec.requestIdName() != null;
    }

    private static boolean isImmutable(Class<?> type) {
        return !type.isArray() && !type.isRecord() && ValueTypes.of(type) instanceof ValueType.Simple;
    }

    /** Whether a handler might change them, as by sorting an array. */
    boolean areMutable() {
        return mutable;
    }

    boolean haveRequestId() {
        return request;
    }

    String json(Object message) {
        SqlValues values = new SqlValues();
        Map<String, String> members = new LinkedHashMap<>();
        Map<?, ?> components = record.components(message);
        shown.forEach(part -> members.put(part.getName(), Objects.requireNonNullElse(
                Differences.limited(values, components.get(part.getName())), Differences.TOO_LARGE)));
        return Differences.fitted(members, _ -> null, MAX_CHARS);
    }
}
