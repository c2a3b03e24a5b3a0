package io.kay.internal.processor.check.code;

import java.util.function.BiConsumer;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Types;

import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Finds calls of {@code spawn} with a {@code KeyedSpawning}. The compiler refuses them, but says only that the types do
 * not match: this adds why, and what to call instead.
 */
public final class KeyedSpawnScanner extends CodeScanner {

    private final Trees trees;
    private final Mirrors mirrors;
    private final BiConsumer<TreePath, String> diagnostics;

    public KeyedSpawnScanner(Trees trees, Mirrors mirrors, BiConsumer<TreePath, String> diagnostics) {
        this.trees = trees;
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        if (call.getArguments().size() == 1 && isSpawn(call.getMethodSelect())) {
            TypeMirror argument =
                    trees.getTypeMirror(new TreePath(getCurrentPath(), call.getArguments().getFirst()));
            if (argument != null && argument.getKind() == TypeKind.DECLARED
                    && mirrors.as(argument, Names.KEYED_SPAWNING).isPresent()
                    && !takes(trees.getElement(getCurrentPath()), argument)) {
                diagnostics.accept(getCurrentPath(), Names.display(mirrors.element(argument))
                        + " spawns an instance with a key, and spawn returns before it is known whether that is free;"
                        + " call findOrSpawn or trySpawn");
            }
        }
        return super.visitMethodInvocation(call, null);
    }

    private static boolean isSpawn(ExpressionTree method) {
        return switch (method) {
            case MemberSelectTree selected -> selected.getIdentifier().contentEquals("spawn");
            case IdentifierTree own -> own.getName().contentEquals("spawn");
            default -> false;
        };
    }

    /** Whether a method that was found is another one of this name, which takes the argument. */
    private boolean takes(@Nullable Element called, TypeMirror argument) {
        Types types = mirrors.types();
        return called instanceof ExecutableElement method && method.getParameters().size() == 1
                && types.isAssignable(types.erasure(argument),
                        types.erasure(method.getParameters().getFirst().asType()));
    }
}
