package io.kay.internal.processor.source;

import java.util.Optional;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;

/**
 * A class that implements {@code Message}, {@code Question}, {@code Spawning} or {@code KeyedSpawning}, and the type
 * arguments it gives.
 *
 * @param record the class
 * @param recipient the actor type or trait it is for; empty where the user left it out
 * @param answer the answer of a question
 * @param isKeyed whether it spawns an instance with a key
 */
public record MessageDeclaration(TypeElement record, MessageKind kind, Optional<TypeMirror> recipient,
        Optional<TypeMirror> answer, boolean isKeyed) {

    /** The class name as a person would write it. */
    public String name() {
        return Names.display(record);
    }

    public boolean answersNothing() {
        return answer.filter(type -> TypeName.get(type).equals(ClassName.get(Void.class))).isPresent();
    }

    /** What errors call the answer. */
    public String answerPath() {
        return "The answer to " + name();
    }

    /** Whether it is for this actor type or trait. */
    public boolean isFor(TypeElement actorTypeOrTrait, Mirrors mirrors) {
        return recipient.filter(type -> mirrors.isClass(type, actorTypeOrTrait)).isPresent();
    }

    /** The type or trait that it is for, if the instances live in pages. */
    public Optional<TypeElement> recipientInPages(Mirrors mirrors) {
        return recipient.filter(type -> type.getKind() == TypeKind.DECLARED)
                .map(mirrors::element)
                .filter(type -> mirrors.has(type, Names.IN_BROWSER));
    }

    /** The declaration of a class; empty if it implements none of these interfaces. */
    public static Optional<MessageDeclaration> of(TypeElement type, Mirrors mirrors) {
        TypeMirror self = type.asType();
        var question = mirrors.as(self, Names.QUESTION);
        if (question.isPresent()) {
            var arguments = question.get().getTypeArguments();
            return Optional
                    .of(new MessageDeclaration(type, MessageKind.QUESTION, arguments.stream().findFirst().map(a -> a),
                            arguments.stream().skip(1).findFirst().map(a -> a), false));
        }
        var message = mirrors.as(self, Names.MESSAGE);
        if (message.isPresent()) {
            return Optional.of(new MessageDeclaration(type, MessageKind.MESSAGE,
                    message.get().getTypeArguments().stream().findFirst().map(a -> a), Optional.empty(), false));
        }
        return mirrors.as(self, Names.KEYED_SPAWNING)
                .or(() -> mirrors.as(self, Names.SPAWNING))
                .map(spawning -> new MessageDeclaration(type, MessageKind.SPAWNING,
                        spawning.getTypeArguments().stream().findFirst().map(a -> a), Optional.empty(),
                        mirrors.is(spawning, Names.KEYED_SPAWNING)));
    }
}
