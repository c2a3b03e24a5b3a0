package io.kay.internal.processor.check.declaration;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.read.ShapeProbe;
import io.kay.internal.processor.read.StateValues;
import io.kay.internal.processor.read.ValueClasses;
import io.kay.internal.processor.source.Annotations;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Tells what kay does with a class, a field or a getter that has the annotations of an entity.
 *
 * @param owner the actor type, or a value in its state, that has or inherits the declaration
 */
record MappedMember(Mirrors mirrors, TypeElement actor, TypeElement owner, Element declaration) {

    boolean isOfActor() {
        return owner.equals(actor);
    }

    /** Whether an annotation of this simple name stands on the declaration, or on the field of that getter. */
    boolean has(String annotation) {
        return Stream.concat(Stream.of(declaration), state().stream())
                .anyMatch(each -> annotations(each, annotation).findAny().isPresent());
    }

    /** Whether one of some constraints of Bean Validation stands here. Those of a value count under {@code @Valid}. */
    boolean isValidatedBy(String... constraints) {
        return Stream.of(constraints).anyMatch(this::has) && (isOfActor() || states(actor).anyMatch(state -> {
            TypeMirror type = new Members(mirrors, actor).valueType(state);
            return new StateValues(mirrors, actor).in(type).contains(owner)
                    && (annotations(state, "Valid").findAny().isPresent() || type.toString().contains(".Valid "));
        }));
    }

    boolean actorHas(String annotation) {
        return mirrors.hierarchy(actor).stream().anyMatch(type -> annotations(type, annotation).findAny().isPresent());
    }

    boolean isKey() {
        return state().filter(state -> mirrors.has(state, Names.KEY)).isPresent();
    }

    boolean is(Class<?> type) {
        return type().filter(own -> mirrors.is(own, ClassName.get(type))).isPresent();
    }

    boolean isStored() {
        return state().filter(state -> !isOfActor() || !new ActorParts(mirrors).isSetByKay(state)).isPresent();
    }

    /** Whether it holds records or classes of the user's, rather than keys or addresses. */
    boolean holdsCopies() {
        return type().filter(type -> !new StateValues(mirrors, actor).in(type).isEmpty()).isPresent();
    }

    boolean isConverted() {
        return type().filter(type -> Stream.of(actor, owner)
                .anyMatch(user -> new StateValues(mirrors, user).isConverted(type))).isPresent();
    }

    /** Each field of an ordinary class that is a value may be null. */
    boolean refusesNull() {
        return state().stream()
                .allMatch(state -> typeOf(state).getKind().isPrimitive() || ((isOfActor() || mirrors.isRecord(owner))
                        && new ShapeProbe(mirrors, actor).shape(state, typeOf(state))
                                .filter(Shape.Option.class::isInstance)
                                .isEmpty()));
    }

    boolean isIndexed() {
        return (declaration instanceof TypeElement ? states(owner) : state().stream())
                .flatMap(state -> state.getAnnotationMirrors().stream())
                .anyMatch(mark -> mark.getAnnotationType().toString().startsWith("io.kay.index."));
    }

    boolean isUnique() {
        return state().filter(state -> isUnique(List.of(state.getSimpleName().toString()))).isPresent();
    }

    /** Whether a key or a unique rule of the actor type has only fields among some columns. */
    boolean isUnique(List<String> columns) {
        List<String> fields = columns.stream().map(this::fieldOf).toList();
        Stream<List<String>> single = states(actor)
                .filter(state -> mirrors.has(state, Names.KEY) || annotations(state, "Unique").findAny().isPresent())
                .map(state -> List.of(state.getSimpleName().toString()));
        Stream<List<String>> together = mirrors.hierarchy(actor)
                .stream()
                .flatMap(type -> annotations(type, "UniqueTogether"))
                .map(rule -> EntityRules.texts(rule, "fields"));
        return Stream.concat(single, together)
                .anyMatch(rule -> rule.stream()
                        .allMatch(path -> path.contains(".") != isOfActor()
                                && fields.contains(path.substring(path.lastIndexOf('.') + 1))));
    }

    /** The name of the field that a column stands for; else that of the column. */
    String fieldOf(String column) {
        return states(owner)
                .filter(state -> Stream
                        .concat(Stream.of(state.getSimpleName().toString(), state.getSimpleName() + "Id"),
                                Stream.concat(annotations(state, "Column"), annotations(state, "JoinColumn"))
                                        .flatMap(mapping -> EntityRules.texts(mapping, "name").stream()))
                        .anyMatch(name -> letters(name).equals(letters(column))))
                .map(state -> state.getSimpleName().toString())
                .findFirst()
                .orElse(column);
    }

    private static String letters(String name) {
        return name.replaceAll("[_`\"]", "").toLowerCase(Locale.ROOT);
    }

    /** Whether the source shows that only births and constructors assign a field. Names are not resolved yet. */
    boolean isSetOnlyAtBirth() {
        Trees trees = mirrors.trees();
        return trees != null && isOfActor() && state().filter(state -> state.getKind() == ElementKind.FIELD)
                .filter(field -> trees.getTree(field) != null && mirrors.hierarchy(actor)
                        .stream()
                        .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream())
                        .filter(method -> !mirrors.has(method, Names.SPAWN)
                                && !mirrors.has(method, Names.MIGRATION))
                        .noneMatch(method -> assigns(trees.getTree(method), field)))
                .isPresent();
    }

    private static boolean assigns(@Nullable Tree code, Element field) {
        List<String> names = List.of(field.getSimpleName().toString(), "this." + field.getSimpleName());
        return Boolean.TRUE.equals(new TreeScanner<@Nullable Boolean, @Nullable Void>() {
            @Override
            public @Nullable Boolean scan(@Nullable Tree tree, @Nullable Void nothing) {
                Tree target = switch (tree) {
                    case AssignmentTree assignment -> assignment.getVariable();
                    case CompoundAssignmentTree change -> change.getVariable();
                    case UnaryTree step when step.getKind().name().endsWith("CREMENT") -> step.getExpression();
                    case null, default -> null;
                };
                return (target != null && names.contains(target.toString())) ? Boolean.TRUE : super.scan(tree, null);
            }

            @Override
            public Boolean reduce(@Nullable Boolean one, @Nullable Boolean other) {
                return Boolean.TRUE.equals(one) || Boolean.TRUE.equals(other);
            }
        }.scan(code, null));
    }

    /** The stored field or abstract getter that the declaration is, or whose getter it is. */
    private Optional<Element> state() {
        String name = declaration.getSimpleName().toString();
        return states(owner).filter(state -> state.equals(declaration)
                || (declaration instanceof ExecutableElement getter && getter.getParameters().isEmpty() && Stream
                        .of("", "get", "is")
                        .anyMatch(prefix -> name.equalsIgnoreCase(prefix + state.getSimpleName()))))
                .findFirst();
    }

    private Stream<Element> states(TypeElement type) {
        return !type.equals(actor) ? new ValueClasses(mirrors).fields(type).stream().map(field -> field)
                : Stream.concat(mirrors.variableFields(actor).stream(),
                        new Members(mirrors, actor).abstractMethods().stream().filter(Members::isGetter));
    }

    private Optional<TypeMirror> type() {
        return state().map(this::typeOf);
    }

    private TypeMirror typeOf(Element state) {
        return new Members(mirrors, owner).valueType(state);
    }

    private static Stream<AnnotationMirror> annotations(Element element, String simpleName) {
        return element.getAnnotationMirrors()
                .stream()
                .flatMap(Annotations::repeated)
                .filter(mark -> mark.getAnnotationType().asElement().getSimpleName().contentEquals(simpleName));
    }
}
