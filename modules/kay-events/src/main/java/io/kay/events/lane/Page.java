package io.kay.events.lane;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Id;
import io.kay.Message;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.events.stored.StoredEvent;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.hidden.Hidden;
import io.kay.internal.guard.UsesReserve;

/** One batch of a lane's backlog. It is written once and read once, so no commit grows with the backlog. */
@ActorType(name = "KayEventPage", partitions = 1)
@UsesReserve
@OnFailure(value = FailurePolicy.UNDO, keepOrder = true)
public abstract class Page implements Actor<Page> {

    record Fill(@Hidden String lines) implements Spawning<Page> {}

    record HandBack(Id<Lane> lane) implements Message<Page> {}

    record Seek(Id<Lane> lane, Search search) implements Message<Page> {}

    /** Stored events, with line feeds between them. */
    @Hidden
    abstract String lines();

    abstract void lines(String value);

    @Spawn
    void fill(Fill fill) {
        lines(fill.lines());
    }

    @Receive
    Fate handBack(HandBack back, World world) {
        world.send(back.lane(), new Lane.Fetched(lines()));
        return Fate.DIE;
    }

    @Receive
    void seek(Seek seek, World world) {
        world.send(seek.lane(), seek.search().through(StoredEvent.lines(lines())));
    }
}
