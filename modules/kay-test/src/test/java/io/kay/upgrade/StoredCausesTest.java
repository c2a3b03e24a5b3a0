package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.fixtures.Slow;

/** Opens a parked message whose exception has causes. Snapshot format 8 has added their texts to its evidence. */
@Slow
class StoredCausesTest {

    @ActorType
    public static class Till {
        @Key private long number;
        private long cents = 510;

        public void book(String amount) {
            cents += 1000;
            throw new IllegalStateException("booking failed",
                    new IllegalArgumentException(null, new NumberFormatException(amount + " is no number")));
        }

        public long cents() { return cents; }
    }

    @AutoClose private final StoredDomains domains = new StoredDomains(Till.class);

    StoredCausesTest() throws IOException {}

    @Test
    void eachCauseHasItsText() throws IOException {
        domains.open("causes-8.zip");
        var listed = domains.get(0).engine().parked().list(10);
        domains.run();

        assertThat(listed.join()).singleElement().satisfies(parked -> {
            assertThat(parked.causeMessage()).isEqualTo("booking failed");
            assertThat(parked.deeperMessages()).containsExactly("", "1,50 € is no number");
            assertThat(parked.stackTrace()).containsSubsequence("java.lang.IllegalStateException",
                    "Caused by: java.lang.IllegalArgumentException", "Caused by: java.lang.NumberFormatException");
            assertThat(parked.before()).containsEntry("cents", 510L);
            assertThat(parked.after()).containsEntry("cents", 1510L);
        });
    }

    /** How the file was made. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void write() throws IOException {
        var tills = domains.get(0).engine().actors(Till.class);
        assertThat(tills.of(0L).cents()).isEqualTo(510);
        tills.send(0L, till -> till.book("1,50 €"));
        domains.run();
        domains.write();
    }
}
