package io.kay.internal.dispatch.plain;

import org.jspecify.annotations.Nullable;

/** The generated subclass of a plain actor class that has no state, and turns each call of a handler into its message. */
public interface Reference {

    /** A new reference, whose calls take a route. No method of an actor class can have this name by accident. */
    Object via$(Route route);

    /** Sends or records the messages of a reference. Two references of a class are equal if their routes are. */
    interface Route {

        /** The key that a birth gives its instance. */
        Object key();

        /**
         * Returns the answer.
         *
         * @param blank what the method is to return if its call is only recorded
         */
        @Nullable
        Object call(Object message, @Nullable Object blank);
    }

    static UnsupportedOperationException noHandler(String method) {
        return new UnsupportedOperationException(
                method + " cannot be called on a reference, which has no state; call a public method that has no"
                        + " @Receive or @OnAlarm and belongs to no trait");
    }
}
