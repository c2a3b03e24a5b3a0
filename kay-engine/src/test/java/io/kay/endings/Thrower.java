package io.kay.endings;

import java.time.Duration;
import java.util.function.Supplier;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.FromBrowser;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Each handler but that of {@link Begin} changes its state, sends a message, and then does what the test says. */
@ActorType(partitions = 1)
abstract class Thrower implements Actor<Thrower>, Guarded {

    /** What a handler does last, and what has happened so far. */
    static final class Script {

        Supplier<Fate> end = () -> Fate.LIVE;
        int calls;
        int sent;
        boolean fellBack;

        Fate call() {
            calls++;
            return end.get();
        }

        Fate sendAndCall(World world) {
            world.send(new KeyAddress<>(Witness.class, "witness"), new Witness.Note());
            return call();
        }
    }

    record Begin() implements Spawning<Thrower> {}

    record Birth(String text) implements Spawning<Thrower> {}

    @FromBrowser
    record Tell(String text) implements Message<Thrower> {}

    record Fixed() implements Message<Thrower> {}

    @Essential
    record Hurry(String text) implements Message<Thrower> {}

    @FromBrowser
    record Ask(String text) implements Question<Thrower, Boolean> {}

    record Request(@RequestId String id) implements Question<Thrower, Boolean> {}

    record Later(@RequestId String id) implements Question<Thrower, Boolean> {}

    record Wind() implements Message<Thrower> {}

    record Inquire(boolean refused) implements Message<Thrower> {}

    record Fallback() implements Message<Thrower> {}

    private final Script script;

    Thrower(Script script) {
        this.script = script;
    }

    abstract boolean changed();

    abstract void changed(boolean value);

    abstract Alarm bell();

    private Fate call(World world) {
        changed(true);
        debts(1);
        return script.sendAndCall(world);
    }

    @Spawn
    void begin(Begin begin) {}

    @Spawn
    void birth(Birth birth, World world) {
        call(world);
    }

    @Receive
    Fate tell(Tell tell, World world) {
        return call(world);
    }

    @Receive
    Fate fixed(Fixed fixed, World world) {
        return call(world);
    }

    @Receive
    Fate hurry(Hurry hurry, World world) {
        return call(world);
    }

    @Receive
    boolean ask(Ask ask, World world) {
        return call(world) == Fate.LIVE;
    }

    @Receive
    boolean request(Request request, World world) {
        return call(world) == Fate.LIVE;
    }

    @Receive
    Fate later(Later later, Answer<Boolean> answer, World world) {
        return call(world);
    }

    @Receive
    void wind(Wind wind) {
        bell().after(Duration.ofMillis(1));
    }

    @OnAlarm("bell")
    Fate ring(World world) {
        return call(world);
    }

    @Receive
    void inquire(Inquire inquire, World world) {
        Script known = script;
        boolean refused = inquire.refused();
        world.ask(new KeyAddress<>(Witness.class, refused ? "nobody" : "witness"), new Witness.Ping())
                .thenSend(id(), _ -> {
                    known.call();
                    return new Fallback();
                })
                .orElseSend(id(), _ -> {
                    if (refused) {
                        known.call();
                    }
                    return new Fallback();
                });
    }

    @Receive
    void fallBack(Fallback fallback) {
        script.fellBack = true;
    }

    /** Only a birth with a key can have a follower. */
    @ActorType(partitions = 1)
    abstract static class Keyed implements Actor<Keyed> {

        record Open(@Key String name) implements KeyedSpawning<Keyed> {}

        record Follow() implements Question<Keyed, Boolean> {}

        private final Script script;

        Keyed(Script script) {
            this.script = script;
        }

        @Key
        abstract String name();

        @Spawn
        void open(Open open, World world) {
            script.sendAndCall(world);
        }

        @Receive
        boolean follow(Follow follow) {
            return true;
        }
    }

    /** Counts what the calls have sent. */
    @ActorType(partitions = 1)
    abstract static class Witness implements Actor<Witness> {

        record Arrive(@Key String name) implements KeyedSpawning<Witness> {}

        record Note() implements Message<Witness> {}

        record Ping() implements Question<Witness, Boolean> {}

        private final Script script;

        Witness(Script script) {
            this.script = script;
        }

        @Key
        abstract String name();

        @Spawn
        void arrive(Arrive arrive) {}

        @Receive
        void note(Note note) {
            script.sent++;
        }

        @Receive
        boolean ping(Ping ping) {
            return true;
        }
    }
}
