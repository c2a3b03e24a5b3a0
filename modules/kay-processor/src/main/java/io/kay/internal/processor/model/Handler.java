package io.kay.internal.processor.model;

import java.util.Optional;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Names;

/**
 * A handler without mistakes.
 *
 * @param wantsWorld whether its last parameter is the world
 * @param returnsFate whether its return value decides about the instance
 * @param handle the type of its {@code Answer} parameter, if it has one
 * @param request the request id of its message
 */
public record Handler(ExecutableElement method, MessageDeclaration message, boolean wantsWorld, boolean returnsFate,
        Optional<TypeMirror> handle, Optional<RequestModel> request) {

    public boolean answersLater() {
        return handle.isPresent();
    }

    /** Whether it answers a {@code Question<A, Void>} by returning. */
    public boolean answersNothing() {
        return message.answersNothing() && !answersLater();
    }

    public String methodName() {
        return method.getSimpleName().toString();
    }

    public MessageKind kind() {
        return message.kind();
    }

    /** The record it handles. */
    public ClassName messageName() {
        return ClassName.get(message.record());
    }

    /** The codec of the record. */
    public ClassName codec() {
        return Names.codec(messageName());
    }
}
