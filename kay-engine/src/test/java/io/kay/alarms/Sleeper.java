package io.kay.alarms;

import java.time.Duration;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Fate;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/** Has an alarm of each kind. Each handler counts its call, and then does what a test says. */
@ActorTrait
@ExpireWhenIdle("160s")
interface Sleeper {
    Duration PERIOD = Duration.ofSeconds(10);
    Duration IDLE_TIME = Duration.ofSeconds(160);

    /** Why a handler is called. */
    enum Call {
        BIRTH, MESSAGE, ONCE, BEAT, IDLE
    }

    interface Script {
        Fate run(Call call, Sleeper self, World world);
    }

    record Poke() implements Message<Sleeper> {}

    record Calls() implements Question<Sleeper, Long> {}

    /** Cancels an alarm, and then refuses. */
    record Regret() implements Question<Sleeper, Long> {}

    static ActorSystemBuilder builder(Class<? extends Sleeper> type, Script script) {
        return new ActorSystemBuilder().actorType(ActorTypeDefinitions.of(type), new Dependencies() {
            @Override
            public <T> T get(int parameter, Class<T> wanted) {
                return wanted.cast(script);
            }
        });
    }

    Script script();

    Id<? extends Sleeper> self();

    Alarm once();

    Alarm beat();

    long calls();

    void calls(long value);

    default Fate call(Call call, World world) {
        calls(calls() + 1);
        return script().run(call, this, world);
    }

    @Receive
    default Fate poke(Poke poke, World world) {
        return call(Call.MESSAGE, world);
    }

    @Receive
    default long count(Calls question) {
        return calls();
    }

    @Receive
    default long regret(Regret question) {
        once().cancel();
        throw new RefusedException("regretted");
    }

    @OnAlarm("once")
    default Fate onOnce(World world) {
        return call(Call.ONCE, world);
    }

    @OnAlarm(value = "beat", every = "10s")
    default Fate onBeat(World world) {
        return call(Call.BEAT, world);
    }

    @OnAlarm("idle")
    default Fate onIdle(World world) {
        return call(Call.IDLE, world);
    }

    abstract class Scripted<A extends Scripted<A>> implements Actor<A>, Sleeper {
        private final Script script;

        Scripted(Script script) {
            this.script = script;
        }

        @Override
        public Script script() {
            return script;
        }

        @Override
        public Id<A> self() {
            return id();
        }
    }

    @ActorType(name = "Sleeper")
    abstract class InRows extends Scripted<InRows> {
        record Born() implements Spawning<InRows> {}

        InRows(Script script) {
            super(script);
        }

        @Spawn
        void born(Born born, World world) {
            call(Call.BIRTH, world);
        }
    }

    @ActorType(name = "Sleeper", layout = ActorType.Layout.COLUMNS)
    abstract class InColumns extends Scripted<InColumns> {
        record Born() implements Spawning<InColumns> {}

        InColumns(Script script) {
            super(script);
        }

        @Spawn
        void born(Born born, World world) {
            call(Call.BIRTH, world);
        }
    }
}
