package io.kay.internal.transaction;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.TextList;
import io.kay.World;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.index.Index;
import io.kay.index.OrderedIndex;
import io.kay.transaction.Unique;
import io.kay.transaction.UniqueTogether;

/** The actor types of the seeded runs. A cell plays {@link Script}s, and exists in two versions with different rows. */
public final class Cells {

    /** Instead of the name of a root: the handler is called. */
    static final String CALLED = "";

    /** Begins the keys of cells that play nothing, and only make the passes of queries long. */
    static final String IDLE = "idle ";

    private Cells() {}

    /** Sees each run of a root, and tells it what to play. Sometimes that changes between two runs. */
    public interface Witness {

        Script runs(String root, String key, Script.Way way, Script script);

        default void returns(String root, World world) {}
    }

    @ActorTrait
    public interface Playing {}

    /** The UUID only has to be the same in each run of the caller. */
    public record Step(String root, Script script, UUID drawn, Instant now) implements Question<Playing, String> {}

    public record Once(@RequestId String request, String root, Script script) implements Question<Playing, String> {}

    public record End(String root, Script script) implements Question<Playing, String> {}

    public record Everybody(String root, Script script) implements Message<Playing> {}

    public record Who() implements Question<Playing, Long> {}

    public record Beget() implements Question<Playing, Id<Child>> {}

    public record Emit(String text) implements Question<Playing, Boolean> {}

    public record Show() implements Question<Playing, String> {}

    @Formerly("io.kay.internal.transaction.Cells$Open2")
    public record Open1(@Key String key, String root, Script script) implements KeyedSpawning<Cell1> {}

    @Formerly("io.kay.internal.transaction.Cells$Open1")
    public record Open2(@Key String key, String root, Script script) implements KeyedSpawning<Cell2> {}

    static KeyAddress<? extends Playing> at(boolean upgraded, String key) {
        return upgraded ? new KeyAddress<>(Cell2.class, key) : new KeyAddress<>(Cell1.class, key);
    }

    static KeyedSpawning<? extends Playing> open(boolean upgraded, String key, String root, Script script) {
        return upgraded ? new Open2(key, root, script) : new Open1(key, root, script);
    }

    /** Makes the calls that handlers and lambdas share. */
    static String call(io.kay.internal.dispatch.plain.CallMaker caller, boolean upgraded, Script.Way way, String key,
            Step step) {
        KeyAddress<? extends Playing> to = at(upgraded, key);
        Script script = step.script();
        return switch (way) {
            case STEP -> caller.call(to, step);
            case BY_ID -> caller.call(new Id<Playing>(caller.call(to, new Who())), step);
            case ONCE -> caller.call(to, new Once("once " + script.seed(), CALLED, script));
            case OPEN -> "born " + !caller.call(open(upgraded, key, CALLED, script)).isNone();
            case FIRST_USE -> caller.call(open(upgraded, key, CALLED, new Script(0, 3, Script.Mode.READ)), step);
            case END -> caller.call(to, new End(CALLED, script));
            case CHILD -> {
                Id<Child> child = caller.call(to, new Beget());
                if (caller instanceof World world) {
                    world.send(child, new Child.Poke());
                }
                yield caller.call(caller.call(new Child.Born("called child")), new Child.Name());
            }
        };
    }

    static void note(World world, String text) {
        world.send(new Sink.Open(text.length() % Sink.COUNT), new Sink.Add(text));
    }

    @UniqueTogether(fields = {"mail", "value"})
    public abstract static class Cell implements Playing {

        private final Witness witness;

        Cell(Witness witness) {
            this.witness = witness;
        }

        @Key
        abstract String key();

        @OrderedIndex
        abstract long value();

        abstract void value(long value);

        @Unique(ignoreCase = true)
        abstract @Nullable String name();

        abstract void name(@Nullable String value);

        @Unique @MaxLength(8)
        abstract @Nullable String mail();

        abstract void mail(@Nullable String value);

        @Index
        abstract LongList log();

        abstract Alarm wake();

        abstract int wakes();

        abstract void wakes(int value);

        @Receive
        String step(Step step, World world) {
            return play(step.root(), Script.Way.STEP, step.script(), world);
        }

        @Receive
        String once(Once once, World world) {
            return play(once.root(), Script.Way.STEP, once.script(), world);
        }

        @Receive
        Fate end(End end, Answer<String> answer, World world) {
            world.answer(answer, play(end.root(), Script.Way.END, end.script(), world));
            return Fate.DIE;
        }

        @Receive
        void everybody(Everybody all, World world) {
            if (!key().startsWith(IDLE)) {
                var _ = play(all.root() + " " + key(), Script.Way.STEP, all.script(), world);
            }
        }

        @OnAlarm("wake")
        void woken(World world) {
            wakes(wakes() + 1);
            var _ = play("alarm " + bits() + " " + wakes(), Script.Way.STEP,
                    new Script(value() + wakes(), 0, Script.Mode.QUIET), world);
        }

        @Receive
        long who(Who who) {
            return bits();
        }

        @Receive
        Id<Child> beget(Beget beget, World world) {
            return world.spawn(new Child.Born("child"));
        }

        @Receive
        boolean emit(Emit emit, World world) {
            note(world, emit.text());
            return true;
        }

        @Receive
        String show(Show show) {
            return Serial.Row.show(key(), value(), Objects.toString(name(), ""), Objects.toString(mail(), ""),
                    Arrays.stream(log().toArray()).boxed().toList());
        }

        private long bits() {
            return ((Actor<?>) this).id().bits();
        }

        @SuppressWarnings("kay") // the view does not outlive the call
        String play(String root, Script.Way way, Script script, World world) {
            String seen =
                    (root.isEmpty() ? script : witness.runs(root, key(), way, script)).play(new View(this, world));
            if (!root.isEmpty()) {
                note(world, root + "=" + seen);
                witness.returns(root, world);
            }
            return seen;
        }
    }

    private record View(Cell cell, World world) implements Script.Self {

        @Override
        public String call(Script.Way way, String key, Script script) {
            return Cells.call((io.kay.internal.dispatch.plain.CallMaker) world, cell instanceof Cell2, way, key,
                    new Step(CALLED, script, world.newUuid(), world.now()));
        }

        @Override
        public String shown() {
            return cell.show(new Show());
        }

        @Override
        public long value() {
            return cell.value();
        }

        @Override
        public void change(long value, int edit) {
            cell.value(value);
            LongList log = cell.log();
            if (edit < 3 || log.isEmpty()) {
                LongStream.range(0, edit == 0 ? 100 : 1).forEach(i -> log.add(value + i));
            } else if (edit < 5) {
                log.set(log.size() / 2, value);
            } else if (edit < 6) {
                var _ = log.removeAt(log.size() / 3);
            }
        }

        @Override
        public void rename(boolean mail, String value) {
            if (mail) {
                cell.mail(value.isEmpty() ? null : value);
            } else {
                cell.name(value.isEmpty() ? null : value);
            }
        }

        @Override
        public void emit(Script.Effect effect, String text) {
            switch (effect) {
                case SEND -> note(world, text);
                case PUBLISH -> world.publish(new Sink.Add(text));
                case TIMER ->
                    world.sendAfter(Duration.ofMillis(300), new KeyAddress<>(Sink.class, 0), new Sink.Add(text));
                case SPAWN -> world.spawn(new Child.Born(text));
            }
        }

        @Override
        public void wakeLater() {
            cell.wake().after(Duration.ofMillis(200));
        }
    }

    @ActorType(name = "Cell")
    public abstract static class Cell1 extends Cell implements Actor<Cell1> {

        Cell1(Witness witness) {
            super(witness);
        }

        @Spawn
        void open(Open1 open, World world) {
            var _ = play(open.root(), Script.Way.OPEN, open.script(), world);
        }
    }

    @ActorType(name = "Cell")
    public abstract static class Cell2 extends Cell implements Actor<Cell2> {

        Cell2(Witness witness) {
            super(witness);
        }

        abstract LongList added();

        abstract @Nullable UUID another();

        abstract void another(@Nullable UUID value);

        @Spawn
        void open(Open2 open, World world) {
            var _ = play(open.root(), Script.Way.OPEN, open.script(), world);
        }
    }

    /** An instance without a key. */
    @ActorType
    public abstract static class Child implements Actor<Child> {

        public record Born(String text) implements Spawning<Child> {}

        public record Poke() implements Message<Child> {}

        public record Name() implements Question<Child, String> {}

        abstract String text();

        abstract void text(String value);

        @Spawn
        void born(Born born, World world) {
            text(born.text());
            note(world, born.text());
        }

        @Receive
        Fate poke(Poke poke, World world) {
            note(world, "poked");
            return Fate.DIE;
        }

        @Receive
        String name(Name name) {
            return text();
        }
    }

    /** Keeps all sends and events. */
    @ActorType
    public abstract static class Sink implements Actor<Sink> {

        static final int COUNT = 3;

        public record Open(@Key long number) implements KeyedSpawning<Sink> {}

        public record Add(String text) implements Message<Sink> {}

        public record Read() implements Question<Sink, List<String>> {}

        @Key
        abstract long number();

        abstract TextList texts();

        @Spawn
        void open(Open open) {}

        @Receive
        void add(Add add) {
            texts().add(add.text());
        }

        @Receive
        List<String> read(Read read) {
            return IntStream.range(0, texts().size()).mapToObj(texts()::get).toList();
        }
    }

    /** Fills the memory. */
    @ActorType
    public abstract static class Ballast implements Actor<Ballast> {

        public record Load(int bytes) implements Spawning<Ballast> {}

        public record Drop() implements Message<Ballast> {}

        abstract byte[] bytes();

        abstract void bytes(byte[] value);

        @Spawn
        void load(Load load) {
            bytes(new byte[load.bytes()]);
        }

        @Receive
        Fate drop(Drop drop) {
            return Fate.DIE;
        }
    }
}
