package io.kay.parrots;

import java.time.Duration;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Repeats what it hears to itself. */
@ActorType
public abstract class Parrot implements Actor<Parrot> {

    public record Hatch(@Key String name) implements KeyedSpawning<Parrot> {}

    public record Hear(String words) implements Message<Parrot> {}

    public record Repeat(String words) implements Message<Parrot> {}

    @Key
    protected abstract String name();

    protected abstract Alarm dawn();

    @Spawn
    void hatch(Hatch hatch) {
        dawn().after(Duration.ofDays(2));
    }

    @Receive
    void hear(Hear hear, World world) {
        world.send(id(), new Repeat(hear.words()));
    }

    @Receive
    void repeat(Repeat repeat) {}

    @OnAlarm("dawn")
    void wake() {}
}
