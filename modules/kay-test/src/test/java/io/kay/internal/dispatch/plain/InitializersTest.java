package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.test.ActorTestKit;

/** An initializer runs once for many instances, so it must give each the same value. */
class InitializersTest {

    static class Address {
        private String country = "DE";
        private final Set<DayOfWeek> days;

        Address() { this(EnumSet.noneOf(DayOfWeek.class)); }

        Address(Set<DayOfWeek> days) { this.days = days; }

        static Address open() { return new Address(EnumSet.allOf(DayOfWeek.class)); }
    }

    @ActorType
    static class Shop {
        @Key private String name;
        private Optional<String> motto = Optional.empty();
        private LocalTime opens = LocalTime.of(9, 30);
        private Locale locale = Locale.of("de", "AT");
        private Currency currency = Currency.getInstance("EUR");
        private URI home = URI.create("urn:shop");
        private Date founded = new Date(5);
        @SuppressWarnings("kay") // its order does not matter here
        private Set<DayOfWeek> closed = EnumSet.of(DayOfWeek.SUNDAY);
        private Map<DayOfWeek, Integer> hours = new EnumMap<>(DayOfWeek.class);
        private boolean[] doors = {false, true};
        private int[][] shelves = new int[2][1];
        private Address address = new Address();
        private Address branch = Address.open();
        private Address store = new Address(EnumSet.allOf(DayOfWeek.class));

        public String move() {
            address.country += "!";
            return List.of(motto, opens, locale, currency, home, founded.getTime(), closed, hours, doors[1],
                    ++shelves[1][0], address.country, branch.days.size()).toString();
        }
    }

    @Test
    void eachInstanceBeginsWithItsOwnCopy() {
        try (ActorTestKit kay = ActorTestKit.of(Shop.class).inOrder()) {
            assertThat(kay.actors(Shop.class).of("a").move()).isEqualTo(new Shop().move());
            assertThat(kay.actors(Shop.class).of("b").move()).isEqualTo(new Shop().move());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"motto", "opens", "locale", "home", "founded", "doors", "shelves", "branch", "store"})
    void anUpgradeGetsTheValueWithoutTheConstructor(String field) throws ReflectiveOperationException {
        assertThat(ClassScan.of(Shop.class).initial(field)).usingRecursiveComparison()
                .isEqualTo(Shop.class.getDeclaredField(field).get(new Shop()));
    }

    static class Now {
        LocalDateTime value = LocalDateTime.now();
    }

    static class NewDate {
        Date value = new Date();
    }

    static class DefaultLocale {
        Optional<Locale> value = Optional.of(Locale.getDefault());
    }

    static class DefaultZone {
        ZoneId[] value = {ZoneId.systemDefault()};
    }

    static class Stamp extends NewDate {}

    static class Stamped {
        Stamp value = new Stamp();
    }

    static class Counted {
        static final int[] COUNT = {0};
        int value = next();

        static int next() { return COUNT[0]++; }
    }

    @ParameterizedTest
    @ValueSource(classes = {Now.class, NewDate.class, DefaultLocale.class, DefaultZone.class, Stamped.class,
            Counted.class})
    void whatDependsOnTheTimeOrTheMachineIsRefused(Class<?> type) {
        assertThatThrownBy(() -> ClassScan.of(type)).hasMessageContaining("value: its initial value is not a constant");
    }

    record Price(long cents) {}

    /** Settings that are absent, which no compiler can know. */
    static final class Absent {
        static final String TEXT = absent();
        static final Integer NUMBER = absent();
        static final Price PRICE = absent();
        static final YearMonth MONTH = absent();
        static final List<String> TEXTS = absent();
        static final Optional<String> OPTION = absent();

        private Absent() {}

        @SuppressWarnings("TypeParameterUnusedInFormals")
        private static <T> T absent() { return null; }

        static String text() { return TEXT; }
    }

    @ActorType
    static class NullText {
        @Key private String name;
        private String value = Absent.TEXT;

        public boolean accepts(String given) { return given.equals(value); }
    }

    @ActorType
    static class NullNumber {
        @Key private String name;
        private Integer value;

        NullNumber() { value = Absent.NUMBER; }

        public int value() { return value; }
    }

    @ActorType
    static class NullRecord {
        @Key private String name;
        private Price value = Absent.PRICE;

        public long cents() { return value.cents(); }
    }

    abstract static class Guarded {
        private String value = Absent.text();

        public boolean accepts(String given) { return given.equals(value); }
    }

    @ActorType
    static class NullInSuperclass extends Guarded {
        @Key private String name;
    }

    @ActorType
    static class NullAfterOneBirth {
        private String value = Absent.TEXT;

        @Spawn
        public void open(String given) { value = given; }

        @Spawn
        public void openIf(String given, boolean wanted) {
            if (wanted) {
                value = given;
            }
        }

        public String value() { return value; }
    }

    @ParameterizedTest
    @ValueSource(classes = {NullText.class, NullNumber.class, NullRecord.class, NullInSuperclass.class,
            NullAfterOneBirth.class})
    void aNullThatWouldBeStoredAsAValueFailsTheStart(Class<?> type) {
        assertThatThrownBy(() -> ActorTestKit.of(type).inOrder().close())
                .hasMessageContainingAll(type.getSimpleName() + ".value: its initializer gives null", "@Nullable");
    }

    @ActorType
    static class NullList {
        @Key private String name;
        private List<String> value = Absent.TEXTS;

        public boolean isOpenToAll() { return value.isEmpty(); }
    }

    @ActorType
    static class NullOptional {
        @Key private String name;
        private Optional<String> value = Absent.OPTION;

        public boolean isOpenToAll() { return value.isEmpty(); }
    }

    @ParameterizedTest
    @ValueSource(classes = {NullList.class, NullOptional.class})
    void soDoesANullThatWouldBeStoredAsEmpty(Class<?> type) {
        assertThatThrownBy(() -> ActorTestKit.of(type).inOrder().close())
                .hasMessageContainingAll("value: its initializer gives null", "give an empty");
    }

    record Token(String text) {}

    @ActorType
    static class NullInside {
        @Key private String name;
        private Token value = new Token(Absent.TEXT);

        public boolean accepts(String given) { return given.equals(value.text()); }
    }

    @Test
    void aNullInsideAnInitialValueFailsTheBirth() {
        try (ActorTestKit kay = ActorTestKit.of(NullInside.class).inOrder()) {
            assertThatThrownBy(() -> kay.actors(NullInside.class).of("a").accepts("")).hasStackTraceContaining("null");
        }
    }

    @ActorType
    static class Lenient {
        @Key private String name;
        private @Nullable String marked = Absent.TEXT;
        private YearMonth month = Absent.MONTH;
        private String assigned = Absent.TEXT;
        private List<String> none = null;

        @Spawn
        public void open(String given) { assigned = given; }

        public String show() { return marked + " " + month + " " + assigned + " " + none; }
    }

    @Test
    void aNullPassesWhereItCanBeStoredOrEachBirthReplacesIt() {
        try (ActorTestKit kay = ActorTestKit.of(Lenient.class).inOrder()) {
            Lenient lenient = kay.actors(Lenient.class).of("a");
            lenient.open("given");

            assertThat(lenient.show()).isEqualTo("null null given []");
        }
    }
}
