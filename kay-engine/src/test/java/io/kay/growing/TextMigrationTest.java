package io.kay.growing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.LongMap;
import io.kay.Question;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.TextList;
import io.kay.TextMap;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;

/** Lists and maps with texts or plain values go through snapshots, and are converted like other state. */
class TextMigrationTest {

    record Line(@Formerly("this") long pieces, boolean gift) {}

    record Unrelated(long pieces) {}

    @ActorType(name = "Cart")
    abstract static class First implements Actor<First> {

        @Key
        abstract String user();

        abstract TextList notes();

        abstract TextMap<Integer> items();

        abstract LongMap<Integer> ranks();

        abstract TextMap<String> labels();

        abstract String friend();

        abstract void friend(String value);

        record Open(@Key String user) implements KeyedSpawning<First> {}

        @Spawn
        void open(Open open) {
            notes().add("ring twice");
            items().put("pear", 2);
            items().put("äpfel €", 3);
            ranks().put(7, 1);
            labels().put("door", "blue");
            friend("bob");
        }
    }

    @ActorType(name = "Cart")
    abstract static class Second implements Actor<Second> {

        @Key
        abstract String user();

        abstract TextList notes();

        abstract TextMap<Line> items();

        abstract LongMap<Double> ranks();

        abstract TextMap<String> labels();

        abstract KeyAddress<Second> friend();

        abstract void friend(KeyAddress<Second> value);

        record Add(String item) implements Question<Second, List<String>> {}

        @Receive
        List<String> add(Add add) {
            items().put(add.item(), new Line(1, true));
            return Stream.of(notes().toList(), items().toMap(), ranks().toMap(), labels().toMap(), friend())
                    .map(Object::toString)
                    .toList();
        }
    }

    @ActorType(name = "Cart")
    abstract static class Unfit implements Actor<Unfit> {

        @Key
        abstract String user();

        abstract TextMap<Unrelated> items();

        abstract LongMap<String> ranks();

        abstract TextMap<Long> labels();
    }

    @TempDir private Path directory;

    private Engine start(Class<?> version) {
        return new ActorSystemBuilder().workers(1).actorType(version).snapshots(SnapshotSettings.in(directory)).start();
    }

    @Test
    void valuesAreConvertedOrRefusedAndCanBeChangedAfterwards() {
        KeyAddress<Second> ann = new KeyAddress<>(Second.class, "ann");
        try (Engine system = start(First.class)) {
            system.findOrSpawn(new First.Open("ann")).join();
        }
        assertThatThrownBy(() -> start(Unfit.class)).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll("items held plain values", "ranks: each element was int and is now String",
                        "labels: each element was String and is now long");
        try (Engine system = start(Second.class)) {
            system.ask(ann, new Second.Add("plum")).join();
        }

        try (Engine system = start(Second.class)) {
            assertThat(system.ask(ann, new Second.Add("fig")).join()).containsExactly("[ring twice]",
                    "{fig=Line[pieces=1, gift=true], pear=Line[pieces=2, gift=false], plum=Line[pieces=1, gift=true],"
                            + " äpfel €=Line[pieces=3, gift=false]}",
                    "{7=1.0}", "{door=blue}", "Second bob");
        }
    }
}
