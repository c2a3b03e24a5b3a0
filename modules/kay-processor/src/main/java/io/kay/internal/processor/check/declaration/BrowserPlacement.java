package io.kay.internal.processor.check.declaration;

import java.util.Optional;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Reports annotations for pages in browsers where they have no meaning. */
public record BrowserPlacement(Mirrors mirrors, Diagnostics diagnostics) implements Check<TypeElement> {

    /** Looks at any class. */
    @Override
    public void check(TypeElement type) {
        boolean fromBrowser = mirrors.has(type, Names.FROM_BROWSER);
        boolean isActorType = mirrors.has(type, Names.ACTOR_TYPE);
        boolean isTrait = mirrors.has(type, Names.ACTOR_TRAIT);
        boolean isMessage = MessageDeclaration.of(type, mirrors).isPresent();
        String name = Names.display(type);
        if (mirrors.has(type, Names.IN_BROWSER)) {
            if (!isActorType && !isTrait) {
                diagnostics.error(type, name + ": only actor types and traits live in pages; remove @InBrowser");
            } else if (isActorType && fromBrowser) {
                diagnostics.error(type, name + ": pages send to the server, but this type lives in pages; remove"
                        + " @FromBrowser or @InBrowser");
            }
        }
        if (fromBrowser && isTrait) {
            diagnostics.error(type, name + ": each message and each actor type decides for itself; annotate these with"
                    + " @FromBrowser, not the trait");
        } else if (fromBrowser && !isActorType && !isMessage) {
            diagnostics.error(type, name + ": @FromBrowser is for messages, questions and actor types; remove it");
        }
        if (mirrors.has(type, Names.LATEST)) {
            checkLatest(type);
        }
        if (mirrors.isRecord(type) && !(fromBrowser && isMessage)) {
            checkNoCaller(type, isMessage);
        }
    }

    private void checkLatest(TypeElement type) {
        Optional<MessageDeclaration> declaration = MessageDeclaration.of(type, mirrors);
        if (declaration.filter(message -> message.kind() == MessageKind.QUESTION).isPresent()) {
            diagnostics.error(type, Names.display(type) + ": every question needs its answer, so a newer one replaces"
                    + " none; remove @Latest");
        } else if (declaration.filter(message -> message.kind() == MessageKind.MESSAGE)
                .flatMap(message -> message.recipientInPages(mirrors))
                .isEmpty()) {
            diagnostics.error(type, Names.display(type) + ": only messages to actors in pages replace each other;"
                    + " remove @Latest, or declare the message for a type or trait with @InBrowser");
        }
    }

    private void checkNoCaller(TypeElement type, boolean isMessage) {
        Optional<? extends RecordComponentElement> caller = type.getRecordComponents()
                .stream()
                .filter(component -> mirrors.has(component, Names.CALLER))
                .findFirst();
        caller.ifPresent(component -> diagnostics.error(mirrors.field(type, component), type.getSimpleName() + "."
                + component.getSimpleName() + ": only a message that pages send has a caller; "
                + (isMessage ? "annotate " + Names.display(type) + " with @FromBrowser, or remove @Caller"
                        : "move the component into the message")));
    }
}
