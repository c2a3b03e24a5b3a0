package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** A change of a migration's parameter is lost, so the compiler warns of it and the start refuses it. */
@Slow
@Promise(page = "kay-engine/src/main/java/io/kay/migration/package-info.java",
        value = "A migration that would lose a change of its parameter is refused")
class MigrationParametersTest {

    private static final List<String> LOST = List.of(
            "(List<Item> items) { items.forEach(item -> item.cents *= 100); }",
            "(List<Item> items) { for (Item item : items) { item.cents++; count += item.cents; } }",
            "(List<Item> items) { items.forEach(Item::round); }",
            "(List<Item> items) { items.stream().filter(it -> it.cents > 0).forEach(it -> it.round()); }",
            "(List<Item> items) { Item first = items.getFirst(); first.cents = 1; }",
            "(List<Item> items) { items.removeIf(item -> item.cents == 0); count = items.size(); }",
            "(List<Item> items) { for (int i = 0; i < items.size(); i++) items.get(i).cents = i; }",
            "(List<Item> items) { for (var all = items.iterator(); all.hasNext();) { all.next(); all.remove(); } }",
            "(List<Item> items) { items.forEach(item -> item.cents = 1); this.items.add(new Item()); }",
            "(List<Item> items) { roundAll(items); }",
            "(List<Item> items) { items.forEach(this::reset); }",
            "(List<Item> articles) { articles.clear(); count = articles.size(); }",
            "(Map<String, Long> sizes) { for (var entry : sizes.entrySet()) entry.setValue(0L); }",
            "(Item gone) { gone.cents = 3; }",
            "(int[] gone) { gone[0] = 3; }",
            "(int gone) { gone += 50; }",
            "(long count) { if (count < 0) count = 0; }",
            "(long count) { this.count = count; count *= 100; }",
            "(String note) { note = note.trim(); count = note.length(); }");

    private static final List<String> STORED = List.of(
            "(List<Item> items) { items.forEach(item -> item.cents *= 100); this.items = items; }",
            "(List<Item> items) { this.items.clear(); for (Item it : items) { it.round(); this.items.add(it); } }",
            "(List<Item> items) { items.forEach(Item::round); this.items.clear(); items.forEach(this.items::add); }",
            "(List<Item> items) { items.forEach(Item::round); var all = new ArrayList<>(items); keep(all); }",
            "(List<Item> items) { var all = new ArrayList<>(items); all.removeFirst(); count = all.size(); }",
            "(List<Item> items) { items.forEach(item -> count += item.cents); }",
            "(List<Item> gone) { this.items = gone; gone.add(new Item()); }",
            "(List<Item> gone) { gone.sort(null); count = gone.getFirst().cents; }",
            "(List<Item> gone) { while (!gone.isEmpty()) { count += gone.get(0).cents; gone.remove(0); } }",
            "(int gone) { while (gone > 0) { count++; gone /= 10; } }",
            "(String note) { note = note.trim(); this.note = note; }",
            "(@SuppressWarnings(\"kay\") long count) { count++; }");

    @TempDir private Path directory;

    private String compile(String name, String members) throws IOException {
        return Compiler.JAVAC.compile(directory.resolve(name), List.of(), """
                import io.kay.migration.Migration;
                @ActorType public class Cart {
                    static class Item { long cents; void round() { cents -= cents % 5; } }
                    @Key private String owner;
                    @Formerly("articles") private List<Item> items;
                    private Map<String, Long> sizes;
                    private long count;
                    private String note = "";
                    public long next() { return ++count; }
                    public static long use(Actors<Cart> all) { return all.of("ann").next(); }
                    private void roundAll(List<Item> all) { for (Item item : all) item.round(); }
                    private void reset(Item item) { item.cents = 0; }
                    private void keep(List<Item> kept) { items = kept; }
                """ + members + "}");
    }

    private static String migrations(String name, int first, List<String> methods) {
        return IntStream.range(0, methods.size())
                .mapToObj(i -> "@Migration(" + (first + i) + ") void " + name + i + methods.get(i) + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void onlyAChangeThatNothingStoresFailsTheBuild() throws IOException {
        String output = compile("all", migrations("lost", 1, LOST) + migrations("stored", LOST.size() + 1, STORED));
        assertThat(output.lines()
                .filter(line -> line.contains("error: "))
                .map(line -> line.replaceFirst(".*error: Cart\\.(\\w+).*", "$1")))
                .containsExactlyElementsOf(IntStream.range(0, LOST.size()).mapToObj(i -> "lost" + i).toList());
    }

    private Object run(String name, String members) throws IOException, ReflectiveOperationException {
        compile(name, members);
        Class<?> cart = Compiler.load("Cart", directory.resolve(name));
        try (Engine system = new ActorSystemBuilder().actorType(cart)
                .workers(1)
                .askTimeout(Duration.ofMinutes(2))
                .commits(true)
                .snapshots(SnapshotSettings.in(directory.resolve("state")))
                .start()) {
            return cart.getMethod("use", Actors.class).invoke(null, system.actors(cart));
        }
    }

    @Test
    void suchAMethodRunsOnceItIsMendedOrWaived() throws IOException, ReflectiveOperationException {
        assertThat(run("first", "")).isEqualTo(1L);
        assertThat(compile("wrong", "@Migration(1) void scale(long count) { count *= 100; }"))
                .contains("error: Cart.scale(count)", "this.count", "@SuppressWarnings");
        assertThat(run("mended", """
                @Migration(1) void scale(long count) { this.count = count * 100; }
                @Migration(2) @SuppressWarnings("kay") void measure(long count) { count *= 2; note = "" + count; }
                """)).isEqualTo(101L);
    }
}
