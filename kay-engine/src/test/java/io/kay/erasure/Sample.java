package io.kay.erasure;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Message;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Has marks in columns. Stored directories contain its state. */
@ActorType(partitions = 1, layout = ActorType.Layout.COLUMNS)
abstract class Sample implements Actor<Sample> {

    abstract long number();

    abstract void number(long value);

    abstract @MaxLength(10) String boundedText();

    abstract void boundedText(String value);

    @Spawn
    void take(Take take) {
        number((take.stays() ? Mark.STAYS : Mark.NUMBER).number());
        boundedText((take.stays() ? Mark.STAYS : Mark.BOUNDED_TEXT).wideText(10));
    }

    @Receive
    void shorten(Shorten shorten) {
        number(0);
        boundedText("-");
    }

    @Receive
    Fate die(Die die) {
        return Fate.DIE;
    }

    record Take(boolean stays) implements Spawning<Sample> {}

    record Shorten() implements Message<Sample> {}

    record Die() implements Message<Sample> {}
}
