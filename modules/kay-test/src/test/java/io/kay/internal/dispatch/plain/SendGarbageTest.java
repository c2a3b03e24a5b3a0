package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.Consumer;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Once the JIT has compiled a handler, its sends by lambda make no objects. */
@Slow
@Promise(page = "docs/performance.md#send-cheaply", value = "A send by lambda makes no object")
class SendGarbageTest {

    private static final int SENDERS = 20_000;
    private static final int MOST_ROUNDS = 200;
    /** No object is smaller. The lists of free ids take half as much for each birth, even one whose key is taken. */
    private static final int SMALLEST_OBJECT = 16;

    @ActorType
    public static class Cell {
        @Key private long number;
        private Id<Cell> id;
        private int visits;

        public void visit(int weight) { visits += weight; }

        public Id<Cell> who() { return id; }
    }

    @ActorType
    public static class Spark {
        private int heat;

        @Spawn
        public void born(int heat) { this.heat = heat; }

        public Fate fade() { return heat > 0 ? Fate.DIE : Fate.LIVE; }
    }

    @ActorType
    public static class Unit {
        private World world;
        private int number;
        private long other;

        @Spawn
        public void born(int number, long cell) {
            this.number = number;
            other = cell;
        }

        public void toId() { world.send(Cell.class, new Id<Cell>(other), cell -> cell.visit(number)); }

        public void toKey() { world.send(Cell.class, 1000L + number % 500, cell -> cell.visit(number)); }

        public void bear() { other = world.create(Spark.class, spark -> spark.born(number)).bits(); }

        public long allocated() {
            return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
        }
    }

    /** It needs a JVM of its own, as tests run without the JIT's second tier. With -Xbatch, a busy machine changes nothing. */
    @Test
    void aLambdaThatOnlyPassesValuesAllocatesNothing() throws Exception {
        Process jvm = Jvm.ordinary("-Xbatch", "-Xmx128m")
                .main(Sending.class)
                .redirectErrorStream(true)
                .start();
        List<String> lines = jvm.inputReader().lines().toList();

        assertThat(jvm.waitFor()).as("%s", lines).isZero();
        assertThat(lines).contains("id: no object", "key: no object", "birth: no object");
    }

    static final class Sending {

        public static void main(String[] arguments) {
            try (ActorSystem system = new ActorSystemBuilder().workers(1)
                    .askTimeout(Pod.PATIENCE) // a round waits for the JIT
                    .actorType(Unit.class)
                    .actorType(Cell.class)
                    .actorType(Spark.class)
                    .start()) {
                Actors<Unit> units = system.actors(Unit.class);
                long cell = system.actors(Cell.class).of(1).who().bits();
                Unit first = units.of(units.create(unit -> unit.born(1, cell)));
                for (int i = 1; i < SENDERS; i++) {
                    int number = i;
                    units.spawn(units.birth(unit -> unit.born(number, cell)));
                }
                System.out.println("id: " + garbage(system, first, Unit::toId));
                System.out.println("key: " + garbage(system, first, Unit::toKey));
                System.out.println("birth: " + garbage(system, first, Unit::bear));
            }
        }

        private static String garbage(ActorSystem system, Unit first, Consumer<Unit> handler) {
            Actors<Unit> units = system.actors(Unit.class);
            Actors<Spark> sparks = system.actors(Spark.class);
            long bytes = Long.MAX_VALUE;
            for (int round = 0; round < MOST_ROUNDS && bytes >= SMALLEST_OBJECT; round++) {
                long before = first.allocated();
                units.send(units.all(), handler);
                bytes = (first.allocated() - before) / SENDERS;
                sparks.send(sparks.all(), Spark::fade);
            }
            return bytes < SMALLEST_OBJECT ? "no object" : bytes + " bytes for each";
        }
    }
}
