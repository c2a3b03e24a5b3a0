package io.kay.internal.processor.model;

import java.util.List;
import java.util.Optional;
import javax.lang.model.element.ExecutableElement;

import io.kay.internal.processor.source.Names;

/**
 * A piece of state: a getter and, unless it is a key or changed in place, a setter.
 *
 * @param formerly names it had before
 * @param maxLength the bound of a text, 0 if it has none
 */
public record Property(String name, List<String> formerly, Shape shape, int maxLength, ExecutableElement getter,
        Optional<ExecutableElement> setter) {
    /** In a row, an alarm is a number. Only its accessor differs. */
    public static final Shape ALARM = new Shape.Primitive(Names.ALARM, Scalar.LONG);

    public boolean isAlarm() {
        return shape.equals(ALARM);
    }

    /** Whether it is what users call the instance by: the only state that nobody changes. */
    public boolean isKey() {
        return setter.isEmpty() && !(shape instanceof Shape.Growing) && !isAlarm();
    }
}
