package io.kay.internal.processor.check.code;

import java.util.Set;
import java.util.function.BiConsumer;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Finds calls by key in the actor types of pages, where each of them throws. */
public final class PageCallScanner extends CodeScanner {

    private static final Set<String> OWNERS = Set.of("io.kay.World", "io.kay.NamedTimer", "io.kay.Reply");
    private static final Set<String> KEYS = Set.of("io.kay.KeyAddress", "io.kay.KeyedSpawning");

    private final Trees trees;
    private final Mirrors mirrors;
    private final BiConsumer<TreePath, String> refuse;
    private boolean inPage;

    public PageCallScanner(Trees trees, Mirrors mirrors, BiConsumer<TreePath, String> refuse) {
        this.trees = trees;
        this.mirrors = mirrors;
        this.refuse = refuse;
    }

    @Override
    public @Nullable Void visitClass(ClassTree declaration, @Nullable Void unused) {
        boolean outer = inPage;
        if (trees.getElement(getCurrentPath()) instanceof TypeElement type) {
            inPage = mirrors.has(type, Names.IN_BROWSER);
        }
        super.visitClass(declaration, null);
        inPage = outer;
        return null;
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        if (inPage && trees.getElement(getCurrentPath()) instanceof ExecutableElement method
                && OWNERS.contains(String.valueOf(method.getEnclosingElement())) && takesKey(method)) {
            refuse.accept(getCurrentPath(), method.getSimpleName() + " by key does not work in a page's Java actors;"
                    + " ask an actor of the server for the id, and use that");
        }
        return super.visitMethodInvocation(call, null);
    }

    private boolean takesKey(ExecutableElement method) {
        return method.getParameters()
                .stream()
                .anyMatch(parameter -> KEYS.contains(mirrors.types().erasure(parameter.asType()).toString()));
    }
}
