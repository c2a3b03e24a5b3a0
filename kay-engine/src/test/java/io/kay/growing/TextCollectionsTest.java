package io.kay.growing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Excerpt;
import io.kay.Id;
import io.kay.IdMap;
import io.kay.IntList;
import io.kay.LongMap;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.Spawning;
import io.kay.TextList;
import io.kay.TextMap;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.Engine;
import io.kay.engine.KeptPanics;
import io.kay.engine.ReplicaCheck;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** Lists and maps with texts or plain values hold what those of the JDK hold, and all can be iterated. */
@Slow
class TextCollectionsTest {

    private static final Seeds SEEDS = Seeds.of(TextCollectionsTest.class, 20, 20);

    record Line(int pieces, @MaxLength(4) String unit) {}

    record Content(List<String> notes, Map<String, Long> counts, Map<String, String> labels, Map<String, Line> lines,
            Map<Long, String> names, Map<Id<Desk>, String> titles, Map<Long, Integer> ranks) {

        Content copy() {
            return new Content(new ArrayList<>(notes), new TreeMap<>(counts), new TreeMap<>(labels),
                    new TreeMap<>(lines), new TreeMap<>(names), new HashMap<>(titles), new TreeMap<>(ranks));
        }
    }

    /** Lets a test say what the next handler does. */
    static final class Script {
        Consumer<Desk> next = _ -> {};
    }

    @ActorType
    abstract static class Desk implements Actor<Desk> {

        record Open() implements Spawning<Desk> {}

        record Run() implements Question<Desk, Content> {}

        record Tell() implements Message<Desk> {}

        @Essential
        record Urge() implements Message<Desk> {}

        private final Script script;

        Desk(Script script) {
            this.script = script;
        }

        abstract TextList notes();

        abstract TextMap<Long> counts();

        abstract TextMap<String> labels();

        abstract TextMap<Line> lines();

        abstract LongMap<String> names();

        abstract IdMap<Desk, String> titles();

        abstract LongMap<Integer> ranks();

        abstract IntList ints();

        abstract RecordList<Line> history();

        @Spawn
        void open(Open open) {}

        @Receive
        Content run(Run run) {
            script.next.accept(this);
            return new Content(notes().toList(), counts().toMap(), labels().toMap(), lines().toMap(), names().toMap(),
                    titles().toMap(), ranks().toMap());
        }

        @Receive
        void tell(Tell tell) {
            script.next.accept(this);
        }

        @Receive
        void urge(Urge urge) {
            script.next.accept(this);
        }
    }

    private final Script script = new Script();
    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Desk.class)
            .failurePolicy(FailurePolicy.PANIC)
            .dependency(Script.class, script)
            .inOrder();
    private Id<Desk> id = kit.spawn(new Desk.Open());

    private Content run(Consumer<Desk> handler) {
        script.next = handler;
        return kit.ask(id, new Desk.Run());
    }

    private static String text(Random random, int different) {
        int number = random.nextInt(different);
        return List.of("a", "ä", "€", "\uD800", "b.").get(number % 5).repeat(number / 5);
    }

    /** Makes the same changes to both. Some calls mostly add, others mostly remove. */
    private static void change(Random random, Desk desk, Content model) {
        double adding = random.nextDouble(0.3, 1);
        for (int i = random.nextInt(1 << random.nextInt(8)); i >= 0; i--) {
            String key = text(random, 90);
            String text = text(random, 300);
            long number = random.nextLong(-40, 40);
            int index = random.nextBoolean() ? model.notes.size() : random.nextInt(model.notes.size() + 1);
            if (random.nextInt(500) == 0) {
                desk.notes().clear();
                model.notes.clear();
            } else if (random.nextDouble() < adding) {
                desk.notes().insert(index, key);
                model.notes.add(index, key);
                desk.notes().set(index / 2, text);
                model.notes.set(index / 2, text);
                assertThat(desk.counts().merge(key, number, Long::sum))
                        .isEqualTo(model.counts.merge(key, number, Long::sum));
                desk.labels().put(key, text);
                model.labels.put(key, text);
                desk.lines().put(key, new Line(i, "kg"));
                model.lines.put(key, new Line(i, "kg"));
                desk.names().put(number, text);
                model.names.put(number, text);
                desk.titles().put(new Id<>(number), text);
                model.titles.put(new Id<>(number), text);
                desk.ranks().put(number, i);
                model.ranks.put(number, i);
            } else {
                if (index > 0) {
                    assertThat(desk.notes().removeAt(index - 1)).isEqualTo(model.notes.remove(index - 1));
                }
                assertThat(desk.notes().indexOf(text)).isEqualTo(model.notes.indexOf(text));
                assertThat(desk.counts().remove(key)).isEqualTo(model.counts.remove(key) != null);
                assertThat(desk.labels().remove(key)).isEqualTo(model.labels.remove(key) != null);
                assertThat(desk.names().remove(number)).isEqualTo(model.names.remove(number) != null);
            }
        }
    }

    @Test
    void changesHoldUnlessARefusalOrARetryUndoesThem() {
        kit.allowPanics();
        ReplicaCheck.attach((Engine) kit.system(), Seeds.first());
        SEEDS.forEach(seed -> {
            Random random = new Random(seed);
            id = kit.spawn(new Desk.Open());
            Content model = run(_ -> {}).copy();
            for (int round = 0; round < 20; round++) {
                assertThat(run(desk -> change(random, desk, model))).isEqualTo(model);
                changeAndUndo(random, model.copy());
                Content content = run(_ -> {});
                assertThat(content).isEqualTo(model);
                assertThat(content.labels).containsExactlyEntriesOf(model.labels);
                assertThat(content.names).containsExactlyEntriesOf(model.names);
            }
        });
    }

    private void changeAndUndo(Random random, Content model) {
        Consumer<Desk> changes = desk -> change(random, desk, model);
        if (random.nextBoolean()) {
            assertThatThrownBy(() -> run(changes.andThen(_ -> {
                throw new RefusedException("no");
            }))).isInstanceOf(RefusedException.class);
            return;
        }
        KeptPanics.in(kit.system()); // so that the retry must undo what the essential message has changed too
        script.next = changes.andThen(_ -> {
            throw new IllegalStateException("once");
        });
        kit.send(id, new Desk.Tell());
        kit.run();
        script.next = changes;
        kit.send(id, new Desk.Urge());
        kit.run();
        script.next = _ -> {};
        var resumed = kit.system().resume(_ -> true, ResumeAction.RETRY_MESSAGE);
        kit.run();
        assertThat(resumed).isCompletedWithValue(1L);
    }

    @Test
    void aRefusedValueChangesNothing() {
        Content before = run(desk -> desk.notes().add("a"));

        assertThat(run(desk -> {
            assertThatThrownBy(() -> desk.notes().add(null)).hasMessageContaining("is null");
            assertThatThrownBy(() -> desk.notes().insert(2, "b")).isInstanceOf(IndexOutOfBoundsException.class);
            assertThatThrownBy(() -> desk.counts().put(null, 1L)).hasMessageContaining("key for a map is null");
            assertThatThrownBy(() -> desk.counts().put("a", null)).hasMessageContaining("is null");
            assertThatThrownBy(() -> desk.lines().put("a", new Line(1, "litres"))).hasMessageContaining("@MaxLength");
        })).isEqualTo(before);
    }

    @Test
    void inspectionShowsPlainValuesAndTheBeginningOfLargeOnes() {
        run(desk -> {
            desk.counts().put("a.b", 3L);
            desk.lines().put("pear", new Line(2, "kg"));
            desk.titles().put(id, "me");
            desk.ranks().put(7, 1);
            desk.names().put(1, "short");
            desk.names().put(2, "long".repeat(10_000));
            Collections.nCopies(101, "note").forEach(desk.notes()::add);
        });
        script.next = desk -> {
            desk.counts().clear();
            throw new IllegalStateException("for the evidence");
        };
        kit.allowPanics().send(id, new Desk.Tell());
        kit.run();

        assertThat(kit.panics().getFirst().before()).containsAllEntriesOf(Map.of("counts", Map.of("a.b", 3L),
                "lines", Map.of("pear", Map.of("pieces", 2, "unit", "kg")), "titles", Map.of(id, "me"),
                "ranks", Map.of(7L, 1), "labels", Map.of(), "names", new Excerpt(Map.of(1L, "short"), 1, 2),
                "notes", new Excerpt(Collections.nCopies(100, "note"), 100, 101)));
    }

    @Test
    void aLoopMayRemoveFromAMapAndThroughItsIteratorFromAList() {
        run(desk -> {
            List.of(3, 1, 2).forEach(desk.ints()::add);
            for (int number : desk.ints()) {
                desk.ranks().put(number, -number);
            }
            for (var entry : desk.ranks()) {
                desk.history().add(new Line(entry.getValue(), ""));
                desk.ranks().remove(entry.getKey());
            }
            assertThat(desk.ranks()).isEmpty();
            assertThat(desk.history()).map(Line::pieces).containsExactly(-1, -2, -3);

            Iterator<Integer> ints = desk.ints().iterator();
            assertThatThrownBy(ints::remove).isInstanceOf(IllegalStateException.class);
            ints.next();
            ints.remove();
            assertThat(ints).toIterable().containsExactly(1, 2);
            assertThatThrownBy(ints::next).isInstanceOf(NoSuchElementException.class);
            desk.ints().removeAt(0);
            assertThatThrownBy(ints::hasNext).isInstanceOf(ConcurrentModificationException.class);
        });
    }

    @Test
    void anIteratorEndsWithItsHandler() {
        List<Iterator<String>> kept = new ArrayList<>();
        run(desk -> kept.add(desk.notes().iterator()));

        assertThatThrownBy(kept.getFirst()::hasNext).hasMessageContaining("cannot be kept");
    }

    @Test
    void callsOfForEachAreNotAmbiguousAndGetPrimitives() {
        StringBuilder text = new StringBuilder();
        List<String> rest = new ArrayList<>(List.of("a", "b"));
        StringWriter printed = new StringWriter();
        run(desk -> {
            desk.ints().add(1);
            desk.ints().forEach(text::append);
            desk.ints().forEach(index -> rest.remove(index));
            desk.counts().put("%d pears", 2L);
            desk.counts().forEach(new PrintWriter(printed)::printf);
        });

        assertThat(text + " " + rest + " " + printed).isEqualTo("1 [a] 2 pears");
    }
}
