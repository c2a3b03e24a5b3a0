package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.annotation.processing.SupportedSourceVersion;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.commons.support.ReflectionSupport;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

/** Each mistake in a plain class gets an error that names the thing and the way out. */
@Slow
class MistakesTest {

    @TempDir private Path directory;

    private String compile(String version, String source) throws IOException {
        return Compiler.JAVAC.compile(directory.resolve(version), List.of(directory.resolve("library")), source);
    }

    private ActorSystemBuilder builder(String version, String type) throws Exception {
        return new ActorSystemBuilder().actorType(Compiler.load(type, directory.resolve(version)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`',
            textBlock = """
                    private final List<String> lines = new ArrayList<>();              | Cart.lines  | remove final
                    @io.kay.transaction.Unique private List<Long> all; | Cart.all | state that is one value
                    @ActorType @io.kay.transaction.UniqueTogether(fields = {}) public static class In {} | Cart.In | on the class
                    @ActorType @io.kay.transaction.UniqueTogether(fields = "b") public static class In { private long a; } | In.b | [a]
                    public record Mail(@io.kay.transaction.Unique String text) {} | Mail.text | neither in a record
                    long total;                                                        | Cart.total  | add private
                    @interface Autowired {} @Autowired private Runnable mail;          | Cart.mail   | in the constructor
                    private TreeSet<String> lines;                                     | Cart.lines  | List, Set
                    sealed interface Pay {} record Cash() implements Pay {} private Pay pay; | Cart.pay | a @Nullable component
                    private Cart parent;                                               | Cart.parent | KeyAddress<Cart>
                    class Line { int count; } private Line line;                       | Cart.line   | make it static
                    @io.kay.value.ConvertedBy(Cart.class) static class Tax { int rate; } private Tax tax; | Cart.tax | S toStored(T value)
                    private StringBuilder note;                                        | Cart.note   | @ConvertedBy
                    private Map<Float, Long> seen;                                     | Cart.seen   | use String, a whole number
                    private transient long cache;                                      | Cart.cache  | remove transient
                    private static long all;                                           | Cart.all    | remove static
                    private Long id;                                                   | Cart.id     | add @Key
                    protected long total;                                              | Cart.total  | add private
                    Cart(int one) {} Cart(long other) {}                               | Cart        | @Autowired
                    @Key @io.kay.hidden.Hidden private String pin;                     | Cart.pin    | remove @Hidden
                    @io.kay.value.GeneratedKey private long n;                         | Cart.n      | add @Key
                    @Key @io.kay.value.GeneratedKey private Month n;                   | Cart.n      | use long, int, UUID
                    @Key @io.kay.value.GeneratedKey(from = 0) private int n;           | Cart.n      | use 1 to 2147483647
                    private Alarm bell;                                                | Cart.bell   | @OnAlarm
                    @OnAlarm("bell") void ring() {}                                    | Cart.ring   | private Alarm bell
                    public void add(int n) {} public void add(long n) {}               | Cart.add    | rename one
                    public final void add() {}                                         | Cart.add    | remove final
                    record Add() implements Message<Cart> {} public void add(int n) {} | Cart.add    | rename one of them
                    public void add(Runnable then) {}                                  | Add.then    | remove public
                    public Thread worker() { return null; }                            | Cart.Worker | remove public
                    public void add(World world) {}                                    | Cart.add    | private World world
                    @io.kay.plain.AnswersLater public void add() {}                    | Cart.add    | let it return a value
                    @io.kay.plain.AnswersLater public Fate add() { return Fate.DIE; }  | Cart.add    | let it return a value
                    @ActorType public static class In implements io.kay.domain.DomainListener { void a(DomainGone g) {} } | Cart.In | public void domainGone(
                    @ActorType public static class In implements io.kay.domain.DomainListener { public void a(DomainGone g) {} public void b(DomainGone g) {} } | In.b | keep one
                    @Essential void add() {}                                           | Cart.add    | make it public
                    @io.kay.stale.MayBeStale(seconds = 2) void add() {}                | Cart.add    | make it public
                    @Key private String name; @Spawn public void open(String name) {}  | Cart.open   | remove that parameter
                    """)
    void theCompilerRefuses(String members, String thing, String wayOut) throws IOException {
        assertThat(compile("1", "@ActorType public class Cart { " + members + " }").lines())
                .anySatisfy(line -> assertThat(line).contains("Cart.java", "error", thing + ":", wayOut))
                .noneMatch(line -> line.contains("__"));
    }

    @Test
    void theCompilerRefusesAFinalClassAndAHandlerWithoutParameterNames() throws IOException {
        assertThat(compile("1", "@ActorType public final class Cart {}"))
                .contains("Cart: an actor type cannot be final", "remove final");
        compile("library", "public class Base { public void add(int count) {} }");
        assertThat(compile("2", "@ActorType public class Cart extends Base {}")).contains("Base.add:",
                "compile Base with -parameters");
    }

    @Test
    void theCompilerRefusesAShownParameterThatGoesIntoAHiddenField() throws IOException {
        String output = compile("1", """
                import io.kay.hidden.Hidden;
                @ActorType public class Cart {
                    public record Lock(int size, @Hidden int pin) {}
                    @Hidden private int pin;
                    @Hidden private List<Integer> former;
                    private Lock lock = new Lock(0, 0);
                    private int size;
                    public void set(int pin, Lock next, @Hidden int secret) {
                        this.pin = pin;
                        former.add(next.size());
                        lock = new Lock(1, pin);
                        size = pin;
                        this.pin = secret;
                        this.pin = next.pin();
                        former.forEach(each -> this.pin = each);
                    }
                    private void keep(int value) { pin = value; }
                }
                """);

        assertThat(output).contains("annotate Cart.set(pin) with @Hidden too");
        assertThat(output.lines().filter(line -> line.contains("error: ")))
                .map(line -> line.replaceAll(".*error: |, which.*", ""))
                .containsExactly("Cart.set(pin) goes into Cart.pin", "Cart.Lock.size goes into Cart.former",
                        "Cart.set(pin) goes into Cart.Lock.pin");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            private Instant at = Instant.now();                                       | Cart.at    | @Spawn
            private Instant at = Instant.ofEpochMilli(System.nanoTime());             | Cart.at    | @Spawn
            private long limit; Cart(LongSupplier bean) { limit = bean.getAsLong(); } | Cart.limit | @Spawn
            private long n; Cart() { this(System.nanoTime()); } Cart(long m) { n = m; } | Cart.n   | @Spawn
            private List<UUID> ids = Arrays.asList(UUID.randomUUID());                | Cart.ids   | @Spawn
            private long n; private final Runnable hook = () -> n++;                  | Cart       | a private method
            Cart(Consumer<Object> all) { all.accept(this); }                          | Cart       | a private method
            private long n; long both(Cart other) { return n + other.n; }             | Cart.n     | call a method
            private long n; static class Spy { long see(Cart c) { return c.n; } }     | Cart.n     | call a method
            @Key private String name; public void rename(String to) { name = to; }    | Cart.name  | another field
            private World world; public void forget() { world = null; }               | Cart.world | another field
            """)
    void theStartRefuses(String members, String thing, String wayOut) throws IOException {
        assertThat(compile("1", "@ActorType public class Cart { " + members + " }")).doesNotContain("error");

        assertThatThrownBy(() -> builder("1", "Cart")).isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll(thing + ":", wayOut);
    }

    @Test
    void theStartRefusesMembersThatTheProcessorHasNotSeen() throws IOException {
        compile("1", "@ActorType public class Cart { private long total; }");
        Compiler.JAVAC.compile(directory.resolve("1"), List.of(),
                "@ActorType public class Cart { private long total, more; public long getTotal() { return total; } }",
                "-proc:none");

        assertThatThrownBy(() -> builder("1", "Cart")).hasMessageContainingAll("Cart differs in getTotal(), more",
                "put it before kay-processor");
    }

    @ParameterizedTest
    @EnumSource
    void namesThatGeneratedCodeAlsoUsesAreNoMistake(Compiler compiler) throws Exception {
        assertThat(compiler.compile(directory.resolve("1"), List.of(), """
                @ActorType public class Cart {
                    public record View(long it, List<String> size) {}
                    @Key @io.kay.value.GeneratedKey private long number;
                    @Spawn public void birth(long key, long it) {}
                    public void setNumber(long to) { number = to; }
                    private long it, use, world, row, value;
                    private List<String> size;
                    public View view() { return new View(it + use + world + row + value, size); }
                    public List<String> list(String... app) { return List.of(app); }
                    public String string(String java) { return java; }
                    public Optional<View> optional() { return Optional.empty(); }
                    public void cart(int message) {}
                    public void open() {}
                    public long row() { return row; }
                    public long id() { return number; }
                    <T extends Comparable<T>> T same(T value) { return value; }
                }
                """)).isEmpty();
        builder("1", "Cart").start().close();
    }

    /** Unlike with records, that needs no commits. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            class Cart                  | void put(long cents)                     | Cart.Add
            class Cart                  | void add(long amount)                    | Cart.Add drops cents
            class Bag                   | void add(long cents)                     | Cart.Add
            class Cart                  | @Formerly("add") void put(long cents)    |
            class Cart                  | void add(@Formerly("cents") long amount) |
            @Formerly("Cart") class Bag | @Formerly("add") void put(long cents)    |
            """)
    void aRenameRefusesTheStartUntilItKeepsTheStoredMessage(String type, String method, String refusal)
            throws Exception {
        String source = """
                @ActorType(name = "Cart") public %s {
                    @Key private String name;
                    private long total;
                    public %s { total += %s; }
                    public long total() { return total; }
                }""";
        compile("1", source.formatted("class Cart", "void add(long cents)", "cents"));
        assertThat(compile("2", source.formatted(type, method, method.replaceAll(".* |\\)", "")))).isEmpty();
        SnapshotSettings data = SnapshotSettings.in(directory.resolve("data"));
        ActorSystemBuilder first = builder("1", "Cart").snapshots(data).park(Set.of("Cart.Add"));
        try (Engine kay = first.start()) {
            Class<?> cart = first.actorTypes().getFirst().type();
            Method add = cart.getMethod("add", long.class);
            kay.actors(cart).send("ann", one -> ReflectionSupport.invokeMethod(add, one, 7L));
            // Closing does not wait for the message, and the next start would handle one that is still unread.
            await().until(() -> kay.parked().count().join() == 1);
        }

        ActorSystemBuilder second =
                builder("2", type.replaceAll(".* ", "")).snapshots(data).askTimeout(Duration.ofMinutes(1));
        if (refusal != null) {
            assertThatThrownBy(second::start).satisfies(
                    thrown -> assertThat(thrown.getMessage().replace('$', '.')).contains(refusal, "@Formerly"));
            return;
        }
        try (Engine kay = second.start()) {
            Class<?> cart = second.actorTypes().getFirst().type();
            assertThat(kay.parked().retry(_ -> true).join()).isEqualTo(1);
            await().until(() -> cart.getMethod("total").invoke(kay.actors(cart).of("ann")).equals(7L));
        }
    }

    /** Loads the records of an earlier build, as a processor may that lists their package. */
    @SupportedAnnotationTypes("*")
    @SupportedSourceVersion(SourceVersion.RELEASE_25)
    public static class Curious extends AbstractProcessor {

        @Override
        public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
            processingEnv.getElementUtils()
                    .getTypeElement("app.Cart__Plain")
                    .getEnclosedElements()
                    .forEach(Element::getEnclosedElements);
            return false;
        }
    }

    /** An IDE compiles a changed class with the earlier build on the class path. */
    @Test
    void aSecondBuildKeepsTheAnnotationsOfParametersOrIsRefused() throws Exception {
        Compiler compiler = Compiler.JAVAC;
        String source = IntStream.range(0, 20)
                .mapToObj(i -> "public void add" + i + "(@RequestId String request, long OLD) {}")
                .collect(Collectors.joining("\n", "@ActorType public class Cart { @Key private String name; ", "}"));
        List<Path> earlier = List.of(directory.resolve("1"));
        assertThat(compiler.compile(earlier.getFirst(), List.of(), source)).isEmpty();

        assertThat(compiler.compile(directory.resolve("2"), earlier, source.replace("OLD", "cents"))).isEmpty();

        assertThat(builder("2", "Cart").actorTypes().getFirst().handled())
                .filteredOn(codec -> codec.name().contains("Add"))
                .hasSize(20)
                .allMatch(codec -> "request".equals(codec.requestIdName())
                        && codec.schema().equals("(request text, cents long)"));
        assertThat(compiler.compile(directory.resolve("3"), earlier, source, "-processor",
                Curious.class.getName() + ",io.kay.processor.KayProcessor")).contains("make a clean build");
    }
}
