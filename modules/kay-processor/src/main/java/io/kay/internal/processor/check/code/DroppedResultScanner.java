package io.kay.internal.processor.check.code;

import javax.lang.model.element.ExecutableElement;

import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.check.Waivers;

/**
 * Finds calls whose result is dropped although it matters. The call of a dropped future is still made, so that gets
 * advice. A dropped publisher is an error, as its message is never sent.
 */
public final class DroppedResultScanner extends CodeScanner {

    private final Trees trees;
    private final DroppedResults dropped;
    private final Findings findings;

    public DroppedResultScanner(Trees trees, DroppedResults dropped, Findings findings) {
        this.trees = trees;
        this.dropped = dropped;
        this.findings = findings;
    }

    @Override
    public @Nullable Void visitExpressionStatement(ExpressionStatementTree statement, @Nullable Void unused) {
        drop(statement.getExpression(), true);
        return super.visitExpressionStatement(statement, null);
    }

    @Override
    public @Nullable Void visitLambdaExpression(LambdaExpressionTree lambda, @Nullable Void unused) {
        if (lambda.getBody() instanceof ExpressionTree && dropped.isVoid(trees.getTypeMirror(getCurrentPath()))) {
            // A test may pass the lambda to an assertion, which only looks at what it throws.
            drop(lambda.getBody(), trees.getTypeMirror(getCurrentPath()).toString().startsWith("java."));
        }
        return super.visitLambdaExpression(lambda, null);
    }

    private void drop(Tree expression, boolean isMeantToRun) {
        TreePath path = new TreePath(getCurrentPath(), expression);
        if (expression instanceof MethodInvocationTree && trees.getElement(path) instanceof ExecutableElement method) {
            dropped.of(method).filter(_ -> !isOnMock(path)).ifPresent(text -> {
                if (isMeantToRun && dropped.isLazy(method)) {
                    findings.forbid(path, text + ". Return it, or add .subscribe(...)");
                } else {
                    findings.advise(path, method, text);
                }
            });
        }
    }

    /** As in {@code verify(system).ask(...)}. */
    private boolean isOnMock(TreePath call) {
        return SourceIndex.receiver(call)
                .map(trees::getElement)
                .filter(maker -> Waivers.classOf(maker).getQualifiedName().toString().startsWith("org.mockito."))
                .isPresent();
    }
}
