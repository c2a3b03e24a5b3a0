package io.kay.message;

/** How a message was sent, or why a handler was called. */
public enum MessageKind {
    /** To one instance. */
    MESSAGE,
    /** To all instances of a type or trait. */
    BROADCAST,
    /** To one instance, which answers. */
    QUESTION,
    /** To many instances, which answer. */
    COLLECT,
    /** The answer to a question. */
    ANSWER,
    /** Makes an instance. */
    SPAWNING,
    /** An alarm is due. */
    ALARM
}
