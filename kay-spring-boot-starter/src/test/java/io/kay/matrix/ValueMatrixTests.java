package io.kay.matrix;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Window;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.util.ReflectionTestUtils;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.kay.ActorSystem;
import io.kay.RefusedException;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.imports.Imports;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.JdkForms;
import io.kay.matrix.TypeRow.Compared;
import io.kay.matrix.TypeRow.Sample;
import io.kay.query.Condition;
import io.kay.query.InvalidQueryException;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.repository.KayRepositories;
import io.kay.scroll.PositionTokens;
import io.kay.scroll.WindowModel;
import io.kay.text.QueryText;

/**
 * Each type of {@code matrix/types.txt}, present and absent, in each place, in an application on PostgreSQL. A type has
 * one instance for each sample, with that value in its field {@code item} and all samples in its {@code list}.
 * {@code -Dmatrix.types=Year|Seat} runs only the types that match.
 */
@Slow
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Promise(page = "docs/reference/state.md", value = "Each type works in each place, present and absent")
class ValueMatrixTests {

    private static final List<TypeRow> ROWS = TypeRow.all()
            .stream()
            .filter(row -> row.unmarked().matches(System.getProperty("matrix.types", ".*")))
            .toList();
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private static Path folder;
    @AutoClose private static PostgreSQLContainer postgres;
    private static Path firstVersion;
    private static MatrixApplication application;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        firstVersion = MatrixSources.compile(folder, ROWS, 1);
        postgres = new PostgreSQLContainer("postgres:17");
        postgres.setPortBindings(List.of("127.0.0.1::5432"));
        postgres.start();
        application = new MatrixApplication(firstVersion, postgres);
        for (TypeRow row : ROWS) {
            Holders holders = new Holders(application, row);
            for (int number : List.of(1, 2, 0)) { // so that the order of the ids is not that of the values
                holders.call(TypeRow.KEYS.get(number), "open", holders.values().get(number), holders.values());
            }
            TypeRow.KEYS.forEach(request -> holders.call("lesser", "nextSample", request));
        }
    }

    @AfterAll
    static void stop() throws IOException {
        if (application != null) {
            application.close();
        }
    }

    @Test
    void eachFormOfTheJdkHasARow() {
        assertThat(List.of(JdkForms.class.getClasses()))
                .map(form -> Form.named(form.getSimpleName().substring("Of".length())).orElseThrow().type())
                .map(type -> type.getPackageName().equals("java.sql") ? type.getName() : type.getSimpleName())
                .isNotEmpty()
                .isSubsetOf(TypeRow.all().stream().map(TypeRow::declaration).toList());
    }

    @TestFactory
    Stream<DynamicTest> aFieldKeepsItsValueAndBeginsAbsent() {
        return eachSample("field", ValueMatrixTests::assertFields);
    }

    private static void assertFields(Holders holders, Sample sample) {
        assertThat(holders.field(sample.key(), "item")).isEqualTo(holders.value(sample));
        assertThat(holders.field(sample.key(), "untouched")).isEqualTo(holders.values().getLast());
    }

    @TestFactory
    Stream<DynamicTest> listsAndMapsKeepTheirElements() {
        return eachSample("element", ValueMatrixTests::assertElements);
    }

    private static void assertElements(Holders holders, Sample sample) {
        Object value = holders.value(sample);
        holders.assertAllSamples(holders.field(sample.key(), "list"));
        assertThat(holders.field(sample.key(), "map")).asInstanceOf(MAP).hasSize(1).containsEntry("entry", value);
        assertThat(holders.field(sample.key(), "present")).asInstanceOf(LIST)
                .containsExactlyElementsOf(sample.isAbsent() ? List.of() : Collections.singletonList(value));
    }

    @TestFactory
    Stream<DynamicTest> aParameterReachesTheHandler() {
        return eachSample("parameter", (holders, sample) -> assertThat(holders.row().samples())
                .filteredOn(any -> Boolean.TRUE
                        .equals(holders.call("lesser", "isSample", any.number(), holders.value(sample))))
                .containsExactly(sample));
    }

    @TestFactory
    Stream<DynamicTest> anAnswerReachesTheCaller() {
        return eachType("answer", holders -> holders.assertAllSamples(
                TypeRow.KEYS.stream().map(request -> holders.call("greater", "nextSample", request)).toList()));
    }

    @TestFactory
    Stream<DynamicTest> aTransactionSwapsTwoValuesOrNone() {
        return eachSample("transaction", (holders, sample) -> {
            Sample other = next(holders, sample);
            assertThatThrownBy(() -> holders.call(sample.key(), "swap", other.key(), true))
                    .isInstanceOf(RefusedException.class);
            assertFields(holders, sample);
            assertFields(holders, other);

            holders.call(sample.key(), "swap", other.key(), false);
            assertThat(holders.call(sample.key(), "replace", holders.value(sample))).isEqualTo(holders.value(other));
            assertThat(holders.call(other.key(), "replace", holders.value(other))).isEqualTo(holders.value(sample));
        });
    }

    @TestFactory
    Stream<DynamicTest> aQuerySelectsEachValueAndFindsWhatItCanCompare() {
        return eachSample("query", (holders, sample) -> {
            Compared compared = holders.row().compared();
            assertThat(holders.keys(holders.query())).containsExactlyInAnyOrderElementsOf(TypeRow.KEYS);
            if (compared == Compared.NONE && !sample.isAbsent()) {
                assertRefused(() -> having(holders, "item", sample), "cannot be compared");
                return;
            }
            assertThat(holders.keys(having(holders, "item", sample))).containsExactly(sample.key());
            if (compared == Compared.SOME_PARTS) {
                assertRefused(() -> QueryText.where(holders.query(), "item.roles is empty"), "in one piece");
            } else if (!sample.isAbsent() && !holders.row().isCollection()) {
                Object value = holders.value(sample) instanceof Optional<?> one ? one.get() : holders.value(sample);
                Condition<Object> equal = Condition.of("item", Operator.IN, value);
                assertThat(holders.keys(holders.query().where(equal))).containsExactly(sample.key());
                assertThat(holders.keys(holders.query().where(equal.not())))
                        .containsExactly(TypeRow.KEYS.get(1 - sample.number()));
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> anIndexFindsEachValueOrIsRefusedByTheCompiler() throws IOException {
        List<String> errors = MatrixSources.refusedIndexes(folder, ROWS).lines().toList();
        return eachSample("index", (holders, sample) -> {
            TypeRow row = holders.row();
            List<String> own = errors.stream().filter(line -> line.contains(".field" + row.holder() + ":")).toList();
            switch (row.compared().index) {
                case "" -> assertThat(own).singleElement().asString().contains("values that queries can compare");
                case "@Index" -> assertThat(own).singleElement().asString().contains("has no order");
                default -> assertThat(own).isEmpty();
            }
            assertIndex(holders, sample);
        });
    }

    private static void assertIndex(Holders holders, Sample sample) {
        if (!holders.row().compared().index.isEmpty()) {
            Query<Object> query = having(holders, "indexed", sample);
            assertThat(holders.keys(query)).containsExactly(sample.key());
            // The index of a set has its members, so it does not know the empty sets.
            assertThat(query.explain().join().usedIndex()).as("uses the index")
                    .isEqualTo(!(holders.row().isCollection() && sample.isAbsent()));
        }
    }

    /** Finds a sample by a text, as an operator would who has seen its JSON. */
    private static Query<Object> having(Holders holders, String field, Sample sample) {
        return QueryText.where(holders.query(), field + condition(holders.row(), sample));
    }

    private static String condition(TypeRow row, Sample sample) {
        JsonNode json = JSON.readTree(sample.json());
        if (sample.isAbsent()) {
            return row.isCollection() ? " is empty" : " is null";
        }
        return switch (row.compared()) {
            case ORDER, EQUALITY -> " = " + sample.json().replace('"', '\'');
            case PARTS, SOME_PARTS -> ".number = " + json.get("number");
            case MEMBERS -> " contains " + json.get(0).asString();
            case KEYS -> ".key = " + json.propertyNames().iterator().next();
            case NONE -> " = '" + json + "'";
        };
    }

    @TestFactory
    Stream<DynamicTest> pagingFollowsTheOrderOrRefusesATypeWithoutOne() {
        return eachType("paging", holders -> {
            Compared compared = holders.row().compared();
            assertThat(pages(holders, Sort.by("name"))).containsExactly("absent", "greater", "lesser");
            if (compared != Compared.ORDER) {
                assertRefused(() -> pages(holders, Sort.by("item")), "order");
            }
            if (compared == Compared.ORDER || holders.row().hasParts()) {
                for (String field : List.of("item", "indexed")) {
                    Sort sort = Sort.by(holders.row().hasParts() ? field + ".number" : field);
                    assertThat(pages(holders, sort)).isEqualTo(TypeRow.KEYS);
                    assertThat(pages(holders, sort.descending())).isEqualTo(TypeRow.KEYS.reversed());
                }
            }
        });
    }

    /** Each window has one instance, so that its value passes through a token. */
    private static List<String> pages(Holders holders, Sort sort) {
        Object repository = KayRepositories.create(application.bean(ActorSystem.class),
                application.type(holders.row().holder() + "$Repository"));
        List<String> keys = new ArrayList<>();
        String token = "";
        while (token != null && keys.size() <= TypeRow.KEYS.size()) {
            Window<?> window = requireNonNull(
                    ReflectionTestUtils.invokeMethod(repository, "findFirstBy", PositionTokens.parse(token), sort));
            keys.addAll(holders.keys(window.getContent()));
            token = WindowModel.of(window).next();
        }
        return keys;
    }

    @TestFactory
    Stream<DynamicTest> anEventReachesItsListener() {
        return eachType("event", holders -> assertThat(holders.keys(await().until(() -> application.events()
                .stream()
                .filter(event -> event.getClass().getEnclosingClass() == holders.type())
                .filter(event -> TypeRow.KEYS.contains(String.valueOf(Holders.part(event, "name"))))
                .toList(), events -> events.size() >= TypeRow.KEYS.size()))).hasSameElementsAs(TypeRow.KEYS));
    }

    @TestFactory
    Stream<DynamicTest> theHistoryHasEachChangeAndItsArgument() {
        forEachSample((holders, sample) -> {
            holders.call("from " + sample.key(), "open", holders.value(sample), List.of());
            holders.call("from " + sample.key(), "replace", holders.value(next(holders, sample)));
            holders.call("from " + sample.key(), "close");
        });
        return eachSample("history", (holders, sample) -> {
            JsonNode call = JSON.readTree(await().until(() -> sql().queryForList("""
                    select to_jsonb(h) from kay_history h where actor_type = ? and instance = ? and message = 'Replace'
                    """, String.class, holders.row().holder(), "from " + sample.key()), rows -> !rows.isEmpty())
                    .getFirst());
            Sample next = next(holders, sample);
            assertJson(call.at("/arguments/item"), next.json());
            for (String part : parts(holders.row())) {
                JsonNode change = call.get("changes").path(path(part));
                if (json(sample, part).equals(json(next, part))) {
                    assertThat(change.isMissingNode()).as("%s has no %s", call, part).isTrue();
                } else {
                    assertJson(change.path("before"), json(sample, part));
                    assertJson(change.path("after"), json(next, part));
                }
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> theTablesHaveTypedColumns() {
        assertThatThrownBy(() -> new MatrixApplication(firstVersion, postgres, "--kay.tables.schema=report",
                "--spring.main.web-application-type=none")).hasStackTraceContaining("The tables were written");
        return eachSample("tables", (holders, sample) -> {
            String table = holders.row().holder().replaceAll("(?<=[a-z])(?=[A-Z])", "_");
            List<String> parts = parts(holders.row());
            for (int i = 0; i < parts.size(); i++) {
                String column = path(parts.get(i)).replace('.', '_');
                String type = holders.row().sql().split(" & ", -1)[i];
                String value = sample.sql().split(" & ", -1)[i];
                String select = "select array[pg_typeof(v)::text, v::text]::text from (select %s) one(v)";
                assertThat(sql().queryForObject(select.formatted(column + " from report." + table + " where name = ?"),
                        String.class, sample.key()))
                        .isEqualTo(sql().queryForObject(select.formatted("nullif(?, 'NULL')::" + type), String.class,
                                value));
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> anImportReadsJson() {
        return eachType("import", holders -> assertImported(holders, holders.row()
                .samples()
                .stream()
                .map(sample -> """
                        {"name": "%s", "item": %s, "list": %s}
                        """.formatted(sample.key(), sample.json(), allJson(holders)))
                .collect(Collectors.joining())));
    }

    @TestFactory
    Stream<DynamicTest> anImportReadsWhatTheEndpointExports() {
        return Stream.of("csv", "jsonl")
                .flatMap(format -> eachType("import of " + format, holders -> assertImported(holders,
                        application.get("/actuator/kay/types/" + holders.row().holder() + "/export." + format))));
    }

    private static void assertImported(Holders holders, String file) {
        byte[] renamed = file.replaceAll(String.join("|", TypeRow.KEYS), "new $0").getBytes(UTF_8);
        holders.temporarily("new ", () -> {
            application.bean(Imports.class).into(holders.type()).from(new ByteArrayInputStream(renamed)).orThrow();
            for (Sample sample : holders.row().samples()) {
                assertThat(holders.field("new " + sample.key(), "item")).as(file).isEqualTo(holders.value(sample));
                holders.assertAllSamples(holders.field("new " + sample.key(), "list"));
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> theInspectorShowsEachValue() {
        return eachType("inspector", holders -> {
            String type = "/actuator/kay/types/" + holders.row().holder();
            assertThat(JSON.readTree(application.get(type)).get("fields").toString()).contains("\"item")
                    .doesNotContain("#present", "#rest");
            JsonNode found = JSON.readTree(application.get(type + "/find?order={order}", "name desc"));
            for (Sample sample : holders.row().samples()) {
                for (JsonNode instance : List.of(JSON.readTree(application.get(type + "/keys/" + sample.key())),
                        found.get("instances").get(sample.number()))) {
                    assertJson(instance.at("/state/item"), sample.json());
                    assertJson(instance.at("/state/list"), allJson(holders));
                    assertJson(instance.at("/state/map/entry"), sample.json());
                }
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> openApiDescribesWhatAControllerAnswers() {
        JsonNode api = JSON.readTree(application.get("/v3/api-docs"));
        return eachSample("OpenAPI", (holders, sample) -> {
            TypeRow row = holders.row();
            JsonNode model = api.at("/components/schemas/holders." + row.holder() + ".State");
            List<String> allowed = row.isCollection() ? List.of(row.openApi()) : List.of(row.openApi(), "null");
            for (String place : List.of("item", "list/items", "map/additionalProperties")) {
                JsonNode schema = model.at("/properties/" + place);
                assertThat(types(api, schema)).as("%s: %s", place, schema).hasSameElementsAs(allowed);
            }
            assertThat(model.path("required").toString().contains("\"item\"")).isEqualTo(row.isCollection());

            JsonNode answer = JSON.readTree(application.get("/" + row.holder() + "/" + sample.key())).path("item");
            String sent = answer.isIntegralNumber() && row.openApi().equals("integer") ? "integer"
                    : answer.getNodeType().name();
            assertThat(sent).as("%s", answer)
                    .isEqualToIgnoringCase(sample.json().equals("null") ? "null" : row.openApi());
        });
    }

    /** The types of JSON that a schema allows. */
    private static Stream<String> types(JsonNode api, JsonNode schema) {
        JsonNode type = schema.path("type");
        if (!type.isMissingNode()) {
            return (type.isArray() ? type.valueStream() : Stream.of(type)).map(JsonNode::asString);
        }
        return schema.has("$ref") ? types(api, api.at(schema.get("$ref").asString().substring(1)))
                : schema.path("anyOf").valueStream().flatMap(any -> types(api, any));
    }

    @TestFactory
    @Order(Order.DEFAULT + 1)
    Stream<DynamicTest> aRestartKeepsValuesAndRememberedAnswers() throws IOException {
        application.close();
        application = new MatrixApplication(firstVersion, postgres, "--spring.main.web-application-type=none");
        return eachSample("restart", ValueMatrixTests::assertKept);
    }

    /** The second version adds a field, renames one, adds {@code @Nullable}, and reorders an enum and a class. */
    @TestFactory
    @Order(Order.DEFAULT + 2)
    Stream<DynamicTest> anUpgradeConvertsValuesAndRememberedAnswers() throws IOException {
        application.close();
        application = new MatrixApplication(MatrixSources.compile(folder, ROWS, 2), postgres,
                "--spring.main.web-application-type=none");
        return eachSample("upgrade", (holders, sample) -> {
            assertKept(holders, sample);
            assertThat(holders.field(sample.key(), "added")).isEqualTo(holders.values().getLast());
            Object renamed = holders.field(sample.key(), "renamed");
            if (sample.isAbsent() && holders.row().declaration().contains("@Nullable")) {
                assertThat(renamed).as("the zero of a field that had no mark").isNotNull();
            } else {
                assertThat(renamed).isEqualTo(holders.value(sample));
            }
        });
    }

    private static void assertKept(Holders holders, Sample sample) {
        assertFields(holders, sample);
        assertElements(holders, sample);
        assertIndex(holders, sample);
        assertThat(holders.call("lesser", "nextSample", sample.key())).isEqualTo(holders.value(sample));
    }

    private static Stream<DynamicTest> eachType(String place, Consumer<Holders> cell) {
        return ROWS.stream()
                .map(row -> cell(place + ": " + row.declaration(), () -> cell.accept(new Holders(application, row))));
    }

    private static Stream<DynamicTest> eachSample(String place, BiConsumer<Holders, Sample> cell) {
        List<DynamicTest> cells = new ArrayList<>();
        forEachSample((holders, sample) -> cells.add(
                cell(place + ": " + holders.row().declaration() + " = " + sample.java(),
                        () -> cell.accept(holders, sample))));
        return cells.stream();
    }

    private static void forEachSample(BiConsumer<Holders, Sample> action) {
        ROWS.forEach(row -> row.samples().forEach(sample -> action.accept(new Holders(application, row), sample)));
    }

    /** A failure repeats the name of its cell, since Surefire reports only the number of a dynamic test. */
    private static DynamicTest cell(String name, Runnable check) {
        return dynamicTest(name, () -> {
            try {
                check.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(name + ": " + e, e);
            }
        });
    }

    private static JdbcTemplate sql() {
        return application.bean(JdbcTemplate.class);
    }

    private static Sample next(Holders holders, Sample sample) {
        return holders.row().samples().get((sample.number() + 1) % TypeRow.KEYS.size());
    }

    /** The names of the parts, or one empty name for a value that has none. */
    private static List<String> parts(TypeRow row) {
        return row.hasParts() ? List.copyOf(JSON.readTree(row.samples().getFirst().json()).propertyNames())
                : List.of("");
    }

    private static String path(String part) {
        return part.isEmpty() ? "item" : "item." + part;
    }

    private static String json(Sample sample, String part) {
        return part.isEmpty() || sample.isAbsent() ? sample.json() : JSON.readTree(sample.json()).get(part).toString();
    }

    private static String allJson(Holders holders) {
        return holders.row().samples().stream().map(Sample::json).toList().toString();
    }

    private static void assertJson(JsonNode actual, String expected) {
        assertThat((Object) actual).isEqualTo(JSON.readTree(expected));
    }

    private static void assertRefused(ThrowingCallable query, String reason) {
        assertThatThrownBy(query).isInstanceOf(InvalidQueryException.class).hasMessageContainingAll("item", reason);
    }
}
