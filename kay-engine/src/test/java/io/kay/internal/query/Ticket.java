package io.kay.internal.query;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Message;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.index.Index;

@ActorType(partitions = 1, layout = ActorType.Layout.COLUMNS)
abstract class Ticket implements Actor<Ticket> {

    record Print(long code) implements Spawning<Ticket> {}

    record Shift(long by) implements Message<Ticket> {}

    record Punch() implements Message<Ticket> {}

    record Tear(long from) implements Message<Ticket> {}

    @Index
    abstract long code();

    abstract void code(long value);

    abstract int holes();

    abstract void holes(int value);

    @Spawn
    void print(Print print) {
        code(print.code());
    }

    @Receive
    void shift(Shift shift) {
        code(code() + shift.by());
    }

    @Receive
    void punch(Punch punch) {
        holes(holes() + 1);
    }

    @Receive
    Fate tear(Tear tear) {
        return code() >= tear.from() ? Fate.DIE : Fate.LIVE;
    }
}
