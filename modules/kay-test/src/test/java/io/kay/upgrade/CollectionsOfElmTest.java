package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.kay.Actors;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.fixtures.Promise;
import io.kay.index.Index;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;

/** Elm stored a collection of any size as one array, and a callee's changes as bytes of that array. */
@Promise(page = "docs/upgrading.md", value = "The collections that Elm has stored open whole, and can be changed")
class CollectionsOfElmTest {

    private static final int SIZE = 1500;

    /** The first lives in domain 0, and the second in domain 1. */
    private static final long ROOT = 0;
    private static final long CALLEE = 2;

    record Line(String text, long time) {}

    @ActorType
    public static class Archive {
        private World world;
        @Key private long number;
        private List<Long> numbers = new ArrayList<>();
        private List<Line> lines = new ArrayList<>();
        @Index private Set<String> names = new LinkedHashSet<>();
        private Set<UUID> tokens = new LinkedHashSet<>();
        private Map<Long, Integer> counts = new TreeMap<>();
        private Map<String, String> texts = new TreeMap<>();

        public void add(int from, int to) {
            for (int i = from; i < to; i++) {
                numbers.addAll(List.of(i % 7L, i % 5L, i % 3L));
                lines.add(new Line("line " + i % 7, i % 3));
                names.add("name " + i);
                tokens.add(new UUID(0, i));
                counts.put((long) i, i % 7);
                texts.put("key " + i, "text");
            }
        }

        public void replace(int i, boolean fails) {
            numbers.set(i, -1L);
            lines.remove(i);
            names.remove("name " + i);
            tokens.remove(new UUID(0, i));
            counts.remove((long) i);
            texts.remove("key " + i);
            add(SIZE + i, SIZE + i + 1);
            if (fails) {
                throw new IllegalStateException("Undone");
            }
        }

        public void replaceInCallee(int i) {
            numbers.add(0L);
            world.of(Archive.class, CALLEE).replace(i, false);
        }

        public boolean has(int i) {
            return names.contains("name " + i) && tokens.contains(new UUID(0, i)) && counts.containsKey((long) i)
                    && texts.containsKey("key " + i);
        }

        public List<Integer> digests() {
            return Stream.of(numbers, lines, names, tokens, counts, texts)
                    .map(field -> field.toString().hashCode())
                    .toList();
        }
    }

    @AutoClose private final StoredDomains domains = new StoredDomains(Archive.class);

    CollectionsOfElmTest() throws IOException {}

    private Actors<Archive> archives() {
        return domains.get(0).engine().actors(Archive.class);
    }

    @Test
    void theyOpenWholeWithAPreparedChangeAndCanBeChanged() throws IOException {
        Archive expected = new Archive();
        expected.add(0, SIZE);
        expected.replace(999, false);
        domains.open("collections-elm.zip");
        Archive stored = archives().of(CALLEE);
        assertThat(stored.digests()).isEqualTo(expected.digests());
        assertThat(List.of(stored.has(7), stored.has(999))).containsExactly(true, false);
        assertThat(withName(7)).isOne();

        assertThatThrownBy(() -> stored.replace(7, true)).hasMessageContaining("is undone");
        assertThat(stored.digests()).isEqualTo(expected.digests());

        archives().of(ROOT).replaceInCallee(7);
        expected.replace(7, false);
        stored.add(0, 5);
        expected.add(0, 5);
        assertThat(List.of(withName(7), withName(8), withName(SIZE + 7))).containsExactly(0L, 1L, 1L);
        domains.get(1).stop();
        domains.get(1).resume(1);
        domains.run();
        assertThat(stored.digests()).isEqualTo(expected.digests());
    }

    private long withName(int i) {
        var count = Query.from(archives()).where(Condition.of("names", Operator.CONTAINS, "name " + i)).count();
        domains.run();
        return count.resultNow();
    }

    /** How the file was made, with the jars of Elm. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void write() throws IOException {
        archives().of(ROOT).add(0, 1);
        archives().of(CALLEE).add(0, SIZE);
        var _ = domains.get(1).engine().snapshot();
        domains.run();
        domains.get(0).stallCommits();
        domains.get(1).stallCommits();
        var _ = archives().run(ROOT, root -> root.replaceInCallee(999));
        domains.run();
        domains.get(1).commitOnce();
        domains.run();
        domains.get(0).commitOnce();
        assertThat(domains.get(1).partitions().all()).anyMatch(each -> !each.turn().transactions().image().isEmpty());
        domains.write();
    }
}
