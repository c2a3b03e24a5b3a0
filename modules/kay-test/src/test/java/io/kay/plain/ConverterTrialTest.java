package io.kay.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

import org.junit.jupiter.api.Test;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.test.ActorTestKit;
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

    @ActorType
    public static class Safe {

        @Key private int number;
        private List<Card> cards;

        public String keep(Pin pin, Card card) {
            cards.add(card);
            return pin.text + cards.getLast().text;
        }
    }

    @Test
    void onlyAConverterThatStoresOneValueInSeveralWaysIsNamedAndOnlyOnce() {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try (ActorTestKit kit = ActorTestKit.of(Safe.class).inOrder()) {
            for (String pin : List.of("", "12", "34")) {
                assertThat(kit.actors(Safe.class).of(1).keep(new Pin(pin), new Card("visa"))).isEqualTo(pin + "visa");
            }
        } finally {
            System.setErr(before);
        }

        assertThat(log.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains("The converter")))
                .singleElement()
                .asString()
                .contains("WARN", Salted.class.getName(), "deterministic");
    }
}
