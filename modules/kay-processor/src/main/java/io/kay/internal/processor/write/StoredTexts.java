package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Name;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

import com.palantir.javapoet.ClassName;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.model.Property;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Finds the texts of a message that one handler always stores, unchanged, in a field with a {@code @MaxLength}. A longer
 * text is certain to fail there, so its sender can be refused. In doubt nothing is found: the setter still checks.
 *
 * <p>Method bodies have no types yet while processors run, so names are resolved here.
 */
final class StoredTexts {

    /** A stored text, by the accessors that lead to it from the message. */
    record Text(List<String> path, int maxLength) {}

    /** The message, or a component of it at any depth. */
    private record Part(List<String> path, TypeMirror type) {}

    private final Mirrors mirrors;
    private final ActorModel actor;
    private final Handler handler;
    private final List<Text> found = new ArrayList<>();

    private StoredTexts(Mirrors mirrors, ActorModel actor, Handler handler) {
        this.mirrors = mirrors;
        this.actor = actor;
        this.handler = handler;
    }

    static List<Text> of(Trees trees, Mirrors mirrors, ActorModel actor, Handler handler) {
        MethodTree method = trees.getTree(handler.method());
        Elements elements = mirrors.elements();
        // Generated code may lack access to the records that a handler in another package reads.
        if (method == null || method.getBody() == null
                || !elements.getPackageOf(handler.method()).equals(elements.getPackageOf(actor.type()))) {
            return List.of();
        }
        StoredTexts texts = new StoredTexts(mirrors, actor, handler);
        for (StatementTree statement : method.getBody().getStatements()) {
            if (!texts.readStore(statement) && contains(statement, texts::maySpareTheRest)) {
                break;
            }
        }
        return texts.found;
    }

    /** Questions and births can be refused, also by a method that is given the text, with a reason of their own. */
    private boolean maySpareTheRest(Tree tree) {
        return tree instanceof ReturnTree
                || (tree instanceof AssignmentTree assignment && isMessage(assignment.getVariable()))
                || (handler.kind() != MessageKind.MESSAGE && isMessage(tree));
    }

    /** Reads {@code name(value)} or {@code items().add(value)}. Returns whether the statement is one of them. */
    private boolean readStore(StatementTree statement) {
        if (!(statement instanceof ExpressionStatementTree expression
                && expression.getExpression() instanceof MethodInvocationTree call) || call.getArguments().isEmpty()) {
            return false;
        }
        ExpressionTree value = call.getArguments().getLast();
        for (Property property : actor.rows().properties()) {
            if (call.getArguments().size() == 1 && property.setter().filter(it -> calls(call, it)).isPresent()) {
                stored(value, property.shape(), property.maxLength());
                return true;
            }
            if (property.shape() instanceof Shape.Growing growing
                    && call.getMethodSelect() instanceof MemberSelectTree member
                    && Names.INSERTIONS.contains(member.getIdentifier().toString())
                    && member.getExpression() instanceof MethodInvocationTree getter
                    && getter.getArguments().isEmpty() && calls(getter, property.getter())) {
                growing.element().ifPresent(element -> stored(value, element, 0));
                return true;
            }
        }
        return false;
    }

    private void stored(ExpressionTree value, Shape field, int maxLength) {
        if (value instanceof NewClassTree creation && field instanceof Shape.Composite composite
                && keepsArguments(creation, composite)) {
            for (int i = 0; i < composite.components().size(); i++) {
                Shape.Component component = composite.components().get(i);
                stored(creation.getArguments().get(i), component.shape(), component.maxLength());
            }
        } else if (field.type() instanceof ClassName type) { // another type means an overload of the setter
            part(value).filter(part -> mirrors.is(part.type(), type))
                    .ifPresent(part -> stored(part.path(), field, maxLength));
        }
    }

    private void stored(List<String> path, Shape field, int maxLength) {
        if (field instanceof Shape.Composite composite) {
            composite.components()
                    .stream()
                    .filter(_ -> composite.isRecord() && !composite.isKeyAddress()) // its accessor returns an Object
                    .forEach(each -> stored(append(path, each.name()), each.shape(), each.maxLength()));
        } else if (maxLength > 0) {
            found.add(new Text(path, maxLength));
        }
    }

    /** A constructor that somebody wrote may shorten a text. */
    private boolean keepsArguments(NewClassTree creation, Shape.Composite composite) {
        if (!composite.isRecord() || !(composite.type() instanceof ClassName name)
                || !("." + name.canonicalName()).endsWith("." + creation.getIdentifier())
                || creation.getArguments().size() != composite.components().size()) {
            return false;
        }
        TypeElement record = mirrors.elements().getTypeElement(name.canonicalName());
        return record != null && ElementFilter.constructorsIn(record.getEnclosedElements())
                .stream()
                .allMatch(constructor -> mirrors.elements().getOrigin(constructor) == Elements.Origin.MANDATED);
    }

    private Optional<Part> part(ExpressionTree value) {
        if (isMessage(value)) {
            return Optional.of(new Part(List.of(), handler.message().record().asType()));
        }
        Tree access = value instanceof MethodInvocationTree call && call.getArguments().isEmpty()
                ? call.getMethodSelect()
                : value;
        return access instanceof MemberSelectTree member
                ? part(member.getExpression()).flatMap(whole -> component(whole, member.getIdentifier()))
                : Optional.empty();
    }

    private Optional<Part> component(Part whole, Name name) {
        if (whole.type().getKind() != TypeKind.DECLARED) {
            return Optional.empty();
        }
        return mirrors.element(whole.type())
                .getRecordComponents()
                .stream()
                .filter(component -> component.getSimpleName().contentEquals(name))
                .findFirst()
                .map(component -> new Part(append(whole.path(), name.toString()), component.asType()));
    }

    private boolean isMessage(Tree tree) {
        return tree instanceof IdentifierTree identifier
                && identifier.getName().contentEquals(handler.method().getParameters().getFirst().getSimpleName());
    }

    private static boolean calls(MethodInvocationTree call, ExecutableElement own) {
        String called = call.getMethodSelect().toString();
        return own.getSimpleName().contentEquals(called) || called.equals("this." + own.getSimpleName());
    }

    private static List<String> append(List<String> path, String name) {
        return Stream.concat(path.stream(), Stream.of(name)).toList();
    }

    private static boolean contains(Tree root, Predicate<Tree> wanted) {
        List<Tree> all = new ArrayList<>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {

            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (tree != null) {
                    all.add(tree);
                }
                return super.scan(tree, null);
            }
        }.scan(root, null);
        return all.stream().anyMatch(wanted);
    }
}
