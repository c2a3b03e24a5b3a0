package io.kay.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystemStoppedException;
import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.SnapshotSettings;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Copies;
import io.kay.requests.Sales.Ledger;
import io.kay.requests.Sales.Order;
import io.kay.requests.Sales.Voucher;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** A request is remembered until its keep is over, whatever becomes of its instance. */
class DeadInstancesTest {

    private static final Order.Open OPEN = new Order.Open("one");
    private static final Order.Pay PAY = new Order.Pay("pay", 100);
    private static final Path STORED = Path.of("src/test/resources/stored/tombstones/format-5");

    @TempDir private Path directory;

    private static ActorTestKitBuilder sales() {
        return ActorTestKit.of(Order.class, Voucher.class, Ledger.class);
    }

    private ActorTestKit withSnapshots() {
        return sales().settings(it -> it.snapshots(SnapshotSettings.in(directory))).inOrder();
    }

    private static Ledger.Book total(ActorTestKit kay) {
        kay.run();
        return kay.ask(Sales.LEDGER, new Ledger.Total());
    }

    @Test
    void aRetryWithABirthByKeyOrByIdGetsTheAnswerAndSpawnsNobody() {
        try (ActorTestKit kay = sales().inOrder()) {
            Id<Order> order = kay.findOrSpawn(OPEN);

            assertThat(List.of(kay.ask(OPEN, PAY), kay.ask(OPEN, PAY), kay.ask(Order.of("one"), PAY),
                    kay.ask(order, PAY))).containsOnly("paid 100");
            assertThat(total(kay)).isEqualTo(new Ledger.Book(1, 100));
            assertThat(kay.deadLetters()).isEmpty();
            assertThat(kay.count(Order.class)).isZero();
            assertThat(kay.find(Order.of("one"))).isEmpty();
            assertThat(kay.collect(kay.system().all(Order.class), new Order.Tip("tip", 1), Collectors.toList()))
                    .isEmpty();
        }
    }

    @Test
    void aDeadInstanceAnswersNothingElse() {
        try (ActorTestKit kay = sales().inOrder()) {
            Id<Order> order = kay.findOrSpawn(OPEN);
            kay.ask(order, PAY);

            assertThatThrownBy(() -> kay.ask(order, new Order.Pay("other", 100)))
                    .isInstanceOf(NoSuchInstanceException.class);
            assertThatThrownBy(() -> kay.ask(Order.of("two"), PAY)).isInstanceOf(NoSuchInstanceException.class);
            assertThatThrownBy(() -> kay.ask(OPEN, new Order.Pay("pay", 101)))
                    .isInstanceOf(RequestConflictException.class)
                    .hasMessageContaining("send it unchanged")
                    .hasMessageNotContaining("new");
            assertThat(total(kay)).isEqualTo(new Ledger.Book(1, 100));
        }
    }

    @Test
    void aMessageThatEndsItsInstanceIsHandledOnce() {
        try (ActorTestKit kay = sales().inOrder().allowFailures()) {
            kay.send(OPEN, new Order.Cancel("cancel"));
            kay.send(OPEN, new Order.Cancel("cancel"));
            kay.send(Order.of("one"), new Order.Cancel("cancel"));
            kay.send(Order.of("one"), new Order.Tip("cancel", 1));

            assertThat(total(kay)).isEqualTo(new Ledger.Book(1, -1));
            assertThat(kay.parked()).singleElement().matches(parked -> parked.is(Order.Tip.class));
        }
    }

    @Test
    void eachInstanceWithAKeyKnowsTheRequestsOfAllBeforeIt() {
        try (ActorTestKit kay = sales().inOrder()) {
            List<Id<Order>> orders = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                orders.add(kay.findOrSpawn(OPEN));
                kay.ask(OPEN, new Order.Pay("pay " + i, i));
            }
            assertThatThrownBy(() -> kay.ask(new Order.Open("one", false), PAY)).isInstanceOf(RefusedException.class);
            Id<Order> living = kay.findOrSpawn(OPEN);

            for (int i = 0; i < 50; i++) {
                assertThat(kay.ask(living, new Order.Pay("pay " + i, i))).isEqualTo("paid " + i);
                assertThat(kay.ask(orders.get(i), new Order.Pay("pay " + i, i))).isEqualTo("paid " + i);
            }
            assertThat(total(kay)).isEqualTo(new Ledger.Book(51, 49 * 25));
            assertThat(kay.count(Order.class)).isOne();
        }
    }

    @Test
    void requestsOutlastALaterDeathABroadcastAndIdleExpiry() {
        try (ActorTestKit kay = sales().inOrder()) {
            Order.Tip tip = new Order.Tip("tip", 1);
            List<Order.Open> births = Stream.of("a", "b", "c").map(Order.Open::new).toList();
            kay.ask(births.get(0), tip);
            kay.send(Order.of("a"), new Order.Drop());
            kay.ask(births.get(1), tip);
            kay.send(kay.system().all(Order.class), new Order.Drop());
            kay.ask(births.get(2), tip);
            kay.advance(Duration.ofMinutes(59));
            assertThat(kay.count(Order.class)).isZero();

            births.forEach(birth -> assertThat(kay.ask(birth, tip)).isEqualTo("tipped 1"));
            assertThat(total(kay)).isEqualTo(new Ledger.Book(3, 3));

            kay.advance(Duration.ofMinutes(1));
            births.forEach(birth -> kay.ask(birth, tip));
            assertThat(total(kay)).isEqualTo(new Ledger.Book(6, 6));
        }
    }

    @Test
    void tombstonesGiveTheirMemoryBackAndNewOnesTakeTheirPlace() {
        try (ActorTestKit kay = sales().settings(it -> it.chunkBytes(16 << 10)).inOrder()) {
            for (int round = 0; round < 2; round++) {
                List<Id<Voucher>> vouchers = new ArrayList<>();
                for (int i = 0; i < 3000; i++) {
                    vouchers.add(kay.spawn(new Voucher.Issue()));
                    kay.ask(vouchers.getLast(), new Voucher.Redeem(1, i));
                    if (i % 1000 == 999) {
                        kay.advance(Duration.ofMinutes(25));
                    }
                }
                assertThatThrownBy(() -> kay.ask(vouchers.get(999), new Voucher.Redeem(1, 999)))
                        .isInstanceOf(NoSuchInstanceException.class);
                IntStream.range(1000, 3000)
                        .forEach(i -> assertThat(kay.ask(vouchers.get(i), new Voucher.Redeem(1, i))).isEqualTo(i));
                long full = storeBytes(kay);

                kay.advance(Duration.ofHours(1));

                assertThat(storeBytes(kay)).isLessThan(full / 4);
            }
        }
    }

    private static long storeBytes(ActorTestKit kay) {
        return ((Engine) kay.system()).inspector()
                .system()
                .types()
                .stream()
                .mapToLong(it -> it.counters().storeBytes())
                .sum();
    }

    /** This wrote the stored snapshot. */
    private void leaveTombstones() {
        try (ActorTestKit kay = withSnapshots()) {
            kay.ask(OPEN, PAY);
            var _ = kay.system().ask(new Order.Open("two"), new Order.Refund("refund"));
            kay.ask(kay.spawn(new Voucher.Issue()), new Voucher.Redeem(7, 5));
            kay.run();
        }
    }

    private void checkTombstones() {
        try (ActorTestKit kay = withSnapshots()) {
            CompletableFuture<String> refund = kay.system().ask(new Order.Open("two"), new Order.Refund("refund"));
            assertThat(kay.ask(OPEN, PAY)).isEqualTo("paid 100");
            assertThat(kay.ask(Id.<Voucher>parse("0.3.0.1"), new Voucher.Redeem(7, 5))).isEqualTo(5);
            assertThat(refund).isNotDone();
            kay.send(Sales.LEDGER, new Ledger.Release());

            assertThat(total(kay)).isEqualTo(new Ledger.Book(2, 100));
            assertThat(refund).isCompletedWithValue("refunded");
            assertThat(kay.count(Order.class) + kay.count(Voucher.class)).isZero();
        }
    }

    @Test
    void aSnapshotKeepsTombstonesAndTheAnswersThatTheyAwait() {
        leaveTombstones();

        checkTombstones();
    }

    @Test
    void storedTombstonesOpen() {
        Copies.copy(STORED, directory);

        checkTombstones();
    }

    @Test
    void restoredTombstonesEndWithoutAnyMessage() {
        leaveTombstones();
        try (ActorTestKit kay = withSnapshots()) {
            kay.advance(Duration.ofHours(2));

            assertThat(((Engine) kay.system()).snapshot().join().instances()).isOne();
        }
        assertThat(newestManifest().filter(line -> line.matches("store 10(?!23)\\d\\d .*"))) // 1023 is the parking lot
                .hasSize(3)
                .allMatch(line -> line.matches("store \\d+ \\d 0 .*"));
    }

    private Stream<String> newestManifest() {
        try (Stream<Path> files = Files.walk(directory)) {
            Path newest = files.filter(file -> file.endsWith("manifest")).max(Path::compareTo).orElseThrow();
            return Files.readString(newest, StandardCharsets.UTF_8).lines();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    @Slow
    void retriesTakeEffectOnceAcrossCrashes() {
        sales().commits().seeds(10, kay -> payWithRetries(kay, 0.03));
    }

    @Test
    void retriesTakeEffectOnceFromAllMachines() {
        sales().machines(3).seeds(3, kay -> {
            for (int i = 0; i < 6; i++) {
                Id<Order> order = kay.findOrSpawn(new Order.Open("order " + i));
                for (int machine = 0; machine < 3; machine++) {
                    assertThat(kay.machine(machine).ask(new Order.Open("order " + i), PAY)).isEqualTo("paid 100");
                    assertThat(kay.machine(machine).ask(order, PAY)).isEqualTo("paid 100");
                }
            }
            assertThat(total(kay)).isEqualTo(new Ledger.Book(6, 600));
        });
    }

    private static void payWithRetries(ActorTestKit kay, double crashes) {
        kay.faults().crash(crashes);
        for (int attempt = 0; attempt < 24;) {
            try {
                int request = attempt % 8;
                assertThat(kay.ask(new Order.Open("order " + request % 3), new Order.Pay("pay " + request, request)))
                        .isEqualTo("paid " + request);
                attempt++;
            } catch (ActorSystemStoppedException | DomainLostException e) {
                assertThat(e.mayTakeEffect()).isTrue();
            }
        }
        kay.faults().crash(0);
        kay.crash();
        assertThat(kay.ask(new Order.Open("order 1"), new Order.Pay("pay 7", 7))).isEqualTo("paid 7");
        assertThat(total(kay)).isEqualTo(new Ledger.Book(8, 28));
    }
}
