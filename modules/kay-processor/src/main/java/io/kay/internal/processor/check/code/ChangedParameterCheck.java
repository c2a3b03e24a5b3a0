package io.kay.internal.processor.check.code;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Places;

/**
 * Refuses a handler whose last use of a parameter is to change it. Such a change can only be meant for the caller, but
 * the handler has a copy.
 */
public record ChangedParameterCheck(SourceIndex source, ActorParts parts, Findings findings)
        implements Check<TreePath> {

    @Override
    public void check(TreePath topLevel) {
        for (Element parameter : source.used()) {
            if (parameter.getEnclosingElement() instanceof ExecutableElement method
                    && method.getParameters().contains(parameter) && parts.isHandler(method)
                    && source.uses(method).stream().noneMatch(ChangedParameterCheck::isOwnCall)
                    && source.values(parameter).isEmpty()) {
                new ValueChanges(source).lastChange(parameter)
                        .filter(change -> !wipesSecret(change))
                        .ifPresent(change -> findings.refuse(change, parameter, Places.path(parameter)
                                + " is changed, but a handler gets a copy, so its caller sees no change; let "
                                + method.getSimpleName() + " end with `return " + parameter.getSimpleName()
                                + ";`, and use that answer"));
            }
        }
    }

    /** A handler that its own class calls gets the very object from there. */
    private static boolean isOwnCall(TreePath method) {
        return method.getLeaf() instanceof IdentifierTree || method.getLeaf().toString().matches("(this|super)\\W.*");
    }

    /** Clearing a password after its use is meant for the copy too. */
    private boolean wipesSecret(TreePath change) {
        return source.callee(change).equals("java.util.Arrays.fill")
                && source.type(SourceIndex.arguments(change).getFirst())
                        .filter(type -> type.toString().matches(".*(byte|char)\\[]"))
                        .isPresent()
                && SourceIndex.arguments(change).getLast().getLeaf().toString().matches("(\\(\\w+\\))?(0|'.*')");
    }
}
