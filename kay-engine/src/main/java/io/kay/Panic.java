package io.kay;

import java.time.Instant;
import java.util.SequencedMap;

import io.kay.internal.guard.StoredName;

/**
 * A failed handler, and the evidence.
 *
 * <h2>Rollbacks</h2>
 *
 * <p>The call that threw is rolled back at once, as under {@link io.kay.failure.FailurePolicy#UNDO}: its instance is as it
 * was before, and its messages, births, timers and offloaded work never happen. {@link #after} shows what the handler had
 * changed. What essential messages do during the pause stays. Changes inside Java objects are not undone. An instance
 * whose birth threw stays as it was left, until it is born again or dies.
 *
 * <p>In a panic that an earlier release has stored, also in a journal, it may be otherwise: the effects of the call
 * have happened, and the instance is as the handler left it. A retry and {@link ActorSystem#rollBackAndDrop(long)} then
 * restore the earlier state, which also undoes what essential messages have changed since.
 *
 * <p>Each panic is logged under the trace id of its message.
 *
 * <h2>Restarts</h2>
 *
 * <p>With commits, a restart does not resolve a panic. The panic and its pause come back until somebody calls
 * {@code resume}, even in a new version or with commits switched off. So deploy your fix, and then resume with
 * {@code RETRY_MESSAGE}. The start logs each open panic, but calls no listener.
 *
 * <ul>
 * <li>{@code Panic.cause()} is then a stand-in with the texts and stack traces of the exception and its causes.
 * <li>A new version converts the message and the state for a retry, while {@code before()} and {@code after()} keep the
 *     old fields. If it discards the message, the panic stays open and cannot be retried. If it gives the type another
 *     key, it is refused until the panics are resolved.
 * <li>{@code System.exit} in a handler becomes such a panic if a shutdown hook stops the system, as in Spring Boot.
 *     Without a hook it is a crash, and the message is handled again.
 * </ul>
 *
 * @param number counted from 1 in one system; {@link ActorSystem#resume(long, ResumeAction)} takes it
 * @param time when it happened
 * @param scope what it pauses
 * @param type name of the actor type
 * @param id the instance whose handler threw; {@link Id#none()} if the function of a reply or the engine itself threw
 * @param message the message, with its hidden components, or a text if there was none
 * @param before the state before the handler, as in {@link Instance#state()}, but with {@code ******} for each hidden
 *     value; empty if there was no instance
 * @param after the state as the handler left it; empty if there was no instance
 * @param cause what was thrown
 * @param partition number of the partition within the type
 * @param turn number of the turn of that partition
 * @param worker name of the worker's thread
 */
public record Panic(long number, Instant time, PanicScope scope, String type, Id<?> id, Object message,
        SequencedMap<String, Object> before, SequencedMap<String, Object> after, Throwable cause, int partition,
        long turn, String worker) {

    /**
     *
     * {@return what the handler was handling, without values: the class name of the message, or the text if there was
     * no message}
     */
    public String subject() {
        return message instanceof String text ? text : StoredName.of(message.getClass());
    }

    /**
     * The panic in one line, without values of messages and state, which may be confidential. Of the cause it shows only
     * the class, as its text may contain such values.
     */
    @Override
    public String toString() {
        return "Panic[number=" + number + ", time=" + time + ", scope=" + scope + ", type=" + type + ", id=" + id
                + ", message=" + subject() + ", cause=" + cause.getClass().getName() + ", partition=" + partition
                + ", turn=" + turn
                + ", worker=" + worker + "]";
    }
}
