package io.kay.internal.processor.check.declaration;

import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;

import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.read.ValueClasses;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/**
 * Finds out whether any code of this compilation may read the stored value of a field: a method, a query or a
 * repository. Bodies have no types yet, so it goes by names. Where that leaves a doubt, the field counts as read.
 */
record FieldReads(Mirrors mirrors, Trees trees, Sources sources, Members members, FieldFlow flow, Births births) {

    /** Any other annotation may have kay or a library read the field, as an index or a constraint does. */
    private static final Set<String> IDLE = Set.of("Backfill", "Formerly", "Hidden", "MaxLength", "SuppressWarnings");

    boolean mayRead(Element field) {
        return !field.getKind().isField() || !sources.contains(Members.declaring(field))
                || field.getAnnotationMirrors()
                        .stream()
                        .anyMatch(
                                mark -> !IDLE.contains(mark.getAnnotationType().asElement().getSimpleName().toString()))
                || members.all().stream().anyMatch(method -> isReadBy(method, field))
                || sources.topLevel(mirrors)
                        .stream()
                        .anyMatch(type -> isNamedIn(type, field)
                                || Mirrors.withNested(type).anyMatch(each -> isQueriedBy(each, field)));
    }

    private boolean isReadBy(ExecutableElement method, Element field) {
        return sources.contains(Members.declaring(method))
                && (flow.of(method).readEarly().contains(field.getSimpleName().toString()) || births.isOpaque(method));
    }

    /** Whether a source has the field's constant for queries, or reads the field where the flow is not followed. */
    private boolean isNamedIn(TypeElement topLevel, Element field) {
        TreePath source = trees.getPath(topLevel);
        if (source == null) {
            return false;
        }
        String name = field.getSimpleName().toString();
        String constant = Names.constant(name);
        String constants = Names.fields(ClassName.get(members.type())).simpleName();
        boolean isOwn = mirrors.outermost(Members.declaring(field)).equals(topLevel);
        boolean isVisible = isOwn || !field.getModifiers().contains(Modifier.PRIVATE);
        boolean isImported = source.getCompilationUnit().getImports().toString().contains(constants + ".");
        return SourceIndex.inside(source).anyMatch(path -> switch (path.getLeaf()) {
            case MemberSelectTree select when select.getExpression().toString().endsWith(constants) ->
                select.getIdentifier().toString().startsWith(constant);
            case MemberSelectTree select -> isVisible && select.getIdentifier().contentEquals(name) && isValue(path)
                    && (!select.getExpression().toString().equals("this") || isInInnerClass(path));
            case IdentifierTree word -> (isImported && word.getName().toString().startsWith(constant))
                    || (isVisible && word.getName().contentEquals(name) && isValue(path) && isInInnerClass(path));
            default -> false;
        });
    }

    private static boolean isValue(TreePath path) {
        return !SourceIndex.isAssigned(path) && !(path.getParentPath().getLeaf() instanceof MethodInvocationTree call
                && call.getMethodSelect().equals(path.getLeaf()));
    }

    /** Whether code stands in a class that has the object of an actor type around it. */
    private boolean isInInnerClass(TreePath code) {
        return SourceIndex.around(code, Tree.Kind.CLASS)
                .filter(inner -> !((ClassTree) inner.getLeaf()).getModifiers().getFlags().contains(Modifier.STATIC))
                .flatMap(inner -> SourceIndex.around(inner, Tree.Kind.CLASS))
                .filter(outer -> isInInnerClass(outer) || mirrors.hierarchy(members.type())
                        .stream()
                        .anyMatch(type -> outer.getLeaf().equals(trees.getTree(type))))
                .isPresent();
    }

    /** Whether a type is a repository of the actor type, with the field in the name or in the result of a method. */
    private boolean isQueriedBy(TypeElement repository, Element field) {
        String name = Names.capitalized(field.getSimpleName().toString());
        return repository.getKind().isInterface()
                && repository.getInterfaces().stream().flatMap(this::classesIn).anyMatch(members.type()::equals)
                && mirrors.hierarchy(repository)
                        .stream()
                        .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream())
                        .flatMap(method -> Stream.concat(Stream.of(method), classesIn(method.getReturnType())
                                .filter(result -> !result.equals(members.type()) && !ValueClasses.isForeign(result))
                                .flatMap(result -> result.getEnclosedElements().stream())))
                        .map(member -> member.getSimpleName().toString())
                        .anyMatch(member -> !member.isEmpty() && Names.capitalized(member).contains(name));
    }

    private Stream<TypeElement> classesIn(TypeMirror type) {
        return type.getKind() != TypeKind.DECLARED ? Stream.of()
                : Stream.concat(Stream.of(mirrors.element(type)),
                        ((DeclaredType) type).getTypeArguments().stream().flatMap(this::classesIn));
    }
}
