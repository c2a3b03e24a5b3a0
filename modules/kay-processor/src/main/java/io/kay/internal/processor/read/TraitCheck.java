package io.kay.internal.processor.read;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;

import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/** Checks traits. Nothing is generated for them. */
public final class TraitCheck {

    private final Diagnostics diagnostics;
    private final CommonChecks checks;
    private final Mirrors mirrors;
    private final Sources sources;
    private final HandlerReader handlers;

    public TraitCheck(Mirrors mirrors, Diagnostics diagnostics, Sources sources) {
        this.mirrors = mirrors;
        this.sources = sources;
        this.diagnostics = diagnostics;
        this.checks = new CommonChecks(mirrors, diagnostics);
        this.handlers = new HandlerReader(mirrors, diagnostics, sources);
    }

    /** Reports what is wrong with a trait, its default handlers included. */
    public void check(TypeElement type) {
        String name = Names.display(type);
        if (type.getKind() != ElementKind.INTERFACE) {
            diagnostics.error(type,
                    name + ": a trait must be an interface; declare: interface " + type.getSimpleName());
            return;
        }
        checks.notGeneric(type, "a trait", "a trait");
        handlers.read(new Members(mirrors, type));
    }

    /** Reports a message of a trait that lives in pages if the trait's definition cannot name it. */
    public void checkVisible(MessageDeclaration message, TypeElement trait) {
        checks.visible(message.record(), mirrors.packageOf(trait), message.record(), message.name());
    }

    /** Reports two messages of a trait that lives in pages if their handlers have one name there. */
    public void checkHandlerNames(List<MessageDeclaration> messages, TypeElement trait) {
        Map<String, MessageDeclaration> byHandler = new HashMap<>();
        for (MessageDeclaration message : messages) {
            String handler = Names.decapitalized(message.record().getSimpleName().toString());
            MessageDeclaration other = byHandler.putIfAbsent(handler, message);
            if (other != null) {
                diagnostics.error(sources.contains(message.record()) ? message.record() : trait, message.name()
                        + ": in pages its handler is called " + handler + ", like that of " + other.name()
                        + "; rename one of them");
            }
        }
    }
}
