package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.transaction.KeyEntry;
import io.kay.internal.transaction.Receipt;
import io.kay.internal.transaction.lambda.OperationList;
import io.kay.transaction.Transactions;
import io.kay.value.GeneratedKey;

/** Opens the instances of {@code KayGeneratedKey} and {@code KayRequest} that were stored before a crash. */
@Slow
class StoredReceiptsTest {

    private static final Bill BILL = new Bill(7, new BigDecimal("1.50"), List.of("pear", "Zoë"));
    private static final Map<List<String>, Instant> METHODS =
            Map.of(List.of("shop.Till.pay", "shop.Checkout.pay"), Instant.parse("2026-01-02T00:00:00Z"),
                    List.of("shop.Café.order"), Instant.parse("2027-01-01T00:00:00Z"));

    record Bill(long cents, BigDecimal tax, List<String> lines) {}

    @ActorType
    public static class Ticket {
        @Key @GeneratedKey private long number;
        private String subject;

        @Spawn
        public void open(String subject) { this.subject = subject; }

        public String subject() { return subject; }

        public Fate close() { return Fate.DIE; }
    }

    @AutoClose private final StoredDomains domains =
            new StoredDomains(builder -> builder.actorType(Ticket.class).transactionRequestIds());

    StoredReceiptsTest() throws IOException {}

    private Actors<Ticket> tickets() {
        return domains.get(0).engine().actors(Ticket.class);
    }

    private long open(String request, String subject) {
        return tickets().create(Long.class, request, ticket -> ticket.open(subject));
    }

    private Transactions.Request order(String id, int count) {
        return Transactions.of(domains.get(0).engine()).request("order", id).content("pear", count);
    }

    @Test
    void aRepeatedRequestGetsItsKeyAndANewOneNoFormerKey() throws IOException {
        domains.open("receipts-1.zip");

        assertThat(open("a", "kept")).isOne();
        assertThat(open("b", "closed")).isEqualTo(2);
        assertThatThrownBy(() -> open("a", "other")).isInstanceOf(RequestConflictException.class);
        assertThat(open("c", "new")).isGreaterThan(2);
        assertThat(tickets().of(1L).subject()).isEqualTo("kept");
    }

    @Test
    void aRepeatedTransactionGetsItsOutcomeUntilItsTimeIsOver() throws IOException {
        Bill other = new Bill(0, BigDecimal.ZERO, List.of());
        domains.open("receipts-1.zip");

        assertThat(order("paid", 3).get(Bill.class, () -> other)).isEqualTo(BILL);
        assertThatThrownBy(() -> order("paid", 4).run(() -> {})).isInstanceOf(RequestConflictException.class);
        assertThatThrownBy(() -> order("refused", 9).run(() -> {})).isInstanceOf(RefusedException.class)
                .hasMessage("Sold out");

        domains.advance(Duration.ofHours(25));
        assertThat(order("paid", 3).get(Bill.class, () -> other)).isEqualTo(other);
    }

    @Test
    void anAnswerWithItsSchemaIsWidenedButNeverReinterpreted() throws IOException {
        record Wider(BigDecimal cents, BigDecimal tax, List<String> lines) {}
        record AsText(String cents, BigDecimal tax, List<String> lines) {}
        domains.open("receipts-3.zip");

        assertThat(order("paid", 3).get(Bill.class, () -> fail("ran again"))).isEqualTo(BILL);
        assertThat(order("paid", 3).get(Wider.class, () -> fail("ran again")))
                .isEqualTo(new Wider(BigDecimal.valueOf(7), BILL.tax(), BILL.lines()));
        assertThatThrownBy(() -> order("paid", 3).get(AsText.class, () -> fail("ran again")))
                .hasMessageContaining("has taken effect");
    }

    private <R> R inTransaction(Function<OpenTransaction, R> calls) {
        return Transactions.of(domains.get(0).engine()).get(() -> calls.apply(OpenTransaction.current()));
    }

    @Test
    void theListOfMethodsHasTheirNamesUntilTheirRequestsExpire() throws IOException {
        domains.open("operations-1.zip");

        assertThat(inTransaction(OperationList::read)).isEqualTo(METHODS);
        domains.advance(Duration.ofDays(2));
        assertThat(inTransaction(OperationList::read)).containsOnlyKeys(List.of("shop.Café.order"));
    }

    @Test
    void theRequestsOfGinkgoHaveNoListOfMethods() throws IOException {
        domains.open("receipts-3.zip");

        assertThat(inTransaction(OperationList::read)).isEmpty();
    }

    @Test
    void aNewerListOfMethodsIsNotRead() {
        var _ = inTransaction(own -> own.call(new Receipt.Open(KeyEntry.digestOf("", "")),
                new Receipt.Keep(Duration.ofDays(1).toNanos(), new long[] {2, 0})));

        assertThatThrownBy(() -> inTransaction(OperationList::read)).hasMessageContaining("newer version of kay");
    }

    /** How {@code operations-1.zip} was made. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void writeOperations() throws IOException {
        Transactions.of(domains.get(0).engine()).run(() -> OperationList.write(OpenTransaction.current(), METHODS));
        domains.write();
    }

    /** How the files were made: {@code receipts-1.zip} with the jars of Fir, and the other with those after it. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void write() throws IOException {
        assertThat(open("a", "kept")).isOne();
        tickets().of(open("b", "closed")).close();
        assertThat(order("paid", 3).get(Bill.class, () -> BILL)).isEqualTo(BILL);
        assertThatThrownBy(() -> order("refused", 9).run(() -> {
            throw new RefusedException("Sold out");
        })).hasMessage("Sold out");
        domains.write();
    }
}
