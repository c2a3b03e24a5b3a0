package io.kay.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.kay.Actors;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.migration.Accounts.Account;
import io.kay.migration.Accounts.Census;
import io.kay.migration.Accounts.FourthAsAdvised;
import io.kay.migration.Accounts.Voucher;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;

/**
 * One random way through the releases of {@link Accounts}: forward, skipping, back, and from a kept copy, with traffic
 * after each start. Each start must give the values of the {@link AccountsModel}, or be refused. Then the run does what
 * the message says, as an operator would who knows the application but not the way that its state has taken.
 */
final class ReleaseRun {

    private static final int STEPS = 10;
    private static final int OWNERS = 6;
    private static final String COPIES = "before-upgrade";

    private final Path directory;
    private final Simulation simulation;
    private final SplittableRandom random;
    private final List<String> way = new ArrayList<>();
    /** By the name of each kept copy, the state in it. */
    private final TreeMap<String, AccountsModel> copies = new TreeMap<>();
    private AccountsModel model = new AccountsModel();
    private boolean hasLeftTheChain;

    private ReleaseRun(Path directory, long seed) {
        this.directory = directory;
        this.simulation = Simulation.seeded(seed);
        this.random = new SplittableRandom(seed);
    }

    /** Returns the steps that it has taken. */
    static List<String> run(Path parent, long seed) throws IOException {
        ReleaseRun run = new ReleaseRun(Files.createTempDirectory(parent, "way"), seed);
        try {
            run.walk();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(e.getMessage() + "\nafter " + run.way, e);
        }
        delete(run.directory);
        return run.way;
    }

    private void walk() throws IOException {
        int last = Accounts.RELEASES.size();
        reach(1 + random.nextInt(2), false);
        for (int step = 0; step < STEPS && !hasLeftTheChain; step++) {
            // The fifth release has no way back but a copy, so copies are more likely from there on.
            if (!copies.isEmpty() && random.nextInt(model.release >= 5 ? 3 : 8) == 0) {
                restore(List.copyOf(copies.keySet()).get(random.nextInt(copies.size())));
            }
            boolean staysLate = model.release >= 5 && random.nextInt(3) > 0;
            reach(staysLate ? 4 + random.nextInt(3) : 1 + random.nextInt(random.nextBoolean() ? 4 : last), false);
        }
        if (!hasLeftTheChain) {
            reach(last, false);
            assertThat(model.release).as("the way ends at the last release").isEqualTo(last);
        }
    }

    /** @param finishes whether the online migration must finish there */
    private void reach(int release, boolean finishes) throws IOException {
        Class<? extends Account> type = Accounts.RELEASES.get(release - 1);
        Map<String, Set<String>> settings = new HashMap<>();
        boolean followsAdvice = false;
        for (int attempt = 0; attempt < 6; attempt++) {
            String refusal = start(release, type, settings, finishes);
            if (refusal.isEmpty()) {
                return;
            }
            assertThat(type).as("the sketched method works: " + refusal).isNotEqualTo(FourthAsAdvised.class);
            if (refusal.contains(FourthAsAdvised.SKETCH) && release == 4 && random.nextBoolean()) {
                way.add("writes the sketched method");
                type = FourthAsAdvised.class;
                hasLeftTheChain = true;
                var _ = adopt(refusal, settings);
                followsAdvice = true;
            } else if (refusal.contains("Keep the type")) {
                way.add("keeps the type");
                assertThat(model.release).as("only a narrower type has no conversion: " + refusal).isGreaterThan(4);
                reach(model.release, false);
                return;
            } else if (refusal.matches("(?s).*Start a version that has (that one|sumUp) first.*")) {
                way.add("starts the deleted migration first");
                reach(2 + random.nextInt(4), false);
                settings.clear();
                followsAdvice = false;
            } else if (refusal.contains("first, and let enrol finish")) {
                way.add("lets the online migration finish");
                reach(3, true);
                settings.clear();
                followsAdvice = false;
            } else {
                assertThat(followsAdvice).as("one refusal lists all obstacles, but then came: " + refusal).isFalse();
                assertThat(adopt(refusal, settings)).as("a refusal has a remedy: " + refusal).isTrue();
                followsAdvice = true;
            }
        }
        throw new AssertionError("the remedies lead nowhere");
    }

    private static Stream<MatchResult> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results();
    }

    /** Takes the settings from a refusal, and returns whether it has any. */
    private boolean adopt(String refusal, Map<String, Set<String>> settings) {
        Map<String, Set<String>> found = new TreeMap<>();
        find("kay.snapshot.discard-(\\w+)=(\\S+)", refusal.lines().toList().getLast())
                .forEach(it -> found.put(it.group(1), new HashSet<>(List.of(it.group(2).split(",")))));
        if (refusal.startsWith("The start is refused for")) {
            way.add("reads several obstacles");
        } else {
            find("add (\\S+) to kay.snapshot.discard-(\\w+)", refusal)
                    .forEach(it -> found.put(it.group(2), new HashSet<>(List.of(it.group(1)))));
            find("instances of (\\w+), which is no longer an actor type", refusal)
                    .forEach(it -> found.put("types", Set.of(it.group(1))));
        }
        // The operator knows that only the sixth release has deleted a migration, and that one has later ones.
        find("older than the migration, add (\\S+) to", refusal)
                .forEach(it -> found.computeIfAbsent("fields", _ -> new HashSet<>()).add(it.group(1)));
        // An older version has left the migrated values alone, as no handler of it undoes a bonus or a registration.
        find("Account\\.(\\w+):none does not run it", refusal).map(it -> it.group(1)).forEach(method -> {
            assertThat(method).as("kay asks only where it cannot tell: " + refusal).isIn("enrol", "giveBonus");
            assertThat(refusal).as("a choice fits").contains("Account." + method + ":rest");
            found.computeIfAbsent("choices", _ -> new HashSet<>()).add("Account." + method + ":rest");
        });
        found.forEach((setting, values) -> {
            settings.computeIfAbsent(setting, _ -> new HashSet<>()).addAll(values);
            values.stream().sorted().forEach(value -> way.add("sets " + setting + " " + value));
        });
        return !found.isEmpty();
    }

    /** Starts a release, checks it and sends it traffic. Returns the refusal, or an empty text. */
    private String start(int release, Class<? extends Account> type, Map<String, Set<String>> settings,
            boolean finishes) throws IOException {
        ActorSystemBuilder builder = simulation.drive(new ActorSystemBuilder())
                .workers(2)
                .partitions(2)
                .chunkBytes(16 << 10)
                .failurePolicy(FailurePolicy.UNDO)
                .commits(true)
                .snapshots(SnapshotSettings.in(directory)
                        .onShutdown(random.nextBoolean())
                        .discardTypes(settings.getOrDefault("types", Set.of()))
                        .discardMessages(settings.getOrDefault("messages", Set.of())))
                .discardFields(settings.getOrDefault("fields", Set.of()))
                .rerunMigrations(settings.getOrDefault("choices", Set.of()))
                .actorType(type)
                .actorType(Census.class);
        Engine engine;
        try {
            engine = (release >= 3 ? builder.actorType(Voucher.class) : builder).start();
        } catch (SnapshotException refused) {
            way.add("is refused " + release);
            return refused.getMessage();
        }
        way.add((release < model.release ? "goes back to " : release > model.release + 1 ? "skips to " : "starts ")
                + release);
        noteCopies();
        model.start(release);
        try (ActorTestKit kay = new ActorTestKit(engine, simulation, "seeded", "the seed")) {
            kay.allowFailures();
            assertThat(engine.restoreReport()).as("each change is reported once").doesNotHaveDuplicates();
            model.settle();
            kay.advance(Duration.ofMillis(1100)); // also gives each copy another name
            check(kay, kay.actors(type));
            traffic(kay, kay.actors(type), finishes);
            if (model.settle()) {
                kay.advance(Duration.ofSeconds(20));
            }
            check(kay, kay.actors(type));
        }
        return "";
    }

    private void check(ActorTestKit kay, Actors<? extends Account> accounts) {
        assertThat(accounts.count()).as("the accounts are those of the model").isEqualTo(model.accounts.size());
        for (String owner : model.accounts.keySet()) {
            assertThat(accounts.existing(owner).show()).as("the values of the straight way")
                    .isEqualTo(model.show(owner));
        }
        assertThat(kay.actors(Census.class).of("all").add(0)).as("each account is counted once")
                .isEqualTo(model.census);
        if (model.release >= 3 && model.voucherUses > 0) {
            assertThat(kay.actors(Voucher.class).existing(1).use(0)).isEqualTo(model.voucherUses);
        }
    }

    private <A extends Account> void traffic(ActorTestKit kay, Actors<A> accounts, boolean finishes) {
        for (int calls = random.nextInt(5) == 0 ? 0 : 1 + random.nextInt(8); calls > 0; calls--) {
            String owner = "o" + random.nextInt(OWNERS);
            Account real = accounts.of(owner);
            if (!model.accounts.containsKey(owner)) {
                real.open();
                model.open(owner);
            }
            AccountsModel.Account modelled = model.accounts.get(owner);
            int amount = 1 + random.nextInt(99);
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> {
                    real.buy(amount);
                    modelled.prices.add((long) amount);
                }
                case 3, 4 -> {
                    real.earn(amount);
                    modelled.points += amount;
                }
                case 5, 6 -> {
                    String place = amount % 2 == 0 ? "home" : "shop";
                    real.visit(place);
                    modelled.visits.merge(place, 1, Integer::sum);
                }
                case 7 -> {
                    real.call("n" + amount);
                    modelled.nickname = model.release >= 4 ? "n" + amount : "";
                }
                case 8 -> {
                    // From the third release on, the model could not tell when the online migration sees the change.
                    if (model.release < 3) {
                        real.freeze(true);
                        modelled.frozen = true;
                    }
                }
                case 9 -> {
                    real.close();
                    model.accounts.remove(owner);
                }
                case 10 -> kay.system()
                        .timer("remind")
                        .sendAfter(Duration.ofDays(365), accounts.all(), accounts.message(Account::remind));
                default -> {
                    if (model.release >= 3) {
                        kay.actors(Voucher.class).of(1).use(amount);
                        model.voucherUses += amount;
                    }
                }
            }
        }
        if (finishes) {
            model.accounts.forEach((owner, modelled) -> {
                accounts.existing(owner).freeze(false);
                modelled.frozen = false;
            });
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> entries = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return entries.toList();
        }
    }

    private void noteCopies() throws IOException {
        List<String> names = list(directory.resolve(COPIES)).stream().map(it -> it.getFileName().toString()).toList();
        copies.keySet().retainAll(names); // of one snapshot, kay keeps only the first and the latest copy
        names.forEach(name -> copies.computeIfAbsent(name, _ -> model.copy()));
    }

    /** Follows the manual. */
    private void restore(String name) throws IOException {
        for (Path entry : list(directory)) {
            if (!List.of(COPIES, "ids").contains(entry.getFileName().toString())) {
                delete(entry);
            }
        }
        Path copy = directory.resolve(COPIES).resolve(name);
        try (Stream<Path> files = Files.walk(copy)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = directory.resolve(copy.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
        model = copies.get(name).copy();
        way.add("restores a copy of " + model.release);
    }

    private static void delete(Path tree) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
