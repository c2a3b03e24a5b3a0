package io.kay.internal.processor.write.plain;

import java.util.Map;
import javax.lang.model.element.ExecutableElement;

import io.kay.internal.processor.source.Mirrors;

/**
 * The code by which a handler refuses to be the first call of its key, as it would take the zeros of a new row for
 * values. The engine then takes the birth back. A class without such a handler gets none of it.
 *
 * @param refusals the text for each such handler
 * @param ownId the name of the method that returns the instance's id
 */
record MissingInstanceCode(Mirrors mirrors, Map<ExecutableElement, String> refusals, String ownId) {

    String members() {
        return refusals.isEmpty() ? "" : """

                /** The instance whose first use has just made it, until a handler has assigned its fields. */
                private long unassigned$;
                """;
    }

    /** The statement in the birth at a first use. */
    String atBirth() {
        return refusals.isEmpty() ? "" : "unassigned$ = " + ownId + "().bits(); ";
    }

    String beforeCall(ExecutableElement handler) {
        return !refusals.containsKey(handler) ? ""
                : "\n    if (unassigned$ == " + ownId + "().bits()) throw new io.kay.RefusedException("
                        + mirrors.elements().getConstantExpression(refusals.get(handler)) + ");";
    }

    /** Any other first call has either assigned the fields, or leaves no instance. */
    String afterStores(ExecutableElement handler) {
        return refusals.isEmpty() || refusals.containsKey(handler) ? "" : "\n        unassigned$ = 0;";
    }
}
