package io.kay.internal.turn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

import io.kay.Actors;
import io.kay.Alarm;
import io.kay.AnswerPage;
import io.kay.Fate;
import io.kay.Id;
import io.kay.Instance;
import io.kay.KayException;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.inspect.InstanceWatch;
import io.kay.inspect.WatchedMessage;
import io.kay.internal.extension.CallRecorder;
import io.kay.internal.extension.EventSink;
import io.kay.internal.extension.Publisher;
import io.kay.test.ActorTestKit;

/**
 * What is seen of one call, for each way to its handler and each end. {@code ways-and-ends.txt} has the table, and the
 * reason of each difference between two ways. A new capability adds a column.
 */
@Slow
@Promise(page = "docs/watching.md", value = "A watch and a trace show each call once, whichever way it takes")
class WaysAndEndsTest {

    enum Way {
        SEND, ASK, SEND_WITH_ID, ASK_WITH_ID, BIRTH, BROADCAST, COLLECT, ASK_EACH, ALARM, ROOT, ROOT_BY_BROADCAST,
        ROOT_BY_COLLECT, ROOT_BY_ASK_EACH, CALLEE, CALLEE_OF_LAMBDA
    }

    public enum End {
        RETURNS, DIES, REFUSES, FAILS
    }

    @ActorType
    @ExpireWhenIdle("1h")
    public static class Lamp {

        private World world;
        private Alarm timer;
        private End planned = End.RETURNS;
        private int uses;

        @Spawn
        public void make(End end) {
            count(end);
        }

        public int count(End end) {
            uses++;
            world.send(Room.class, "hall", Room::notice);
            return switch (end) {
                case RETURNS, DIES -> uses;
                case REFUSES -> throw new RefusedException("No");
                case FAILS -> throw new IllegalStateException("On purpose");
            };
        }

        public Fate use(End end) {
            count(end);
            return end == End.DIES ? Fate.DIE : Fate.LIVE;
        }

        public Fate useOnce(@RequestId String request, End end) {
            return use(end);
        }

        public int callAndCount(End end) {
            world.of(Room.class, "hall").look();
            world.of(Room.class, "hall").look();
            return count(end);
        }

        public Fate callAndUse(End end) {
            callAndCount(end);
            return end == End.DIES ? Fate.DIE : Fate.LIVE;
        }

        public void plan(End end) {
            planned = end;
            timer.after(Duration.ofMinutes(30).plusMillis(100));
        }

        @OnAlarm("timer")
        Fate ring() {
            return use(planned);
        }
    }

    @ActorType
    public static class Room {

        private World world;
        @Key private String name;

        public void enter(Id<Lamp> lamp, End end) {
            world.of(Lamp.class, lamp).use(end);
        }

        public void look() {}

        public void notice() {}

        public void record(boolean traced) {
            HISTORY.add(traced ? "traced" : "untraced");
        }
    }

    private static final List<String> HISTORY = new ArrayList<>();

    private final Spans spans = new Spans();
    private final ActorTestKit kit = ActorTestKit.of(Lamp.class, Room.class)
            .failurePolicy(FailurePolicy.UNDO)
            .settings(builder -> builder.partitions(1).contextPropagator(spans).launcher().events(new History()))
            .inOrder()
            .allowFailures();
    private final Engine system = (Engine) kit.system();
    private final Actors<Lamp> lamps = kit.actors(Lamp.class);

    /** Like the real history, it sends a message, which leaves only if the call is kept. */
    private final class History implements EventSink {

        @Override
        public Set<Class<?>> publishers() {
            return Set.of();
        }

        @Override
        public void accept(Object event, Publisher from) {}

        @Override
        public Optional<CallRecorder> recorderOf(Class<?> type) {
            return type != Lamp.class ? Optional.empty()
                    : Optional
                            .of((_, world) -> world.send(Room.class, "hall", room -> room.record(spans.isInHandler())));
        }
    }

    @AfterEach
    void close() {
        kit.close();
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvFileSource(resources = "ways-and-ends.txt", delimiter = '|')
    void aCallIsSeenAsTheTableSays(Way way, End end, String watch, String span, String counters, String idleTime,
            String history) {
        Id<Lamp> lamp = lamps.create(born -> born.make(End.RETURNS));
        if (way == Way.ALARM) {
            lamps.of(lamp).plan(end);
        }
        kit.advance(Duration.ofMinutes(30));
        InstanceWatch watched = system.inspector().watch(lamp, Duration.ofMinutes(1), 10, () -> {}).join();
        Map<String, @Nullable Object> shown = new HashMap<>(stateOf(lamp).orElseThrow());
        long before = handled();
        HISTORY.clear();

        spans.inRequest(() -> catchThrowableOfType(KayException.class, () -> call(way, end, lamp)));
        kit.advance(Duration.ofMillis(500));

        List<WatchedMessage> seen = Stream.generate(watched::next).takeWhile(Objects::nonNull).toList();
        seen.forEach(each -> each.changes().forEach(change -> shown.put(change.field(), change.after())));
        stateOf(lamp).ifPresent(state -> assertThat(shown).as("the state after the changes").isEqualTo(state));
        List<String> cells = new ArrayList<>(List.of(cell(seen.stream().map(WaysAndEndsTest::describe)),
                cell(spans.ended.stream().filter(each -> each.name.startsWith("Lamp")).map(this::describe)),
                (handled() - before) + "/" + system.inspector().failures("Lamp"), cell(HISTORY.stream())));
        watched.close();
        cells.add(3, idleTime());
        assertThat(cells).containsExactly(watch, span, counters, idleTime, history);
        assertThat(spans.open).isZero();
    }

    private void call(Way way, End end, Id<Lamp> id) {
        Question<Lamp, Integer> question = lamps.question(
                lamp -> way == Way.COLLECT || way == Way.ASK_EACH ? lamp.count(end) : lamp.callAndCount(end));
        switch (way) {
            case SEND -> lamps.send(id, lamp -> lamp.use(end));
            case ASK -> lamps.of(id).use(end);
            case SEND_WITH_ID -> lamps.send(id, lamp -> lamp.useOnce("first", end));
            case ASK_WITH_ID -> lamps.of(id).useOnce("first", end);
            case BIRTH -> lamps.create(lamp -> lamp.make(end));
            case BROADCAST -> lamps.send(lamps.all(), lamp -> lamp.use(end));
            case COLLECT, ROOT_BY_COLLECT -> {
                var _ = system.collect(lamps.all(), question, Collectors.toList());
            }
            case ASK_EACH, ROOT_BY_ASK_EACH -> {
                var _ = system.askNext(lamps.all(), question, AnswerPage.START, 10);
            }
            case ALARM -> { /* it is due in a moment */ }
            case ROOT -> lamps.of(id).callAndUse(end);
            case ROOT_BY_BROADCAST -> lamps.send(lamps.all(), lamp -> lamp.callAndUse(end));
            case CALLEE -> kit.actors(Room.class).of("hall").enter(id, end);
            case CALLEE_OF_LAMBDA -> kit.transactions().run(() -> lamps.of(id).use(end));
        }
    }

    private Optional<Map<String, Object>> stateOf(Id<Lamp> lamp) {
        return system.inspector().instance(lamp).join().map(Instance::state);
    }

    private long handled() {
        return system.inspector().type("Lamp").orElseThrow().counters().handled();
    }

    /** The first lamp was born half an hour before the call, so it outlives the next 45 minutes only by that call. */
    private String idleTime() {
        if (lamps.count() == 0) {
            return "-";
        }
        kit.dropParked(_ -> true);
        kit.advance(Duration.ofMinutes(45));
        return lamps.count() == 0 ? "runs on" : "renewed";
    }

    private static String describe(WatchedMessage seen) {
        String end = seen.thrown() instanceof RefusedException ? "REFUSED" : seen.outcome().name();
        return end + " from " + Objects.requireNonNullElse(seen.sender().type(), seen.sender().kind())
                + (seen.sent().stream().anyMatch(sent -> sent.type().endsWith("Notice")) ? ", sends" : "");
    }

    private String describe(Spans.Span span) {
        boolean sends = spans.ended.stream().anyMatch(each -> each.name.equals("Room Notice") && each.isChildOf(span));
        return (span.failure == null ? "ok" : "error") + (sends ? ", sends" : "");
    }

    private static String cell(Stream<String> parts) {
        return parts.reduce((one, other) -> one + "; " + other).orElse("-");
    }
}
