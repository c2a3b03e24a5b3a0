package io.kay.chaos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares what the outside has learnt with the histories of all wallets, once no money is under way. */
final class Oracle {

    private final List<String> violations = new ArrayList<>();
    private final Map<Long, List<Line>> orders = new TreeMap<>();
    private final Set<Long> digests = new HashSet<>();
    private final Map<Long, Long> answers = new HashMap<>();
    private final Set<Long> offloaded = new HashSet<>();

    private record Line(long wallet, int index, Entry entry) {}

    private Oracle() {}

    /** Each begins with the {@link Output} that was contradicted, or with another word in capitals, and a colon. */
    static List<String> violations(int wallets, List<Wallet.Statement> statements, List<Fact> facts) {
        Oracle oracle = new Oracle();
        statements.forEach(oracle::read);
        oracle.require(statements.size() == wallets && sum(statements) == (long) wallets * Wallet.OPENING_CENTS,
                "SUM", sum(statements) + " in " + statements.size() + " wallets");
        oracle.orders.values().forEach(lines -> oracle.require(isWhole(lines, wallets), "ONCE", lines));
        statements.forEach(oracle::checkOrder);
        facts.forEach(fact -> oracle.require(oracle.holds(fact), fact.output().name(), fact));
        return oracle.violations;
    }

    static long sum(List<Wallet.Statement> statements) {
        return statements.stream().mapToLong(Wallet.Statement::balance).sum();
    }

    /** The routes by which money has arrived. */
    static Set<Entry.Route> routes(List<Wallet.Statement> statements) {
        return statements.stream()
                .flatMap(statement -> statement.history().stream().map(Entry::of))
                .filter(entry -> entry.kind() == Entry.Kind.CREDIT)
                .map(Entry::route)
                .collect(Collectors.toSet());
    }

    private void require(boolean holds, String rule, Object evidence) {
        if (!holds) {
            violations.add(rule + ": " + evidence);
        }
    }

    private void read(Wallet.Statement statement) {
        long balance = Wallet.OPENING_CENTS;
        long digest = statement.number();
        digests.add(digest);
        for (int i = 0; i < statement.history().size(); i++) {
            Entry entry = Entry.of(statement.history().get(i));
            orders.computeIfAbsent(entry.order(), _ -> new ArrayList<>()).add(new Line(statement.number(), i, entry));
            balance += entry.change();
            digest = entry.digest(digest);
            digests.add(digest);
            require(balance >= 0, "OVERDRAFT", entry);
        }
        require(balance == statement.balance() && digest == statement.digest(), "TORN", statement.number());
    }

    /** Whether the lines of an order are those of exactly one execution. */
    private static boolean isWhole(List<Line> lines, int wallets) {
        return switch (lines.getFirst().entry().kind()) {
            case DEBIT, CREDIT -> lines.size() == 2
                    && lines.getFirst().entry().change() == -lines.getLast().entry().change();
            case DECLINED -> lines.size() == 1;
            case STAMP -> lines.size() == wallets && lines.stream().map(Line::wallet).distinct().count() == wallets;
        };
    }

    /** Messages from one wallet to another arrive in the order in which they were sent. */
    private void checkOrder(Wallet.Statement payer) {
        Map<Long, Integer> lastAtPayee = new HashMap<>();
        payer.history()
                .stream()
                .map(Entry::of)
                .filter(entry -> entry.kind() == Entry.Kind.DEBIT && entry.route() == Entry.Route.MESSAGE)
                .flatMap(debit -> orders.getOrDefault(debit.order(), List.of()).stream())
                .filter(line -> line.entry().kind() == Entry.Kind.CREDIT)
                .forEach(credit -> require(
                        lastAtPayee.merge(credit.wallet(), credit.index(), Math::max) == credit.index(), "ORDER",
                        credit));
    }

    private boolean holds(Fact fact) {
        return switch (fact.claim()) {
            case DONE -> orders.containsKey(fact.order());
            case NOT_DONE -> !orders.containsKey(fact.order());
            case SEEN -> digests.contains(fact.digest())
                    && (fact.output() != Output.OFFLOAD || offloaded.add(fact.digest()));
            case ANSWERED -> orders.containsKey(fact.order()) && digests.contains(fact.digest())
                    && answers.computeIfAbsent(fact.order(), _ -> fact.digest()) == fact.digest();
        };
    }
}
