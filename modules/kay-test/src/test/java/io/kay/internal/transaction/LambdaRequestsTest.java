package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.InvalidIdException;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.plain.KeptValues;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.dispatch.plain.OpenTransaction.End;
import io.kay.internal.engine.SystemTransactions;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.turn.request.RequestHash;
import io.kay.message.Block;
import io.kay.test.ActorTestKit;
import io.kay.transaction.Transactions;
import io.kay.upgrade.Backfill;

/** Request ids of lambdas, and nested lambdas. */
@Slow
class LambdaRequestsTest {

    record Bill(long cents, BigDecimal tax, List<String> lines, Map<DayOfWeek, Optional<LocalDateTime>> due) {}

    record ShorterBill(long cents, Optional<String> note) {}

    private final ActorTestKit kay = ActorTestKit.of(Purse.class, Person.class)
            .failurePolicy(FailurePolicy.UNDO)
            .settings(ActorSystemBuilder::transactionRequestIds)
            .commits()
            .inOrder();
    private final Transactions transactions = kay.transactions();
    private final Transactions.Request order = transactions.request("order", "a");
    private final Purse ann = kay.actors(Purse.class).of("ann");

    @AfterEach
    void close() {
        kay.close();
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // it never returns
    private <R> R never() {
        throw new AssertionError("A repetition has run");
    }

    @Test
    void twoEqualCallsAreTwoCallsAndTheAnswerOutlastsACrashAndAChangeOfItsRecord() {
        Bill first = order.get(Bill.class, () -> {
            ann.book(5);
            ann.book(5);
            return new Bill(ann.cents(), new BigDecimal("1.50"), List.of("-", "2:=\ud800", ""),
                    Map.of(DayOfWeek.MONDAY, Optional.of(LocalDateTime.of(2030, 1, 2, 3, 4)), DayOfWeek.FRIDAY,
                            Optional.empty()));
        });
        kay.crash();
        assertThat(order.get(Bill.class, this::never)).isEqualTo(first);
        assertThat(order.get(ShorterBill.class, this::never)).isEqualTo(new ShorterBill(10, Optional.empty()));
        assertThatThrownBy(() -> order.get(Long.class, this::never)).hasMessageContaining("has taken effect");
        assertThat(ann.bookings()).containsExactly(5L, 5L);
    }

    @Test
    void aRefusalIsKeptAndAFailureIsNot() {
        assertThatThrownBy(() -> order.run(() -> {
            ann.book(1);
            throw new ArithmeticException();
        })).isInstanceOf(ArithmeticException.class);
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> order.run(() -> List.of(2L, -5L).forEach(ann::book)))
                    .isInstanceOfSatisfying(RefusedException.class,
                            refusal -> assertThat(refusal.reason()).isEqualTo(new Purse.TooLittle(3)));
            ann.book(10);
        }
        assertThat(ann.bookings()).containsExactly(10L, 10L);
    }

    @Test
    void aRefusalYieldsToARepetitionThatSucceedsBeforeItIsStored() {
        assertThat(order.get(String.class, () -> {
            atEnd(_ -> order.get(String.class, () -> "second"));
            throw new RefusedException("first");
        })).isEqualTo("second");
    }

    @Test
    void contentCountsByValueAndEachOperationHasItsOwnIds() {
        order.content(new BigDecimal("1.50"), new LinkedHashSet<>(List.of(1, 2)), null).run(() -> ann.book(1));
        order.content(new BigDecimal("1.5"), new LinkedHashSet<>(List.of(2, 1)), null).run(this::never);
        assertThatThrownBy(() -> order.content(BigDecimal.ONE, Set.of(1, 2), null).run(this::never))
                .isInstanceOf(RequestConflictException.class);
        transactions.request("refund", "a").run(() -> ann.book(-1));
        assertThat(ann.bookings()).containsExactly(1L, -1L);
    }

    @Test
    void anIdIsNewAgainAfterItsTime() {
        for (int i = 0; i < 3; i++) {
            order.keep(Duration.ofSeconds(3)).run(() -> ann.book(1));
            if (i == 0) {
                kay.crash();
            }
            kay.advance(Duration.ofSeconds(2));
        }
        kay.advance(Duration.ofSeconds(2));
        assertThat(ann.cents()).isEqualTo(2);
        assertThat(kay.count(Receipt.class)).isZero();
    }

    @Test
    void aReceiptKeepsItsFormatAndInspectionHidesIt() {
        var _ = order.content(7, "x").get(ShorterBill.class, () -> new ShorterBill(5, Optional.empty()));
        KeyAddress<Receipt> receipt = new KeyAddress<>(Receipt.class, RequestHash.digest("5:ordera"));
        long[] numbers = kay.ask(receipt, new Receipt.Read());
        assertThat(numbers).startsWith(-928423146438340841L, 3L, 53L, 3026418951660059235L, 7308907283381632309L,
                3763441863594684730L);
        Block outcome = outcome(numbers);
        assertThat(List.of(outcome.nextString(), outcome.nextString()))
                .containsExactly("{5:cents2:=54:note1:-", "(cents long, note text?)");
        assertThat(kay.actors(Receipt.class).inspect(receipt).join()).get().asString().doesNotContain("" + numbers[0]);
    }

    private static Block outcome(long[] numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.asLongBuffer().put(numbers, 3, numbers.length - 3);
        Block outcome = EncodedMessage.open(bytes.array());
        outcome.seek(0);
        return outcome;
    }

    @Test
    void aReceiptOfFirIsReadAndOneOfALaterReleaseIsNot() {
        Transactions.Request request = order.content(7, "x");
        request.run(() -> ann.book(1));
        KeyAddress<Receipt> receipt = new KeyAddress<>(Receipt.class, RequestHash.digest("5:ordera"));
        long[] ofFir = {-928423146438340841L, 1L, 25L, 3026418951660059235L, 7308907283381632309L,
                3763441863594684730L, 3242591731706757120L};
        kay.ask(receipt, new Receipt.Keep(1, ofFir));
        assertThat(request.get(ShorterBill.class, this::never)).isEqualTo(new ShorterBill(5, Optional.empty()));
        ofFir[1] = 4;
        kay.ask(receipt, new Receipt.Keep(1, ofFir));
        assertThatThrownBy(() -> request.get(ShorterBill.class, this::never)).hasMessageContaining("newer version");
    }

    @Test
    void anAnswerWithoutASchemaIsReadExactlyOrNotAtAll() {
        record Note(Optional<String> note) {}
        Map.of("=01067", int.class, "=+7", long.class, "=9007199254740993", double.class, "=1.10", double.class,
                "=0.123456789012", float.class, "=yes", boolean.class, "=ab", char.class, "=2030-01-02",
                YearMonth.class, "=1970-01-01T00:00:00.000000001Z", Date.class, "{5:=note2:=a", Note.class)
                .forEach((text, type) -> assertThatThrownBy(() -> KeptValues.read(KeptValues.typeOf(type), text), text)
                        .isInstanceOf(IllegalArgumentException.class));
        Map.of("=16777217", 16_777_217d, "=300", 300f, "=7", BigDecimal.valueOf(7), "=NaN", Double.NaN, "=-0.0", -0.0,
                "=1E+3", new BigDecimal("1E+3"), "=2030-01-01", YearMonth.of(2030, 1))
                .forEach((text, value) -> assertThat(KeptValues.read(KeptValues.typeOf(value.getClass()), text))
                        .isEqualTo(value));
    }

    @Test
    void aRequestThatHadNoAnswerGetsNoneInventedAndAnyAnswerMayBeIgnored() {
        order.run(() -> ann.book(1));
        assertThatThrownBy(() -> order.get(String.class, this::never)).hasMessageContaining("has taken effect");
        var _ = transactions.request("order", "b").get(String.class, () -> "done");
        transactions.request("order", "b").run(this::never);
    }

    @Test
    void anAnswerWithAHugeSchemaIsKeptWithoutIt() {
        record Four<T>(T a, T b, T c, T d) {}
        record Huge(long cents, Four<Four<Four<Four<Four<Four<Long>>>>>> rest) {}
        Huge first = order.get(Huge.class, () -> new Huge(5, null));
        assertThat(order.get(Huge.class, this::never)).isEqualTo(first);
        assertThat(kay.ask(new KeyAddress<>(Receipt.class, RequestHash.digest("5:ordera")), new Receipt.Read()))
                .hasSizeLessThan(10);
    }

    @Test
    void anAnswerKeepsItsUndeclaredNullsWhenItsRecordChanges() {
        record Node(int size, String name, List<Node> children) {}
        record Wider(long size, String name, List<Wider> children, @Backfill("kg") String unit) {}
        var _ = order.get(Node.class, () -> new Node(1, null, Arrays.asList(null, new Node(2, "b", null))));
        assertThat(order.get(Wider.class, this::never))
                .isEqualTo(new Wider(1, null, Arrays.asList(null, new Wider(2, "b", null, "kg")), "kg"));
    }

    @Test
    void aReceiptEndsWithTheHashOfItsContentWithoutAdditions() {
        order.content(7, "x", null).run(() -> ann.book(1));
        KeyAddress<Receipt> receipt = new KeyAddress<>(Receipt.class, RequestHash.digest("5:ordera"));
        assertThat(kay.ask(receipt, new Receipt.Read())).hasSize(6).endsWith(-928423146438340841L);
        order.content(7, "x").run(this::never);
    }

    @Test
    void answersAndContentKeepTheirStoredTexts() {
        Bill bill = new Bill(5, new BigDecimal("1.50"), List.of("a"),
                Map.of(DayOfWeek.MONDAY, Optional.of(LocalDateTime.of(2030, 1, 2, 3, 4))));
        String stored = "{5:cents2:=53:tax5:=1.505:lines5:[2:=a3:due34:{7:=MONDAY21:=2030-01-02T03:04:00Z";
        assertThat(KeptValues.ofAnswer(KeptValues.typeOf(Bill.class), bill)).isEqualTo(stored);
        assertThat(KeptValues.read(KeptValues.typeOf(Bill.class), stored)).isEqualTo(bill);
        assertThat(KeptValues.ofContent(Arrays.asList(new ShorterBill(5, Optional.empty()), Set.of(2, 1), null, -0.0,
                new BigDecimal("1.50"), new byte[] {1}, new Id<>(7), Duration.ofSeconds(1))))
                .isEqualTo("[23:ShorterBill{5:cents2:=59:[2:=12:=21:-2:=04:=1.55:=AQ==4:Id=75:=PT1S");
    }

    @Test
    void whatCannotBeKeptIsRefusedWithoutEffect() {
        assertThatThrownBy(() -> transactions.request("order", "")).isInstanceOf(InvalidIdException.class);
        assertThatThrownBy(() -> order.get(List.class, this::never)).hasMessageContaining("return a record");
        assertThatThrownBy(() -> order.content(new Object()).run(this::never)).hasMessageContaining("be compared");
        assertThatThrownBy(() -> order.get(String.class, () -> {
            ann.book(1);
            return "x".repeat(2 << 20);
        })).hasMessageContaining("return less");
        assertThat(ann.cents()).isZero();
        try (ActorTestKit without = ActorTestKit.of(TestBed.Blank.class).inOrder()) {
            assertThatThrownBy(() -> without.transactions().request("order", 1).run(this::never))
                    .hasMessageContaining("transactionRequestIds");
        }
    }

    @Test
    void aNestedLambdaAndItsRequestShareTheFateOfTheOuterOne() {
        assertThatThrownBy(() -> transactions.run(() -> {
            order.run(() -> ann.book(1));
            assertThatThrownBy(() -> transactions.run(() -> ann.book(-5))).isInstanceOf(RefusedException.class);
        })).hasMessageContaining("rolled back").hasCauseInstanceOf(RefusedException.class);
        transactions.run(() -> order.run(() -> ann.book(2)));
        order.run(this::never);
        assertThat(ann.bookings()).containsExactly(2L);
    }

    @Test
    void aListenerHearsTheEndOfEachAttemptAndALateLambdaDoesNotCommit() {
        SystemTransactions own = (SystemTransactions) transactions;
        List<End> ends = new ArrayList<>();
        assertThatThrownBy(() -> own.execute(new OpenTransaction.Options(false, Duration.ofSeconds(1)), () -> {
            atEnd(ends::add);
            kay.actors(Purse.class).send("ann", purse -> purse.book(1));
            kay.advance(Duration.ofSeconds(2));
            return true;
        })).hasMessageContaining("timeout of PT1S");
        own.repeatEach(true);
        transactions.run(() -> {
            atEnd(ends::add);
            ann.book(2);
        });
        assertThat(ends).containsExactly(End.ROLLED_BACK, End.REPEATED, End.COMMITTED);
        assertThat(ann.bookings()).containsExactly(2L);
    }

    private static void atEnd(Consumer<End> action) {
        OpenTransaction.current().listen(new OpenTransaction.Listener() {
            @Override
            public void beforeCommit() {}

            @Override
            public void ended(End end) {
                action.accept(end);
            }
        });
    }
}
