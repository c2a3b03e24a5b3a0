package io.kay.internal.processor.read;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/** Finds messages without a handler. */
public record UnhandledMessages(Mirrors mirrors, Diagnostics diagnostics, Sources sources) {

    /**
     * Reports what an actor type leaves unhandled.
     *
     * @param known the messages of this compilation
     */
    public void checkActorType(TypeElement actorType, List<MessageDeclaration> known) {
        Set<TypeElement> handled = handled(actorType);
        for (TypeElement recipient : recipients(actorType)) {
            for (MessageDeclaration message : DeclaredMessages.of(recipient, known, mirrors)) {
                if (!handled.contains(message.record())) {
                    report(message, actorType, recipient);
                }
            }
        }
    }

    /** Reports a message whose actor type, compiled earlier, does not handle it. */
    public void checkMessage(MessageDeclaration message) {
        TypeMirror recipient = message.recipient().filter(type -> type.getKind() == TypeKind.DECLARED).orElse(null);
        if (recipient == null || !mirrors.isRecord(message.record())) {
            return;
        }
        TypeElement type = mirrors.element(recipient);
        if (isActorType(type) && !sources.contains(type) && !handled(type).contains(message.record())) {
            report(message, type, type);
        }
    }

    private boolean isActorType(TypeElement type) {
        return type.getKind() == ElementKind.CLASS && mirrors.has(type, Names.ACTOR_TYPE);
    }

    private List<TypeElement> recipients(TypeElement actorType) {
        return Stream.concat(Stream.of(actorType), mirrors.traits(actorType).stream()).toList();
    }

    /** The messages with a handler, even a wrong one: {@link HandlerReader} reports that. */
    private Set<TypeElement> handled(TypeElement actorType) {
        Members members = new Members(mirrors, actorType);
        Notices notices = new Notices(mirrors, members);
        return members.all()
                .stream()
                .filter(method -> members.isHandler(method) || notices.takenBy(method).isPresent())
                .filter(handler -> !handler.getParameters().isEmpty())
                .map(handler -> members.signature(handler).getParameterTypes().getFirst())
                .filter(type -> type.getKind() == TypeKind.DECLARED)
                .map(mirrors::element)
                .collect(Collectors.toSet());
    }

    private void report(MessageDeclaration message, TypeElement actorType, TypeElement recipient) {
        if (diagnostics.hasRefusedAnswer(message)) {
            diagnostics.alreadyReported();
            return;
        }
        String trait = recipient.equals(actorType) ? "" : " of trait " + Names.display(recipient);
        String missing = Names.display(actorType) + ": no handler for " + message.kind().word() + " " + message.name()
                + trait;
        TypeElement where = trait.isEmpty() && sources.contains(message.record()) ? message.record() : actorType;
        Members members = new Members(mirrors, actorType);
        if (mirrors.isPlain(actorType) && new Notices(mirrors, members).isNotice(message.record())) {
            diagnostics.error(where, missing + "; declare a public method that takes only this message: public void "
                    + Names.decapitalized(message.record().getSimpleName().toString()) + "(" + message.name()
                    + " message)");
            return;
        }
        members.unmarkedHandlers(message.record())
                .stream()
                .findFirst()
                .ifPresentOrElse(
                        method -> diagnostics.error(sources.reportable(method, where),
                                missing + "; annotate " + Members.path(method) + " with " + annotation(message)),
                        () -> diagnostics.error(where, missing + "; declare one: " + declaration(message)));
    }

    private static String annotation(MessageDeclaration message) {
        return message.kind() == MessageKind.SPAWNING ? "@Spawn" : "@Receive";
    }

    private String declaration(MessageDeclaration message) {
        String simpleName = message.record().getSimpleName().toString();
        String method = Names.decapitalized(simpleName) + "(" + message.name();
        return annotation(message) + " " + switch (message.kind()) {
            case MESSAGE -> "void " + method + " message)";
            case QUESTION -> message.answer()
                    .map(mirrors::unboxed)
                    .map(mirrors::display)
                    .map(type -> type.equals("Void") ? "void" : type)
                    .orElse("…") + " " + method
                    + " question)";
            case SPAWNING -> "void " + method + " spawning)";
        };
    }
}
