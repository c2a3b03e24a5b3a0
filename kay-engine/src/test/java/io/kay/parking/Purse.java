package io.kay.parking;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Fails at all that it does while the test has broken it. */
@ActorType
public abstract class Purse implements Actor<Purse> {

    private final AtomicBoolean broken;

    protected Purse(AtomicBoolean broken) {
        this.broken = broken;
    }

    abstract @Key String name();

    abstract long balance();

    abstract void balance(long value);

    abstract LongList credits();

    abstract Alarm interest();

    private void check() {
        if (broken.get()) {
            throw new ArithmeticException("on purpose");
        }
    }

    @Spawn
    void open(Open open) {}

    @Spawn
    void openRich(OpenRich open) {
        check();
        balance(1000);
    }

    @Receive
    void credit(Credit credit) {
        balance(balance() + credit.cents());
        credits().add(credit.cents());
        check();
    }

    @Receive
    void note(Note note) {
        check();
    }

    @Receive
    void save(Save save) {
        interest().after(Duration.ofSeconds(5));
    }

    @OnAlarm("interest")
    void payInterest() {
        check();
        balance(balance() + 1);
    }

    @Receive
    void pass(Pass pass, Answer<Long> answer, World world) {
        world.send(id(), new Reply(answer));
    }

    @Receive
    void reply(Reply reply, World world) {
        check();
        world.answer(reply.answer(), 7L);
    }

    @Receive
    long read(Balance read) {
        return balance();
    }

    @Receive
    Fate close(Close close) {
        return Fate.DIE;
    }

    public record Open(@Key String name) implements KeyedSpawning<Purse> {}

    public record OpenRich(@Key String name) implements KeyedSpawning<Purse> {}

    public record Credit(long cents) implements Message<Purse> {}

    public record Note(String text) implements Message<Purse> {}

    public record Save() implements Message<Purse> {}

    public record Pass(@RequestId String request) implements Question<Purse, Long> {}

    public record Reply(Answer<Long> answer) implements Message<Purse> {}

    public record Balance() implements Question<Purse, Long> {}

    public record Close() implements Message<Purse> {}
}
