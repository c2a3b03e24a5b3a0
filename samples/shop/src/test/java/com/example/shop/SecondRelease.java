package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Two releases of the shop. The first adds a holder and a tier to each wallet. The second splits the holder, pays each
 * older wallet a bonus, and has a new parameter, a new component in an answer and a new constant.
 */
final class SecondRelease {

    private static final String MIGRATIONS = """
            private String given = "";
            private String family = "";
            private int splits;
            private int bonuses;

            public record Audit(String customer, boolean older, String given, String family, int splits, int bonuses,
                    long balance) {}

            @io.kay.migration.Migration(1) void split(String holder) {
                given = holder.substring(0, holder.indexOf(' '));
                family = holder.substring(holder.indexOf(' ') + 1);
                splits++;
                Fuse.burn("split");
            }

            @io.kay.migration.Migration(value = 2, online = true) void payBonus() {
                bonuses++;
                world.of(Wallet.class, "+" + customer).charged(1);
                Fuse.burn("payBonus");
            }
            """;
    private static final String AUDIT = """
            @GetMapping("/audit")
            List<Wallet.Audit> audit() { return io.kay.query.Query.from(wallets).list(Wallet.Audit.class).join(); }
            """;

    private SecondRelease() {}

    static Path first(Path folder) throws IOException {
        String wallet = replace(wallet("BASIC", "", "", "private String holder = \"\";"), "requirePositive(cents);",
                "requirePositive(cents); older = true; holder = \"Ann \" + customer;");
        return compile(folder.resolve("release-1"), wallet, source("ShopController"));
    }

    /** The new component stays out of the JSON, so that a repeated request has the same body in both releases. */
    static Path second(Path folder) throws IOException {
        String wallet = wallet("GOLD, BASIC",
                ", @com.fasterxml.jackson.annotation.JsonIgnore @org.jspecify.annotations.Nullable String payer",
                ", customer", MIGRATIONS);
        String deposit = "deposit(@RequestId String request, int cents";
        String call = "deposit(request, amount.cents()";
        return compile(folder.resolve("release-2"),
                replace(wallet, deposit, deposit + ", @io.kay.upgrade.Backfill(\"web\") String source"),
                withMembers(replace(source("ShopController"), call, call + ", \"web\""), AUDIT));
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

    static String withMembers(String source, String members) {
        return source.substring(0, source.lastIndexOf('}')) + members + "}";
    }

    private static Path compile(Path classes, String wallet, String controller) throws IOException {
        Path sources = Files.createDirectories(classes.resolve("sources"));
        ShopProcess.compile(classes, Files.writeString(sources.resolve("Wallet.java"), wallet),
                Files.writeString(sources.resolve("ShopController.java"), controller),
                Files.writeString(sources.resolve("Cart.java"), source("Cart")));
        return classes;
    }
}
