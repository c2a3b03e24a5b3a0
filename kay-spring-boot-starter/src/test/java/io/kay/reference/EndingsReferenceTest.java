package io.kay.reference;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

/** The table of endings is an excerpt of the one that the engine's {@code EndingsTest} observes. */
@Slow
class EndingsReferenceTest {

    private static final List<String> CALLS = List.of("question", "question to all", "message", "sent question",
            "sent question with request id", "broadcast", "message of a browser", "birth", "awaited birth",
            "birth with a question", "birth with a message", "alarm");

    @Test
    void theTableShowsWhatTheEngineDoes() throws IOException {
        List<String> observed =
                Files.readAllLines(GeneratedPage.ROOT.resolve("kay-engine/src/test/resources/endings.txt"));

        new GeneratedPage("../failures.md").verify("endings", GeneratedPage.table(
                List.of("call", "fails, under `undo`", "refuses, under `undo`", "fails, under `panic`",
                        "refuses, under `panic`"),
                CALLS.stream()
                        .map(call -> List.of(call, ending(observed, call, "undo", "exception"),
                                ending(observed, call, "undo", "refusal"), ending(observed, call, "panic", "exception"),
                                ending(observed, call, "panic", "refusal")))
                        .toList()));
    }

    private static String ending(List<String> observed, String call, String policy, String thrown) {
        String facts = observed.stream()
                .map(line -> line.split(" \\| ", -1))
                .filter(cells -> cells[0].equals(call) && cells[1].equals(policy) && cells[2].contains(thrown))
                .findFirst()
                .orElseThrow()[3];
        return Stream
                .of("paused type=panic", "paused instance=paused and retried", "parked for retries=parked and retried",
                        "parked=parked", "told HandlerFailed=`HandlerFailedException`",
                        "told Refused=`RefusedException`", "retries=postponed", "remembered=logged and remembered")
                .map(rule -> rule.split("="))
                .filter(rule -> facts.contains(rule[0]))
                .map(rule -> rule[1])
                .findFirst()
                .orElse("logged and dropped");
    }
}
