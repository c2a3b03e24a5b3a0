package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.read.Converters;
import io.kay.internal.processor.read.ValueClasses;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Finds the classes that generated code depends on, and writes what it assumes of them into {@code @CompiledAgainst}. The
 * engine compares that with the classes that it loads, which may come from other versions of their jars.
 */
final class Assumptions {

    private static final ClassName COMPILED_AGAINST = ClassName.get("io.kay.internal.message", "CompiledAgainst");
    /** Their type arguments are not stored. */
    private static final List<ClassName> OPAQUE =
            List.of(Names.ID, JdkValue.ANSWER.type(), ClassName.get("io.kay", "External"));

    /** As {@code CompiledAgainst.Role}. */
    enum Role {
        ACTOR, MESSAGE, ADDRESSED, VALUE, CLASS
    }

    private record Use(TypeElement type, Role role) {}

    private final Mirrors mirrors;
    private final SequencedSet<Use> uses = new LinkedHashSet<>();
    private final Set<String> seen = new HashSet<>();

    private Assumptions(Mirrors mirrors) {
        this.mirrors = mirrors;
    }

    /** For the definition of an actor type. The components of messages are left to their codecs. */
    static AnnotationSpec of(ActorModel actor, Mirrors mirrors) {
        Assumptions found = new Assumptions(mirrors);
        found.uses.add(new Use(actor.type(), Role.ACTOR));
        Members members = new Members(mirrors, actor.type(), actor.base());
        actor.rows()
                .properties()
                .forEach(each -> found.follow(members.signature(each.getter()).getReturnType(), List.of(actor.type())));
        // The records of a plain class are generated with its definition, so they cannot differ from it.
        actor.handlers()
                .stream()
                .filter(handler -> !Names.isOfPlain(handler.message().record()))
                .forEach(handler -> found.uses.add(new Use(handler.message().record(), Role.MESSAGE)));
        return found.write();
    }

    /** For the definition of a trait in pages. */
    static AnnotationSpec of(TypeElement trait, List<MessageDeclaration> messages, Mirrors mirrors) {
        Assumptions found = new Assumptions(mirrors);
        found.uses.add(new Use(trait, Role.ACTOR));
        messages.forEach(message -> found.uses.add(new Use(message.record(), Role.MESSAGE)));
        return found.write();
    }

    /** For a codec. */
    static AnnotationSpec of(MessageDeclaration message, Mirrors mirrors) {
        Assumptions found = new Assumptions(mirrors);
        found.follow(message.record().asType(), List.of());
        message.answer().ifPresent(answer -> found.follow(answer, List.of(message.record())));
        return found.write();
    }

    /** Notes the enums, records and classes in a type that {@code ShapeReader} has accepted, within some users. */
    private void follow(TypeMirror type, List<TypeElement> users) {
        if (type instanceof ArrayType array) {
            follow(array.getComponentType(), users);
        }
        if (!(type instanceof DeclaredType declared) || !seen.add(type.toString())
                || OPAQUE.stream().anyMatch(opaque -> mirrors.is(type, opaque))) {
            return;
        }
        TypeElement element = mirrors.element(type);
        List<TypeElement> around = Stream.concat(users.stream(), Stream.of(element)).toList();
        Converters converters = new Converters(mirrors);
        Optional<Converters.Converter> converter = around.stream()
                .flatMap(user -> converters.namedFor(user).stream())
                .flatMap(named -> converters.read(named).stream())
                .filter(each -> mirrors.types().isSameType(each.value(), type))
                .findFirst();
        if (converter.isPresent()) {
            follow(converter.get().stored(), users);
        } else if (mirrors.is(type, Names.KEY_ADDRESS)) {
            followKey(mirrors.element(declared.getTypeArguments().getFirst()));
        } else if (mirrors.isRecord(element) || element.getKind() == ElementKind.ENUM) {
            if (!Names.isOfPlain(element)) {
                uses.add(new Use(element, Role.VALUE));
            }
            for (RecordComponentElement component : element.getRecordComponents()) {
                follow(((ExecutableType) mirrors.types().asMemberOf(declared, component.getAccessor()))
                        .getReturnType(), around);
            }
        } else if (!ValueClasses.isForeign(element) && new ValueClasses(mirrors).whyNot(element).isEmpty()) {
            uses.add(new Use(element, Role.CLASS));
            new ValueClasses(mirrors).fields(element)
                    .forEach(field -> follow(mirrors.types().asMemberOf(declared, field), around));
        } else {
            declared.getTypeArguments().forEach(argument -> follow(argument, users));
        }
    }

    private void followKey(TypeElement actor) {
        uses.add(new Use(actor, Role.ADDRESSED));
        Members members = new Members(mirrors, actor);
        members.key().map(members::valueType).ifPresent(key -> follow(key, List.of()));
    }

    // @CompiledAgainst({
    //         @CompiledAgainst.Type(name = "market.Stall", role = CompiledAgainst.Role.ACTOR, declarations = {
    //             …
    //             "abstract long Stall.price()",
    private AnnotationSpec write() {
        List<String> names =
                uses.stream().map(use -> mirrors.elements().getBinaryName(use.type).toString()).toList();
        ClassDescription description = new ClassDescription(mirrors, names);
        List<CodeBlock> types = new ArrayList<>();
        for (Use use : uses) {
            types.add(CodeBlock.of("@$T(name = $S, role = $T.$L$L$L)", COMPILED_AGAINST.nestedClass("Type"),
                    names.get(types.size()), COMPILED_AGAINST.nestedClass("Role"), use.role,
                    texts("parts", use.role == Role.VALUE ? description.parts(use.type) : List.of()),
                    texts("declarations", description.declarations(use.type, use.role))));
        }
        return AnnotationSpec.builder(COMPILED_AGAINST)
                .addMember("value", "{\n$L}", CodeBlock.join(types, ",\n"))
                .build();
    }

    // , parts = {"double value"}
    private static CodeBlock texts(String member, List<String> texts) {
        List<CodeBlock> quoted = texts.stream().map(text -> CodeBlock.of("$S", text)).toList();
        return texts.isEmpty() ? CodeBlock.of("")
                : CodeBlock.of(", $L = {$>\n$L$<}", member, CodeBlock.join(quoted, ",\n"));
    }
}
