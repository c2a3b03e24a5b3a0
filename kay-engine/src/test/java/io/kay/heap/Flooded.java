package io.kay.heap;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.plain.AnswersLater;

/** The actors of {@link OverloadTest}. */
final class Flooded {

    static final String TEXT = "x".repeat(400);

    static volatile boolean slow;
    static volatile boolean stuck;
    static volatile boolean broken;
    /** What offloaded work waits for. */
    static volatile CompletableFuture<Integer> remote = new CompletableFuture<>();

    private Flooded() {}

    private static void work() {
        for (boolean once = slow; once || stuck; once = false) {
            LockSupport.parkNanos(5_000_000);
        }
    }

    /** What is flooded. */
    @ActorType
    public static class Sink {
        @Key private int number;
        private long count;

        public long add() {
            work();
            return ++count;
        }

        public void take(String text) {
            work();
            if (broken) {
                throw new IllegalStateException("broken on purpose");
            }
            count++;
        }

        public String report() {
            count++;
            return TEXT.repeat(25);
        }

        public long getCount() {
            return count;
        }
    }

    /** What is flooded in batches, which take only records. */
    @ActorType
    public abstract static class Drain implements Actor<Drain> {
        public record Open() implements Spawning<Drain> {}

        public record Pour(String text) implements Message<Drain> {}

        public record Level() implements Question<Drain, Long> {}

        abstract long level();

        abstract void level(long value);

        @Spawn
        void on(Open open) {}

        @Receive
        void on(Pour pour) {
            work();
            level(level() + 1);
        }

        @Receive
        long on(Level level) {
            return level();
        }
    }

    /** Floods from its handlers. */
    @ActorType
    public static class Front {
        private World world;
        private Id<Front> id;
        @Key private int number;
        private long answered;

        public void pass(int copies) {
            for (int i = 0; i < copies; i++) {
                world.send(Sink.class, 0, sink -> sink.take(TEXT));
            }
        }

        public void join() {
            answered = 0;
        }

        public void inquire() {
            Message<Front> heard = world.message(Front.class, Front::heard);
            world.ask(Sink.class, 0, Sink::add).thenSend(id, _ -> heard);
        }

        public void upload(String text) {
            Message<Front> heard = world.message(Front.class, Front::heard);
            world.offload(() -> remote.join() + text.length()).thenSend(id, _ -> heard);
        }

        public void heard() {
            answered++;
        }

        public long getAnswered() {
            return answered;
        }
    }

    /** Lets its callers wait. */
    @ActorType
    public static class Door {
        private World world;
        @Key private int number;
        private List<Answer<String>> waiting;

        @AnswersLater
        public String knock() {
            return world.answerLater(waiting::add);
        }

        public void open() {
            waiting.forEach(answer -> world.answer(answer, "welcome"));
            waiting.clear();
        }
    }

    /** The other type, whose callers must notice nothing. */
    @ActorType
    public static class Note {
        @Key private long number;
        private String text = "";

        public int write(String next) {
            text = next;
            return text.length();
        }

        public String getText() {
            return text;
        }
    }
}
