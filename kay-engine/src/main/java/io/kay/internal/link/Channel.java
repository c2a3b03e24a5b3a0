package io.kay.internal.link;

/** One of the two sequences of messages from one domain to another. Each keeps its order; neither waits for the other. */
public enum Channel {

    /** Messages of users. */
    USER,

    /** Essential messages, which overtake those of users and are never held back. */
    ESSENTIAL
}
