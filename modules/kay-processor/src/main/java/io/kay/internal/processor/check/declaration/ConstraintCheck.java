package io.kay.internal.processor.check.declaration;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.read.Constraints;
import io.kay.internal.processor.read.ValueClasses;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Places;

/**
 * Refuses the constraints of Bean Validation that kay cannot check. It checks those on the state, the arguments and
 * the results of a plain class. {@link ValueConstraintCheck} looks at those inside values.
 */
public final class ConstraintCheck implements Check<TypeElement> {

    private static final String OF_ACCESSOR = "kay validates fields, and no accessors; make it a field of a plain"
            + " class, or throw a RefusedException in the handler";
    private static final String OF_RECORD = "kay validates only the calls of a plain class's public methods; move it"
            + " to such a method, or throw a RefusedException in the handler";

    private final Mirrors mirrors;
    private final Findings findings;
    private final Constraints constraints;
    private final Places places;

    public ConstraintCheck(Mirrors mirrors, Findings findings) {
        this.mirrors = mirrors;
        this.findings = findings;
        this.constraints = new Constraints(mirrors);
        this.places = new Places(mirrors);
    }

    @Override
    public void check(TypeElement actor) {
        places.declarations(actor).forEach(member -> checkMember(member, actor));
    }

    /** Looks at a class, a field or a method of an actor type or its supertypes. */
    private void checkMember(Element member, TypeElement actor) {
        // A trait or a superclass is judged again with each actor type that has it.
        boolean mayBePlain = mirrors.isPlain(actor) || !mirrors.has(actor, Names.ACTOR_TYPE);
        if (member instanceof ExecutableElement method) {
            checkMethod(method, actor, mayBePlain);
        } else if (member.getKind() == ElementKind.FIELD && member.getModifiers().contains(Modifier.FINAL)) {
            return; // it stands for no state
        } else if (mayBePlain) {
            refuseJavax(member, actor);
        } else {
            refuse(member, constraints.on(member), actor, OF_ACCESSOR);
        }
    }

    /** Spring does not validate what a class passes to its own helpers either, so those are left alone. */
    private void checkMethod(ExecutableElement method, TypeElement actor, boolean mayBePlain) {
        boolean isTraits = mirrors.has(Members.declaring(method), Names.ACTOR_TRAIT);
        if (Constraints.isProperty(method) && mayBePlain) {
            refuseJavax(method, actor);
        } else if (places.hasFormOfCall(method) && mayBePlain) {
            withParameters(method).forEach(declaration -> refuseJavax(declaration, actor));
            if (mirrors.has(method, Names.ANSWERS_LATER)) {
                refuse(method, constraints.onResult(method), actor,
                        "an answer that comes later is not validated; check it before you call world.answer");
            }
        } else if (places.takesRecord(method) || mirrors.has(method, Names.MIGRATION)) {
            // BeanAnnotationCheck refuses @Valid on the parameter of a record's handler.
            withParameters(method).forEach(declaration -> refuse(declaration,
                    constraints.on(declaration)
                            .filter(each -> declaration.equals(method) || !Constraints.isValid(each)),
                    actor, OF_RECORD));
        } else if (Constraints.isProperty(method)
                || (method.getModifiers().contains(Modifier.ABSTRACT) && (isTraits || !mayBePlain))) {
            withParameters(method)
                    .forEach(declaration -> refuse(declaration, constraints.on(declaration), actor, OF_ACCESSOR));
        } else if (method.getParameters().isEmpty()) {
            refuse(method, constraints.on(method).filter(each -> name(each).matches("Assert(True|False)")), actor,
                    mayBePlain ? "Bean Validation calls only getters; write boolean is"
                            + Names.capitalized(method.getSimpleName().toString().replaceFirst("^is(?=[A-Z])", ""))
                            + "()" : OF_ACCESSOR);
        }
    }

    private static Stream<Element> withParameters(ExecutableElement method) {
        return Stream.concat(Stream.of(method), method.getParameters().stream());
    }

    /** Looks at a declaration that is validated, and at the values to which {@code @Valid} leads from it. */
    private void refuseJavax(Element validated, TypeElement actor) {
        Set<TypeElement> values = new LinkedHashSet<>();
        constraints.cascade(validated, false, values);
        Stream.concat(Stream.of(validated), values.stream().flatMap(this::withFields))
                .forEach(declaration -> refuse(declaration, constraints.on(declaration).filter(constraints::isOfJavax),
                        actor, "Spring reads only jakarta.validation; import it from there"));
    }

    private Stream<Element> withFields(TypeElement value) {
        return Stream.concat(Stream.of(value), new ValueClasses(mirrors).fields(value).stream());
    }

    private void refuse(Element declaration, Stream<AnnotationMirror> unchecked, TypeElement actor, String reason) {
        unchecked.forEach(constraint -> findings.refuse(declaration, actor, text(declaration, constraint, reason)));
    }

    static String text(Element declaration, AnnotationMirror constraint, String reason) {
        return Places.path(declaration) + ": @" + name(constraint) + " has no effect, because " + reason;
    }

    private static String name(AnnotationMirror annotation) {
        return annotation.getAnnotationType().asElement().getSimpleName().toString();
    }
}
