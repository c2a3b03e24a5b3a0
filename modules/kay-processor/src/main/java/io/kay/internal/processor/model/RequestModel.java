package io.kay.internal.processor.model;

import java.util.Optional;

import com.palantir.javapoet.TypeName;

/**
 * The {@code @RequestId} of a message.
 *
 * @param keep as the user wrote it
 */
public record RequestModel(String component, String keep) {

    /** The hidden field in which an instance remembers requests. */
    public static final RowLayout.Field TABLE = RowLayout.Field.hidden("requests",
            new Shape.Growing(TypeName.get(byte[].class), GrowingKind.BYTES, Optional.empty()));

    /** The hidden field of {@link #ALARM}. */
    public static final RowLayout.Field FORGET = RowLayout.Field.hidden("forget", Property.ALARM);

    /** The engine sets and handles it, to give the memory of expired requests back. */
    public static final AlarmModel ALARM = new AlarmModel(FORGET.path(), 0, false, Optional.empty());

    /** 0 if {@link #keep} is no duration. */
    public long keepMicros() {
        return DurationText.micros(keep).orElse(0);
    }
}
