package io.kay.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A view may let go of an object only if the handler cannot change it. */
class ChangeScanTest {

    static class Tag {
        int uses;

        void use() { uses++; }
    }

    static class Item {
        int count;
        final List<Tag> tags = new ArrayList<>();
        final int[] sizes = new int[1];

        int count() { return count; }

        void count(int value) { count = value; }
    }

    interface Pricing {
        int rate(String region);

        void adjust(Item item);
    }

    record Total(long sum) {}

    static class Helper {
        final List<Item> items;

        Helper(List<Item> items) { this.items = items; }

        void run() { items.getFirst().count = 0; }
    }

    /** The scan needs only class files, so this need not be an actor type. */
    static class Shelf {
        final List<Item> items = new ArrayList<>();
        final Pricing pricing;
        final Consumer<Item> listener;
        long total;

        Shelf(Pricing pricing, Consumer<Item> listener) {
            this.pricing = pricing;
            this.listener = listener;
        }

        Total sum() { return new Total(items.stream().mapToLong(Item::count).sum()); }

        void loop() {
            for (Item item : items) {
                total += item.count * pricing.rate("north") + item.tags.size();
            }
        }

        List<Item> best() { return items.stream().sorted(Comparator.comparing(Item::count)).limit(3).toList(); }

        void prune() { items.removeIf(item -> item.count == 0); }

        void assign() { items.forEach(item -> item.count++); }

        void setter() { items.getLast().count(1); }

        void nestedObject() { items.forEach(item -> item.tags.forEach(Tag::use)); }

        void nestedList() { items.getFirst().tags.clear(); }

        void nestedArray() { items.getFirst().sizes[0] = 1; }

        void bean() { items.forEach(pricing::adjust); }

        void function() { items.forEach(listener); }

        void helper() { new Helper(items).run(); }

        void reflection() throws ReflectiveOperationException {
            Item.class.getDeclaredField("count").setInt(items.getFirst(), 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sum", "loop", "best", "prune"})
    void aHandlerThatOnlyReadsIsKnownTo(String handler) {
        assertThat(new ChangeScan(Shelf.class, handler).mayChange(Item.class)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"assign", "setter", "nestedObject", "nestedList", "nestedArray", "bean", "function",
            "helper", "reflection"})
    void eachWayToAChangeCounts(String handler) {
        assertThat(new ChangeScan(Shelf.class, handler).mayChange(Item.class)).isTrue();
    }
}
