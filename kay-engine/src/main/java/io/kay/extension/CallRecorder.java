package io.kay.extension;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.World;

/** Hears of each handler of one actor type that returns. It runs as the end of that handler, so what it sends is undone with it. */
@FunctionalInterface
public interface CallRecorder {

    void returned(Call call, World world);

    /** Valid only until the recorder returns. Fields are numbered as in the type's layout. */
    interface Call {

        Id<?> id();

        /** The number of the handler. Those of alarms follow those of messages. */
        int handler();

        /** Null for an alarm. */
        @Nullable
        Object message();

        boolean dies();

        /** False if a field has certainly kept its value, which is cheap to tell. */
        boolean isWritten(int field);

        Object before(int field);

        Object after(int field);
    }
}
