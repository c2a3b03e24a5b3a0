package io.kay.simulation;

import java.util.function.Consumer;

import io.kay.internal.link.stream.Frame.OfStream;

/** How the frames of a simulated connection reach its other end: each once, in order. */
@FunctionalInterface
public interface Transit {

    /**
     * Carries a frame.
     *
     * @param arrival takes it at the other end, after all that it has taken before
     */
    void carry(OfStream frame, Consumer<OfStream> arrival);
}
