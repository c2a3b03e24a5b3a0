package io.kay.internal.processor.read;

import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Tells what {@code @Hidden} marks, by the rules of the engine, which reads the annotation when it runs. */
public record HiddenMarks(Mirrors mirrors) {

    /** Whether a class or one of its supertypes marks a getter, setter or accessor of this name. */
    public boolean hides(TypeElement type, CharSequence name) {
        return mirrors.hierarchy(type)
                .stream()
                .flatMap(each -> ElementFilter.methodsIn(each.getEnclosedElements()).stream())
                .anyMatch(method -> method.getSimpleName().contentEquals(name) && mirrors.has(method, Names.HIDDEN))
                || type.getRecordComponents()
                        .stream()
                        .anyMatch(component -> component.getSimpleName().contentEquals(name)
                                && mirrors.has(component, Names.HIDDEN));
    }

    public boolean hides(TypeElement record, RecordComponentElement component) {
        return hides(record, component.getSimpleName());
    }

    /** The field of an ordinary class that a name stands for, as {@code pin}, {@code getPin} and {@code setPin} do. */
    public Optional<VariableElement> fieldNamed(TypeElement type, CharSequence name) {
        return new ValueClasses(mirrors).fields(type)
                .stream()
                .filter(field -> !mirrors.isRecord(type) && !mirrors.isPlain(type) && Stream.of("", "get", "is", "set")
                        .anyMatch(prefix -> (prefix + field.getSimpleName()).equalsIgnoreCase(name.toString())))
                .findFirst();
    }

    /** Whether a method is the accessor of a record's component. */
    public static boolean isAccessor(ExecutableElement method) {
        return method.getParameters().isEmpty() && Members.declaring(method)
                .getRecordComponents()
                .stream()
                .anyMatch(component -> component.getSimpleName().equals(method.getSimpleName()));
    }
}
