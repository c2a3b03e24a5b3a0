package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Makes the blocks {@code java fragment} of a guide compile: each becomes a method of the class {@code Fragment}. */
final class Fragments {

    /** The variables that a guide's fragments use. */
    private static final Map<String, String> PARAMETERS = Map.ofEntries(
            Map.entry("accessors.md", "ActorSystem system"),
            Map.entry("bookings.md", "Bookings bookings, Actors<Section> sections"),
            Map.entry("commits.md", "ActorSystem system, Actors<Product> products, List<String> skus"),
            Map.entry("failures.md", "ActorSystem system, Panic panic"),
            Map.entry("history.md", "History history"),
            Map.entry("import.md", "Imports imports"),
            Map.entry("keys.md", "Actors<Ticket> tickets, World world, String request, String subject"),
            Map.entry("performance.md", "Actors<Product> products, List<String> skus"),
            Map.entry("placement.md", "Bookings bookings, String event, List<Hold> seats"),
            Map.entry("plain-classes.md", "Actors<Wallet> wallets"),
            Map.entry("pods.md", "Actors<?> carts"),
            Map.entry("queries.md", "Products products"),
            Map.entry("simulations.md", "Walks walks, Actors<Walker> walkers"),
            Map.entry("spaces.md", "io.kay.runs.RunBuilder model, int x, int y"),
            Map.entry("testing.md", "ActorTestKitBuilder kit"));
    private static final String IMPORTS = """
            import static org.assertj.core.api.Assertions.*;
            import io.kay.*;
            import io.kay.bookings.*;
            import io.kay.engine.ActorSystemBuilder;
            import io.kay.events.history.*;
            import io.kay.failure.*;
            import io.kay.imports.Imports;
            import io.kay.query.Query;
            import io.kay.runs.Run;
            import io.kay.sim.*;
            import io.kay.space.Layer;
            import io.kay.test.*;
            import java.nio.file.Path;
            import java.time.Duration;
            import java.util.List;
            """;

    private Fragments() {}

    /** The whole classes of a guide, and one with its fragments as the methods {@code run0}, {@code run1} and so on. */
    static List<String> withClasses(Path guide) throws IOException {
        List<String> sources = new ArrayList<>(Documentation.blocks(guide, "java"));
        List<String> fragments = Documentation.blocks(guide, "java fragment");
        if (fragments.isEmpty()) {
            return sources;
        }
        String name = guide.getFileName().toString();
        assertThat(PARAMETERS).as("the variables of fragments").containsKey(name);
        if (sources.isEmpty()) {
            sources.addAll(borrowed());
        }
        StringBuilder source = new StringBuilder();
        sources.getFirst().lines().filter(line -> line.startsWith("package ")).forEach(source::append);
        source.append(IMPORTS).append("public class Fragment {\n");
        for (int i = 0; i < fragments.size(); i++) {
            source.append("public static void run%d(%s) {%n%s}%n".formatted(i, PARAMETERS.get(name), fragments.get(i)));
        }
        sources.add(source + "}");
        return sources;
    }

    /** A guide without classes speaks of the shop. */
    private static List<String> borrowed() throws IOException {
        Path shop = Documentation.root().resolve("samples/shop/src/main/java/com/example/shop");
        List<String> sources = new ArrayList<>();
        for (String actor : List.of("Cart", "Order", "Product", "Wallet")) {
            sources.add(Files.readString(shop.resolve(actor + ".java")));
        }
        return sources;
    }
}
