package io.kay.internal.processor.check.declaration;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.PrimitiveType;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.NeverNull;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Nullness;
import io.kay.internal.processor.source.Places;

/** Warns of {@code @Nullable} on a field or parameter of a plain class that is never null all the same. */
public record NullableMarkCheck(Mirrors mirrors, ActorParts parts, Findings findings) implements Check<TypeElement> {

    @Override
    public void check(TypeElement actor) {
        for (VariableElement field : mirrors.variableFields(actor)) {
            if (parts.isSetByKay(field)) {
                warn(field, actor, "kay sets this field before each call; remove the annotation");
            } else if (parts.isView(field)) {
                warn(field, actor, "a stored collection is empty instead; remove the annotation, and use isEmpty()");
            } else {
                checkPrimitive(field, actor);
            }
        }
        for (ExecutableElement method : new Members(mirrors, actor).all()) {
            for (VariableElement parameter : method.getParameters()) {
                if (NeverNull.isKaysArgument(parameter)) {
                    warn(parameter, actor, "each call needs this value; remove the annotation");
                } else if (parts.isHandler(method)) {
                    checkPrimitive(parameter, actor);
                }
            }
        }
    }

    private void checkPrimitive(VariableElement variable, TypeElement actor) {
        if (variable.asType().getKind().isPrimitive()) {
            warn(variable, actor, "a primitive cannot be null; declare it as "
                    + mirrors.types().boxedClass((PrimitiveType) variable.asType()).getSimpleName());
        }
    }

    private void warn(VariableElement variable, TypeElement actor, String reason) {
        if (Nullness.isOn(variable) || Nullness.isOn(variable.asType())) {
            findings.advise(variable, actor,
                    Places.path(variable) + ": @Nullable has no effect, because " + reason);
        }
    }
}
