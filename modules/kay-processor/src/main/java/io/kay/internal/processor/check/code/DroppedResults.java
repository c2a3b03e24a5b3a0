package io.kay.internal.processor.check.code;

import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Tells which methods have a result that must not be dropped, and which lambdas drop one. */
public record DroppedResults(Mirrors mirrors) {

    /** The warning about a method whose result must not be dropped; empty for all other elements. */
    Optional<String> of(@Nullable Element called) {
        if (!(called instanceof ExecutableElement method) || method.getKind() != ElementKind.METHOD
                || method.getReturnType().getKind() == TypeKind.VOID) {
            return Optional.empty();
        }
        TypeElement owner = Members.declaring(method);
        return mirrors.annotation(method, Names.CHECK_RETURN_VALUE)
                .or(() -> mirrors.annotation(owner, Names.CHECK_RETURN_VALUE))
                .map(annotation -> "the result of " + owner.getSimpleName() + "." + method.getSimpleName()
                        + " is dropped; " + mirrors.value(annotation, "value").getValue());
    }

    /** Whether a method returns a publisher, and so does nothing unless somebody subscribes to that. */
    boolean isLazy(ExecutableElement method) {
        return method.getReturnType().getKind() == TypeKind.DECLARED
                && mirrors.hierarchy(mirrors.element(method.getReturnType()))
                        .stream()
                        .anyMatch(type -> type.getSimpleName().contentEquals("Publisher"));
    }

    /** Whether a lambda of this type drops what its expression results in. */
    boolean isVoid(@Nullable TypeMirror function) {
        return function != null && function.getKind() == TypeKind.DECLARED
                && mirrors.hierarchy(mirrors.element(function))
                        .stream()
                        .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream())
                        .filter(method -> method.getModifiers().contains(Modifier.ABSTRACT))
                        .anyMatch(method -> method.getReturnType().getKind() == TypeKind.VOID);
    }
}
