package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;

import com.example.hidden.Safe;
import com.example.hidden.Safes;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.city.RunningCity;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.query.InvalidQueryException;
import io.kay.repository.KayRepositories;

/** Puts a marker into hidden fields and components, shows all values, and asks each route of {@link MarkerTests}. */
@Slow
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
@Promise(page = "docs/personal-data.md#hide-a-field",
        value = "Hidden values appear in no answer of the endpoint and in no log")
class HiddenMarkerTests {

    /** The key that those routes name. */
    private static final String KEY = "MARKER";
    private static final String TEXT = "SECRET";
    private static final int NUMBER = 1_234_567_891;
    /** Also in an alarm, and in the Base64 of bytes at each of their three alignments. */
    private static final Pattern MARKER =
            Pattern.compile(TEXT + "|1\\.?234567\\.?891|34\\.567891|U0VDUkV|NFQ1JFV|TRUNSRV");
    private static final Safe.Fill FILL = Safe.Fill.of(TEXT, NUMBER);

    private static final List<String> REVEALING = List.of("top/weight", "top/lock.pin", "top/master.size",
            "statistics/weight", "statistics/worth", "statistics/lock.pin", "column/weight", "column/check",
            "column/door", "column?where=weight > 1", "find?where=note = 'right'", "find?where=note like 'S%25'",
            "find?where=not (label = 'x' or weight > 1)", "find?where=weight = 1&explain=true", "find?order=note",
            "find?order=lock.pin", "find?where=size(tags) > 1", "find?where=tags contains 'x'",
            "find?where=master.size > 1", "find?where=spares.pin > 1", "find?where=byText.value.pin > 1", "groups/door",
            "groups/size(tags)", "groups?sum=worth", "groups?where=weight > 1", "export.csv?where=weight > 1",
            "export.jsonl?order=weight");

    @RestController
    record Doors(ActorSystem system) {

        @GetMapping("/try")
        boolean attempt() {
            return system.ask(new KeyAddress<>(Safe.class, KEY), new Safe.Try()).join();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"panic", "undo"})
    void theMarkerIsInNoAnswerAndNoLogLine(String policy, @TempDir Path directory, CapturedOutput log)
            throws Exception {
        try (RunningCity city = new RunningCity(new Class<?>[] {Doors.class},
                "kay.packages=com.example.hidden", "kay.workers=1", "kay.partitions=1",
                "kay.snapshot.directory=" + directory,
                "kay.failures.policy=" + policy, "management.endpoint.kay.show-values=always",
                "management.endpoint.health.show-details=always")) {
            LoggingSystem logging = city.context().getBean(LoggingSystem.class);
            logging.setLogLevel("io.kay", LogLevel.DEBUG);
            try {
                tell(city, policy.equals("undo"));
            } finally {
                logging.setLogLevel("io.kay", null);
            }
        }
        assertThat(log.getAll()).contains("Crack[label=LABEL, text=******] of ******", "Answered with status 422")
                .doesNotContainPattern(MARKER);
    }

    private static void tell(RunningCity city, boolean parks) throws Exception {
        EndpointClient kay = new EndpointClient(city);
        ActorSystem system = city.system();
        Id<Safe> safe = system.findOrSpawn(new Safe.Build(KEY, TEXT, NUMBER)).join();
        Map<String, String> shown = watch(kay, system, safe);
        shown.put("a refusal", city.get("/try").body());
        requireQueries(kay, system);

        system.timer(KEY).sendAfter(Duration.ofDays(1), safe, FILL);
        shown.put("dead letters", awaitText(kay, "dead-letters", "Fill"));
        system.send(safe, new Safe.Crack("LABEL", TEXT + "-other"));
        String parked = "0-0";
        if (parks) {
            parked = await().atMost(Duration.ofMinutes(2))
                    .until(() -> kay.json("parked").get("parked"), found -> found.size() == 2)
                    .get(1) // the first is the dead letter
                    .get("id")
                    .asString();
            shown.put("parked", awaitText(kay, "parked/" + parked, "Crack"));
            assertThat(awaitText(kay, "types/KayParked/find", "Crack")).doesNotContainPattern(MARKER);
        } else {
            awaitText(kay, "panics", "Crack");
            shown.put("a panic", kay.text("panics/1"));
            system.send(safe, FILL);
            shown.put("a queue", awaitText(kay, "types/Safe/partitions/0/queue", "Fill"));
        }
        for (String path : List.of("instances", "find", "export.csv", "export.jsonl", "keys/" + KEY, "top/lock.size",
                "find?fields=label,lock,master")) {
            shown.put(path, kay.text("types/Safe/" + path));
        }
        // The label proves that values are shown where the marker is looked for.
        assertThat(shown).allSatisfy((what, answer) -> assertThat(answer).as(what)
                .contains("LABEL", "******")
                .doesNotContainPattern(MARKER));

        assertThat(city.get("/actuator/health").body()).doesNotContainPattern(MARKER);
        for (String route : routes()) {
            String path = route.replace("{id}", route.startsWith("parked/") ? parked : safe.toString())
                    .replace("{slot}", "" + Id.slot(safe.bits()))
                    .replaceAll("\\{\\w+}", "0");
            assertThat(kay.answer(path)).as(path).doesNotStartWith("500").doesNotContainPattern(MARKER);
        }
    }

    /** All in the lists of {@link MarkerTests}, which no route is left out of, but for those that do not end. */
    private static List<String> routes() throws ReflectiveOperationException {
        List<String> routes = new ArrayList<>();
        for (Field field : MarkerTests.class.getDeclaredFields()) {
            field.setAccessible(true);
            if (field.getType() == List.class && field.get(null) instanceof List<?> paths) {
                paths.forEach(path -> routes.add((field.getName().equals("REVEALING") ? "types/Safe/" : "") + path));
            }
        }
        routes.removeIf(route -> route.endsWith("/events"));
        assertThat(routes).hasSizeGreaterThan(40);
        return routes;
    }

    private static String awaitText(EndpointClient kay, String path, String text) {
        return await().atMost(Duration.ofMinutes(2)).until(() -> kay.answer(path), answer -> answer.contains(text));
    }

    private static Map<String, String> watch(EndpointClient kay, ActorSystem system, Id<Safe> safe) throws Exception {
        Map<String, String> answers = new LinkedHashMap<>();
        try (var stream = kay.open("types/Safe/keys/" + KEY + "/events")) {
            answers.put("a stream", stream.event("instance").toString());
            system.send(safe, Safe.Fill.of(TEXT + "-changed", -NUMBER));
            system.send(safe, new Safe.Pass("LABEL"));
            answers.put("changes", stream.event("message").toString());
            answers.put("sent", stream.event("message").get("sent").toString());
        }
        FutureTask<String> watch =
                new FutureTask<>(() -> kay.text("types/Safe/instances/" + safe + "/watch?events=1&seconds=60"));
        Thread.startVirtualThread(watch);
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            system.send(safe, FILL);
            return watch.isDone();
        });
        answers.put("a watch", watch.get());
        return answers;
    }

    private static void requireQueries(EndpointClient kay, ActorSystem system) throws Exception {
        for (String path : REVEALING) {
            assertThat(kay.answer("types/Safe/" + path)).as(path).startsWith("403").contains("@Hidden");
        }
        assertThat(kay.answer("types/Safe/find?where=note = '" + TEXT + "'"))
                .isEqualTo(kay.answer("types/Safe/find?where=note = 'wrong'"));
        assertThat(kay.answer("types/Safe/find?fields=size(tags)")).startsWith("400");
        assertThat(kay.json("types/Safe/find?where=lock.size = 3").get("count").asInt()).isOne();
        JsonNode state = kay.json("types/Safe/keys/" + KEY).get("state");
        assertThat(state.get("tags").asString()).isEqualTo("******");
        assertThat(state.get("spares").get(0)).hasToString("{\"size\":3,\"pin\":\"******\"}");
        assertThat(kay.json("types/Safe").get("fields").valueStream().filter(field -> field.has("hidden")))
                .map(field -> field.get("name").asString())
                .containsExactlyInAnyOrder("weight", "door", "lock.pin", "master.size", "master.pin", "worth", "note",
                        "tags", "byText", "spares", "check");

        Safes safes = KayRepositories.create(system, Safes.class);
        assertThat(safes.findByWeight(NUMBER)).containsExactly(new Safes.Noted(TEXT));
        assertThatThrownBy(() -> safes.findAll(ScrollPosition.offset(), Sort.by("note")))
                .hasMessageContaining("note is @Hidden, and the order of the result would show its values");
        assertThatThrownBy(() -> safes.findAll(PageRequest.of(0, 5, Sort.by("weight")), Safes.Noted.class))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessageContaining("weight is @Hidden");
        assertThat(safes.findAllByOrderByNote(ScrollPosition.offset())).hasSize(1);
        assertThatThrownBy(() -> safes.findAllByOrderByNote(ScrollPosition.keyset()))
                .hasMessageContaining("note is @Hidden, and a keyset position would carry its values");
    }
}
