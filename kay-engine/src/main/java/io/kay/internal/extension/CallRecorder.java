package io.kay.internal.extension;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.World;

/** Hears of each handler of one actor type that returns. It runs as the end of that handler, so what it sends is undone with it. */
@FunctionalInterface
public interface CallRecorder {

    /** Runs before a handler, which may change its message. The result comes back as {@link Call#noted}. */
    default @Nullable String note(int handler, Supplier<@Nullable Object> message) {
        return null;
    }

    void returned(Call call, World world);

    /**
     * The part of a value that contains all changes of a call: some entries of a map, a range of a list, or else all.
     *
     * @param at the index at which the range of a list begins
     */
    record Part(Object before, Object after, int at) {}

    /**
     * Valid only until the recorder returns, and so are its lists and maps. Large ones read an element each time that
     * it is asked for, and a map searches for a key. Fields are numbered as in the type's layout.
     */
    interface Call {

        Id<?> id();

        /** The number of the handler. Those of alarms follow those of messages. */
        int handler();

        /** Null for an alarm. */
        @Nullable
        Object message();

        /** What {@link CallRecorder#note} has returned for this call. */
        @Nullable
        String noted();

        boolean dies();

        /** False if a field has certainly kept its value, which is cheap to tell. */
        boolean isWritten(int field);

        Object before(int field);

        Object after(int field);

        /** Unlike {@link #before} and {@link #after}, this leaves out the unwritten pages of a large collection. */
        Part written(int field);
    }
}
