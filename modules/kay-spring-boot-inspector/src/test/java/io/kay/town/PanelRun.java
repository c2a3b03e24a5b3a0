package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.example.wallets.after.Safe;
import com.example.wallets.after.Wallet;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.engine.Engine;
import io.kay.failure.HandlerFailedException;
import io.kay.inspect.Inspector;
import io.kay.inspect.TypeView;
import io.kay.internal.transaction.migration.MigrationProgress;
import io.kay.transaction.Transactions;

/**
 * One seed's calls, while the page has the panel of an instance open. After each, the panel shows the state that the
 * instance's own route gives, and the counters have risen by the calls that were made.
 */
final class PanelRun {

    private static final String ANN = "ann";
    private static final String BOB = "bob";
    private static final long UNCOVERED = 1_000_000;

    /** Reads the model that the open panel draws. Asking for it again starts no other stream. */
    private static final String PANEL_AND_INSTANCE = """
            const [type, key] = arguments;
            const module = name => import(new URL(name, document.querySelector('script[type=module]').src));
            return Promise.all([module('watch.js'), module('http.js')]).then(async ([{watched}, {getJson}]) => {
                const watch = watched(await getJson(`types/${type}`)).data;
                const {state} = await getJson(`types/${type}/keys/${key}`);
                return [Object.fromEntries(watch.values), state];
            });
            """;

    private final Browser browser;
    private final Random random;
    private final Engine system;
    private final Inspector inspector;
    private final Transactions transactions;
    private final Actors<Wallet> wallets;
    private final Actors<Safe> safes;
    private final boolean keepsOrder;

    /** The type whose instance is open, and how to mark the stream of that instance. */
    private String type = "Wallet";
    private Consumer<String> marker;
    private int marks;
    /** Of that type: all calls, and those of them that have failed. */
    private long calls;
    private long failures;

    private PanelRun(Browser browser, Town town, Random random, boolean keepsOrder) {
        this.browser = browser;
        this.random = random;
        this.system = town.context().getBean(Engine.class);
        this.inspector = town.context().getBean(Inspector.class);
        this.transactions = town.context().getBean(Transactions.class);
        this.wallets = system.actors(Wallet.class);
        this.safes = system.actors(Safe.class);
        this.keepsOrder = keepsOrder;
        this.marker = wallets.of(ANN)::mark;
    }

    static Town start(Path data, String... properties) {
        return Town.start(Stream.concat(
                Stream.of("kay.packages=com.example.wallets.after", "kay.commits.enabled=true",
                        "kay.commits.timeout=2m", "kay.snapshot.directory=" + data, "kay.panic.types.Safe=instance",
                        "logging.level.io.kay=off"),
                Stream.of(properties)).toArray(String[]::new));
    }

    static void run(Browser browser, Path data, long seed) {
        Random random = new Random(seed);
        try (Town town = Town.start("kay.packages=com.example.wallets.before", "kay.commits.enabled=true",
                "kay.commits.timeout=2m", "kay.snapshot.directory=" + data)) {
            town.system().actors(com.example.wallets.before.Wallet.class).of(ANN).deposit(random.nextInt(100));
        }
        boolean keepsOrder = random.nextInt(4) < 2;
        try (Town town = start(data, "kay.failures.types.Wallet.keep-order=" + keepsOrder)) {
            browser.open(town.page("types/Wallet?key=" + ANN));
            browser.sees(card("Instance"), "balance");
            PanelRun run = new PanelRun(browser, town, random, keepsOrder);
            run.migrate();
            run.driveWallets();
            run.driveSafe();
        }
    }

    /** The migration fails until the wallet is verified. Only kay knows how often it has tried by then. */
    private void migrate() {
        browser.sees(card("Messages"), "undone: balance");
        comparePanel();
        wallets.of(ANN).verify();
        eventually(() -> assertThat(system.migrations().join()).map(MigrationProgress::state)
                .containsExactly(MigrationProgress.State.FINISHED));
        failures = inspector.failures(type);
        calls += failures + 2;
        compare();
    }

    private void driveWallets() {
        List<Runnable> steps = new ArrayList<>();
        for (int twice = 0; twice < 2; twice++) {
            steps.addAll(List.of(this::deposit, this::refuse, this::fail, this::collect, this::transact, this::repair));
        }
        Collections.shuffle(steps, random);
        for (Runnable step : steps) {
            step.run();
            compare();
        }
    }

    private void deposit() {
        long cents = random.nextInt(100);
        calls++;
        switch (random.nextInt(3)) {
            case 0 -> wallets.of(ANN).deposit(cents);
            case 1 -> wallets.send(ANN, wallet -> wallet.deposit(cents));
            default -> wallets.of("new " + marks).deposit(cents);
        }
    }

    private void refuse() {
        calls++;
        String key = random.nextBoolean() ? ANN : "nobody";
        assertThatThrownBy(() -> wallets.of(key).withdraw(UNCOVERED)).isInstanceOf(RefusedException.class);
    }

    private void fail() {
        calls++;
        failures++;
        assertThatThrownBy(() -> wallets.of(ANN).book("1,50")).isInstanceOf(HandlerFailedException.class);
    }

    /** The open wallet is the root of a transaction or its callee, and either may end it. */
    private void collect() {
        List<String> parties = random.nextBoolean() ? List.of(ANN, BOB) : List.of(BOB, ANN);
        Wallet payee = wallets.of(parties.getFirst());
        String payer = parties.getLast();
        long cents = 1 + random.nextInt(50);
        wallets.of(payer).deposit(cents);
        calls += 3;
        switch (random.nextInt(3)) {
            case 0 -> payee.collect(payer, cents, false);
            case 1 -> assertThatThrownBy(() -> payee.collect(payer, UNCOVERED, false))
                    .isInstanceOf(RefusedException.class);
            default -> {
                failures++;
                assertThatThrownBy(() -> payee.collect(payer, cents, true)).isInstanceOf(HandlerFailedException.class);
            }
        }
    }

    /** A lambda changes the open wallet twice. */
    private void transact() {
        long cents = random.nextInt(100);
        Wallet ann = wallets.of(ANN);
        Consumer<Runnable> depositThen = second -> transactions.run(() -> {
            ann.deposit(cents);
            second.run();
        });
        calls += 2;
        switch (random.nextInt(3)) {
            case 0 -> depositThen.accept(() -> ann.deposit(1));
            case 1 -> assertThatThrownBy(() -> depositThen.accept(() -> ann.withdraw(UNCOVERED)))
                    .isInstanceOf(RefusedException.class);
            default -> {
                failures++;
                assertThatThrownBy(() -> depositThen.accept(() -> ann.book("1,50")))
                        .isInstanceOf(HandlerFailedException.class);
            }
        }
    }

    /** Nobody hears the refusal of a sent message, so it is parked or holds the wallet, and waits for an operator. */
    private void repair() {
        wallets.send(ANN, wallet -> wallet.withdraw(UNCOVERED));
        calls++;
        failures++;
        if (keepsOrder) {
            resolvePanic();
            return;
        }
        eventually(() -> assertThat(system.parked().count().join()).isOne());
        if (random.nextBoolean()) {
            assertThat(system.parked().drop(_ -> true).join()).isOne();
            return;
        }
        wallets.of(ANN).deposit(UNCOVERED);
        assertThat(system.parked().retry(_ -> true).join()).isOne();
        calls += 2;
        compareCounters();
    }

    private void driveSafe() {
        type = "Safe";
        marker = safes.of(ANN)::mark;
        safes.of(ANN).deposit(1);
        calls = 1;
        failures = 0;
        browser.go("types/Safe?key=" + ANN);
        browser.sees(card("Instance"), "name ann", "balance 1");
        for (int i = 0; i < 3; i++) {
            long cents = random.nextInt(100);
            safes.send(ANN, safe -> safe.deposit(cents));
            safes.send(ANN, safe -> safe.book("1,50"));
            calls += 2;
            resolvePanic();
            compare();
        }
    }

    /** A retry fails again. After a kill, the panel goes on with the next instance that has the key. */
    private void resolvePanic() {
        long panic = awaitPanic();
        if (random.nextBoolean()) {
            system.resume(panic, ResumeAction.RETRY_MESSAGE).join();
            calls++;
            failures += type.equals("Wallet") ? 1 : 0;
            panic = awaitPanic();
        }
        switch (random.nextInt(5)) {
            case 0, 1 -> system.rollBackAndDrop(panic).join();
            case 2, 3 -> system.resume(panic, ResumeAction.SKIP_MESSAGE).join();
            default -> {
                system.resume(panic, ResumeAction.KILL_INSTANCE).join();
                browser.sees(card("Instance") + " .head", "died");
                marker.accept("reborn");
                calls++;
                eventually(() -> assertThat(browser.text(card("Instance") + " .head")).doesNotContain("died"));
            }
        }
    }

    private long awaitPanic() {
        eventually(() -> assertThat(system.panics()).hasSize(1));
        return system.panics().getFirst().number();
    }

    private void compare() {
        comparePanel();
        compareCounters();
    }

    /** Compares once, when the panel has had all messages. A stream that began anew would hide a fault. */
    private void comparePanel() {
        String mark = "mark " + ++marks + ".";
        marker.accept(mark);
        calls++;
        browser.sees(card("Messages"), mark);
        List<?> both = (List<?>) browser.script(PANEL_AND_INSTANCE, type, ANN);
        assertThat((Map<?, ?>) both.getFirst()).isNotEmpty().isEqualTo(both.getLast());
        assertThat(browser.text(card("Messages"))).doesNotContain("interrupted", "dropped");
    }

    /** A partition publishes its counters after the turn, which may be after the answer. */
    private void compareCounters() {
        eventually(() -> {
            TypeView.Counters counters = inspector.type(type).orElseThrow().counters();
            assertThat(counters.handled() + counters.panics()).as("calls").isEqualTo(calls);
            assertThat(inspector.failures(type)).as("failures").isEqualTo(failures);
        });
    }
}
