package io.kay.internal.processor.check.declaration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.read.Converters;
import io.kay.internal.processor.read.DeclaredEvents;
import io.kay.internal.processor.read.ValueClasses;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Places;

/**
 * Finds each value that an actor type stores, takes or gives, at any depth, and how it is used there. It follows the
 * rules of {@code ShapeReader}, which must have accepted these types.
 */
final class ValueUses {

    private static final ClassName EXTERNAL = ClassName.get("io.kay", "External");

    enum Role {
        KEY, STATE,
        /** In a call or a message. */
        ARGUMENT,
        /** In an answer or an event. */
        RESULT
    }

    /**
     * A value that no converter of the user replaces.
     *
     * @param member the field, method or record of the actor type from which it is reached
     * @param isStoredForm whether a converter has made it, or what it lies in
     */
    record Use(DeclaredType type, Role role, Element member, boolean isStoredForm) {}

    /** The users name the converters. They are the classes around a value, the innermost first. */
    private record Context(Role role, Element member, List<Element> users, boolean isStoredForm) {

        Context inside(TypeElement user) {
            return new Context(role, member, Stream.concat(Stream.<Element>of(user), users.stream()).toList(),
                    isStoredForm);
        }
    }

    private final Mirrors mirrors;
    private final List<Use> uses = new ArrayList<>();
    private final Set<TypeElement> called = new HashSet<>();
    private final Set<List<Object>> seen = new HashSet<>();
    private final Map<Element, List<Converters.Converter>> named = new HashMap<>();

    private ValueUses(Mirrors mirrors) {
        this.mirrors = mirrors;
    }

    static ValueUses of(Mirrors mirrors, TypeElement actor) {
        ValueUses found = new ValueUses(mirrors);
        found.addActor(actor);
        return found;
    }

    List<Use> all() {
        return uses;
    }

    /** Whether a converter replaces any of the values. */
    boolean calls(TypeElement converter) {
        return called.contains(converter);
    }

    private void addActor(TypeElement actor) {
        Members members = new Members(mirrors, actor);
        Optional<Element> key = members.key();
        Stream.<Element>concat(mirrors.variableFields(actor).stream(),
                members.abstractMethods().stream().filter(Members::isGetter))
                .forEach(state -> add(members.valueType(state),
                        new Context(key.equals(Optional.of(state)) ? Role.KEY : Role.STATE, state,
                                List.of(mirrors.isPlain(actor) ? actor : state), false)));
        Places places = new Places(mirrors);
        for (ExecutableElement method : members.all()) {
            List<? extends TypeMirror> parameters = members.signature(method).getParameterTypes();
            if (members.isHandler(method)) {
                parameters.stream().limit(1).forEach(this::addMessage);
            } else if (mirrors.isPlain(actor) && places.hasFormOfCall(method)) {
                parameters.forEach(type -> add(type, new Context(Role.ARGUMENT, method, List.of(actor), false)));
                add(members.signature(method).getReturnType(), new Context(Role.RESULT, method, List.of(actor), false));
            }
        }
        mirrors.hierarchy(actor)
                .stream()
                .flatMap(type -> mirrors.annotation(type, Names.PUBLISHES).stream())
                .flatMap(publishes -> DeclaredEvents.values(publishes, mirrors).stream())
                .flatMap(value -> value.getValue() instanceof TypeMirror event
                        ? DeclaredEvents.standingFor(event, mirrors).stream()
                        : Stream.of())
                .filter(event -> event.getKind() == TypeKind.DECLARED)
                .forEach(event -> add(event, new Context(Role.RESULT, mirrors.element(event), List.of(), false)));
    }

    private void addMessage(TypeMirror message) {
        if (message.getKind() == TypeKind.DECLARED) {
            TypeElement record = mirrors.element(message);
            add(message, new Context(Role.ARGUMENT, record, List.of(), false));
            MessageDeclaration.of(record, mirrors)
                    .flatMap(MessageDeclaration::answer)
                    .ifPresent(answer -> add(answer, new Context(Role.RESULT, record, List.of(record), false)));
        }
    }

    private void add(TypeMirror type, Context context) {
        if (type instanceof ArrayType array) {
            add(array.getComponentType(), context);
        }
        if (type.getKind() != TypeKind.DECLARED || mirrors.is(type, EXTERNAL)) {
            return;
        }
        DeclaredType declared = (DeclaredType) type;
        TypeElement element = mirrors.element(type);
        boolean isOwn = ConverterCheck.isStoredByKay(mirrors, type);
        Optional<Converters.Converter> converter = isOwn ? Optional.empty() : converterOf(declared, context);
        if (converter.isPresent()) {
            called.add(converter.get().element());
            if (seen.add(List.of(converter.get().element(), context.role))) {
                add(converter.get().stored(), new Context(context.role, context.member, context.users, true));
            }
            return;
        }
        uses.add(new Use(declared, context.role, context.member, context.isStoredForm));
        if (mirrors.is(type, Names.KEY_ADDRESS)) {
            declared.getTypeArguments()
                    .stream()
                    .filter(actor -> actor.getKind() == TypeKind.DECLARED)
                    .flatMap(actor -> new Members(mirrors, mirrors.element(actor)).key().stream())
                    .forEach(key -> add(key instanceof ExecutableElement getter ? getter.getReturnType() : key.asType(),
                            new Context(Role.KEY, context.member, List.of(), false)));
        } else if (!isOwn && ValueClasses.isForeign(element)) {
            declared.getTypeArguments().forEach(argument -> add(argument, context));
        } else if (!isOwn && element.getKind() != ElementKind.ENUM) {
            addFields(declared, context);
        }
    }

    private void addFields(DeclaredType type, Context around) {
        TypeElement element = mirrors.element(type);
        Context context = around.inside(element);
        if (seen.add(List.of(mirrors.types().erasure(type).toString(), type.getTypeArguments().toString(), context.role,
                context.isStoredForm, Set.copyOf(converters(context.users.stream()).toList())))) {
            for (VariableElement field : new ValueClasses(mirrors).fields(element)) {
                add(mirrors.types().asMemberOf(type, field), context);
            }
        }
    }

    private Optional<Converters.Converter> converterOf(DeclaredType type, Context context) {
        return converters(Stream.concat(context.users.stream(), Stream.of(type.asElement())))
                .filter(converter -> mirrors.types().isSameType(converter.value(), type))
                .findFirst();
    }

    private Stream<Converters.Converter> converters(Stream<Element> users) {
        Converters converters = new Converters(mirrors);
        return users.flatMap(user -> named
                .computeIfAbsent(user,
                        _ -> converters.namedFor(user)
                                .stream()
                                .flatMap(each -> converters.read(each).stream())
                                .toList())
                .stream());
    }
}
