package io.kay.processor;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;

import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

/**
 * Warns of code that uses the reference from {@code of} or {@code existing} as JPA's users do a loaded entity. A reference
 * is only an address: making it reads nothing, and each answer is a copy.
 */
record ReferenceCheck(Mirrors mirrors, SourceIndex source, ActorParts parts, Findings findings) {

    private static final Pattern MAKES_REFERENCE = Pattern.compile("io\\.kay\\.(Actors|World)\\.(of|existing)");
    private static final Pattern MAPS_REQUESTS =
            Pattern.compile("org\\.springframework\\.web\\.bind\\.annotation\\.\\w+Mapping");

    void check(TreePath type) {
        SourceIndex.walk(type, path -> {
            if (makesReference(path)) {
                checkUsed(path);
            } else if (path.getLeaf() instanceof MethodInvocationTree
                    && source.element(path) instanceof ExecutableElement handler && parts.isHandler(handler)
                    && SourceIndex.receiver(path).filter(this::isReference).isPresent()) {
                checkUnchanged(path, handler);
            }
        });
        source.assigned()
                .stream()
                .filter(this::answersRequests)
                .flatMap(method -> source.values(method).stream())
                .filter(this::isReference)
                .forEach(this::warnOfResponse);
    }

    private boolean makesReference(TreePath path) {
        return MAKES_REFERENCE.matcher(source.callee(path)).matches();
    }

    /** Any other object of an actor class may be an ordinary one, as in a unit test. */
    private boolean isReference(TreePath path) {
        List<TreePath> origins = source.origins(path);
        return !origins.isEmpty() && origins.stream().allMatch(this::makesReference);
    }

    private Optional<TypeElement> actorOf(TreePath reference) {
        return source.type(reference).filter(type -> type.getKind() == TypeKind.DECLARED).map(mirrors::element);
    }

    private void checkUsed(TreePath reference) {
        if (reference.getParentPath().getLeaf() instanceof ExpressionStatementTree) {
            actorOf(reference).ifPresent(actor -> warn(reference, actor, "drops a reference to a "
                    + Names.display(actor)
                    + ", but only a call finds or creates the instance; call a handler, or a repository's existsById"));
        }
    }

    private void checkUnchanged(TreePath answer, ExecutableElement handler) {
        ValueChanges changes = new ValueChanges(source);
        changes.change(answer)
                .or(() -> variableOf(answer).flatMap(changes::lastChange))
                .filter(change -> change.getParentPath().getLeaf() instanceof ExpressionStatementTree)
                .ifPresent(change -> warn(change, handler, "changes the answer of " + Members.path(handler)
                        + ", which is a copy, so the instance stays as it was; make the change in a handler"));
    }

    /** The local variable that is declared with an answer, or that takes its elements in a loop. */
    private Optional<Element> variableOf(TreePath answer) {
        TreePath user = answer.getParentPath();
        Element variable = switch (user.getLeaf()) {
            case VariableTree _ -> source.element(user);
            case EnhancedForLoopTree loop -> source.element(new TreePath(user, loop.getVariable()));
            default -> null;
        };
        return Optional.ofNullable(variable)
                .filter(found -> found.getKind() == ElementKind.LOCAL_VARIABLE && source.values(found).size() <= 1);
    }

    private boolean answersRequests(Element method) {
        return method.getAnnotationMirrors()
                .stream()
                .anyMatch(mark -> MAPS_REQUESTS.matcher(mark.getAnnotationType().toString()).matches());
    }

    private void warnOfResponse(TreePath reference) {
        actorOf(reference).ifPresent(actor -> warn(reference, actor, "responds with a reference to a "
                + Names.display(actor) + ", so each getter is a call of its own, and a missing instance gives status"
                + " 500; return a record that one handler builds"));
    }

    /** The start repeats a warning without its line, so the text names the method. */
    private void warn(TreePath code, Element member, String predicate) {
        String subject = SourceIndex.around(code, Tree.Kind.METHOD)
                .map(source::element)
                .map(Members::path)
                .orElse("An initializer");
        findings.advise(code, member, subject + " " + predicate);
    }
}
