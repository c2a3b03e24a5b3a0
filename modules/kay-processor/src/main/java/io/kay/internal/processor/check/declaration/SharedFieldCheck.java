package io.kay.internal.processor.check.declaration;

import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.MutableTypes;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Sources;

/**
 * Refuses a final field of an actor type whose type is mutable data, where {@code FinalValueCheck} will not see its
 * code: in a superclass from a library, and with another compiler than javac.
 */
public record SharedFieldCheck(Mirrors mirrors, Sources sources, Findings findings) implements Check<TypeElement> {

    @Override
    public void check(TypeElement actor) {
        MutableTypes types = new MutableTypes(mirrors, actor);
        for (TypeElement declaring : mirrors.hierarchy(actor)) {
            boolean hasSource = sources.contains(declaring);
            for (VariableElement field : ElementFilter.fieldsIn(declaring.getEnclosedElements())) {
                if (!field.getModifiers().contains(Modifier.FINAL) || field.getModifiers().contains(Modifier.STATIC)
                        || MutableTypes.isGiven(field, mirrors) || !looksLikeState(field.asType(), types)) {
                    continue;
                }
                if (hasSource && mirrors.trees() != null) {
                    findings.files().judged(declaring);
                } else if (hasSource || !findings.files().wasJudged(declaring)) {
                    findings.refuse(field, actor,
                            MutableTypes.sharedObject(field, field.asType(), mirrors.isPlain(actor), mirrors));
                }
            }
        }
    }

    private static boolean looksLikeState(TypeMirror type, MutableTypes types) {
        return types.isData(type) && (types.isMutable(type) || types.isCollection(type));
    }
}
