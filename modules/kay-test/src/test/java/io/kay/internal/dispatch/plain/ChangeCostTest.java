package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.index.Index;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.extension.CallRecorder;
import io.kay.internal.extension.EventSink;
import io.kay.internal.extension.Publisher;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.Simulation;

/**
 * A change of a large collection costs about what it costs in a small one. The simulation runs on this thread, so the
 * heap that the thread allocates tells whether anybody has copied or decoded all elements.
 */
@Slow
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Promise(page = "docs/reference/state.md#what-an-access-costs",
        value = "A change of a large collection writes a few kilobytes")
class ChangeCostTest {

    private static final int SIZE = 40_000;
    private static final int CALLS = 30;
    private static final long MOST_COMMITTED = 16 << 10;

    /** One copy of the smallest of the collections takes more. */
    private static final long MOST_HEAP = 600_000;

    /** The first lives in domain 0, and the second in domain 1. */
    private static final long CALLER = 0;
    private static final long LARGE = 2;

    public enum Change {
        APPEND, PREPEND, REMOVE_FIRST, REMOVE_LAST, REPLACE, SLIDE, SET_ADD, SET_REMOVE, PUT, REMOVE_KEY, OTHER_FIELD
    }

    @ActorType
    public static class Channel {
        private World world;
        @Key private long key;
        private int views;
        @Index private List<String> lines = new ArrayList<>();
        @Index private Set<String> followers = new HashSet<>();
        private Map<String, Integer> scores = new TreeMap<>();

        public void fill() {
            IntStream.range(0, SIZE).forEach(i -> {
                lines.add(name(i));
                followers.add(name(i));
                scores.put(name(i), i);
            });
        }

        public void change(Change change, int number, boolean refuses) {
            String fresh = name(number) + " the second";
            switch (change) {
                case APPEND -> lines.add(fresh);
                case PREPEND -> lines.addFirst(fresh);
                case REMOVE_FIRST -> lines.removeFirst();
                case REMOVE_LAST -> lines.removeLast();
                case REPLACE -> lines.set(number, fresh);
                case SLIDE -> lines.add(lines.removeFirst());
                case SET_ADD -> followers.add(fresh);
                case SET_REMOVE -> followers.remove(name(number));
                case PUT -> scores.put(fresh, number);
                case REMOVE_KEY -> scores.remove(name(number));
                case OTHER_FIELD -> views++;
            }
            if (refuses) {
                throw new RefusedException("Undone");
            }
        }

        public void changeOther(Change change, int number) {
            views++;
            world.of(Channel.class, LARGE).change(change, number, false);
        }
    }

    /** Asks for what the history asks for. */
    private static final class Recorder implements EventSink {
        @Override
        public Set<Class<?>> publishers() { return Set.of(); }

        @Override
        public void accept(Object event, Publisher from) { throw new AssertionError("Nobody publishes " + event); }

        @Override
        public Optional<CallRecorder> recorderOf(Class<?> type) {
            int fields = ActorTypeDefinitions.of(Channel.class).layout().fields().size();
            return type != Channel.class ? Optional.empty()
                    : Optional
                            .of((call, _) -> IntStream.range(0, fields).filter(call::isWritten).forEach(call::written));
        }
    }

    private final Simulation simulation = Simulation.inOrder();
    private final SplittableRandom random = new SplittableRandom(1);

    @AutoClose private final CrashingDomains domains = new CrashingDomains(simulation, 2,
            builder -> builder.actorType(Channel.class)
                    .partitions(1)
                    .launcher(it -> it.events(new Recorder()))
                    .failurePolicy(FailurePolicy.UNDO));

    private final Actors<Channel> channels = domains.all().getFirst().engine().actors(Channel.class);

    ChangeCostTest() throws IOException {
        channels.of(LARGE).fill();
        channels.of(CALLER).changeOther(Change.APPEND, 0);
        lookUp();
    }

    private static String name(int number) {
        return "the user with the number " + number;
    }

    @ParameterizedTest
    @EnumSource
    void aChangeCostsLittleAlsoIfItIsUndoneOrThatOfACallee(Change change) {
        Channel large = channels.of(LARGE);
        requireCheap("a call", number -> large.change(change, number, false));
        requireCheap("a callee", number -> channels.of(CALLER).changeOther(change, number));
        requireCheap("an undone call",
                number -> assertThatThrownBy(() -> large.change(change, number, true)).hasMessage("Undone"));
    }

    private void requireCheap(String what, IntConsumer call) {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long[] heap = new long[CALLS];
        long before = committed();
        for (int i = 0; i < CALLS; i++) {
            heap[i] = -threads.getCurrentThreadAllocatedBytes();
            call.accept(random.nextInt(SIZE / 2));
            lookUp();
            heap[i] += threads.getCurrentThreadAllocatedBytes();
        }
        Arrays.sort(heap);
        assertThat((committed() - before) / CALLS).as("committed bytes of " + what).isLessThan(MOST_COMMITTED);
        assertThat(heap[CALLS / 2]).as("heap of " + what).isBetween(1L, MOST_HEAP);
    }

    private long committed() {
        return domains.all().getLast().engine().inspector().commits().orElseThrow().log().written();
    }

    private void lookUp() {
        for (String field : List.of("lines", "followers")) {
            var count = Query.from(channels).where(Condition.of(field, Operator.CONTAINS, name(SIZE - 999))).count();
            while (simulation.step()) {
                assertThat(simulation.steps()).isLessThan(10_000_000);
            }
            assertThat(count).isCompletedWithValue(1L);
        }
    }
}
