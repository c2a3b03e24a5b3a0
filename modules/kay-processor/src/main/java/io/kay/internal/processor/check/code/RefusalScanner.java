package io.kay.internal.processor.check.code;

import java.util.List;
import java.util.function.BiConsumer;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Finds reasons of refusals that are neither a text nor a record with {@code @Refusal}. The compiler accepts them, as the
 * parameter is an {@code Object}: a {@code Record} would make a call with null ambiguous.
 */
public final class RefusalScanner extends CodeScanner {

    private static final ClassName REFUSED_EXCEPTION = ClassName.get("io.kay", "RefusedException");

    private final Trees trees;
    private final Mirrors mirrors;
    private final BiConsumer<TreePath, String> diagnostics;

    public RefusalScanner(Trees trees, Mirrors mirrors, BiConsumer<TreePath, String> diagnostics) {
        this.trees = trees;
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
    }

    @Override
    public @Nullable Void visitNewClass(NewClassTree call, @Nullable Void unused) {
        check(REFUSED_EXCEPTION, "<init>", call.getArguments());
        return super.visitNewClass(call, null);
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        check(Names.WORLD, "refuse", call.getArguments());
        return super.visitMethodInvocation(call, null);
    }

    private void check(ClassName owner, String name, List<? extends ExpressionTree> arguments) {
        if (arguments.isEmpty() || !(trees.getElement(getCurrentPath()) instanceof ExecutableElement called)
                || !called.getSimpleName().contentEquals(name)
                || !(called.getEnclosingElement() instanceof TypeElement declaring) || !mirrors.is(declaring, owner)
                || !mirrors.is(called.getParameters().getLast().asType(), ClassName.OBJECT)) {
            return;
        }
        TreePath reason = new TreePath(getCurrentPath(), arguments.getLast());
        TypeMirror type = trees.getTypeMirror(reason);
        TypeElement element = type != null && type.getKind() == TypeKind.DECLARED ? mirrors.element(type) : null;
        if (element != null && mirrors.isRecord(element)) {
            if (!mirrors.has(element, Names.REFUSAL)) {
                diagnostics.accept(reason, Names.display(element)
                        + " is not a reason for a refusal; annotate the record with @Refusal");
            }
        } else if (type != null && (element == null ? type.getKind().isPrimitive() || type.getKind() == TypeKind.ARRAY
                : !mayBeRecord(element))) {
            diagnostics.accept(reason, mirrors.display(type)
                    + " is not a reason for a refusal; pass a String, or a record that is annotated @Refusal");
        }
    }

    private boolean mayBeRecord(TypeElement type) {
        return type.getKind() == ElementKind.INTERFACE || mirrors.is(type, ClassName.OBJECT)
                || mirrors.is(type, ClassName.get(Record.class));
    }
}
