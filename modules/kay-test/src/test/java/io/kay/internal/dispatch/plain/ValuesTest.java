package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.RequestId;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.test.ActorTestKit;
import io.kay.value.ConvertedBy;

/** Absent values, the JDK's classes, ordinary classes and mutable values behave in an actor as they do in an object. */
@Promise(page = "docs/values.md", value = "Null and mutable values behave in an actor as in an object")
class ValuesTest {

    enum Role { ADMIN, GUEST, AUDITOR }

    record Mail(String text) {
        Mail {
            if (!text.contains("@")) {
                throw new IllegalArgumentException("This is no address");
            }
        }
    }

    record Cents(long count) {
        Cents {
            if (count < 0) {
                throw new IllegalArgumentException("This is a debt");
            }
        }
    }

    record Photo(byte[] pixels, List<String> tags) {}

    static class Line {
        private String product;
        private int count;
        private BigDecimal price;
        private Line gift;

        Line(String product) { this.product = product; }

        @Override
        public String toString() { return product + count + price + gift; }
    }

    interface PatternText {
        static String toStored(Pattern pattern) { return pattern.pattern(); }

        static Pattern fromStored(String text) { return Pattern.compile(text); }
    }

    @ActorType
    @ConvertedBy(PatternText.class)
    static class Order {
        private World world;
        @Key private String number;
        private @Nullable Role role = null;
        @MaxLength(8) private @Nullable String note;
        private Optional<Instant> paid;
        private ZonedDateTime due;
        private Date seen;
        private Pattern filter;
        @SuppressWarnings("kay") private Mail mail; // may stay unset
        @SuppressWarnings("kay") private Cents cents; // may stay unset
        @SuppressWarnings("kay") private Photo photo; // may stay unset
        private int[] marks;
        private Line best;
        private List<Line> lines = new ArrayList<>();
        private List<@Nullable Integer> readings = new ArrayList<>();
        private Map<Role, List<String>> users = new HashMap<>();
        private Map<YearMonth, @Nullable BigDecimal> totals = new HashMap<>();

        public void set(@Nullable Role role, @Nullable String note, ZonedDateTime due, Pattern filter, Line best) {
            this.role = role;
            this.note = note;
            this.due = due;
            this.filter = filter;
            this.best = best;
            paid = Optional.ofNullable(due).map(ZonedDateTime::toInstant);
        }

        public String optionals() { return Arrays.asList(role, note, paid, due, filter, best).toString(); }

        public @Nullable String note() { NOTES_READ.incrementAndGet(); return note; }

        public Line best() { return best; }

        public @Nullable String noteOf(String other) { return world.of(Order.class, other).note(); }

        public @Nullable String add(@RequestId String request, Set<String> products, Line gift) {
            products.forEach(product -> lines.add(new Line(product)));
            return lines.size() > products.size() ? "again" : null;
        }

        public void rate(@RequestId String request, @Nullable Integer stars) { readings.add(stars); }

        public void write(Mail to) { mail = to; }

        public String records() { return mail + " " + cents; }

        public void fill(Set<String> products) {
            seen = new Date(1);
            photo = new Photo(new byte[1], new ArrayList<>());
            marks = new int[1];
            best = new Line("best");
            products.forEach(product -> lines.add(new Line(product)));
        }

        public void changeInPlace() {
            seen.setTime(5);
            photo.pixels()[0] = 7;
            photo.tags().add("sea");
            marks[0]++;
            best.gift = new Line("card");
            users.computeIfAbsent(Role.AUDITOR, _ -> new ArrayList<>()).add("ann");
            users.computeIfAbsent(Role.GUEST, _ -> new ArrayList<>()).add("bob");
        }

        /** The source of this handler looks as if it only read. */
        public void raise() {
            for (Line line : lines) {
                line.price = new BigDecimal("1.50");
            }
        }

        public void changeAndRefuse() { changeInPlace(); raise(); throw new RefusedException("No"); }

        public String mutables() {
            return List.of(seen.getTime(), photo.pixels()[0], photo.tags(), marks[0], best, lines, users).toString();
        }

        public String shuffle(long seed) {
            Random random = new Random(seed);
            List<Line> held = new ArrayList<>();
            for (int step = 0; step < 8; step++) {
                int at = random.nextInt(lines.size() + 1);
                Line fresh = new Line("p" + step);
                held.add(fresh);
                switch (at == lines.size() ? 0 : random.nextInt(7)) {
                    case 0, 1, 2 -> lines.add(at, fresh);
                    case 3 -> held.add(lines.remove(at));
                    case 4 -> held.add(lines.set(at, fresh));
                    case 5 -> Collections.swap(lines, at, 0);
                    default -> held.add(lines.get(at));
                }
                held.get(random.nextInt(held.size())).count++;
            }
            return lines.toString();
        }

        public void read(List<@Nullable Integer> more) {
            readings.addAll(more);
            totals.put(YearMonth.of(2030, 1), null);
        }

        public List<@Nullable Integer> readings() { return readings; }

        public String totals() { return totals + " " + totals.containsKey(YearMonth.of(2030, 1)); }
    }

    @SuppressWarnings("kay") // it counts runs
    private static final AtomicLong NOTES_READ = new AtomicLong();
    private static final String NOTHING = "[null, null, Optional.empty, null, null, null]";

    @AutoClose private final ActorTestKit kay = ActorTestKit.of(Order.class).seed(1);
    private final Order order = kay.actors(Order.class).of("1");

    @Test
    void aValueIsAbsentUntilItIsSetAndAfterItIsCleared() {
        assertThat(order.optionals()).isEqualTo(NOTHING);

        order.set(Role.ADMIN, "", Instant.EPOCH.atZone(ZoneId.of("Europe/Rome")), Pattern.compile("a+"),
                new Line(null));
        assertThat(order.optionals()).isEqualTo(
                "[ADMIN, , Optional[1970-01-01T00:00:00Z], 1970-01-01T01:00+01:00[Europe/Rome], a+, null0nullnull]");

        order.set(null, null, null, null, null);
        assertThat(order.optionals()).isEqualTo(NOTHING);
    }

    @Test
    void aRecordBeginsAsZeroOnlyIfItsConstructorAcceptsThat() {
        assertThat(order.records()).isEqualTo("null Cents[count=0]");

        order.write(new Mail("a@b"));
        assertThat(order.records()).startsWith("Mail[text=a@b]");
    }

    @Test
    void changesInsideValuesAreCommitted(@TempDir Path directory) {
        Supplier<Engine> start = () -> new ActorSystemBuilder().actorType(Order.class)
                .workers(1)
                .snapshots(SnapshotSettings.in(directory))
                .commits(true)
                .start();
        for (Consumer<Order> step : List.<Consumer<Order>>of(it -> it.fill(Set.of("tea")), Order::changeInPlace,
                Order::raise)) {
            try (Engine system = start.get()) {
                step.accept(system.actors(Order.class).of("1"));
            }
        }
        try (Engine system = start.get()) {
            assertThat(system.actors(Order.class).of("1").mutables())
                    .isEqualTo(
                            "[5, 7, [sea], 1, best0nullcard0nullnull, [tea01.50null], {GUEST=[bob], AUDITOR=[ann]}]");
        }
    }

    @Test
    void aRefusalUndoesChangesInsideValues() {
        order.fill(Set.of("tea"));
        String before = order.mutables();

        assertThatThrownBy(order::changeAndRefuse).isInstanceOf(RefusedException.class);
        assertThat(order.mutables()).isEqualTo(before);
    }

    @Test
    void elementsKeepTheirIdentityWhileTheListChanges() {
        Order object = new Order();
        for (long seed = 0; seed < 100; seed++) {
            assertThat(order.shuffle(seed)).isEqualTo(object.shuffle(seed));
        }
    }

    @Test
    void markedElementsMayBeNull() {
        order.read(Arrays.asList(0, null));

        assertThat(order.readings()).containsExactly(0, null);
        assertThat(order.totals()).isEqualTo("{2030-01=null} true");
    }

    @Test
    void anObjectThatCannotBeCopiedIsRefusedAtItsSender() {
        Line cycle = new Line("tea");
        cycle.gift = cycle;

        assertThatThrownBy(() -> order.set(null, null, null, null, cycle))
                .hasMessageContaining("Line refers back to itself");
        assertThatThrownBy(() -> order.set(null, null, null, null, new Line("tea") {}))
                .hasMessageContaining("where a Line is declared");
        assertThat(order.optionals()).isEqualTo(NOTHING);
    }

    @Test
    void anAnswerMayBeNullOnEachWay() {
        try (Engine system =
                new ActorSystemBuilder().actorType(Order.class).workers(1).failurePolicy(FailurePolicy.UNDO).start()) {
            Actors<Order> orders = system.actors(Order.class);
            var note = orders.question(Order::note);
            ReactiveActorSystem reactive = new ReactiveActorSystem(system);

            orders.of("1").set(null, null, null, null, null);
            orders.of("2").set(null, null, null, null, null);
            assertThat(orders.of("1").note()).isNull();
            assertThat(orders.of("1").best()).isNull();
            assertThat(orders.of("2").noteOf("1")).isNull();
            assertThat(system.collect(orders.all(), note, Collectors.toList()).join()).containsExactly(null, null);
            assertThat(reactive.askEach(orders.all(), note).collectList().block()).isEmpty();

            long before = NOTES_READ.get();
            var first = reactive.watchAnswers(new KeyAddress<>(Order.class, "1"), note, Duration.ofMillis(1))
                    .next()
                    .toFuture();
            while (NOTES_READ.get() < before + 3 && !first.isDone()) {
                Thread.yield();
            }
            orders.of("1").set(null, "there", null, null, null);
            assertThat(first.join()).isEqualTo("there");
        }
    }

    @Test
    void aRepeatedRequestIsKnownByItsValues() {
        assertThat(order.add("a", new LinkedHashSet<>(List.of("tea", "jam")), new Line("card"))).isNull();
        assertThat(order.add("a", new LinkedHashSet<>(List.of("jam", "tea")), new Line("card"))).isNull();
        assertThatThrownBy(() -> order.add("a", Set.of("tea", "jam"), new Line("bow")))
                .isInstanceOf(RefusedException.class);

        order.rate("b", null);
        order.rate("b", null);
        assertThatThrownBy(() -> order.rate("b", 0)).isInstanceOf(RefusedException.class);
        assertThat(order.readings()).hasSize(1);
    }
}
