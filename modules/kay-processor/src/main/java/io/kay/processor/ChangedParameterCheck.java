package io.kay.processor;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;

import com.sun.source.tree.IdentifierTree;

/**
 * Warns of a handler whose last use of a parameter is to change it. Such a change can only be meant for the caller, but
 * the handler has a copy.
 */
record ChangedParameterCheck(SourceIndex source, ActorParts parts, Findings findings) {

    void check() {
        for (Element parameter : source.used()) {
            // A handler that its own class calls gets the very object from there.
            if (parameter.getEnclosingElement() instanceof ExecutableElement method
                    && method.getParameters().contains(parameter) && parts.isHandler(method)
                    && source.uses(method).stream().noneMatch(call -> call.getLeaf() instanceof IdentifierTree)
                    && source.values(parameter).isEmpty()) {
                new ValueChanges(source).lastChange(parameter)
                        .ifPresent(change -> findings.advise(change, parameter, ActorParts.path(parameter)
                                + " is changed, but a handler gets a copy, so its caller sees no change; return the"
                                + " result instead"));
            }
        }
    }
}
