package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.annotation.ActorType;
import io.kay.annotation.MaxLength;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** What the views of large collections add to their pages: hashes, orders of keys, and the handler's own objects. */
@Slow
class LargeViewsTest {

    private static final int SIZE = 1500;
    private static final AtomicInteger DECODED = new AtomicInteger();

    enum Side { BUY, SELL }

    record Offer(long price, Side side, String trader) {
        Offer {
            DECODED.incrementAndGet();
        }
    }

    record Name(String text) {
        @Override
        public boolean equals(Object other) { return other instanceof Name name && name.text.equalsIgnoreCase(text); }

        @Override
        public int hashCode() { return text.toLowerCase(Locale.ROOT).hashCode(); }
    }

    static final class Item {
        long number;
        long stock;

        static Item of(long number) {
            Item item = new Item();
            item.number = number;
            return item;
        }

        @Override
        public boolean equals(Object other) { return other instanceof Item item && item.number == number; }

        @Override
        public int hashCode() { return Long.hashCode(number); }
    }

    /** Long enough to lie outside its leaf. */
    record Page(int number, @MaxLength(120) String text) {}

    @ActorType(partitions = 1)
    static class Market {

        private Set<Offer> offers;
        private Set<Name> names;
        private Set<Item> catalog;
        private List<Item> items;
        private List<Page> pages;
        private List<Byte> levels;
        private Map<UUID, Integer> byToken;
        private Map<Instant, Integer> byTime;
        private Map<LocalDate, Integer> byDay;
        private Map<Duration, Integer> byLength;

        public void changeSets() {
            changeLikeASet(offers, i -> new Offer(i / 2, Side.values()[i % 2], "t"));
            changeLikeASet(names, i -> new Name((i % 2 == 0 ? "name " : "NAME ") + i / 2));
            changeLikeASet(catalog, Item::of);
            catalog.iterator().next().number = -1;
        }

        public int decodedBySearch() {
            assertThat(catalog.contains(Item.of(-1))).isTrue();
            Offer last = List.copyOf(offers).getLast();
            DECODED.set(0);
            assertThat(offers.contains(last)).isTrue();
            return DECODED.get();
        }

        public void changeLists() {
            changeLikeAList(pages, i -> new Page(i, "p"));
            changeLikeAList(levels, i -> (byte) i);
            changeLikeAList(items, Item::of).forEach(item -> item.stock = item.number + 1);
        }

        public boolean isStocked() {
            return !items.isEmpty() && items.stream().allMatch(item -> item.stock == item.number + 1);
        }

        public void changeMaps() {
            changeLikeAMap(byToken, random -> new UUID((long) random.nextInt(64) << 58, random.nextLong()));
            changeLikeAMap(byTime, random -> Instant.ofEpochMilli(250L * random.nextInt(600)));
            changeLikeAMap(byDay, random -> LocalDate.ofEpochDay(random.nextInt(9000)));
            changeLikeAMap(byDay, random -> LocalDate.ofEpochDay(random.nextInt(-4_000_000, 4_000_000)));
            changeLikeAMap(byLength, random -> Duration.ofSeconds(random.nextInt(9000)));
        }
    }

    @AutoClose private final ActorTestKit kay = ActorTestKit.of(Market.class).inOrder();
    private final Market market = kay.actors(Market.class).of(kay.actors(Market.class).create());

    @Test
    void aSetFindsWhatEqualsCallsEqualWithoutReadingAll() {
        market.changeSets();

        assertThat(market.decodedBySearch()).isLessThan(100);
    }

    @Test
    void objectsFollowTheirElementsThroughBulkChanges() {
        market.changeLists();

        assertThat(market.isStocked()).isTrue();
    }

    @Test
    void keysThatAreStoredAsTextsComeInTheirNaturalOrder() {
        market.changeMaps();
    }

    private static <E> void changeLikeASet(Set<E> view, IntFunction<E> sample) {
        Random random = new Random(1);
        Set<E> model = new LinkedHashSet<>();
        for (int i = 0; i < SIZE; i++) {
            List<E> some = random.ints(i % 200 == 0 ? 400 : 1, 0, 2 * SIZE).mapToObj(sample).toList();
            Predicate<Set<E>> step = switch (i % 200 == 0 ? i % 3 : random.nextInt(7)) {
                case 0, 1 -> set -> set.addAll(some);
                case 2 -> set -> set.removeAll(some);
                case 3 -> set -> set.containsAll(some);
                case 4 -> i % 20 == 0 ? set -> set.removeIf(some::contains) : LargeViewsTest::removeFirst;
                default -> set -> set.add(some.getFirst());
            };
            assertThat(step.test(view)).isEqualTo(step.test(model));
        }
        assertThat(List.copyOf(view)).isEqualTo(List.copyOf(model));
        assertThat(view.containsAll(model)).isTrue();
    }

    private static boolean removeFirst(Set<?> set) {
        Iterator<?> elements = set.iterator();
        Object first = elements.next();
        elements.remove();
        return set.contains(first);
    }

    private static <E> List<E> changeLikeAList(List<E> view, IntFunction<E> sample) {
        Random random = new Random(2);
        List<E> model = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            List<E> some = random.ints(random.nextInt(150), 0, SIZE).mapToObj(sample).toList();
            int from = random.nextInt(model.size() + 1);
            int to = from + random.nextInt(model.size() - from + 1);
            for (List<E> list : List.of(view, model)) {
                switch (i % 7) {
                    case 5 -> list.subList(from, to).clear();
                    case 6 -> list.removeAll(some);
                    default -> list.addAll(from, some);
                }
            }
            assertThat(List.copyOf(view)).isEqualTo(model);
        }
        return model;
    }

    private static <K> void changeLikeAMap(Map<K, Integer> view, Function<Random, K> sample) {
        Random random = new Random(3);
        Map<K, Integer> model = new TreeMap<>();
        for (int i = 0; i < 400; i++) {
            K key = sample.apply(random);
            assertThat(view.put(key, i)).isEqualTo(model.put(key, i));
        }
        for (int divisor = 3; divisor > 0; divisor--) {
            assertThat(List.copyOf(view.entrySet())).isEqualTo(List.copyOf(model.entrySet()));
            int every = divisor;
            view.values().removeIf(value -> value % every == 0);
            model.values().removeIf(value -> value % every == 0);
        }
        assertThat(view).isEmpty();
    }
}
