package io.kay.spring.boot.actuate.endpoint;

import static io.kay.spring.boot.actuate.endpoint.EndpointClient.build;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.example.badges.before.Pass;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.actuate.repair.Timelines;
import io.kay.vault.Safe;

/** Puts a marker into every field, key and message, and looks for it in the answer of every route. */
@Slow
@Timeout(300)
@Promise(page = "SECURITY.md#actuator-and-logs", value = "No route of the endpoint shows values by default")
class MarkerTests {

    private static final String TEXT = "MARKER";
    /** Too long for a counter or a time to contain it by chance. */
    private static final int NUMBER = 1_987_654_321;
    private static final Pattern MARKER = Pattern.compile(TEXT + "|1\\.?987654\\.?321");

    private static final List<String> WITH_VALUES = List.of("system", "panics", "panics/1", "timers",
            "repair",
            "timers/" + TEXT, "dead-letters", "types/Safe/instances", "types/Safe/instances/{id}",
            "keys?ids={id}", "types/Safe/history?id={id}",
            "types/Safe/slots/{slot}", "types/Safe/keys/" + TEXT, "types/Safe/statistics/weight",
            "types/Safe/instances/{id}/diagnosis", "types/Safe/keys/" + TEXT + "/diagnosis",
            "types/Safe/partitions/0/queue", "types/Safe/find", "types/Safe/export.csv", "types/Safe/export.jsonl");
    private static final List<String> RANKINGS = List.of("hot", "backlogged", "types/Safe/large");
    private static final List<String> PARKED =
            List.of("parked", "parked/types/Safe", "parked/classes/Crack", "parked/{id}", "repair");
    private static final List<String> STREAMS = List.of("types/Safe/instances/{id}/events",
            "types/Safe/keys/" + TEXT + "/events", "types/Safe/column/-/events");
    private static final String MIGRATIONS = "migrations";
    private static final String WATCH = "types/Safe/instances/{id}/watch?events=2&seconds=60";
    private static final List<String> WITHOUT_VALUES =
            List.of("access", "pages", "types", "types/Safe", "types/Safe/conditions", "rates", "memory", "flow",
                    "handlers", "types/Safe/handlers", "due", "snapshots", "types/Safe/groups", "types/Safe/column");
    private static final List<String> REVEALING = List.of("top/weight", "column/weight", "column/check",
            "column?where=weight > 1", "find?where=note = 'MARKER'", "find?where=note = 'other'", "find?order=name",
            "find?where=size(tags) > 1", "groups/door", "groups?sum=worth", "groups?where=weight > 1",
            "export.csv?where=weight > 1", "export.jsonl?order=weight");

    /** Stands in for kay-events, which this module cannot depend on. */
    static class MarkedHistory implements Timelines {

        @Override
        public boolean isKept(Class<?> type) {
            return type == Safe.class;
        }

        @Override
        public List<Entry> read(Class<?> type, Object instance, long before, int limit, Mask mask) {
            List<Difference> fields = List.of(new Difference("note", null, mask.apply("note", TEXT), null));
            return List.of(new Entry(1, Instant.EPOCH, "safe", "change", "Fill", null, null, fields, List.of(), "1",
                    List.of(new Argument("note", mask.apply("Fill.note", TEXT)))));
        }
    }

    /** Showing the values proves that the marker is where it is looked for. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theMarkerAppearsOnlyIfValuesAreShown(boolean shown, @TempDir Path directory) throws Exception {
        try (RunningCity city = new RunningCity("kay.packages=io.kay.vault", "kay.workers=1", "kay.partitions=1",
                "kay.failures.policy=panic",
                "kay.snapshot.directory=" + directory, "spring.main.sources=" + MarkedHistory.class.getName(),
                "management.endpoint.kay.show-values=" + (shown ? "always" : "never"))) {
            EndpointClient kay = new EndpointClient(city);
            ActorSystem system = city.system();
            Id<Safe> safe = build(city, TEXT, NUMBER);
            UnaryOperator<String> at =
                    path -> path.replace("{id}", safe.toString()).replace("{slot}", "" + Id.slot(safe.bits()));
            Safe.Fill fill = new Safe.Fill(TEXT, NUMBER, Map.of(TEXT, NUMBER));
            Map<String, String> answers = new LinkedHashMap<>();
            for (String path : STREAMS.subList(0, 2)) {
                try (var stream = kay.open(at.apply(path))) {
                    answers.put(path, stream.event("instance").toString());
                    system.send(safe, new Safe.Fill(TEXT + path, -NUMBER, fill.more()));
                    system.send(safe, new Safe.Pass("no " + TEXT, NUMBER));
                    answers.put(path + " changes", stream.event("message").toString());
                    answers.put(path + " sent", stream.event("message").get("sent").toString());
                }
            }
            FutureTask<String> watch = new FutureTask<>(() -> kay.text(at.apply(WATCH)));
            Thread.startVirtualThread(watch);
            await().forever().until(() -> {
                system.send(safe, fill);
                return watch.isDone();
            });
            answers.put(WATCH, watch.get());
            answers.put("hot", await().forever().until(() -> {
                system.send(safe, fill);
                return kay.text("hot");
            }, text -> text.contains("\"key\"")));
            system.timer(TEXT).sendAfter(Duration.ofDays(1), safe, fill);
            await().forever().until(() -> kay.text("dead-letters").contains("Fill") && !system.timers().isEmpty());
            system.send(safe, new Safe.Crack(TEXT));
            await().forever().until(() -> !system.panics().isEmpty());
            system.send(system.actors(Safe.class).key(TEXT), fill);
            await().forever().until(() -> kay.text("types/Safe/partitions/0/queue").contains("Fill"));
            for (String path : RANKINGS.subList(1, 3)) { // no instance is listed by the size of masked fields
                answers.put(path, await().forever()
                        .until(() -> kay.text(path), text -> text.contains("\"key\"")
                                || text.contains("\"masked\":[\"")));
            }
            for (String path : WITH_VALUES) {
                answers.put(path, kay.text(at.apply(path)));
            }

            assertThat(answers).allSatisfy(
                    (path, answer) -> assertThat(MARKER.matcher(answer).find()).as(path).isEqualTo(shown));
            for (String path : WITHOUT_VALUES) {
                assertThat(kay.text(path)).as(path).doesNotContainPattern(MARKER);
            }
            try (var stream = kay.open(STREAMS.getLast())) {
                assertThat(stream.picture().of(safe)).isOne();
            }
            for (String path : REVEALING) {
                assertThat(kay.answer("types/Safe/" + path)).as(path)
                        .startsWith(shown ? "200" : "403")
                        .matches(answer -> shown || !MARKER.matcher(answer).find());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void soItDoesInParkedMessages(boolean shown) throws Exception {
        try (RunningCity city = new RunningCity("kay.packages=io.kay.vault",
                "management.endpoint.kay.show-values=" + (shown ? "always" : "never"))) {
            EndpointClient kay = new EndpointClient(city);
            Engine system = city.context().getBean(Engine.class);
            system.send(build(city, TEXT, NUMBER), new Safe.Crack(TEXT));
            // A message is not listed while it is retried.
            String id = await().forever()
                    .until(() -> system.parked().list(1).join(), found -> !found.isEmpty())
                    .getFirst()
                    .id();

            for (String path : PARKED) {
                String answer = await().forever()
                        .until(() -> kay.answer(path.replace("{id}", id)),
                                text -> text.startsWith("200") && text.contains(id));
                assertThat(MARKER.matcher(answer).find()).as(path).isEqualTo(shown);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void soItDoesInFailedMigrations(boolean shown, @TempDir Path directory) {
        String storage = "kay.storage=file:" + directory;
        try (RunningCity city = new RunningCity("kay.packages=org.example.badges.before", storage,
                "spring.main.web-application-type=none")) {
            city.system().actors(Pass.class).of(TEXT).issue();
        }
        try (RunningCity city = new RunningCity("kay.packages=org.example.badges.after", storage,
                "management.endpoint.kay.show-values=" + (shown ? "always" : "never"))) {
            EndpointClient kay = new EndpointClient(city);

            String answer = await().forever().until(() -> kay.text(MIGRATIONS), text -> text.contains("FAILING"));

            assertThat(MARKER.matcher(answer).find()).as(answer).isEqualTo(shown);
        }
    }

    /** Those of a cluster pass on the answers of the others, and a snapshot is an entry of the list of snapshots. */
    @Test
    void noRouteIsLeftOut() {
        List<String[]> paths = Stream
                .of(WITH_VALUES, RANKINGS, PARKED, STREAMS, WITHOUT_VALUES,
                        List.of(WATCH, MIGRATIONS, "types/Safe/" + REVEALING.getFirst()))
                .flatMap(List::stream)
                .map(path -> path.replaceAll("\\?.*", "").split("/", -1))
                .toList();

        assertThat(paths.stream().flatMap(path -> Stream.ofNullable(DataTarget.parse(List.of(path)))))
                .map(DataTarget::route)
                .contains(DataTarget.Route.values());
        assertThat(Stream.of(Target.class.getDeclaredClasses())
                .filter(kind -> kind.isRecord() && paths.stream().map(Target::parse).noneMatch(kind::isInstance))
                .map(Class::getSimpleName))
                .containsOnly("Cluster", "Machine", "Voters", "OfAll", "Counts", "Domain", "OfDomain", "Snapshot");
    }
}
