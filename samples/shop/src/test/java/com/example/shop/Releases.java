package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Four releases of the shop, each built on the one before.
 *
 * <ol>
 * <li>The first adds a holder and a tier to each wallet.
 * <li>The second is {@code version-2}, with migrations that fill new fields of orders and products. It can be undone.
 * <li>The third splits the holder and pays each older wallet a bonus. It has a new parameter, a new component in an
 *     answer and a new constant.
 * <li>The fourth makes changes of the same kinds again, as a migration runs only once, and kills need their own.
 * </ol>
 */
final class Releases {

    /** An order never changes, so it shows whether those that the first release has created are migrated. */
    private static final String ORDER = """
            private int pieces;

            @io.kay.migration.Migration(1) void countPieces() {
                pieces = lines.stream().mapToInt(Cart.Line::count).sum();
            }
            """;
    /** A product changes with each sale, also while the first release runs. */
    private static final String PRODUCT = """
            @io.kay.migration.Migration(1) void sumRevenue() { revenue = stock.sold() * cents; }
            """;
    private static final String AUDIT_CONTROLLER = """
            package com.example.shop;

            import java.util.List;
            import io.kay.Actors;
            import io.kay.query.Query;
            import org.springframework.web.bind.annotation.*;

            @RestController
            record AuditController(Actors<Order> orders, Actors<Product> products) {

                record Placed(long cents, int pieces) {}
                record Sold(String sku, Product.Stock stock, long revenue) {}

                @GetMapping("/audit/orders")
                List<Placed> placed() { return Query.from(orders).list(Placed.class).join(); }

                @GetMapping("/audit/products")
                List<Sold> sold() { return Query.from(products).list(Sold.class).join(); }
            }
            """;
    private static final String THIRD = """
            private String given = "";
            private String family = "";
            private int splits;
            private int bonuses;
            private boolean beforeFourth;

            @io.kay.migration.Migration(1) void split(String holder) {
                given = holder.substring(0, holder.indexOf(' '));
                family = holder.substring(holder.indexOf(' ') + 1);
                splits++;
                beforeFourth = true;
            }

            @io.kay.migration.Migration(value = 2, online = true) void payBonus() {
                bonuses++;
                world.of(Wallet.class, "+" + customer).charged(1);
            }
            """;
    private static final String FOURTH = """
            private int counts;
            private int gifts;

            @io.kay.migration.Migration(3) void count() {
                counts++;
                Fuse.burn("count");
            }

            @io.kay.migration.Migration(value = 4, online = true) void payGift() {
                gifts++;
                world.of(Wallet.class, "*" + customer).charged(1);
                Fuse.burn("payGift");
            }
            """;
    private static final String WALLET_AUDIT = """
            public record Audit(String customer, long balance, boolean older, String given, String family, int splits,
                    int bonuses%s) {}
            """;
    private static final String WALLET_ROUTE = """
            @GetMapping("/audit/wallets")
            List<Wallet.Audit> audit() { return io.kay.query.Query.from(wallets).list(Wallet.Audit.class).join(); }
            """;
    /** A new component stays out of the JSON, so that a repeated request has the same body in all releases. */
    private static final String COMPONENT =
            ", @com.fasterxml.jackson.annotation.JsonIgnore @org.jspecify.annotations.Nullable String ";
    private static final String DEPOSIT = "deposit(@RequestId String request, int cents";
    private static final String CALL = "deposit(request, amount.cents()";
    private static final String CHECK = "requirePositive(cents);";

    private Releases() {}

    static Path first(Path folder) throws IOException {
        return compile(folder.resolve("release-1"), firstSources());
    }

    static Path second(Path folder) throws IOException {
        return compile(folder.resolve("release-2"), secondSources());
    }

    static Path third(Path folder) throws IOException {
        String wallet =
                wallet("GOLD, BASIC", COMPONENT + "payer", ", customer", THIRD + WALLET_AUDIT.formatted(""));
        // Only a deposit, a top-up or a bonus creates a wallet.
        wallet = replace(wallet, CHECK, CHECK + " beforeFourth = true;");
        wallet = replace(wallet, "balance += cents;", "balance += cents; beforeFourth = true;");
        return compile(folder.resolve("release-3"), withParameters(wallet, "source"));
    }

    static Path fourth(Path folder) throws IOException {
        String wallet = wallet("SILVER, GOLD, BASIC", COMPONENT + "payer" + COMPONENT + "payee", ", customer, \"shop\"",
                THIRD + FOURTH + WALLET_AUDIT.formatted(", boolean beforeFourth, int counts, int gifts"));
        return compile(folder.resolve("release-4"), withParameters(wallet, "source", "channel"));
    }

    private static Map<String, String> firstSources() throws IOException {
        String wallet = replace(wallet("BASIC", "", "", "private String holder = \"\";"), CHECK,
                CHECK + " older = true; holder = \"Ann \" + customer;");
        return new HashMap<>(
                Map.of("Wallet", wallet, "ShopController", source("ShopController"), "Cart", source("Cart")));
    }

    private static Map<String, String> secondSources() throws IOException {
        Map<String, String> sources = firstSources();
        sources.put("Order", withMembers(replace(source("Order"), "this.lines = lines;",
                "this.lines = lines; pieces = lines.stream().mapToInt(Cart.Line::count).sum();"), ORDER));
        sources.put("Product", withMembers(Files.readString(Path.of("version-2/Product.java")), PRODUCT));
        sources.put("RevenueController", Files.readString(Path.of("version-2/RevenueController.java")));
        sources.put("AuditController", AUDIT_CONTROLLER);
        return sources;
    }

    /** The second release with another wallet, whose deposits get these parameters. */
    private static Map<String, String> withParameters(String wallet, String... names) throws IOException {
        String parameters = Stream.of(names)
                .map(name -> ", @io.kay.upgrade.Backfill(\"web\") String " + name)
                .collect(Collectors.joining());
        Map<String, String> sources = secondSources();
        sources.put("Wallet", replace(wallet, DEPOSIT, DEPOSIT + parameters));
        sources.put("ShopController", withMembers(
                replace(source("ShopController"), CALL, CALL + ", \"web\"".repeat(names.length)), WALLET_ROUTE));
        return sources;
    }

    private static String wallet(String tiers, String component, String argument, String members) throws IOException {
        String wallet =
                replace(source("Wallet"), "long paid, long balance", "long paid, long balance, Tier tier" + component);
        return withMembers(replace(wallet, "lines, total, balance", "lines, total, balance, Tier.BASIC" + argument),
                "public enum Tier { " + tiers + " } private boolean older; " + members);
    }

    private static String source(String name) throws IOException {
        return Files.readString(Path.of("src/main/java/com/example/shop", name + ".java"));
    }

    private static String replace(String source, String text, String replacement) {
        assertThat(source).contains(text);
        return source.replace(text, replacement);
    }

    private static String withMembers(String source, String members) {
        return source.substring(0, source.lastIndexOf('}')) + members + "}";
    }

    private static Path compile(Path classes, Map<String, String> sources) throws IOException {
        Path folder = Files.createDirectories(classes.resolve("sources"));
        List<Path> files = new ArrayList<>();
        for (var source : sources.entrySet()) {
            files.add(Files.writeString(folder.resolve(source.getKey() + ".java"), source.getValue()));
        }
        ShopProcess.compile(classes, files.toArray(Path[]::new));
        return classes;
    }
}
