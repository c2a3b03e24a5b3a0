package io.kay.internal.processor.check;

import java.util.Objects;
import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.read.ShapeProbe;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Nullness;
import io.kay.internal.processor.source.Places;

/** Says which declarations of a plain class kay never leaves null. */
public record NeverNull(Mirrors mirrors, ActorParts parts) {

    /** Whether a field, a parameter, a record's field or a method's result is an object that takes no null. */
    public boolean holds(Element declaration) {
        TypeMirror type = type(declaration);
        if (type.getKind() != TypeKind.DECLARED && type.getKind() != TypeKind.ARRAY) {
            return false;
        }
        Element member = declaration.getEnclosingElement() instanceof ExecutableElement method ? method : declaration;
        return isView(declaration) || isOptional(declaration)
                || new ShapeProbe(mirrors, Members.declaring(member)).shape(asComponent(declaration), type)
                        .filter(shape -> !(shape instanceof Shape.Option))
                        .isPresent();
    }

    /** The component that a record's field stands for, as a mark may be on that alone; any other element itself. */
    private static Element asComponent(Element declaration) {
        Element owner = Objects.requireNonNull(declaration.getEnclosingElement());
        return ElementFilter.recordComponentsIn(owner.getEnclosedElements())
                .stream()
                .filter(component -> component.getSimpleName().equals(declaration.getSimpleName()))
                .<Element>map(component -> component)
                .findFirst()
                .orElse(declaration);
    }

    /** Whether any variable or method is marked as nullable, and the mark has an effect. */
    public boolean admitsNull(Element declaration) {
        return Nullness.isMarked(declaration, type(declaration)) && !isView(declaration)
                && !parts.isSetByKay(declaration) && !isKaysArgument(declaration);
    }

    /** The way to let a declaration be absent. */
    public String wayOut(Element declaration) {
        if (isView(declaration)) {
            return "write `" + declaration.getSimpleName() + ".isEmpty()` and `" + declaration.getSimpleName()
                    + ".clear()`, or keep a boolean beside it";
        } else if (isOptional(declaration)) {
            return "use isEmpty() and Optional.empty()";
        }
        return isKaysArgument(declaration) ? "remove the test"
                : "annotate " + Places.path(declaration) + " with @Nullable";
    }

    public static boolean isKaysArgument(Element parameter) {
        return !PlainModel.annotations(parameter, "Caller", "RequestId").isEmpty();
    }

    private boolean isView(Element declaration) {
        return parts.isView(declaration) && parts.isState(declaration);
    }

    private boolean isOptional(Element declaration) {
        return mirrors.is(type(declaration), ClassName.get(Optional.class));
    }

    private static TypeMirror type(Element declaration) {
        return declaration instanceof ExecutableElement method ? method.getReturnType() : declaration.asType();
    }
}
