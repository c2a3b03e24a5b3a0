package io.kay.inspect;

import java.time.Duration;
import java.util.function.Consumer;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Does what a test tells it to. */
@ActorType
public abstract class Relay implements Actor<Relay> {

    private final Script script;

    /** What {@link Run} does. */
    public static final class Script {
        Consumer<World> action = _ -> {};
    }

    public record Install(@Key String name) implements KeyedSpawning<Relay> {}

    public record Run() implements Message<Relay> {}

    public record Note(String text) implements Message<Relay> {}

    public record Echo(int number) implements Question<Relay, Integer> {}

    public record Wake(int seconds) implements Message<Relay> {}

    protected Relay(Script script) {
        this.script = script;
    }

    @Key
    protected abstract String name();

    protected abstract Alarm bell();

    @Spawn
    void install(Install install) {}

    @Receive
    void run(Run run, World world) {
        script.action.accept(world);
    }

    @Receive
    void note(Note note) {}

    @Receive
    int echo(Echo echo) {
        if (echo.number() < 0) {
            throw new RefusedException("Negative");
        }
        return echo.number();
    }

    @Receive
    void wake(Wake wake) {
        bell().after(Duration.ofSeconds(wake.seconds()));
    }

    @OnAlarm("bell")
    void rings(World world) {
        script.action.accept(world);
    }
}
