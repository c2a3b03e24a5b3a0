package io.kay.internal.storage.save;

import java.lang.reflect.Method;
import java.util.List;

/** What the engine calls in the place of its own methods, when a fault is planted in the commit round. */
public final class RoundFaults {

    private RoundFaults() {}

    /** Takes a commit for durable as soon as the store has got it. */
    public static void storeAndPublish(Committer committer) throws ReflectiveOperationException {
        for (String name : List.of("store", "stored", "publish")) {
            Method step = Committer.class.getDeclaredMethod(name);
            step.setAccessible(true);
            step.invoke(committer);
        }
    }
}
