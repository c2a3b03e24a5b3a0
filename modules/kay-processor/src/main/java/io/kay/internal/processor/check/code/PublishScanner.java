package io.kay.internal.processor.check.code;

import java.util.function.BiConsumer;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Types;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.read.DeclaredEvents;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Finds calls of {@code World.publish} whose argument cannot be an event of the actor type. It looks only at instance methods
 * of actor types: helpers, traits and superclasses may serve types that declare other events.
 */
public final class PublishScanner extends CodeScanner {

    private final Trees trees;
    private final Mirrors mirrors;
    private final BiConsumer<TreePath, String> diagnostics;

    public PublishScanner(Trees trees, Mirrors mirrors, BiConsumer<TreePath, String> diagnostics) {
        this.trees = trees;
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        if (call.getArguments().size() == 1 && trees.getElement(getCurrentPath()) instanceof ExecutableElement called
                && called.getSimpleName().contentEquals("publish")
                && called.getEnclosingElement() instanceof TypeElement owner && mirrors.is(owner, Names.WORLD)) {
            TreePath argument = new TreePath(getCurrentPath(), call.getArguments().getFirst());
            TypeMirror event = trees.getTypeMirror(argument);
            TypeElement actor = actorType();
            if (actor != null && event != null && event.getKind() != TypeKind.ERROR
                    && event.getKind() != TypeKind.NULL && !mayBeDeclared(event, actor)) {
                diagnostics.accept(argument, Names.display(actor) + mistake(event, actor));
            }
        }
        return super.visitMethodInvocation(call, null);
    }

    /** The actor type whose instance method has the call; null if it is anywhere else. */
    private @Nullable TypeElement actorType() {
        TreePath path = getCurrentPath();
        while (!(path.getLeaf() instanceof MethodTree || path.getLeaf() instanceof ClassTree)) {
            path = path.getParentPath();
        }
        Element around = trees.getElement(path);
        return around != null && around.getKind() == ElementKind.METHOD
                && !around.getModifiers().contains(Modifier.STATIC)
                && around.getEnclosingElement() instanceof TypeElement type && mirrors.has(type, Names.ACTOR_TYPE)
                        ? type
                        : null;
    }

    private boolean mayBeDeclared(TypeMirror event, TypeElement actor) {
        Types types = mirrors.types();
        return mirrors.hierarchy(actor)
                .stream()
                .flatMap(type -> mirrors.annotation(type, Names.PUBLISHES).stream())
                .flatMap(publishes -> DeclaredEvents.values(publishes, mirrors).stream())
                .anyMatch(value -> !(value.getValue() instanceof TypeMirror named)
                        || DeclaredEvents.standingFor(named, mirrors)
                                .stream()
                                .anyMatch(record -> types.isSubtype(types.erasure(record), types.erasure(event))));
    }

    private String mistake(TypeMirror event, TypeElement actor) {
        if (mirrors.has(actor, Names.IN_BROWSER)) {
            return ": actors in pages cannot publish; send a message to an actor of the server that does";
        }
        String dependency = mirrors.canName(Names.PUBLISHES, actor) ? "" : ", of the dependency io.kay:kay-events";
        if (event.getKind() != TypeKind.DECLARED || !mirrors.isRecord(mirrors.element(event))) {
            return " declares no event of the type " + mirrors.display(event)
                    + "; publish a record, and name it in @Publishes" + dependency;
        }
        String name = mirrors.element(event).getSimpleName().toString();
        return " publishes " + name + " without declaring it; "
                + (mirrors.has(actor, Names.PUBLISHES) ? "add " + name + ".class to its @Publishes"
                        : "annotate the type with @Publishes(" + name + ".class)" + dependency);
    }
}
