package io.kay.internal.inspect.diagnosis;

import org.jspecify.annotations.Nullable;

import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.internal.guard.Thrown;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.route.EncodedMessage;

/**
 * An unresolved panic. Only {@code exceptionMessage} and the panic itself contain values of the application.
 *
 * @param held whether it holds an instance with {@code keepOrder}
 * @param subject the class name of the message, or words such as "alarm remind"
 * @param exception the class name of what was thrown, also if that was before a restart
 */
public record Pause(Panic panic, boolean held, String subject, String exception, @Nullable String exceptionMessage) {

    static Pause of(PanicCase open) {
        Panic panic = open.panic();
        boolean held = panic.scope() == PanicScope.INSTANCE && open.mailbox().type().keepsOrder() && open.isUndone();
        Thrown thrown = Thrown.of(panic.cause());
        return new Pause(panic, held, subject(panic, open.evidence()), thrown.className(), thrown.message());
    }

    /** Names the class of the message. {@link Panic#subject()} gives only a description of a restored one. */
    private static String subject(Panic panic, PanicEvidence evidence) {
        EncodedMessage message = evidence.encoded();
        if (message != null) {
            return message.type().codec().name();
        }
        return switch (evidence.kind()) {
            case MESSAGE, BIRTH -> panic.message() instanceof String ? "a message" : panic.subject();
            case ALARM -> panic.subject();
            case REPLY, OTHER -> "a reply or a timer";
        };
    }
}
