package io.kay.internal.processor.read;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/**
 * Finds state whose accessors cannot have their name, because the type inherits another method of that signature, such as
 * {@code id()} or {@code wait(long)}. The compiler would refuse them too, but later, and once more in generated code.
 */
record AccessorClashes(Mirrors mirrors, Diagnostics diagnostics, Sources sources) {

    /** Reports each such name once, and returns them. */
    Set<String> report(Members members) {
        List<TypeElement> supertypes = new ArrayList<>(mirrors.hierarchy(members.type()));
        supertypes.add(mirrors.elements().getTypeElement("java.lang.Object"));
        List<ExecutableElement> all = supertypes.stream()
                .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream())
                .toList();
        Set<String> names = new HashSet<>();
        for (ExecutableElement accessor : members.abstractMethods()) {
            for (ExecutableElement other : all) {
                if (clashes(accessor, other, members) && names.add(accessor.getSimpleName().toString())) {
                    diagnostics.error(sources.reportable(accessor, members.type()), text(accessor, other, members));
                }
            }
        }
        return names;
    }

    private boolean clashes(ExecutableElement accessor, ExecutableElement other, Members members) {
        if (!other.getSimpleName().equals(accessor.getSimpleName()) || !other.getTypeParameters().isEmpty()
                || !isInherited(other, accessor)
                || !mirrors.types().isSubsignature(members.signature(accessor), members.signature(other))) {
            return false;
        }
        return other.getModifiers().contains(Modifier.FINAL) || other.getModifiers().contains(Modifier.STATIC)
                || visibility(accessor) < visibility(other)
                || !canReplace(members.signature(accessor).getReturnType(), members.signature(other).getReturnType());
    }

    /** Whether the accessor would override a method. All actor types have that of {@code Actor}. */
    private boolean isInherited(ExecutableElement other, ExecutableElement accessor) {
        TypeElement above = Members.declaring(other);
        TypeElement below = Members.declaring(accessor);
        if (above.equals(below) || other.getModifiers().contains(Modifier.PRIVATE)
                || (above.getKind().isInterface() && other.getModifiers().contains(Modifier.STATIC))
                || (visibility(other) == 0 && !mirrors.packageOf(above).equals(mirrors.packageOf(below)))) {
            return false;
        }
        return mirrors.hierarchy(below).contains(above)
                || mirrors.is(above, Names.ACTOR)
                || (above.getQualifiedName().contentEquals("java.lang.Object") && !below.getKind().isInterface());
    }

    private static int visibility(ExecutableElement method) {
        return method.getModifiers().contains(Modifier.PUBLIC) ? 2
                : method.getModifiers().contains(Modifier.PROTECTED) ? 1 : 0;
    }

    private boolean canReplace(TypeMirror returned, TypeMirror inherited) {
        return Stream.of(returned, inherited).map(TypeMirror::getKind).anyMatch(AccessorClashes::isNoReference)
                ? returned.getKind() == inherited.getKind()
                : mirrors.types().isAssignable(returned, inherited);
    }

    private static boolean isNoReference(TypeKind kind) {
        return kind.isPrimitive() || kind == TypeKind.VOID;
    }

    private String text(ExecutableElement accessor, ExecutableElement other, Members members) {
        TypeElement above = Members.declaring(other);
        String start = Members.path(accessor) + ": ";
        if (mirrors.is(above, Names.ACTOR)) {
            return start
                    + "id() is the Id that kay gives each instance, so state cannot have this name; choose another,"
                    + " such as " + Names.decapitalized(members.type().getSimpleName().toString()) + "Id";
        }
        String modifiers = other.getModifiers().stream().map(each -> each + " ").collect(Collectors.joining());
        return start + "this accessor cannot override " + modifiers.replace("native ", "")
                + mirrors.display(members.signature(other).getReturnType()) + " " + Members.path(other)
                + "; give the state another name"
                + (above.getQualifiedName().contentEquals("java.lang.Object") ? "" : ", or declare both alike");
    }
}
