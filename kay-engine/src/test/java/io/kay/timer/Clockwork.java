package io.kay.timer;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Notes what it hears as the digits of a number, and sets timers. A stored snapshot contains it: do not change it. */
@ActorType
public abstract class Clockwork implements Actor<Clockwork> {

    @Key
    protected abstract String name();

    protected abstract long heard();

    protected abstract void heard(long value);

    @Spawn
    void make(Make make) {}

    @Receive
    void hear(Hear hear) {
        heard(heard() * 10 + hear.digit());
    }

    @Receive
    void alert(Alert alert) {
        heard(heard() * 10 + 9);
    }

    @Receive
    void wind(Wind wind, World world) {
        for (int i = 0; i < wind.timers(); i++) {
            world.sendAfter(Duration.ofHours(1), id(), new Hear(wind.digit()));
        }
    }

    @Receive
    void remind(Remind remind, World world) {
        world.timer(remind.timer()).sendEvery(Duration.ofHours(1), id(), new Hear(remind.digit()));
    }

    @Receive
    void forget(Forget forget, World world) {
        world.timer(forget.timer()).cancel();
    }

    @Receive
    void relay(Relay relay, World world) {
        world.send(relay.to(), new Hear(1));
        world.sendAfter(Duration.ZERO, relay.to(), new Hear(2));
        world.sendAfter(Duration.ZERO, relay.to(), new Hear(3)).cancel();
    }

    @Receive
    void jam(Jam jam) {
        throw new IllegalStateException("jammed, as planned");
    }

    @Receive
    Fate scrap(Scrap scrap) {
        return Fate.DIE;
    }

    @Receive
    List<Instant> readTwice(ReadTwice question, World world) {
        return List.of(world.now(), world.now());
    }

    public record Make(@Key String name) implements KeyedSpawning<Clockwork> {}

    public record Hear(int digit) implements Message<Clockwork> {}

    @Essential
    public record Alert() implements Message<Clockwork> {}

    public record Wind(int timers, int digit) implements Message<Clockwork> {}

    public record Remind(String timer, int digit) implements Message<Clockwork> {}

    public record Forget(String timer) implements Message<Clockwork> {}

    public record Relay(Id<Clockwork> to) implements Message<Clockwork> {}

    public record Jam() implements Message<Clockwork> {}

    public record Scrap() implements Message<Clockwork> {}

    public record ReadTwice() implements Question<Clockwork, List<Instant>> {}
}
