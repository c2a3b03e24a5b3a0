package io.kay.scan;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Takes the matches that one worker finds. One thread at a time. */
abstract class Sink {

    /** Takes some rows, and may change their array. */
    abstract void accept(Batch batch, int[] rows, int count);

    /** What it has taken, in any order. */
    abstract Stream<List<@Nullable Object>> tuples();

    /** Combines and sorts the tuples of sinks like this one, or results of this method. */
    abstract List<List<@Nullable Object>> merge(Stream<List<@Nullable Object>> tuples);
}
