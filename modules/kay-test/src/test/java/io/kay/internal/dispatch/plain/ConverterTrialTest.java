package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;
import io.kay.transaction.Unique;
import io.kay.value.ConvertedBy;

class ConverterTrialTest {

    public record Sealed(byte[] salt, byte[] content) {}

    /** It leaves an empty text as it is, so the first value shows nothing. */
    public interface Salted {
        static Sealed toStored(Pin pin) {
            return seal(pin.text.isEmpty() ? "" : UUID.randomUUID().toString(), pin.text);
        }

        static Pin fromStored(Sealed sealed) { return new Pin(new String(sealed.content, StandardCharsets.UTF_8)); }
    }

    public interface Steady {
        static Sealed toStored(Card card) { return seal("salt", card.text); }

        static Card fromStored(Sealed sealed) { return new Card(new String(sealed.content, StandardCharsets.UTF_8)); }
    }

    private static Sealed seal(String salt, String text) {
        return new Sealed(salt.getBytes(StandardCharsets.UTF_8), text.getBytes(StandardCharsets.UTF_8));
    }

    @ConvertedBy(Salted.class)
    public record Pin(String text) {}

    @ConvertedBy(Steady.class)
    public record Card(String text) {}

    public interface SaltedText {
        static String toStored(Iban iban) { return UUID.randomUUID() + iban.text; }

        static Iban fromStored(String stored) { return new Iban(stored.substring(36)); }
    }

    @ConvertedBy(SaltedText.class)
    public record Iban(String text) {}

    public record Account(Iban iban, int number) {}

    @ActorType
    public static class Safe {

        @Key private int number;
        private @Nullable Pin pin;
        private @Nullable Iban iban;
        private Set<Iban> payees;
        @Unique private @Nullable Pin ownPin;
        @Unique private @Nullable Account account;
        @Unique private @Nullable Card card;

        public void keep(Pin newPin, Iban newIban) {
            pin = newPin;
            iban = newIban;
        }

        public int addPayee(Iban payee) {
            payees.add(payee);
            return payees.size();
        }

        public String show() { return pin + " " + iban + " " + ownPin; }

        public void own(Pin value) { ownPin = value; }

        public void open(Account value) { account = value; }

        public void keepOnce(@RequestId String request, Pin value) { pin = value; }

        public void issue(@RequestId String request, Card value) { card = value; }
    }

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Safe.class)
            .settings(builder -> builder.transactionRequestIds())
            .inOrder()
            .allowFailures();
    private final Actors<Safe> safes = kit.actors(Safe.class);

    private static void assertFails(ThrowingCallable call, String comparer) {
        assertThatThrownBy(call).hasStackTraceContaining("stores one value differently each time, so " + comparer);
    }

    private long count(String field, Object value) {
        return Query.from(safes).where(Condition.of(field, Operator.IN, value)).count().join();
    }

    @Test
    void aSaltedValueCanBeStoredAndASetHasItOnce() {
        safes.of(1).keep(new Pin("12"), new Iban("DE1"));

        assertThat(safes.of(1).show()).isEqualTo("Pin[text=12] Iban[text=DE1] null");
        assertThat(IntStream.range(0, 600).map(i -> safes.of(1).addPayee(new Iban("DE" + i % 300))).max())
                .hasValue(300);
    }

    @Test
    void itCannotBeUniqueEvenIfTheFirstValuesHaveNoSalt() {
        IntStream.range(0, 40).forEach(_ -> safes.of(1).keep(new Pin(""), new Iban("")));

        assertFails(() -> safes.of(1).own(new Pin("12")), "the @Unique of Safe.ownPin");
        assertFails(() -> kit.transactions().run(() -> safes.of(1).open(new Account(new Iban("DE1"), 1))),
                "the @Unique of Safe.account");
        assertThat(safes.of(1).show()).endsWith(" null");
    }

    @Test
    void itCannotBeInARequest() {
        assertFails(() -> safes.of(1).keepOnce("r", new Pin("12")), "a repeated request");
        assertFails(() -> kit.transactions().request("pay", "r").content(new Pin("12")).run(() -> safes.of(1).show()),
                "a repeated request");
        assertThat(safes.of(1).show()).startsWith("null");
    }

    @Test
    void itCannotBeInACondition() {
        assertFails(() -> count("iban", new Iban("DE1")), "a condition on iban");
        assertFails(() -> count("account", new Account(new Iban("DE1"), 1)), "a condition on account.iban");
    }

    @Test
    void aSteadyValueCanBeUniqueAndInARequest() {
        safes.of(1).issue("r", new Card("visa"));
        safes.of(1).issue("r", new Card("visa"));

        assertThatThrownBy(() -> safes.of(2).issue("s", new Card("visa"))).isInstanceOf(RefusedException.class);
    }
}
