package io.kay.internal.processor.read;

import java.util.Optional;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.PlainField;
import io.kay.internal.processor.model.Shapes;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Nullness;

/** Recognizes the getters and setters that Lombok or an IDE writes for the fields of a plain class. */
public record PlainAccessors(Mirrors mirrors, TypeElement actor) {

    /** The field that a method gets or sets, to judge by its name and its types. */
    private Optional<VariableElement> field(ExecutableElement method) {
        boolean gets = method.getParameters().isEmpty();
        if (method.getParameters().size() > 1 || method.getModifiers().contains(Modifier.STATIC)) {
            return Optional.empty();
        }
        String name = method.getSimpleName().toString();
        return ElementFilter.fieldsIn(Members.declaring(method).getEnclosedElements())
                .stream()
                .filter(field -> field.getSimpleName().contentEquals(name)
                        || name.equalsIgnoreCase((gets ? "get" : "set") + field.getSimpleName()))
                .filter(field -> mirrors.types()
                        .isSameType(mirrors.unboxed(field.asType()), mirrors
                                .unboxed(gets ? method.getReturnType() : method.getParameters().getFirst().asType())))
                .findFirst();
    }

    private static boolean isByLombok(ExecutableElement method) {
        return method.getAnnotationMirrors()
                .stream()
                .anyMatch(mark -> mark.getAnnotationType().toString().equals("lombok.Generated"));
    }

    /** Whether Lombok has written a method for a nullable field. It copies only the annotations that it knows. */
    public boolean isOfNullable(ExecutableElement method) {
        return isByLombok(method) && field(method)
                .filter(field -> Nullness.isMarked(field, field.asType()) && !mirrors.has(field, Names.KEY))
                .isPresent();
    }

    /** Whether Lombok has written a method for a bean, the world or the like, which no message should carry. */
    boolean isOfNoValue(ExecutableElement method) {
        return isByLombok(method) && field(method).filter(field -> isHandle(field)
                || (field.getModifiers().contains(Modifier.FINAL) && new ShapeProbe(mirrors, actor)
                        .shape(field, field.asType())
                        .filter(shape -> Shapes.beyondPages(shape).isEmpty())
                        .isEmpty()))
                .isPresent();
    }

    private static boolean isHandle(VariableElement field) {
        return PlainField.raw(TypeName.get(field.asType())).matches("io\\.kay\\.(World|Alarm|External)");
    }

    /**
     * A statement that throws if a method is the setter of a field that only kay sets; else an empty text. The class
     * file decides, because a handler with such a name may do something else.
     */
    public String guard(ExecutableElement method) {
        return field(method)
                .filter(_ -> !method.getParameters().isEmpty())
                .filter(field -> mirrors.has(field, Names.KEY) || field.getSimpleName().contentEquals("id")
                        || isHandle(field))
                .map(_ -> "io.kay.internal.dispatch.plain.ClassScan.of(%s.class).refuseSetter(\"%s\");\n"
                        .formatted(actor.getQualifiedName(), method.getSimpleName()))
                .orElse("");
    }
}
