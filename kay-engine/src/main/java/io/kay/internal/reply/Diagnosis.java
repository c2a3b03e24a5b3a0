package io.kay.internal.reply;

import java.util.List;

import io.kay.internal.route.Mailbox;

/**
 * Explains why an answer has not arrived. It is a momentary view from outside the partitions, which inspects each of them
 * once: many asks that expire together cost one inspection. One thread; makes no worker wait.
 */
public interface Diagnosis {

    /** Why no answer has arrived from an address. */
    String of(long to);

    /** Why one of several partitions has not answered. */
    String of(List<Mailbox> partitions);

    /** What a partition is doing. */
    String of(Mailbox partition);

    /** Begins diagnoses. Any thread. */
    interface Source {

        Diagnosis begin();
    }
}
