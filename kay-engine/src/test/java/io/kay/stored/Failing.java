package io.kay.stored;

import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.failure.Refusal;

/** The actor types of {@code stored/failures} and {@code stored/outage}. Those directories contain them: do not change them. */
final class Failing {

    static final AtomicBoolean FIXED = new AtomicBoolean();

    private Failing() {}

    private static void failUnlessFixed() {
        if (!FIXED.get()) {
            throw new IllegalStateException("on purpose");
        }
    }

    @ActorType
    @OnFailure(value = FailurePolicy.UNDO, retryOvertaken = true)
    abstract static class Till implements Actor<Till> {

        record Open(@Key String name) implements KeyedSpawning<Till> {}

        record Credit(long cents) implements Message<Till> {}

        record Pay(@RequestId String request, long cents) implements Question<Till, Long> {}

        record Order(@RequestId String request) implements Question<Till, String> {}

        record Deliver(Answer<String> answer) implements Message<Till> {}

        @Refusal(status = 402)
        record TooLittle(long missing) {}

        abstract @Key String name();

        abstract long balance();

        abstract void balance(long value);

        @Spawn
        void open(Open open) {}

        @Receive
        void credit(Credit credit) {
            balance(balance() + credit.cents());
            failUnlessFixed();
        }

        @Receive
        long pay(Pay pay) {
            if (pay.cents() > balance()) {
                throw new RefusedException(new TooLittle(pay.cents() - balance()));
            }
            balance(balance() - pay.cents());
            return balance();
        }

        @Receive
        void order(Order order, Answer<String> answer, World world) {
            world.send(id(), new Deliver(answer));
        }

        @Receive
        void deliver(Deliver deliver, World world) {
            failUnlessFixed();
            world.answer(deliver.answer(), "delivered to " + name());
        }
    }

    @ActorType
    @OnFailure(value = FailurePolicy.UNDO, keepOrder = true)
    abstract static class Diary implements Actor<Diary> {

        record Begin(@Key String name) implements KeyedSpawning<Diary> {}

        record Write(String word, boolean fails) implements Message<Diary> {}

        record Read() implements Question<Diary, String> {}

        abstract @Key String name();

        abstract String text();

        abstract void text(String value);

        @Spawn
        void begin(Begin begin) {
            text(begin.name());
        }

        @Receive
        void write(Write write) {
            text(text() + " " + write.word());
            if (write.fails()) {
                failUnlessFixed();
            }
        }

        @Receive
        String read(Read read) {
            return text();
        }
    }

    @ActorType
    @ExpireWhenIdle("320s")
    abstract static class Visitor implements Actor<Visitor> {

        record Enter() implements Spawning<Visitor> {}

        @Spawn
        void enter(Enter enter) {}
    }
}
