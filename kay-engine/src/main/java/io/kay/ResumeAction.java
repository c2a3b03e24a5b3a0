package io.kay;

/**
 * How to resolve a panic. The call that threw is {@linkplain Panic rolled back already}, and has sent nothing, so these
 * actions decide only what becomes of its message and its instance.
 *
 * <p>In a panic from a stored journal, what the handler had sent is delivered, and its instance is as it left
 * it. Then skipping keeps that state, and a retry rolls it back and sends again.
 */
public enum ResumeAction {

    /** The message is not handled again. An alarm counts as fired, and an instance whose birth failed dies. */
    SKIP_MESSAGE,

    /**
     * The message is handled again, before all waiting messages. So is a question, but its asker no longer waits for the
     * answer.
     */
    RETRY_MESSAGE,

    /** The instance dies; messages that wait for it become dead letters. */
    KILL_INSTANCE
}
