package io.kay.undo;

import java.time.Duration;
import java.util.List;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.IntList;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;

/** Each handler counts its call, and then does what a test says. */
@ActorType
@OnFailure(FailurePolicy.UNDO)
abstract class Doer implements Actor<Doer> {

    /** The step of the handler of the alarm. */
    static final int RING = -1;

    private final Script script;

    protected Doer(Script script) {
        this.script = script;
    }

    interface Script {

        /** Returns the answer, if the handler gives one. */
        List<String> run(int step, World world);
    }

    record Begin(int step) implements Spawning<Doer> {}

    record Do(int step) implements Message<Doer> {}

    @Essential
    record Hurry(int step) implements Message<Doer> {}

    record Ask(int step) implements Question<Doer, List<String>> {}

    record Request(@RequestId(keep = "1h") String id, int step) implements Question<Doer, List<String>> {}

    record AskLater(int step) implements Question<Doer, List<String>> {}

    record Calls() implements Question<Doer, Long> {}

    record Wind() implements Message<Doer> {}

    record Silence() implements Message<Doer> {}

    record Add(int number) implements Message<Doer> {}

    record Clear() implements Message<Doer> {}

    abstract long calls();

    abstract void calls(long value);

    @MaxLength(1)
    abstract IntList numbers();

    abstract Alarm bell();

    private List<String> call(int step, World world) {
        calls(calls() + 1);
        return script.run(step, world);
    }

    @Spawn
    void begin(Begin begin, World world) {
        call(begin.step(), world);
    }

    @Receive
    void run(Do message, World world) {
        call(message.step(), world);
    }

    @Receive
    void hurry(Hurry message, World world) {
        call(message.step(), world);
    }

    @Receive
    List<String> ask(Ask question, World world) {
        return call(question.step(), world);
    }

    @Receive
    List<String> request(Request request, World world) {
        return call(request.step(), world);
    }

    @Receive
    void askLater(AskLater question, Answer<List<String>> answer, World world) {
        world.answer(answer, List.of("early"));
        call(question.step(), world);
    }

    @Receive
    long count(Calls question) {
        return calls();
    }

    @Receive
    void wind(Wind wind) {
        bell().after(Duration.ofMillis(100));
    }

    @Receive
    void silence(Silence silence) {
        bell().cancel();
    }

    @OnAlarm("bell")
    void ring(World world) {
        call(RING, world);
    }

    @Receive
    void add(Add add) {
        numbers().add(add.number());
    }

    @Receive
    void clear(Clear clear) {
        numbers().clear();
    }

    /** The same with a key. */
    @ActorType
    @OnFailure(FailurePolicy.UNDO)
    abstract static class Account implements Actor<Account> {

        private final Script script;

        protected Account(Script script) {
            this.script = script;
        }

        record Open(@Key String name, int step) implements KeyedSpawning<Account> {}

        record Book(int step) implements Message<Account> {}

        record Audit(int step) implements Question<Account, List<String>> {}

        @Key
        abstract String name();

        @Spawn
        void open(Open open, World world) {
            script.run(open.step(), world);
        }

        @Receive
        void book(Book book, World world) {
            script.run(book.step(), world);
        }

        @Receive
        List<String> audit(Audit audit, World world) {
            return script.run(audit.step(), world);
        }
    }
}
