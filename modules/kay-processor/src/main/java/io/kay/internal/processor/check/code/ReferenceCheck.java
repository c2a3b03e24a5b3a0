package io.kay.internal.processor.check.code;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Finds code that uses the reference from {@code of} or {@code existing} as JPA's users do a loaded entity. A reference
 * is only an address: making it reads nothing, and each answer is a copy. What would go unnoticed is refused.
 */
public record ReferenceCheck(Mirrors mirrors, SourceIndex source, ActorParts parts, Findings findings)
        implements Check<TreePath> {

    private static final Pattern MAKES_REFERENCE = Pattern.compile("io\\.kay\\.(Actors|World)\\.(of|existing)");
    private static final Pattern MAPS_REQUESTS =
            Pattern.compile("org\\.springframework\\.web\\.bind\\.annotation\\.\\w+Mapping");

    private static final String ONLY_A_CALL = ", but only a call finds or creates the instance; call a handler, or"
            + " write `repository.existsById(key)`";

    @Override
    public void check(TreePath type) {
        SourceIndex.walk(type, path -> {
            if (makesReference(path)) {
                checkUsed(path);
            } else if (path.getLeaf() instanceof MemberReferenceTree && isForEffect(path)
                    && source.element(path) instanceof ExecutableElement method && MAKES_REFERENCE
                            .matcher(Members.declaring(method).getQualifiedName() + "." + method.getSimpleName())
                            .matches()) {
                findings.refuse(path, method, subject(path) + " drops each reference" + ONLY_A_CALL);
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
    boolean isReference(TreePath path) {
        List<TreePath> origins = source.origins(path);
        return !origins.isEmpty() && origins.stream().allMatch(this::makesReference);
    }

    private Optional<TypeElement> actorOf(TreePath reference) {
        return source.type(reference).filter(type -> type.getKind() == TypeKind.DECLARED).map(mirrors::element);
    }

    private void checkUsed(TreePath reference) {
        List<TreePath> uses = variableOf(reference).map(source::uses).orElse(List.of(reference));
        String mistake = uses.stream().allMatch(this::isDropped) ? " drops a reference to a "
                : uses.stream().anyMatch(this::isTestedForNull) ? " tests for null a reference to a " : "";
        if (!mistake.isEmpty() && !isForTest(reference)) {
            actorOf(reference).ifPresent(actor -> findings.refuse(reference, actor,
                    subject(reference) + mistake + Names.display(actor) + ONLY_A_CALL));
        }
    }

    private boolean isDropped(TreePath reference) {
        TreePath user = reference.getParentPath();
        return user.getLeaf() instanceof ExpressionStatementTree
                || (user.getLeaf() instanceof LambdaExpressionTree && isForEffect(user));
    }

    /** Whether nobody gets the result of a lambda or a method reference. */
    private boolean isForEffect(TreePath function) {
        return source.callee(function.getParentPath()).matches("java\\..*\\.(forEach|ifPresent)");
    }

    private boolean isTestedForNull(TreePath reference) {
        return reference.getParentPath().getLeaf() instanceof BinaryTree test
                ? test.getKind() != Tree.Kind.PLUS && (test.getLeftOperand().getKind() == Tree.Kind.NULL_LITERAL
                        || test.getRightOperand().getKind() == Tree.Kind.NULL_LITERAL)
                : source.callee(reference.getParentPath())
                        .matches("java\\.util\\.(Optional\\.ofNullable|Objects\\.(isNull|nonNull))");
    }

    /** A test may make a reference only to stub or verify that call, or to see that it throws. */
    private boolean isForTest(TreePath reference) {
        return SourceIndex.receiver(reference)
                .filter(mock -> source.callee(mock).startsWith("org.mockito."))
                .isPresent()
                || SourceIndex.around(reference, Tree.Kind.LAMBDA_EXPRESSION)
                        .filter(lambda -> source.callee(lambda.getParentPath())
                                .matches("org\\.(assertj|junit|testng)\\..*"))
                        .isPresent();
    }

    private void checkUnchanged(TreePath answer, ExecutableElement handler) {
        ValueChanges changes = new ValueChanges(source);
        changes.change(answer)
                .or(() -> variableOf(answer).flatMap(changes::lastChange))
                .filter(change -> change.getParentPath().getLeaf() instanceof ExpressionStatementTree)
                .ifPresent(change -> findings.refuse(change, handler, subject(change) + " changes the answer of "
                        + Members.path(handler) + ", which is a copy, so the instance stays as it was; move `"
                        + change.getLeaf().toString().lines().findFirst().orElseThrow() + "` into a handler of "
                        + Names.display(Members.declaring(handler))));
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
        actorOf(reference).ifPresent(actor -> findings.advise(reference, actor, subject(reference)
                + " responds with a reference to a " + Names.display(actor) + ", so each getter is a call of its own,"
                + " and a missing instance gives status 500; return a record that one handler builds"));
    }

    private String subject(TreePath code) {
        return SourceIndex.around(code, Tree.Kind.METHOD)
                .map(source::element)
                .map(Members::path)
                .orElse("An initializer");
    }
}
