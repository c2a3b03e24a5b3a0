package io.kay.internal.processor.source;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Tells what a declaration is to kay and to Spring, as far as the declaration itself shows. */
public record Places(Mirrors mirrors) {

    /** A class as {@code Cart}, a member as {@code Cart.total}, and a parameter as {@code Cart.add(count)}. */
    public static String path(Element element) {
        if (element instanceof TypeElement type) {
            return Names.display(type);
        } else if (element.getKind() == ElementKind.CONSTRUCTOR) {
            return "the constructor of " + Names.display(Members.declaring(element));
        }
        return element.getEnclosingElement() instanceof ExecutableElement method
                ? Members.path(method) + "(" + element.getSimpleName() + ")"
                : Members.path(element);
    }

    /** A class and its supertypes, with their instance fields and methods. */
    public List<Element> declarations(TypeElement type) {
        List<Element> found = new ArrayList<>();
        for (TypeElement declaring : mirrors.hierarchy(type)) {
            if (!declaring.getQualifiedName().toString().startsWith("java.")) {
                List<? extends Element> members = declaring.getEnclosedElements()
                        .stream()
                        .filter(member -> !member.getModifiers().contains(Modifier.STATIC))
                        .toList();
                found.add(declaring);
                found.addAll(ElementFilter.fieldsIn(members));
                // The accessors of a record repeat the annotations of its fields.
                found.addAll(mirrors.isRecord(declaring) ? List.of() : ElementFilter.methodsIn(members));
            }
        }
        return found;
    }

    /** Whether a method is called through references if a plain class has it. */
    public boolean hasFormOfCall(Element element) {
        return element instanceof ExecutableElement method && method.getKind() == ElementKind.METHOD
                && method.getModifiers().contains(Modifier.PUBLIC) && !method.getModifiers().contains(Modifier.STATIC)
                && !Members.isOfObject(method) && !mirrors.has(method, Names.ON_ALARM) && !takesRecord(method)
                && !mirrors.has(Members.declaring(method), Names.ACTOR_TRAIT);
    }

    /** Whether a method is marked as the handler of a message or a birth that is a record. */
    public boolean takesRecord(ExecutableElement method) {
        return mirrors.has(method, Names.RECEIVE) || (mirrors.has(method, Names.SPAWN) && method.getParameters()
                .stream()
                .limit(1)
                .anyMatch(first -> mirrors.types().asElement(first.asType()) instanceof TypeElement type
                        && MessageDeclaration.of(type, mirrors).isPresent()));
    }

    /** Whether Spring makes a bean of a class. */
    public boolean isBean(TypeElement type) {
        return !mirrors.has(type, Names.ACTOR_TYPE) && isMarked(type, "org.springframework.stereotype.Component");
    }

    /** Whether a method, a method that it may override, or one of their classes has a {@code @Transactional}. */
    public boolean isTransactional(ExecutableElement method) {
        return Stream.<Element>concat(mirrors.hierarchy(Members.declaring(method)).stream(), namesakes(method))
                .anyMatch(each -> isMarked(each, "org.springframework.transaction.annotation.Transactional")
                        || isMarked(each, "jakarta.transaction.Transactional"));
    }

    /** Whether Spring's web frameworks may resolve the arguments of a method. */
    public boolean mayBeMapped(ExecutableElement method) {
        return namesakes(method).anyMatch(each -> isMarked(each, "org.springframework.web.")
                || each.getModifiers().contains(Modifier.ABSTRACT));
    }

    /** A method, and those of its name in the supertypes of its class. */
    private Stream<ExecutableElement> namesakes(ExecutableElement method) {
        return mirrors.hierarchy(Members.declaring(method))
                .stream()
                .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream())
                .filter(other -> other.getSimpleName().equals(method.getSimpleName()));
    }

    /** Whether an annotation of an element, or one that it is composed of, has a name with this beginning. */
    private boolean isMarked(Element element, String start) {
        Set<String> names = new HashSet<>();
        element.getAnnotationMirrors()
                .forEach(mark -> Annotations.composition(mirrors.element(mark.getAnnotationType()), names));
        return names.stream().anyMatch(name -> name.startsWith(start));
    }
}
