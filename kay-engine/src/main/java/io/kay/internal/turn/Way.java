package io.kay.internal.turn;

import io.kay.message.MessageKind;

/** How a call reaches its handler. The test table {@code ways-and-ends.txt} has the reason of each difference. */
public enum Way {

    MESSAGE(MessageKind.MESSAGE, true),
    QUESTION(MessageKind.QUESTION, true),
    BIRTH(MessageKind.SPAWNING, true),
    CALLEE(MessageKind.QUESTION, true),
    BROADCAST(MessageKind.BROADCAST, false),
    /** Also a page of answers. */
    COLLECT(MessageKind.COLLECT, false),
    ALARM(MessageKind.ALARM, false);

    final MessageKind kind;

    /**
     * Whether somebody has named the instance, which renews its idle time. Otherwise a pass over rows has found it. A
     * pass moves the dispatcher and removes the dead itself, as a removal reorders its rows.
     */
    final boolean addressed;

    Way(MessageKind kind, boolean addressed) {
        this.kind = kind;
        this.addressed = addressed;
    }
}
