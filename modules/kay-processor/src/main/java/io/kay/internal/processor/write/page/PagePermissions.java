package io.kay.internal.processor.write.page;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Prints which messages pages may send to each actor type, for a security review, if an option asks for it. */
public final class PagePermissions {

    /** The option, which needs no value. */
    public static final String OPTION = "kay.permissions";

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final boolean wanted;

    public PagePermissions(Mirrors mirrors, Diagnostics diagnostics, ProcessingEnvironment environment) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.wanted = environment.getOptions().containsKey(OPTION);
    }

    /** Prints the messages for one actor type, if there are any: {@code pages may send Board.Post (ROLE_WRITER)}. */
    public void print(ActorModel actor) {
        if (!wanted) {
            return;
        }
        List<String> permitted = actor.handlers()
                .stream()
                .map(Handler::message)
                .flatMap(message -> permission(actor, message).stream())
                .toList();
        if (!permitted.isEmpty()) {
            diagnostics.note(actor.type(),
                    Names.display(actor.type()) + ": pages may send " + String.join(", ", permitted));
        }
    }

    private Optional<String> permission(ActorModel actor, MessageDeclaration message) {
        Optional<String> ofMessage = mirrors.authority(message.record(), Names.FROM_BROWSER);
        Optional<String> ofType = message.isFor(actor.type(), mirrors) ? Optional.of("") : actor.fromBrowser();
        if (ofMessage.isEmpty() || ofType.isEmpty()) {
            return Optional.empty();
        }
        String authorities = Stream.of(ofMessage.get(), ofType.get())
                .filter(authority -> !authority.isEmpty())
                .distinct()
                .collect(Collectors.joining(" and "));
        return Optional.of(message.name() + (authorities.isEmpty() ? "" : " (" + authorities + ")"));
    }
}
