package io.kay.internal.processor.check.declaration;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import com.sun.source.util.Trees;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.read.Constraints;
import io.kay.internal.processor.read.HiddenMarks;
import io.kay.internal.processor.read.StateValues;
import io.kay.internal.processor.read.ValueClasses;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Places;

/**
 * Refuses a constraint of Bean Validation inside a message or a stored value if nothing validates it. kay validates no
 * message, and a stored value only where {@code @Valid} leads to it. But other code may, such as a controller, so this
 * check needs all classes of the compilation.
 */
public final class ValueConstraintCheck implements Check<List<TypeElement>> {

    private static final ClassName VALIDATED = ClassName.get("org.springframework.validation.annotation", "Validated");

    private final Mirrors mirrors;
    private final Findings findings;
    private final Constraints constraints;
    private final Places places;
    /** The classes that are validated when they arrive as the argument of some method. */
    private final Set<TypeElement> arguments = new HashSet<>();

    public ValueConstraintCheck(Mirrors mirrors, Findings findings) {
        this.mirrors = mirrors;
        this.findings = findings;
        this.constraints = new Constraints(mirrors);
        this.places = new Places(mirrors);
    }

    @Override
    public void check(List<TypeElement> types) {
        types.stream()
                .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream())
                .filter(method -> !places.takesRecord(method))
                .flatMap(method -> method.getParameters().stream())
                .forEach(parameter -> constraints.cascade(parameter, mirrors.has(parameter, VALIDATED), arguments));
        types.stream().filter(type -> mirrors.has(type, Names.ACTOR_TYPE)).forEach(actor -> {
            Members members = new Members(mirrors, actor);
            members.handlers().stream().filter(places::takesRecord).forEach(handler -> checkMessage(handler, actor));
            Stream.<Element>concat(mirrors.variableFields(actor).stream(),
                    members.abstractMethods().stream().filter(Members::isGetter))
                    .forEach(state -> new Stored(actor, state).check(state, members.valueType(state)));
        });
    }

    /** The error stands at the handler, so that one waiver covers a record that another module validates. */
    private void checkMessage(ExecutableElement handler, TypeElement actor) {
        handler.getParameters()
                .stream()
                .limit(1)
                .filter(message -> message.asType().getKind() == TypeKind.DECLARED)
                .map(message -> mirrors.element(message.asType()))
                .filter(record -> !arguments.contains(record))
                .flatMap(this::declarations)
                .flatMap(declaration -> constraints.on(declaration)
                        .map(each -> ConstraintCheck.text(declaration, each, "nothing validates this message; write"
                                + " @Valid on the controller's parameter that takes it, or throw a RefusedException in"
                                + " the handler")))
                .findFirst()
                .ifPresent(text -> findings.refuse(handler, actor, text));
    }

    /** Where a validator looks for the constraints of a value, unless they are waived there. */
    private Stream<Element> declarations(TypeElement value) {
        return Stream
                .of(Stream.of(value), new ValueClasses(mirrors).fields(value).stream(),
                        constraints.getters(value).filter(getter -> !HiddenMarks.isAccessor(getter)))
                .<Element>flatMap(each -> each)
                .filter(declaration -> !findings.waives(declaration));
    }

    /** Follows {@code @Valid} from one field or getter of an actor type, as far as a validator would. */
    private final class Stored {

        private final TypeElement actor;
        private final Element state;
        private final StateValues values;
        private final Set<TypeElement> entered = new HashSet<>();

        Stored(TypeElement actor, Element state) {
            this.actor = actor;
            this.state = state;
            this.values = new StateValues(mirrors, state);
        }

        void check(Element holder, TypeMirror type) {
            check(holder, type, type, constraints.leadsOn(holder, holder.equals(state) ? actor : null));
        }

        private void check(Element holder, TypeMirror whole, TypeMirror type, boolean isMarked) {
            Set<TypeElement> inside = values.in(type);
            if (inside.isEmpty()) {
                return;
            }
            boolean valid = isMarked || type.getAnnotationMirrors().stream().anyMatch(Constraints::isValid);
            if (type.getKind() != TypeKind.DECLARED || !inside.contains(mirrors.element(type))) {
                Constraints.parts(type).forEach(part -> check(holder, whole, part, valid));
            } else if (!valid) {
                inside.stream()
                        .filter(value -> !arrivesValidated(value))
                        .flatMap(ValueConstraintCheck.this::declarations)
                        .flatMap(declaration -> ignored(declaration, holder, whole, type).stream())
                        .findFirst()
                        .ifPresent(text -> findings.refuse(holder, state, text));
            } else if (entered.add(mirrors.element(type))) {
                new ValueClasses(mirrors).fields(mirrors.element(type)).forEach(field -> check(field, field.asType()));
            }
        }

        /** A record that was validated on its way in stays valid, unless the actor type or the record makes another. */
        private boolean arrivesValidated(TypeElement value) {
            Trees trees = mirrors.trees();
            Pattern made = Pattern.compile("new [\\w.]*\\b%1$s\\b|\\b%1$s::new".formatted(
                    Pattern.quote(value.getSimpleName().toString())));
            return mirrors.isRecord(value) && arguments.contains(value)
                    && (trees == null || Stream.concat(mirrors.hierarchy(actor).stream(), Stream.of(value))
                            .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream())
                            .noneMatch(method -> made.matcher(String.valueOf(trees.getTree(method))).find()));
        }

        private Optional<String> ignored(Element declaration, Element holder, TypeMirror whole, TypeMirror value) {
            return constraints.on(declaration)
                    .filter(each -> !Constraints.isValid(each) && !constraints.isOfJavax(each))
                    .findFirst()
                    .map(each -> ConstraintCheck.text(declaration, each,
                            "nothing validates what " + Places.path(holder) + " holds; "
                                    + wayOut(holder, whole, value)));
        }

        private String wayOut(Element holder, TypeMirror whole, TypeMirror value) {
            if (state instanceof ExecutableElement) {
                return "make it a field of a plain class and write @Valid on that, or throw a RefusedException in the"
                        + " handler";
            }
            String shown = mirrors.display(value);
            String marked = mirrors.types().isSameType(whole, value) || whole.getKind() == TypeKind.ARRAY
                    ? "@Valid " + mirrors.display(whole)
                    : mirrors.display(whole).replace(shown, Names.annotated(shown, "@Valid"));
            return "declare it as `" + marked + " " + holder.getSimpleName() + "`";
        }
    }
}
