package io.kay.internal.processor.read;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/** Reads the handlers of an actor type or trait, and reports what is wrong with each. */
final class HandlerReader {

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final Sources sources;
    private final HandlerCheck handlerCheck;
    private final CommonChecks checks;

    HandlerReader(Mirrors mirrors, Diagnostics diagnostics, Sources sources) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.sources = sources;
        this.handlerCheck = new HandlerCheck(mirrors, diagnostics);
        this.checks = new CommonChecks(mirrors, diagnostics);
    }

    /** The handlers without mistakes, spawnings first. */
    List<Handler> read(Members members) {
        List<Handler> handlers = new ArrayList<>();
        for (ExecutableElement method : members.handlers()) {
            Element where = sources.reportable(method, members.type());
            if (handlerCheck.check(method, members.type(), where)) {
                read(method, members, where).ifPresent(handlers::add);
            }
        }
        refuseSecondHandlers(members, handlers);
        handlers.sort(Comparator.comparing(handler -> handler.kind() != MessageKind.SPAWNING));
        return handlers;
    }

    private Optional<Handler> read(ExecutableElement method, Members members, Element where) {
        ExecutableType signature = members.signature(method);
        TypeElement owner = owner(method, members.type());
        String path = Members.path(method);
        TypeMirror parameter = signature.getParameterTypes().getFirst();
        Optional<MessageDeclaration> message = message(parameter);
        boolean spawn = mirrors.has(method, Names.SPAWN);
        if (message.isEmpty() || !isForOneOf(message.get(), owner)) {
            if (parameter.getKind() != TypeKind.ERROR) {
                diagnostics.error(where, path + ": " + mirrors.display(parameter) + " is not a "
                        + (spawn ? "spawning" : "message") + " of " + Names.display(owner)
                        + "; the first parameter must be a record that implements "
                        + (spawn ? "Spawning<" : "Message<") + Names.display(owner) + ">");
            }
            return Optional.empty();
        }
        if (spawn != (message.get().kind() == MessageKind.SPAWNING)) {
            diagnostics.error(where, path + ": " + message.get().name() + " is a " + message.get().kind().word()
                    + "; annotate its handler with " + (spawn ? "@Receive" : "@Spawn"));
            return Optional.empty();
        }
        if (mirrors.isPrivate(message.get().record())) {
            diagnostics.alreadyReported();
            return Optional.empty();
        }
        if (!checks.visible(message.get().record(), mirrors.packageOf(members.type()), where, path)) {
            return Optional.empty();
        }
        Optional<TypeMirror> handle =
                handlerCheck.takesHandle(method) ? Optional.of(signature.getParameterTypes().get(1)) : Optional.empty();
        if (handle.isPresent() ? !handlerCheck.checkHandle(signature, message.get(), where, path)
                : !handlerCheck.checkReturn(signature.getReturnType(), message.get(), where, path)) {
            return Optional.empty();
        }
        boolean mayDie = message.get().kind() == MessageKind.MESSAGE || handle.isPresent();
        return Optional.of(new Handler(method, message.get(),
                mirrors.is(signature.getParameterTypes().getLast(), Names.WORLD),
                mayDie && signature.getReturnType().getKind() != TypeKind.VOID, handle,
                new RequestReader(mirrors, diagnostics).read(message.get().record())));
    }

    /** Handlers written in a trait serve every type that has it, so they may handle the messages of the trait only. */
    private TypeElement owner(ExecutableElement method, TypeElement type) {
        TypeElement declaring = Members.declaring(method);
        return mirrors.has(declaring, Names.ACTOR_TRAIT) ? declaring : type;
    }

    private Optional<MessageDeclaration> message(TypeMirror parameter) {
        return parameter.getKind() == TypeKind.DECLARED && mirrors.isRecord(mirrors.element(parameter))
                ? MessageDeclaration.of(mirrors.element(parameter), mirrors)
                : Optional.empty();
    }

    private boolean isForOneOf(MessageDeclaration message, TypeElement owner) {
        return message.isFor(owner, mirrors)
                || mirrors.traits(owner).stream().anyMatch(trait -> message.isFor(trait, mirrors));
    }

    private void refuseSecondHandlers(Members members, List<Handler> handlers) {
        Map<TypeElement, Handler> first = new LinkedHashMap<>();
        for (Handler handler : handlers) {
            Handler other = first.putIfAbsent(handler.message().record(), handler);
            if (other != null) {
                diagnostics.error(sources.reportable(handler.method(), members.type()),
                        Members.path(handler.method()) + ": " + handler.message().name()
                                + " is already handled by " + Members.path(other.method())
                                + "; keep one of the two handlers");
            }
        }
    }
}
