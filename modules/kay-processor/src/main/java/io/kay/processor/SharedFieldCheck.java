package io.kay.processor;

import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Refuses a final field of an actor type whose type is mutable data, where {@link FinalValueCheck} will not see its
 * code: in a superclass from a library, and with another compiler than javac.
 */
record SharedFieldCheck(Mirrors mirrors, Sources sources, Findings findings) implements Check<TypeElement> {

    @Override
    public void check(TypeElement actor) {
        MutableTypes types = new MutableTypes(mirrors, actor);
        for (TypeElement declaring : mirrors.hierarchy(actor)) {
            boolean hasSource = sources.contains(declaring);
            for (VariableElement field : ElementFilter.fieldsIn(declaring.getEnclosedElements())) {
                if (!field.getModifiers().contains(Modifier.FINAL) || field.getModifiers().contains(Modifier.STATIC)
                        || isGiven(field, mirrors) || !looksLikeState(field.asType(), types)) {
                    continue;
                }
                if (hasSource && mirrors.trees() != null) {
                    findings.files().judged(declaring);
                } else if (hasSource || !findings.files().wasJudged(declaring)) {
                    findings.refuse(field, actor, sharedObject(field, field.asType(), mirrors.isPlain(actor), mirrors));
                }
            }
        }
    }

    private static boolean looksLikeState(TypeMirror type, MutableTypes types) {
        return types.isData(type) && (types.isMutable(type) || types.isCollection(type));
    }

    /** Whether a constructor has a parameter that fits a field. */
    static boolean isGiven(VariableElement field, Mirrors mirrors) {
        return ElementFilter.constructorsIn(Members.declaring(field).getEnclosedElements())
                .stream()
                .flatMap(constructor -> constructor.getParameters().stream())
                .anyMatch(parameter -> mirrors.types().isAssignable(parameter.asType(), field.asType()));
    }

    /** The error for a final field that holds an object of some type. */
    static String sharedObject(VariableElement field, TypeMirror type, boolean isPlain, Mirrors mirrors) {
        String name = type.getKind() == TypeKind.DECLARED ? mirrors.element(type).getSimpleName().toString() : "array";
        String declared = mirrors.display(field.asType()) + " " + field.getSimpleName();
        return Members.path(field) + ": instances share this " + (name.isEmpty() ? "object" : name)
                + ", and nothing stores it; for the data of one instance, "
                + (isPlain ? "remove final: `private " + declared + "`" : "declare an abstract accessor")
                + ". If the object is thread-safe and meant for all, write `static final " + declared
                + "`, or inject a bean";
    }
}
