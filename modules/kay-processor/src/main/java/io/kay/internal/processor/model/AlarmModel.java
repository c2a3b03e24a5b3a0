package io.kay.internal.processor.model;

import java.util.Optional;
import javax.lang.model.element.ExecutableElement;

/**
 * An alarm without mistakes.
 *
 * @param period in microseconds: how often it repeats, or the idle time; 0 if it fires once
 * @param idle whether it is the hidden alarm of {@code @ExpireWhenIdle}, the only one that needs no handler
 */
public record AlarmModel(String name, long period, boolean idle, Optional<ExecutableElement> handler) {
    public static final String IDLE = "idle";
    public static final RowLayout.Field IDLE_FIELD = RowLayout.Field.hidden(IDLE, Property.ALARM);

    /** The path of its field. */
    public String path() {
        return idle ? IDLE_FIELD.path() : name;
    }
}
