package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.extension.CallRecorder;
import io.kay.internal.extension.EventSink;
import io.kay.internal.extension.Publisher;
import io.kay.internal.guard.DiagnosticCommands;

/** A call keeps the mutable objects that it gets, and is refused before it fills the heap. */
@Slow
@Promise(page = "docs/reference/state.md#what-an-access-costs",
        value = "Large collections are read, returned and cleared in a small heap, or the call is refused")
class ManyObjectsTest {

    /** As objects, so many cards do not fit into the heap of the test's process, and the names fit only once. */
    private static final int SIZE = 120_000;
    /** So many cards take about a third of that heap. */
    private static final int FITTING = 50_000;
    private static final int STEP = 4000;
    private static final AtomicInteger MADE = new AtomicInteger();

    public static class Card {
        String front = "";
        String back = "";
        String hint = "";
        String topic = "";
        String source = "";
        int reviews;

        static Card of(int number) {
            Card card = new Card();
            card.front = "f" + number;
            card.back = card.hint = card.topic = card.source = "-";
            card.reviews = 1;
            return card;
        }
    }

    public static class Tutor {
        public Consumer<Card> review() { return card -> card.reviews++; }

        public void rest() {
            try {
                var _ = DiagnosticCommands.run("gcRun");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @ActorType
    public static class Deck {
        private final Tutor tutor = new Tutor();
        @Key private int number;
        private List<Card> cards;
        private Map<Integer, Card> byNumber;
        private Set<String> names;

        public void add(int from) {
            for (int i = from; i < from + STEP; i++) {
                cards.add(Card.of(i));
                byNumber.put(i, Card.of(i));
                names.add("name " + i);
                names.add("alias " + i / 2);
            }
        }

        public long reviews(int first) { return cards.stream().limit(first).mapToLong(card -> card.reviews).sum(); }

        public long numberedReviews() { return byNumber.values().stream().mapToLong(card -> card.reviews).sum(); }

        /** Only a bean's function changes the cards, and no variable has them during the collection. */
        public void reviewEachHundredth(int first) {
            cards.stream().limit(first).filter(card -> card.front.endsWith("00")).toList().forEach(tutor.review());
            tutor.rest();
        }

        public void review(int first) { cards.subList(0, first).forEach(card -> card.reviews++); }

        public List<Card> cards() { return cards; }

        public Set<String> names() { return names; }

        public List<Set<String>> namesThrice() { return List.of(names, names, names); }

        public int reset() {
            int had = cards.size();
            cards = new ArrayList<>();
            return had;
        }

        public void forgetNumbers() { byNumber.clear(); }
    }

    /** Looks at the size of each written collection before and after a call, as a history does first. */
    private static final class Sizes implements EventSink {

        final AtomicInteger removed = new AtomicInteger();

        @Override
        public Set<Class<?>> publishers() { return Set.of(); }

        @Override
        public void accept(Object event, Publisher from) { throw new AssertionError("Nobody publishes " + event); }

        @Override
        public Optional<CallRecorder> recorderOf(Class<?> type) {
            if (type != Deck.class) {
                return Optional.empty();
            }
            int fields = ActorTypeDefinitions.of(type).layout().fields().size();
            return Optional.of((call, _) -> {
                for (int field = 0; field < fields; field++) {
                    if (call.isWritten(field)) {
                        removed.addAndGet(Math.max(0, size(call.written(field).before()) - size(call.after(field))));
                    }
                }
            });
        }

        private static int size(Object shown) {
            return shown instanceof List<?> list ? list.size() : shown instanceof Map<?, ?> map ? map.size() : 0;
        }
    }

    @Test
    void readingReturningAndClearingWorkOrAreRefusedInASmallHeap() throws Exception {
        Process process = Jvm
                .quick("--enable-native-access=ALL-UNNAMED", "-Xmx48m", "-XX:MaxDirectMemorySize=1g",
                        "-XX:+ExitOnOutOfMemoryError", "-XX:+DisableExplicitGC")
                .main(SmallHeap.class)
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(said).isZero();
    }

    private static ActorSystemBuilder builder(Class<?> type) {
        return new ActorSystemBuilder().actorType(type)
                .workers(1)
                .partitions(1)
                .failurePolicy(FailurePolicy.UNDO)
                .askTimeout(Duration.ofMinutes(5));
    }

    static final class SmallHeap {

        private SmallHeap() {}

        public static void main(String[] args) {
            Sizes sizes = new Sizes();
            try (Engine system = builder(Deck.class).launcher(it -> it.events(sizes)).start()) {
                Deck deck = system.actors(Deck.class).of(1);
                for (int from = 0; from < SIZE; from += STEP) {
                    deck.add(from);
                }
                deck.review(10_000);
                assertThatThrownBy(() -> deck.review(SIZE)).hasStackTraceContaining("Deck.cards: this call may change");
                assertThatThrownBy(deck::numberedReviews).hasStackTraceContaining("Deck.byNumber: this call may");
                deck.reviewEachHundredth(FITTING);
                for (int call = 0; call < 4; call++) { // the garbage of one call is no reason to refuse the next
                    assertThat(deck.reviews(FITTING)).isEqualTo(FITTING + 10_000 + FITTING / 100 - 1);
                }
                assertThatThrownBy(deck::cards).hasStackTraceContaining("Deck.cards: this call may change");
                assertThatThrownBy(deck::namesThrice).hasStackTraceContaining("return it in parts");
                assertThat(deck.reset()).isEqualTo(SIZE);
                deck.forgetNumbers();
                assertThat(sizes.removed).hasValue(2 * SIZE);
                assertThat(deck.reviews(SIZE)).isZero(); // a later turn, so no undo of those calls is left
                assertThat(deck.names().size()).isEqualTo(SIZE + SIZE / 2);
            }
        }
    }

    public static class Pin {
        int place;

        Pin() { MADE.incrementAndGet(); }
    }

    public record Note(String text, Pin pin) {}

    @ActorType
    public static class Board {
        @Key private int number;
        private Set<Pin> pins;
        private Set<Note> notes;

        public void fill(int size) {
            pins.addAll(Stream.generate(Pin::new).limit(size).toList());
            Stream.generate(Pin::new).limit(size).forEach(pin -> notes.add(new Note("a", pin)));
        }

        @SuppressWarnings("kay") // one pin in two sets is the subject
        public String edit() {
            Pin pin = new Pin();
            Pin first = pins.iterator().next();
            return List.of(pins.add(pin), pins.add(pin), pins.add(first), pins.remove(first), pins.contains(first),
                    pins.contains(new Pin()), notes.add(new Note("a", pin)), notes.add(new Note("a", pin))) + " "
                    + pins.size();
        }
    }

    @Test
    void aSetOfObjectsWithoutEqualsIsSearchedOnlyAmongThoseThatTheCallHas() {
        try (Engine system = builder(Board.class).start()) {
            Board board = system.actors(Board.class).of(1);
            board.fill(2000);
            MADE.set(0);

            assertThat(board.edit()).isEqualTo("[true, false, false, true, false, false, true, false] 2000");
            assertThat(MADE).hasValueLessThan(50);
        }
    }
}
