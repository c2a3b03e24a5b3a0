package io.kay.internal.turn;

import io.kay.Actor;
import io.kay.Id;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Refuses to pay out more than it has, after it has changed all its state. */
@ActorType
abstract class Till implements Actor<Till> {

    record Open(int cents) implements Spawning<Till> {}

    record PayOut(int cents, Id<Till> witness) implements Question<Till, Integer> {

        PayOut(int cents) {
            this(cents, Id.none());
        }
    }

    /** Has a till ask another one. */
    record Fetch(Id<Till> from, int cents) implements Message<Till> {}

    record Note(String text) implements Message<Till> {}

    protected abstract int cents();

    protected abstract void cents(int value);

    protected abstract LongList payments();

    @Spawn
    void open(Open open) {
        cents(open.cents());
    }

    @Receive
    int payOut(PayOut question, World world) {
        cents(cents() - question.cents());
        payments().add(question.cents());
        if (!question.witness().isNone()) {
            world.send(question.witness(), new Note("asked for " + question.cents()));
        }
        if (cents() < 0) {
            throw new RefusedException("Only " + (cents() + question.cents()) + " cents are left");
        }
        return cents();
    }

    @Receive
    void fetch(Fetch fetch, World world) {
        world.ask(fetch.from(), new PayOut(fetch.cents()))
                .thenSend(id(), left -> new Note("left " + left))
                .orElseSend(id(), reason -> new Note(reason.getClass().getSimpleName() + ": " + reason.getMessage()));
    }

    @Receive
    void note(Note note) {}
}
