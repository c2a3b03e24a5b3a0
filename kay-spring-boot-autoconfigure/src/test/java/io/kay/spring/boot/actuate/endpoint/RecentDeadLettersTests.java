package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;

import org.junit.jupiter.api.Test;

import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.city.Explode;

class RecentDeadLettersTests {

    @Test
    void theLastHundredOfADomainAreKeptWithoutKeysAndValues() {
        RecentDeadLetters recent = new RecentDeadLetters();
        Consumer<DeadLetter> listener = recent.begin(3);
        for (int i = 0; i <= 100; i++) {
            listener.accept(new DeadLetter("Type" + i, Id.none(), new Explode("secret"), "secret"));
        }

        assertThat(recent.of(3)).map(letter -> letter.type()).hasSize(100).startsWith("Type100").endsWith("Type1");
        assertThat(recent.of(3).toString()).doesNotContain("secret");
        assertThat(recent.of(4)).isEmpty();
    }
}
