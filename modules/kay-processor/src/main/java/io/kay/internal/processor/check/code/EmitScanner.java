package io.kay.internal.processor.check.code;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Finds calls of {@code World.emit} whose argument can never be emitted. What only a converter or the class of the object
 * decides is left to the engine, which refuses it at the first call.
 */
public final class EmitScanner extends CodeScanner {

    private static final Set<String> MAY_BE_RECORDS = Set.of("java.lang.Object", "java.lang.Record");
    private static final Set<String> NEVER_INSIDE =
            Set.of("java.lang.Object", "java.lang.Record", "io.kay.KeyAddress", "io.kay.Answer");

    private final Trees trees;
    private final Mirrors mirrors;
    private final BiConsumer<TreePath, String> diagnostics;

    public EmitScanner(Trees trees, Mirrors mirrors, BiConsumer<TreePath, String> diagnostics) {
        this.trees = trees;
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        if (call.getArguments().size() == 1 && trees.getElement(getCurrentPath()) instanceof ExecutableElement called
                && called.getSimpleName().contentEquals("emit")
                && called.getEnclosingElement() instanceof TypeElement owner && mirrors.is(owner, Names.WORLD)) {
            TreePath argument = new TreePath(getCurrentPath(), call.getArguments().getFirst());
            TypeMirror value = trees.getTypeMirror(argument);
            if (value != null && value.getKind() != TypeKind.ERROR) {
                mistake(value).ifPresent(mistake -> diagnostics.accept(argument,
                        mirrors.display(value) + " cannot be emitted" + mistake));
            }
        }
        return super.visitMethodInvocation(call, null);
    }

    private Optional<String> mistake(TypeMirror value) {
        TypeKind kind = value.getKind();
        if (kind == TypeKind.DECLARED && mirrors.isRecord(mirrors.element(value))) {
            return forbiddenIn(value, new HashSet<>()).findFirst()
                    .map(part -> ", as it contains the type " + mirrors.display(part)
                            + "; use texts, numbers, ids, records and collections of them");
        }
        boolean never = kind == TypeKind.DECLARED ? !mayBeRecord(mirrors.element(value))
                : kind.isPrimitive() || kind == TypeKind.ARRAY || kind == TypeKind.NULL;
        return never ? Optional.of("; put the value into a record") : Optional.empty();
    }

    private static boolean mayBeRecord(TypeElement type) {
        String name = type.getQualifiedName().toString();
        return MAY_BE_RECORDS.contains(name) || (type.getKind().isInterface() && !name.startsWith("java.util."));
    }

    private Stream<TypeMirror> forbiddenIn(TypeMirror type, Set<Element> seen) {
        if (type.getKind() == TypeKind.ARRAY) {
            return forbiddenIn(((ArrayType) type).getComponentType(), seen);
        } else if (type.getKind() != TypeKind.DECLARED) {
            return Stream.empty();
        }
        TypeElement element = mirrors.element(type);
        String name = element.getQualifiedName().toString();
        if (NEVER_INSIDE.contains(name)) {
            return Stream.of(type);
        }
        Stream<? extends TypeMirror> parts = name.startsWith("java.util.")
                ? ((DeclaredType) type).getTypeArguments().stream()
                : seen.add(element) ? element.getRecordComponents().stream().map(Element::asType) : Stream.empty();
        return parts.flatMap(part -> forbiddenIn(part, seen));
    }
}
