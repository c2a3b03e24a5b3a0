package io.kay.cluster;

import static io.kay.cluster.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.UnknownMessageException;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.query.Condition;
import io.kay.query.Group;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.Row;
import io.kay.transaction.Transactions;

/** Two pods run the two versions in {@code Club.java.txt}. Each call goes through one's front to the other's domain. */
@Slow
@Promise(page = "docs/releases.md#roll-out", value = "Two versions neither lose nor invent a value")
class ConvertedCallsTest {

    private static final int MEMBERS = 16;

    private static Pods pods;
    private static Club old;
    private static Club updated;

    private static final class Club {

        private final URLClassLoader loader;
        private final ClusteredSystem pod;
        /** The keys of a member on this pod, and of one on the other. */
        private int near;
        private int far;

        Club(Path folder, String without) throws IOException {
            Path source = Files.createDirectories(folder).resolve("Club.java");
            try (InputStream text = ConvertedCallsTest.class.getResourceAsStream("Club.java.txt")) {
                Files.write(source, new String(text.readAllBytes(), StandardCharsets.UTF_8).lines()
                        .filter(line -> !line.startsWith(without))
                        .map(line -> line.replaceFirst("^[+-]", ""))
                        .toList());
            }
            String classPath = System.getProperty("java.class.path");
            assertThat(ToolProvider.getSystemJavaCompiler()
                    .run(null, null, null, "-d", folder.toString(), "-classpath", classPath, "-processorpath",
                            classPath, "-processor", "io.kay.processor.KayProcessor", source.toString()))
                    .isZero();
            loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
            pod = pods.join(2, () -> Pods.withoutClerks()
                    .failurePolicy(FailurePolicy.UNDO)
                    .actorType(type("$Member"))
                    .actorType(type("$Card")));
            pod.start();
        }

        @SuppressWarnings("unchecked") // the test cannot name these classes
        Class<Object> type(String nested) {
            try {
                return (Class<Object>) loader.loadClass("club.Club" + nested);
            } catch (ClassNotFoundException e) {
                throw new AssertionError(e);
            }
        }

        Object call(String name) {
            return call(name, far);
        }

        Object call(String name, int key) {
            try {
                return type("").getMethod("call", ActorSystem.class, String.class, int.class, int.class)
                        .invoke(null, pod.system(), name, near, key);
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof RuntimeException thrown) {
                    throw thrown;
                }
                throw new AssertionError(e);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError(name, e);
            }
        }

        long points() {
            return (Long) call("points");
        }

        Query<Object> members() {
            return Query.from(pod.system().actors(type("$Member")));
        }

        long count(Condition<Object> condition) {
            return members().where(condition).count().join();
        }

        List<Object> values(String field) {
            return members().orderBy(new Ordering<>("number", false))
                    .select(List.of(field))
                    .list()
                    .join()
                    .stream()
                    .map(ConvertedCallsTest::first)
                    .toList();
        }
    }

    private static Object first(Row<?> row) {
        return row.values().getFirst();
    }

    @BeforeAll
    static void beginUpdate(@TempDir Path folder) throws IOException {
        pods = new Pods(new MemoryStore(folder));
        old = new Club(folder.resolve("old"), "+");
        List<Integer> domains =
                IntStream.range(0, MEMBERS).mapToObj(key -> Id.domain(((Id<?>) old.call("open", key)).bits())).toList();
        updated = new Club(folder.resolve("new"), "-");
        Pods.awaitSpread(old.pod, updated.pod);
        old.near = domains.indexOf(old.pod.systems().getFirst().domain());
        updated.near = domains.indexOf(updated.pod.systems().getFirst().domain());
        old.far = updated.near;
        updated.far = old.near;
    }

    @AfterAll
    static void close() throws IOException {
        pods.close();
        old.loader.close();
        updated.loader.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            view         | View[name=Ann, tier=GOLD] | View[phone=null, tier=PLUS, title=Ann, stars=3]
            view of both | true                      | true
            refusal      | Poor[lacking=4]           | Broke[missing=4, unit=EUR]
            renamed      | 4                         | 4
            tree         | true                      | true
            types        | IRON[a]7                  | IRON[a]7
            """)
    void eachVersionGetsItsOwnFormOfAnAnswer(String call, String ofOld, String ofNew) {
        for (String way : List.of("", "transaction: ")) {
            assertThat(old.call(way + call)).as(way).hasToString(ofOld);
            assertThat(updated.call(way + call)).as(way).hasToString(ofNew);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"create", "transaction: create"})
    void eachVersionCreatesAnInstanceOnTheOther(String call) {
        for (Club club : List.of(old, updated)) {
            assertThat(club.call(call)).isEqualTo(9L);
            club.call("close");
        }
    }

    @Test
    void aRememberedRequestGetsTheLateAnswerOfTheOtherVersion() {
        for (Club club : List.of(old, updated)) {
            assertThat(club.call("late view")).isEqualTo(club.call("view"));
        }
    }

    @Test
    void aQuestionToAllGetsTheAnswersOfBothVersions() {
        assertThat(List.of(old.call("view of all"), updated.call("view of all"))).containsOnly(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"earn", "send", "broadcast", "timer", "call of a handler", "send of a handler",
            "known constant", "renamed send", "transaction: earn", "transaction: send"})
    void aChangedCallTakesEffectOnceInBothDirections(String call) {
        for (Club club : List.of(old, updated)) {
            long before = club.points();
            club.call(call);
            eventually(() -> assertThat(club.points()).isEqualTo(before + 1));
            club.call("points", club.near); // waits for the rest of a broadcast
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new | other source             | source differs from its @Backfill
            new | note                     | note is present
            new | large                    | more does not fit int
            new | new constant             | given is one of [WOOD]
            new | sent constant            | given is one of [WOOD]
            new | broadcast constant       | given is one of [WOOD]
            new | sent fraction            | amount does not fit int
            new | two elements             | tags has not exactly one element
            new | bare parameter           | only one version has more
            old | bare parameter           | only one version has more
            new | request id               | @RequestId
            old | request id               | @RequestId
            old | other text               | tier is a text that is none of
            new | new number in the answer | only one version has orders in the answer
            new | former void              | gives no answer
            old | other unit               | a migration may have changed its unit
            new | other unit               | a migration may have changed its unit
            """)
    void whatWouldLoseOrInventAValueFailsWithoutEffect(String version, String call, String reason) {
        Club club = version.equals("old") ? old : updated;
        long before = club.points();

        assertThatThrownBy(() -> club.call(call)).hasMessageContaining(reason)
                .isInstanceOfSatisfying(UnknownMessageException.class, e -> assertThat(e.mayTakeEffect()).isFalse());
        assertThat(club.call("transaction: caught: " + call)).asString().contains("another version");

        assertThat(club.points()).isEqualTo(before);
    }

    /** Runs a test on a card of the new pod, whose address has a country that the old pod does not know. */
    private static void withCardAbroad(Runnable test) {
        old.call("issue in Ulm");
        try {
            assertThat(old.call("home for a handler")).isEqualTo("Ulm");
            updated.call("move abroad", old.far);
            test.run();
        } finally {
            old.call("close");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            write back         | without to.country
            send back          | without to.country
            fill               | without all[][].tax
            resize             | without to.height
            rename             | without to.initial
            home for a handler | country in the answer differs
            """)
    void aValueThatHasLostAComponentDoesNotComeBack(String call, String reason) {
        withCardAbroad(() -> {
            assertThatThrownBy(() -> old.call(call)).hasMessageContaining(reason);
            assertThatThrownBy(() -> old.call("transaction: " + call)).hasMessageContaining("another version");

            assertThat(updated.call("home", old.far)).hasToString("Address[city=Linz, country=AT]");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "transaction: "})
    void callsThatCanEraseNothingStillPass(String way) {
        withCardAbroad(() -> {
            assertThat(old.call(way + "home")).hasToString("Address[city=Linz]");
            assertThat(old.call(way + "find")).isEqualTo("Search[text=tea, most=10]");
            old.call(way + "fill nothing");
            old.call(way + "move out");

            assertThat(updated.call("home", old.far)).isNull();
        });
    }

    @Test
    void anAskerDoesWithoutWhatItDoesNotKnow() {
        assertThat(old.call("new number in the answer")).hasToString("Stats[visits=1]");
        assertThat(old.call("former void")).isEqualTo("done");
    }

    @Test
    void aCallWhoseAnswerHasANewConstantSaysThatItMayHaveTakenEffect() {
        long before = old.points();

        assertThatThrownBy(() -> old.call("lowest constant")).hasMessageContaining("may have handled")
                .isInstanceOfSatisfying(UnknownMessageException.class, e -> assertThat(e.mayTakeEffect()).isTrue());

        assertThat(old.points()).isEqualTo(before + 1);
    }

    @Test
    void inATransactionThatCallIsUndoneEvenIfItsCallerGoesOn() {
        long before = old.points();

        assertThat(old.call("transaction: caught: lowest constant")).asString().contains("is undone", "[WOOD]");

        assertThat(old.points()).isEqualTo(before);
    }

    @Test
    void aQueryShowsAllInstancesInTheFieldsOfItsVersion() {
        assertThat(old.values("age")).isEqualTo(IntStream.range(0, MEMBERS).boxed().toList());
        assertThat(updated.values("years")).isEqualTo(IntStream.range(0, MEMBERS).asLongStream().boxed().toList());
        assertThat(old.values("tier")).containsOnly("IRON", "GOLD");
        assertThat(updated.values("tier")).containsOnly("IRON", "PLUS");
        assertThat(old.values("lines")).containsOnly(List.of(Map.of("item", "tea", "count", 2)));
        assertThat(updated.values("lines")).containsOnly(List.of(Map.of("product", "tea", "count", 2L, "tax", 19)));
        assertThat(updated.values("phone")).hasSize(MEMBERS).containsOnlyNulls();
        assertThat(updated.values("level")).containsOnly(5);
        assertThat(updated.values("tags")).containsOnly(List.of());
        assertThat(updated.values("address.country"))
                .isEqualTo(IntStream.range(0, MEMBERS).mapToObj(key -> key % 2 == 0 ? null : "DE").toList());
    }

    @Test
    void aConditionMeansTheSameOnBothPods() {
        assertThat(old.count(Condition.of("age", Operator.LESS, 10))).isEqualTo(10);
        assertThat(old.count(Condition.of("tier", Operator.IN, "GOLD"))).isEqualTo(MEMBERS / 2);
        assertThat(old.count(Condition.of("tier", Operator.AT_LEAST, "GOLD"))).isEqualTo(MEMBERS / 2);
        assertThat(updated.count(Condition.of("tier", Operator.IN, "WOOD", "PLUS"))).isEqualTo(MEMBERS / 2);
        assertThat(List.<Condition<Object>>of(Condition.of("tier", Operator.GREATER, "WOOD"),
                Condition.of("tier", Operator.IN, "WOOD").not(), Condition.of("phone", Operator.NULL),
                Condition.of("level", Operator.BETWEEN, 4, 5), Condition.of("tags", Operator.EMPTY),
                Condition.of("years", Operator.LESS, 1L << 40), Condition.of("lines.product", Operator.IN, "tea")))
                .allSatisfy(condition -> assertThat(updated.count(condition)).isEqualTo(MEMBERS));
        assertThat(List.<Condition<Object>>of(Condition.of("phone", Operator.IN, "1"),
                Condition.of("phone", Operator.IN, "1").not(), Condition.of("level", Operator.LESS, 5),
                Condition.of("tags", Operator.CONTAINS, "a")))
                .allSatisfy(condition -> assertThat(updated.count(condition)).isZero());
    }

    @Test
    void groupsAndSumsCoverBothPods() {
        List<Group> groups = updated.members().groups(List.of("level", "tier"), List.of("years", "level")).join();

        assertThat(groups).extracting(Group::key).containsExactly(List.of(5, "IRON"), List.of(5, "PLUS"));
        assertThat(groups.getLast().summaries()).extracting(each -> Arrays.asList(each.sum(), each.max()))
                .containsExactly(List.of(BigDecimal.valueOf(64), 15L), List.of(BigDecimal.valueOf(40), 5));
    }

    @ParameterizedTest
    @CsvSource({"4, 16", "5, 3", "6, 0"})
    void aPageGoesOnAfterANewARenamedAndAWidenedField(int level, int following) {
        List<Ordering<?>> keys = List.of(new Ordering<>("level", false), new Ordering<>("tier", false),
                new Ordering<>("years", false));

        assertThat(updated.members()
                .select(List.of("number"))
                .listAfter(keys, List.of(level, "PLUS", 10L, Id.none()))
                .join()).hasSize(following);
    }

    @Test
    void aQueryInATransactionReadsBothVersions() {
        Query<Object> both = updated.members().withKeys(List.of(updated.far, updated.near)).select(List.of("years"));

        assertThat(Transactions.of(updated.pod.system()).get(() -> both.list().join()))
                .extracting(ConvertedCallsTest::first)
                .containsExactlyInAnyOrder((long) updated.far, (long) updated.near);
    }

    @Test
    void aNewNumberWithoutABackfillIsNoSilentZeroInAQuery() {
        assertThatThrownBy(() -> updated.values("visits")).hasCauseInstanceOf(InspectionException.class)
                .hasMessageContaining("It lacks visits, which is neither @Nullable nor has a @Backfill");
    }
}
