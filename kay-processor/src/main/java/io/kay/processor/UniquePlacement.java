package io.kay.processor;

import java.util.Collections;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;

/** Refuses a {@code @Unique} that would have no effect. The engine reads the annotation itself, so no code is written for it. */
final class UniquePlacement {

    private static final ClassName UNIQUE = ClassName.get("io.kay.transaction", "Unique");

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;

    UniquePlacement(Mirrors mirrors, Diagnostics diagnostics) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
    }

    void check(TypeElement type) {
        for (Element member : type.getEnclosedElements()) {
            if (!mirrors.has(member, UNIQUE)) {
                continue;
            }
            String path = Names.display(type) + "." + member.getSimpleName();
            if (mirrors.isRecord(type) || mirrors.has(type, Names.IN_BROWSER)) {
                diagnostics.error(type, path
                        + ": @Unique works neither in a record nor in a page; annotate a String field of an actor type on the server");
                return;
            }
            if (!isTextState(member)) {
                diagnostics.error(member, path
                        + ": @Unique marks state of type String, by its field or its abstract getter; keep the value in such a field, and annotate that");
            }
        }
    }

    private static boolean isTextState(Element member) {
        return member instanceof ExecutableElement method ? Members.isGetter(method) && isText(method.getReturnType())
                : Collections.disjoint(member.getModifiers(), Set.of(Modifier.STATIC, Modifier.FINAL))
                        && isText(member.asType());
    }

    private static boolean isText(TypeMirror type) {
        return type instanceof DeclaredType declared
                && ((TypeElement) declared.asElement()).getQualifiedName().contentEquals(String.class.getName());
    }
}
