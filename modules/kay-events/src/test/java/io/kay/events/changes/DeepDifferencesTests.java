package io.kay.events.changes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.kay.events.history.Change;

/** The history reads what it has written of a value with all the levels that state may have. */
class DeepDifferencesTests {

    private static Object thread(long likes) {
        Object thread = Map.of("likes", likes);
        for (int level = 1; level < 256; level++) {
            thread = Map.of("replies", List.of(thread));
        }
        return thread;
    }

    @Test
    void theInnermostChangeComesBack() {
        Differences differences = new Differences();
        differences.add("thread", thread(1), thread(2), 0);

        assertThat(Differences.parse(differences.json(Differences.MAX_CHARS)))
                .extractingByKey("thread")
                .extracting(Change.Difference::after)
                .asString()
                .contains("{likes=2}");
    }
}
