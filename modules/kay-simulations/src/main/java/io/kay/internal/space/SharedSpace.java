package io.kay.internal.space;

import java.util.List;

/**
 * What a run does with a space or a layer, in each process. For one thread at a time, and only while no step of the
 * run is under way.
 *
 * <p>A phase that fills the space is {@link #open} in all processes, the step, {@link #seal} in all, and {@link #show} in
 * all, with the {@link #puts} of the other processes. Until then, handlers see the former content.
 */
public interface SharedSpace {

    /** Names the kind, the size and the components of the space. Only spaces with equal texts can share bytes. */
    String description();

    /**
     * Binds the space to a run, until {@link #release}.
     *
     * @throws IllegalStateException if another run has it
     */
    void claim(String run);

    /** Clears the space, and lets another run claim it. */
    void release();

    /** Begins to take puts. Forgets those that were never shown. */
    void open();

    /** Refuses further puts. A run also calls this after a failed phase. */
    void seal();

    /**
     * What was put in this process between {@link #open} and {@link #seal}. A single process need not ask.
     *
     * @throws IllegalStateException if a handler that has put something was undone
     */
    byte[] puts();

    /**
     * Shows the puts of this process and those of the others, which may come in any order.
     *
     * @throws IllegalStateException if a handler that has put something was undone
     */
    void show(List<byte[]> putsOfOthers);

    /** The shown content, for a checkpoint. It is the same in all processes, and has a version. */
    byte[] content();

    /**
     * Shows what {@link #content} gave, and forgets all puts.
     *
     * @throws IllegalArgumentException if the bytes are damaged, or those of a space with another description
     */
    void restore(byte[] content);

    /** Shows nothing, forgets all puts, and refuses further ones. */
    void clear();
}
