package com.example.soak;

import static io.kay.fixtures.Pod.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.springframework.jdbc.core.JdbcTemplate;

import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;

/** Clients that change accounts, pay orders and run transactions all the time, and the oracles for what must come of it. */
final class Trade implements AutoCloseable {

    private static final int ACCOUNTS = 32;
    private static final int CLIENTS_OF_A_KIND = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Pods pods;
    private final JdbcTemplate jdbc;
    private final Witness witness;
    private final ScheduledExecutorService clients = Executors.newScheduledThreadPool(4 * CLIENTS_OF_A_KIND);
    private final List<Future<?>> running = new ArrayList<>();
    private final AtomicLong numbers = new AtomicLong();

    // What was acknowledged.
    private final Map<Integer, List<Long>> versions = new HashMap<>();
    private final Set<Long> paid = ConcurrentHashMap.newKeySet();
    private final Map<String, List<Long>> entered = new HashMap<>();

    Trade(Pods pods, JdbcTemplate jdbc, Witness witness) {
        this.pods = pods;
        this.jdbc = jdbc;
        this.witness = witness;
        // Without unique keys, which would turn a double into a failure that kay repeats.
        jdbc.execute("""
                create table history (row_number bigint generated always as identity, listener varchar(20),
                    account integer, version bigint)""");
        jdbc.execute("create index history_by_account on history (listener, account, version)");
        jdbc.execute("create table entry (notebook varchar(20), number bigint)");
        IntStream.range(0, ACCOUNTS).forEach(account -> versions.put(account, new CopyOnWriteArrayList<>()));
        IntStream.range(0, CLIENTS_OF_A_KIND)
                .forEach(client -> entered.put("table-" + client, new CopyOnWriteArrayList<>()));
    }

    void start() {
        for (String notebook : entered.keySet()) {
            repeat(Duration.ofMillis(80), this::change);
            repeat(Duration.ofMillis(400), this::pay);
            repeat(Duration.ofMillis(400), number -> enter(notebook, number));
        }
    }

    /** Adds a client. */
    void repeat(Duration pause, LongConsumer request) {
        running.add(clients.scheduleWithFixedDelay(() -> {
            try {
                request.accept(numbers.incrementAndGet());
            } catch (Pod.Unanswered _) {
                // The oracles allow for either outcome.
            }
        }, 0, pause.toMillis(), TimeUnit.MILLISECONDS));
    }

    private <T> T call(Class<T> answer, String path) {
        return pods.call(answer, path, TIMEOUT);
    }

    private void change(long number) {
        int account = ThreadLocalRandom.current().nextInt(ACCOUNTS);
        versions.get(account).add(call(Long.class, "change/" + account + "/" + (number % 10 == 0)));
    }

    private void pay(long order) {
        call(String.class, "pay/" + order);
        paid.add(order);
    }

    private void enter(String notebook, long number) {
        call(Boolean.class, "enter/" + notebook + "/" + number + "/" + (number % 5 == 0));
        entered.get(notebook).add(number);
    }

    /** The highest acknowledged version of each account. */
    Map<Integer, Long> acknowledged() {
        Map<Integer, Long> highest = new HashMap<>();
        versions.forEach((account, all) -> highest.put(account, all.stream().reduce(0L, Math::max)));
        return highest;
    }

    /** Waits until each account and notebook has got further than it is now. So no lane or intake is stuck. */
    void awaitProgress() {
        Map<Integer, Long> before = acknowledged();
        long number = numbers.get();
        before.forEach((account, version) -> EVENTUALLY.alias("the history of account " + account)
                .until(() -> jdbc.queryForObject(
                        "select count(*) from history where listener = 'history' and account = ? and version > ?",
                        Long.class, account, version) > 0));
        EVENTUALLY.alias("a charge")
                .until(() -> witness.effects(Step.CHARGED)
                        .keySet()
                        .stream()
                        .anyMatch(order -> Long.parseLong(order) > number));
        entered.keySet().forEach(this::awaitNote);
    }

    void awaitNote(String notebook) {
        int before = notes(notebook).size();
        EVENTUALLY.alias("a note in " + notebook).until(() -> notes(notebook).size() > before);
    }

    List<Long> notes(String notebook) {
        return Arrays.stream(pods.get(long[].class, "notes/" + notebook)).boxed().toList();
    }

    /** Ends the requests, and waits until kay has nothing left to do. */
    void finish() {
        assertThat(running).as("Clients").allSatisfy(client -> assertThat(client).isNotDone());
        clients.close();
        EVENTUALLY.alias("an end of the backlogs").until(() -> pods.get(Long.class, "waiting") == 0);
    }

    void assertEachTookEffectOnce() {
        // A request that was not answered may still be on its way.
        await().pollInSameThread().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            assertEachVersionOnceAndInOrder();
            assertEachOrderChargedOnce();
            assertEachCommittedTransactionNotedOnce();
        });
        System.out.printf("%d events, %d orders and %d committed transactions%n",
                witness.effects(Step.WRITTEN).size(), witness.effects(Step.CHARGED).size(),
                jdbc.queryForObject("select count(*) from entry", Long.class));
        System.out.printf("Repeated: %d events in a transaction, %d without one, and %d attempts of tasks%n",
                witness.repetitions(Step.WRITTEN), witness.repetitions(Step.MAILED), witness.repetitions(Step.CHARGED));
    }

    private void assertEachVersionOnceAndInOrder() {
        List<String> events = new ArrayList<>();
        versions.forEach((account, acknowledged) -> {
            List<Long> all = LongStream.rangeClosed(1, version(account)).boxed().toList();
            assertThat(history("history", account)).as("History of account %d", account).isEqualTo(all);
            assertThat(acknowledged).as("Acknowledged versions of account %d", account)
                    .isNotEmpty()
                    .doesNotHaveDuplicates()
                    .allMatch(version -> version <= all.size());
            all.forEach(version -> events.add(SoakApplication.subject(account, version)));
        });
        Map<String, Set<String>> mails = witness.effects(Step.MAILED);
        assertOneKeyEach("Mails", mails, events);
        assertThat(mails.equals(witness.effects(Step.WRITTEN))).as("Both listeners got the same ids").isTrue();
    }

    long version(int account) {
        return pods.get(Long.class, "version/" + account);
    }

    /** In the order of writing. */
    List<Long> history(String listener, int account) {
        return jdbc.queryForList("select version from history where listener = ? and account = ? order by row_number",
                Long.class, listener, account);
    }

    private void assertEachOrderChargedOnce() {
        List<Order.Results> orders = List.of(pods.get(Order.Results[].class, "orders"));
        Map<String, Set<String>> charges = witness.effects(Step.CHARGED);
        assertOneKeyEach("Charges", charges, orders.stream().map(order -> Long.toString(order.order())).toList());
        assertThat(paid).isNotEmpty().allMatch(order -> charges.containsKey(order.toString()), "is charged");
        assertThat(orders).allMatch(
                order -> order.results().equals(List.copyOf(charges.get(Long.toString(order.order())))),
                "has the result of its charge, and no other");
    }

    /** It compares by hashes, as AssertJ's own comparisons of collections take quadratic time. */
    static void assertOneKeyEach(String what, Map<String, Set<String>> effects, List<String> subjects) {
        Set<String> expected = Set.copyOf(subjects);
        assertThat(subjects.stream().filter(subject -> !effects.containsKey(subject))).as("%s: missing", what)
                .isEmpty();
        assertThat(effects.keySet().stream().filter(subject -> !expected.contains(subject)))
                .as("%s: without a cause", what)
                .isEmpty();
        assertThat(effects.entrySet().stream().filter(effect -> effect.getValue().size() > 1)).as("%s: double", what)
                .isEmpty();
        assertThat(effects.values().stream().distinct().count()).as("%s: distinct keys", what)
                .isEqualTo(subjects.size());
    }

    private void assertEachCommittedTransactionNotedOnce() {
        entered.forEach((notebook, acknowledged) -> {
            List<Long> notes = notes(notebook);
            assertThat(notes.stream().sorted().toList()).as("Notes of %s", notebook)
                    .isNotEmpty()
                    .isEqualTo(
                            jdbc.queryForList("select number from entry where notebook = ? order by number", Long.class,
                                    notebook));
            // Only an answered transaction has surely ended before its client's next one began.
            assertThat(notes.stream().filter(Set.copyOf(acknowledged)::contains).toList()).as("Order of %s", notebook)
                    .isEqualTo(acknowledged);
        });
    }

    @Override
    public void close() {
        clients.shutdownNow();
    }
}
