package io.kay.queues;

import java.time.Duration;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Fate;
import io.kay.Id;
import io.kay.IntList;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Formerly;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Notes the numbers of its messages, and then does what a test says. */
@ActorType
abstract class Courier implements Actor<Courier> {

    /** What the handlers of a system do. */
    interface Script {
        Fate handle(Id<?> self, int number, World world);
    }

    record Hire(int number) implements Spawning<Courier> {}

    record Carry(int number) implements Message<Courier> {}

    @Essential
    record Rush(int number) implements Message<Courier> {}

    record Confirm(int number) implements Question<Courier, Integer> {}

    record Outcome(int number) implements Message<Courier> {}

    /** The alarm then has the last number handled again. */
    record Remind() implements Message<Courier> {}

    record Last() implements Question<Courier, Integer> {}

    private final Script script;

    Courier(Script script) {
        this.script = script;
    }

    abstract int last();

    abstract void last(int value);

    /** Of the last three user messages. */
    abstract IntList carried();

    abstract String note();

    abstract void note(String value);

    abstract Alarm reminder();

    @Receive
    void remind(Remind remind) {
        reminder().after(Duration.ZERO);
    }

    @OnAlarm("reminder")
    void reminded(World world) {
        var _ = script.handle(id(), last(), world);
    }

    @Spawn
    void hire(Hire hire, World world) {
        var _ = script.handle(id(), hire.number, world);
    }

    @Receive
    Fate carry(Carry carry, World world) {
        last(carry.number);
        carried().add(carry.number);
        if (carried().size() > 3) {
            carried().removeAt(0);
        }
        return script.handle(id(), carry.number, world);
    }

    @Receive
    Fate rush(Rush rush, World world) {
        note("rush " + rush.number);
        return script.handle(id(), rush.number, world);
    }

    @Receive
    Fate outcome(Outcome outcome, World world) {
        return script.handle(id(), outcome.number, world);
    }

    @Receive
    int confirm(Confirm confirm, World world) {
        var _ = script.handle(id(), confirm.number, world);
        return confirm.number;
    }

    @Receive
    int tell(Last question) {
        return last();
    }

    /** A later version, with other fields and a wider message. */
    @ActorType(name = "Courier")
    abstract static class Senior implements Actor<Senior> {

        record Promote() implements Spawning<Senior> {}

        @Formerly("io.kay.queues.Courier$Carry")
        record Haul(long number) implements Message<Senior> {}

        abstract String note();

        abstract void note(String value);

        abstract long last();

        abstract void last(long value);

        abstract IntList carried();

        @Spawn
        void promote(Promote promote) {}

        @Receive
        void haul(Haul haul) {
            last(10 * last() + haul.number);
            carried().add((int) haul.number);
        }
    }
}
