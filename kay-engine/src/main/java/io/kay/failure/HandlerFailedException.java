package io.kay.failure;

import io.kay.Panic;
import io.kay.PanickedException;

/**
 * The work for a question, an awaited birth or a step has failed. Unlike other {@link PanickedException}s, this does not
 * mean that anything is paused. {@link #mayTakeEffect} tells two cases apart:
 *
 * <ul>
 * <li>False: the handler threw, and its call is undone. A request id does not remember it, so the call can be repeated.
 * <li>True: other handlers have run, and their changes stay. Either it was a step or a question to many instances, or
 * the question's {@link io.kay.Answer} was passed on in a message that failed.
 * </ul>
 *
 * <p>The text holds nothing of the cause but its class. The cause itself reaches only external code in the domain of the
 * handler. {@link #panic()} names the actor type, the instance and the class of the message; it has the number 0 and no
 * state, and there is nothing to resolve.
 */
public final class HandlerFailedException extends PanickedException {

    private static final long serialVersionUID = 1L;

    /**
     * For kay, and for tests of code that handles failures.
     *
     * @param message what has failed
     * @param failure where it has failed, and the cause
     */
    public HandlerFailedException(String message, Panic failure) {
        super(message, failure);
    }
}
