package io.kay.failure;

/** What happens when a handler throws. {@link OnFailure} chooses it for one actor type. */
public enum FailurePolicy {

    /**
     * The default: the failure is a {@link io.kay.Panic}. Its scope is paused, the instance stays as the handler left it,
     * and what the handler had sent is delivered.
     */
    PANIC,

    /**
     * The call is all or nothing. If the handler throws or refuses, its instance is as it was before, and nothing that it
     * did through its {@link io.kay.World} happens. A question fails with a {@link HandlerFailedException}. A one-way
     * message is parked and retried, and later messages go on. It cannot be combined with the journal.
     */
    UNDO
}
