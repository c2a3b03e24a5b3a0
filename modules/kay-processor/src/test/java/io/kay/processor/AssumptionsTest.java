package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.reflect.InvocationTargetException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.fixtures.Slow;

/** An application is compiled against a library, and then runs with classes that were compiled apart. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class AssumptionsTest {

    private static final String FITS = "fits";
    private static final String IMPORTS = "import io.kay.*; import io.kay.annotation.*; import java.util.*; ";

    private static final Map<String, String> LIBRARY = Map.ofEntries(
            Map.entry("Status", "public enum Status { OPEN, PAID, SHIPPED }"),
            Map.entry("Region", "public enum Region { NORTH, SOUTH }"),
            Map.entry("Unit", "public enum Unit { GRAM, PIECE }"),
            Map.entry("Day", "public enum Day { WORK, REST }"),
            Map.entry("Grade", "public enum Grade { GOOD, BAD }"),
            Map.entry("Tier", "public enum Tier { GOLD, TIN }"),
            Map.entry("Mood", "public enum Mood { CALM, WILD }"),
            Map.entry("Unstored", "public enum Unstored { ONE, TWO }"),
            Map.entry("Point", "public record Point(int x, int y) {}"),
            Map.entry("Pair", "public record Pair<A, B>(A first, B second) {}"),
            Map.entry("Line", "public record Line(@MaxLength(20) String name, Unit unit) {}"),
            Map.entry("Code", "public record Code(Region region, long number) {}"),
            Map.entry("Tree", "public record Tree(int size, int age, List<Tree> children) {}"),
            Map.entry("Base", """
                    @ExpireWhenIdle("2d") public abstract class Base<K> {
                        @Key protected abstract K code();
                        protected abstract long total(); protected abstract void total(long value);
                        protected abstract Alarm due();
                        @OnAlarm(value = "due", every = "1h") protected void remind() {}
                        protected void help() {}
                    }"""),
            Map.entry("Payable", """
                    @ActorTrait public interface Payable {
                        sealed interface Command extends Message<Payable> {}
                        @FromBrowser(authority = "CLERK")
                        record Pay(@RequestId UUID id, long cents) implements Command {}
                        record Check() implements Question<Payable, Integer> {}
                        @Receive default int check(Check check) { return 1; }
                    }"""),
            Map.entry("Shop", """
                    @ActorType public abstract class Shop implements Actor<Shop> { @Key public abstract Tier tier(); }
                    """));

    private static final String ORDER = """
            @ActorType public abstract class Order extends Base<Code> implements Actor<Order>, Payable {
                static final int LONGEST = 8;
                Order(Runnable bell) {}
                abstract Status status(); abstract void status(Status value);
                abstract Pair<Point, Integer> place(); abstract void place(Pair<Point, Integer> value);
                @MaxLength(LONGEST) abstract String note(); abstract void note(String value);
                abstract RecordList<Line> lines();
                abstract External<Unstored> companion();
                @SuppressWarnings("kay") abstract KeyAddress<Shop> shop();
                abstract void shop(KeyAddress<Shop> value);
                record Open(@Key Code code) implements KeyedSpawning<Order> {}
                record Plan(Map<Day, List<Optional<Grade>>> days, Tree[] trees) implements Question<Order, Mood> {}
                @Spawn void open(Open open) {}
                @Receive Mood plan(Plan plan) { return null; }
                @Receive void pay(Payable.Pay pay) {}
            }""";

    @TempDir static Path temp = Path.of("set by JUnit");

    private List<Compiler.Outcome> current = List.of();

    @BeforeAll
    void compile() throws IOException {
        Compiler.Outcome library = succeeded(new Compiler(temp).compile(library(LIBRARY)));
        Compiler.Outcome application = succeeded(new Compiler(temp).seeing(library).compile(application(ORDER)));
        current = List.of(application, library);
    }

    private static Map<String, String> library(Map<String, String> types) {
        Map<String, String> files = new HashMap<>();
        types.forEach((name, source) -> files.put("lib/" + name + ".java", "package lib; " + IMPORTS + source));
        return files;
    }

    private static Map<String, String> application(String order) {
        return Map.of("app/Order.java", "package app; import lib.*; " + IMPORTS + order);
    }

    private static Compiler.Outcome succeeded(Compiler.Outcome outcome) {
        assertThat(outcome.errors()).isEmpty();
        return outcome;
    }

    /** The classes as the first processor wrote them. */
    private static Compiler.Outcome withoutAssumptions(Compiler.Outcome outcome) throws IOException {
        Path copy = Files.createTempDirectory(temp, "older");
        ClassTransform dropping = (builder, element) -> builder.with(
                element instanceof RuntimeVisibleAnnotationsAttribute all
                        ? RuntimeVisibleAnnotationsAttribute.of(all.annotations()
                                .stream()
                                .filter(each -> !each.classSymbol().displayName().equals("CompiledAgainst"))
                                .toList())
                        : element);
        for (Path file : files(outcome.classes(), ".class")) {
            Path target = copy.resolve(outcome.classes().relativize(file));
            Files.createDirectories(target.getParent());
            Files.write(target, ClassFile.of().transformClass(ClassFile.of().parse(file), dropping));
        }
        return new Compiler.Outcome(true, List.of(), copy);
    }

    private static List<Path> files(Path root, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }

    /** One class with a replacement in its source, compiled alone. */
    private Compiler.Outcome changed(String type, String before, String after, boolean withProcessor) {
        String source = LIBRARY.getOrDefault(type, ORDER);
        assertThat(source).contains(before);
        source = source.replace(before, after);
        Compiler compiler = new Compiler(temp).seeing(current.getLast()).with("-implicit:none");
        return succeeded((withProcessor ? compiler : compiler.withoutProcessor().with("-proc:none"))
                .compile(type.equals("Order") ? application(source) : library(Map.of(type, source))));
    }

    private static String start(Compiler.Outcome first, List<Compiler.Outcome> others) throws Exception {
        return start("of", "app.Order",
                Stream.concat(Stream.of(first), others.stream()).toArray(Compiler.Outcome[]::new));
    }

    private static void definition(String method, String type, Compiler.Outcome... classPath) throws Exception {
        try (URLClassLoader loader = (URLClassLoader) Compiler.loader(classPath)) {
            loader.loadClass("io.kay.internal.dispatch.ActorTypeDefinitions")
                    .getMethod(method, Class.class)
                    .invoke(null, loader.loadClass(type));
        }
    }

    /** Why the engine refuses a type, or {@link #FITS}. */
    private static String start(String method, String type, Compiler.Outcome... classPath) throws Exception {
        try {
            definition(method, type, classPath);
            return FITS;
        } catch (InvocationTargetException e) {
            assertThat(e.getCause().getClass().getSimpleName()).as("%s", e.getCause())
                    .isEqualTo("StaleDefinitionException");
            return String.valueOf(e.getCause().getMessage());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Status | OPEN,           | OPEN, CANCELLED,
            Status | SHIPPED         | SHIPPED, LOST
            Status | PAID,           | ''
            Status | OPEN, PAID      | PAID, RENAMED
            Region | NORTH, SOUTH    | SOUTH, RENAMED
            Unit   | GRAM, PIECE     | PIECE, RENAMED
            Day    | WORK, REST      | REST, RENAMED
            Grade  | GOOD, BAD       | BAD, RENAMED
            Mood   | CALM, WILD      | WILD, RENAMED
            Tier   | GOLD, TIN       | TIN, RENAMED
            Point  | int x, int y    | int y, int x
            Point  | int y           | int y, int z
            Point  | int y           | long y
            Tree   | size, int age   | age, int size
            Line   | Unit unit       | Day unit
            """)
    void aChangedEnumOrRecordIsRefusedWhereverItIsUsed(String type, String before, String after) throws Exception {
        assertThat(start(changed(type, before, after, false), current))
                .contains("does not fit the loaded class lib." + type + ".\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Line    | (20)                   | (30)                                        | @MaxLength(value=30)
            Point   | int y                  | Integer y                                   | Integer y
            Point   | int y                  | @Formerly("z") int y                        | @Formerly
            Base    | "2d"                   | "3d"                                        | value=3d
            Base    | "1h"                   | "2h"                                        | every=2h
            Base    | @Key                   | ''                                          | @Key abstract K
            Base    | void help() {}         | abstract int help();                        | abstract int Base.help()
            Base    | abstract long total(); | long total() { return 1; }                  | long Base.total()
            Base    | protected void help    | @OnAlarm("idle") protected void help        | value=idle
            Payable | @Receive default       | default                                     | Payable.check
            Payable | "CLERK"                | "MANAGER"                                   | authority=MANAGER
            Payable | @FromBrowser           | @Essential @FromBrowser                     | @Essential
            Payable | record Check           | record Stop() implements Message<Payable> {} record Check | Payable.Stop
            Payable | record Check           | interface In { record No() implements Command {} } record Check | permits
            Payable | Payable, Integer       | Payable, Long                               | Question<Payable, Long>
            Shop    | Tier tier              | long tier                                   | long Shop.tier()
            Order   | LONGEST = 8            | LONGEST = 9                                 | @MaxLength(value=9)
            Order   | @ActorType             | @ActorType(name = "Sale")                   | name=Sale
            Order   | Runnable bell          | Runnable bell, String name                  | Order(Runnable, String)
            Order   | Base<Code>             | Base<String>                                | Base<String>
            Order   | pay(Payable.Pay pay)   | pay(Payable.Pay pay, World world)           | World
            """)
    void aChangedDeclarationIsRefused(String type, String before, String after, String shown) throws Exception {
        assertThat(start(changed(type, before, after, false), current)).contains("does not fit", shown);
    }

    @Test
    void aLibraryWhoseCodecsRecordNoAssumptionsIsRefused() throws IOException {
        Compiler.Outcome library = withoutAssumptions(current.getLast());

        assertThatThrownBy(() -> definition("of", "app.Order", current.getFirst(), library)).cause()
                .hasMessageContainingAll("lib.Payable", "was compiled with an older kay-processor; compile it again");
    }

    @Test
    void aMessageWithANewCodecIsRefusedIfItsHandlerDependsOnTheChange() throws Exception {
        assertThat(start(changed("Payable", "@RequestId", "", true), current))
                .contains("generated for app.Order", "@RequestId UUID Payable.Pay.id");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Payable  | long cents     | String reason, long cents                                       | true
            Unstored | ONE, TWO       | TWO, ONE                                                        | false
            Status   | SHIPPED        | SHIPPED { }; static int count() { return 3; }                   | false
            Base     | void help() {} | void help(int more) {} @Deprecated public void other() {}       | false
            Base     | Base<K> {      | Base<K> implements Runnable { public void run() {}              | false
            Order    | return null;   | return Mood.WILD;                                               | false
            """)
    void aChangeOnWhichNoGeneratedCodeDependsIsAccepted(String type, String before, String after,
            boolean withProcessor) throws Exception {
        assertThat(start(changed(type, before, after, withProcessor), current)).isEqualTo(FITS);
    }

    @Test
    void theErrorShowsBothVersionsTheirPlaceAndTheWayOut() throws Exception {
        Compiler.Outcome changed = changed("Point", "int x, int y", "int y, int x", false);

        assertThat(start(changed, current)).isEqualTo("""
                The code that was generated for app.Order does not fit the loaded class lib.Point.
                    generated for: int x, int y
                    loaded:        int y, int x
                    loaded from:   %s
                Compile app.Order again in a clean build, with kay-processor and with the libraries that it runs with; \
                in Gradle, use --rerun-tasks. Or run it with the versions that it was compiled against."""
                .formatted(changed.classes().toUri().toURL()));
    }

    @Test
    void aClassThatIsGoneIsNamed() throws Exception {
        Compiler.Outcome library = succeeded(new Compiler(temp).compile(library(LIBRARY)));
        Files.delete(library.classes().resolve("lib/Unit.class"));

        assertThat(start(current.getFirst(), List.of(library))).contains("the loaded classes lack", "lib/Unit");
    }

    @Test
    void aClassOfTheSameNameInAnotherPackageIsNotTakenForIt() throws Exception {
        Map<String, String> files =
                library(Map.of("Line", "public record Line(@MaxLength(20) String name, v2.Unit unit) {}"));
        files.put("v2/Unit.java", "package v2; public enum Unit { GRAM, PIECE }");

        assertThat(start(succeeded(new Compiler(temp).compile(files)), current)).contains("v2.Unit unit");
    }

    @Test
    void allSamplesFitTheirOwnClasses() throws Exception {
        for (String directory : List.of("example", "golden/sources")) {
            Path root = Path.of("src", "test", "resources", directory);
            Map<String, String> sources = new HashMap<>();
            for (Path file : files(root, ".java")) {
                sources.put(root.relativize(file).toString(), Files.readString(file));
            }
            Compiler.Outcome compiled = succeeded(new Compiler(temp).compile(sources));
            for (Map.Entry<String, String> kind : Map.of("__ActorType.java", "of", "__ActorTrait.java", "ofTrait")
                    .entrySet()) {
                for (Path file : files(compiled.classes(), kind.getKey())) {
                    String type = file.getParent().getFileName() + "."
                            + file.getFileName().toString().replace(kind.getKey(), "").replace('_', '$');

                    assertThat(start(kind.getValue(), type, compiled)).isEqualTo(FITS);
                }
            }
        }
    }

    @Test
    void reorderedConstantsAreRefused() throws Exception {
        Compiler.Outcome changed = changed("Status", "OPEN, PAID, SHIPPED", "SHIPPED, OPEN, PAID", false);

        assertThat(start(changed, current)).contains("does not fit the loaded class lib.");
    }
}
