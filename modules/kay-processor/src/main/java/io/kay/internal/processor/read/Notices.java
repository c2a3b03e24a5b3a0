package io.kay.internal.processor.read;

import java.util.List;
import java.util.Optional;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Decides which public methods of a plain class also handle a message of one of its traits, such as {@code TaskFailed}. Such a
 * method has that message as its only parameter, and the class has no {@code @Receive} method for it.
 *
 * <p>The message must lie in its trait or beside it. {@link UnhandledMessages} has always demanded a handler for those, so this
 * rule changes the meaning of no class that compiled without it.
 */
public record Notices(Mirrors mirrors, Members members) {

    /** The message that a method handles besides its own calls. */
    public Optional<TypeElement> takenBy(ExecutableElement method) {
        List<? extends TypeMirror> parameters = members.signature(method).getParameterTypes();
        if (parameters.size() != 1 || parameters.getFirst().getKind() != TypeKind.DECLARED
                || !mirrors.isPlain(members.base()) || mirrors.has(method, Names.SPAWN)
                || !PlainReader.isCall(mirrors, method, members)) {
            return Optional.empty();
        }
        return Optional.of(mirrors.element(parameters.getFirst()))
                .filter(record -> isNotice(record) && !hasMarkedHandler(record));
    }

    /** Whether a public method of the class could handle a record. */
    boolean isNotice(TypeElement record) {
        return mirrors.isRecord(record) && MessageDeclaration.of(record, mirrors)
                .filter(message -> message.kind() == MessageKind.MESSAGE && mirrors.traits(members.type())
                        .stream()
                        .anyMatch(trait -> message.isFor(trait, mirrors) && liesWith(record, trait)))
                .isPresent();
    }

    private boolean liesWith(TypeElement record, TypeElement trait) {
        return trait.equals(record.getEnclosingElement())
                || mirrors.packageOf(trait).equals(record.getEnclosingElement());
    }

    private boolean hasMarkedHandler(TypeElement record) {
        return members.handlers()
                .stream()
                .flatMap(handler -> members.signature(handler).getParameterTypes().stream().limit(1))
                .anyMatch(first -> mirrors.isClass(first, record));
    }
}
