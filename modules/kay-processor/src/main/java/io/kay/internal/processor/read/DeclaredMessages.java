package io.kay.internal.processor.read;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;

import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;

/**
 * Finds the messages of an actor type or trait. Looks at the messages of this compilation and at those that lie compiled
 * in the package of the type or inside of it, so that the answer is the same when an IDE compiles one file.
 */
public final class DeclaredMessages {

    private DeclaredMessages() {}

    /**
     * The messages for one actor type or trait.
     *
     * @param known the messages of this compilation
     */
    public static List<MessageDeclaration> of(TypeElement recipient, List<MessageDeclaration> known, Mirrors mirrors) {
        Map<String, MessageDeclaration> messages = new LinkedHashMap<>();
        List<TypeElement> compiled = new ArrayList<>(mirrors.recordsIn(recipient));
        compiled.addAll(mirrors.recordsIn(mirrors.packageOf(recipient)));
        Stream.concat(known.stream(), compiled.stream()
                .map(type -> MessageDeclaration.of(type, mirrors))
                .flatMap(Optional::stream))
                .filter(message -> message.isFor(recipient, mirrors) && mirrors.isRecord(message.record()))
                .forEach(message -> messages.putIfAbsent(message.record().getQualifiedName().toString(), message));
        return List.copyOf(messages.values());
    }
}
