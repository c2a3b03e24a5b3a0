package io.kay.cluster;

import io.kay.Actor;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** The type that the journals of {@link KilledClusterTest} name. Its state and its messages must not change. */
@ActorType(partitions = 1)
abstract class Waiter implements Actor<Waiter> {

    record Hire(@Key String name, long wages) implements KeyedSpawning<Waiter> {}

    record Pay(long amount) implements Message<Waiter> {}

    record PassTip(Id<Waiter> to, long bit) implements Message<Waiter> {}

    /** Each tip has a bit of its own, as the replay of a journal sends again what handlers had sent. */
    record Tip(long bit) implements Message<Waiter> {}

    record Count() implements Question<Waiter, Earned> {}

    record Earned(long wages, long tips) {}

    @Key
    abstract String name();

    abstract long wages();

    abstract void wages(long value);

    abstract long tips();

    abstract void tips(long value);

    @Spawn
    void hire(Hire hire) {
        wages(hire.wages());
    }

    @Receive
    void pay(Pay pay) {
        wages(wages() + pay.amount());
    }

    @Receive
    void pass(PassTip tip, World world) {
        world.send(tip.to(), new Tip(tip.bit()));
    }

    @Receive
    void take(Tip tip) {
        tips(tips() | tip.bit());
    }

    @Receive
    Earned count(Count question) {
        return new Earned(wages(), tips());
    }
}
