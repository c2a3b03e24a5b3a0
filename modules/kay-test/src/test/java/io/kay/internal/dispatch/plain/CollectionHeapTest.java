package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;

/** Collections that are larger than the heap grow and shrink, and so are packed several times. */
@Slow
class CollectionHeapTest {

    private static final int SIZE = 2400;
    private static final int STEP = 12;

    public enum Kind { LIST, SET, MAP }

    @ActorType
    public static class Archive {
        private World world;
        @Key private long key;
        private List<String> list = new ArrayList<>();
        private Set<String> set = new HashSet<>();
        private Map<Integer, String> map = new TreeMap<>();

        private static String text(int number) {
            return number + "x".repeat(12_000);
        }

        public void add(Kind kind, int from) {
            for (int i = from; i < from + STEP; i++) {
                switch (kind) {
                    case LIST -> list.add(text(i));
                    case SET -> set.add(text(i));
                    case MAP -> map.put(i, text(i));
                }
            }
        }

        /** Returns how many elements were as expected. */
        public int remove(Kind kind, int from, boolean refuses) {
            int found = 0;
            for (int i = from; i < from + STEP; i++) {
                boolean right = switch (kind) {
                    case LIST -> text(i).equals(list.removeFirst());
                    case SET -> set.remove(text(i));
                    case MAP -> text(i).equals(map.remove(i));
                };
                found += right ? 1 : 0;
            }
            if (refuses) {
                throw new RefusedException("Undone");
            }
            return found;
        }

        public int removeFromOther(Kind kind, int from) {
            return world.of(Archive.class, 0L).remove(kind, from, false);
        }
    }

    @Test
    void packingTakesNoHeapInACallAnUndoneCallOrACallee() throws Exception {
        Process process = Jvm.quick("--enable-native-access=ALL-UNNAMED", "-Xmx24m")
                .main(SmallHeap.class)
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(said).isZero();
    }

    static final class SmallHeap {

        private SmallHeap() {}

        public static void main(String[] args) {
            for (Kind kind : Kind.values()) {
                try (Engine system = new ActorSystemBuilder().actorType(Archive.class)
                        .workers(1)
                        .partitions(1)
                        .failurePolicy(FailurePolicy.UNDO)
                        .askTimeout(Duration.ofMinutes(1))
                        .start()) {
                    growAndShrink(system, kind);
                }
            }
        }

        private static void growAndShrink(Engine system, Kind kind) {
            Actors<Archive> archives = system.actors(Archive.class);
            for (int from = 0; from < SIZE; from += STEP) {
                archives.of(0L).add(kind, from);
            }
            long full = memory(system);
            assertThat(full).isGreaterThan(Runtime.getRuntime().maxMemory());
            for (int from = 0; from < SIZE - 5 * STEP; from += STEP) {
                int first = from;
                if (kind == Kind.LIST) {
                    assertThatThrownBy(() -> archives.of(0L).remove(kind, first, true)).hasMessage("Undone");
                }
                assertThat(kind == Kind.MAP ? archives.of(1L).removeFromOther(kind, from)
                        : archives.of(0L).remove(kind, from, false)).isEqualTo(STEP);
            }
            assertThat(memory(system)).isLessThan(full / 4);
        }

        private static long memory(Engine system) {
            return system.inspector().type("Archive").orElseThrow().counters().storeBytes();
        }
    }
}
