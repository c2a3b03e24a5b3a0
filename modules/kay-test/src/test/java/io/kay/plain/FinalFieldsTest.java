package io.kay.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;

/** The log names each class whose final fields kay writes, as a later JDK will refuse that. */
class FinalFieldsTest {

    static class Amount {
        final long cents;

        Amount(long cents) { this.cents = cents; }
    }

    static class Price extends Amount {
        final transient String shown = "";
        String currency = "EUR";

        Price(long cents) { super(cents); }
    }

    static class Note {
        static final int LIMIT = 9;
        int length = LIMIT;
    }

    @ActorType
    static class Product {
        @Key private long key;
        private Price price;
        private Note note;

        public Price reprice(Price price, Note note) {
            this.note = note;
            return this.price = price;
        }
    }

    @Test
    void aClassWithFinalFieldsIsNamedOnceWithTheWaysOut() {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try (Engine system = new ActorSystemBuilder().actorType(Product.class).workers(1).start()) {
            for (long cents : List.of(5L, 6L)) {
                assertThat(system.actors(Product.class).of(1L).reprice(new Price(cents), new Note()).cents)
                        .isEqualTo(cents);
            }
        } finally {
            System.setErr(before);
        }

        assertThat(log.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains("final fields")))
                .singleElement()
                .asString()
                .contains("WARN", "FinalFieldsTest$Price", "[cents]", "record", "--enable-final-field-mutation=");
    }
}
