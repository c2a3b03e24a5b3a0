package io.kay.events.planted;

import java.util.UUID;
import java.util.concurrent.Callable;

import io.kay.Id;
import io.kay.Message;
import io.kay.Reply;
import io.kay.World;
import io.kay.events.stored.StoredEvent;
import io.kay.internal.door.Durability;

/** What {@link PlantedFaultsTests} has the product call in the place of the right methods. */
public final class Faults {

    private Faults() {}

    public static long ungated(Durability durability) {
        return Durability.UNGATED;
    }

    public static <R> Reply<R> callInHandler(World world, Callable<R> work) throws Exception {
        R result = work.call();
        return world.offload(() -> result);
    }

    public static <A, R> Reply<R> sendNothing(Reply<R> reply, Id<A> to, Message<? super A> message) {
        return reply;
    }

    public static UUID newId(StoredEvent event) {
        return UUID.randomUUID();
    }
}
