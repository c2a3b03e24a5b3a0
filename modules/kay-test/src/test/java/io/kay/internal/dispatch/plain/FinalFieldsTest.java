package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** The build fails for a final field that was meant for one instance. */
@Slow
@Promise(page = "docs/values.md", value = "The build fails for a final field that was meant for one instance")
class FinalFieldsTest {

    @TempDir private Path directory;

    @Test
    void ofAPlainClass() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        import java.util.concurrent.atomic.*;
                        @SuppressWarnings("kay") @ActorType public class Cart {
                            static class Address { String street; Address(String street) { this.street = street; } }
                            static class Lines { final List<String> all = new ArrayList<>(); }
                            static class Client { Clock clock; Client(Clock clock) { this.clock = clock; } }
                            static class Numbers { int last; int getNextNumber() { return ++last; } }
                            private final Numbers numbers = new Numbers();          // this Numbers
                            public int draw() { return numbers.getNextNumber(); }
                            record Box(List<String> items) {}
                            private static final AtomicLong NEXT = new AtomicLong();
                            private static final Instant STARTED = Instant.now();
                            private final Address home = new Address("");           // `private Cart.Address home` … `static final
                            private final Lines lines = new Lines();                // this Lines
                            private final List<String> tags = new ArrayList<>();    // Cart.tags … this ArrayList
                            private final AtomicInteger hits = new AtomicInteger(); // this AtomicInteger
                            private final Box box = new Box(new ArrayList<>());     // this ArrayList
                            private final int[] counts = new int[2];                // this array
                            private final int[][] cells = new int[2][2];            // this array
                            private final Address[] shown = {new Address("")};      // this array
                            private final Random dice = new Random(7);              // Cart.dice … its numbers repeat
                            private final UUID token = UUID.randomUUID();           // UUID.randomUUID() … `private UUID token;` … @Spawn
                            private final long number = NEXT.incrementAndGet();     // incrementAndGet()
                            private final String code = "C" + code();               // System.nanoTime()
                            private final Instant created;
                            private final Address work, given;
                            private final Client client;
                            private final ZoneId zone;
                            private final List<String> mine, settings;
                            private final int[] crowd;
                            private final String first;
                            Cart(Clock clock, String street, Address given, List<String> names, int[] crowd) {
                                created = clock.instant();                          // Cart.created: Clock.instant()
                                work = new Address(street);                         // Cart.work … on the constructor of Cart
                                mine = new ArrayList<>(names);                      // Cart.mine
                                settings = new ArrayList<>(names);
                                this.given = Objects.requireNonNull(given);
                                this.crowd = crowd;
                                client = new Client(clock);
                                zone = clock.getZone();
                                first = names.iterator().next();
                                lengths = names.stream().collect(Collectors.toMap(name -> name, String::length));
                                squares[1] = 1;
                            }
                            private static long code() { return System.nanoTime(); }
                            public void use(int n) { home.street = ""; hits.getAndIncrement(); counts[n]++; mine.add(""); crowd[n]++; }
                            public void deep(int n) { int[] row = cells[n]; row[n] = 1; for (Address each : shown) each.street = ""; }
                            public String read(int n) { return settings.get(n) + squares[n] + squares.length + office.street + cents.format(n); }

                            private final Set<String> allowed = Set.of("a");
                            private final Map<String, Integer> lengths;
                            private final int[] squares = new int[2];
                            private final Address office = new Address("");
                            private final java.text.DecimalFormat cents = new java.text.DecimalFormat("0.00");
                            private final String table = generateTable();
                            private static String generateTable() { return "abc"; }
                            private final org.slf4j.Logger log = org.slf4j.LoggerFactory.getLogger(Cart.class);
                            private final Object library = new com.google.common.eventbus.EventBus();
                            private final java.util.regex.Pattern word = java.util.regex.Pattern.compile("a+");
                            private final Clock utc = Clock.systemUTC();
                            private final Random any = new java.security.SecureRandom(), timed = new Random(System.nanoTime());
                            private final Supplier<UUID> ids = () -> UUID.randomUUID();
                            private final BigDecimal rate = new BigDecimal("0.2");
                            private final Box fixed = new Box(List.of("a"));
                            private final Instant since = STARTED;
                            @SuppressWarnings("kay") private final LongAdder total = new LongAdder();
                        }
                        """);
    }

    @Test
    void ofAClassWithAccessors() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        import java.util.concurrent.*;
                        @ActorType public abstract class Car implements Actor<Car> {
                            static class Address { String street; }
                            private final Map<String, Integer> stops = new TreeMap<>();    // Car.stops … TreeMap … abstract accessor
                            private final Set<String> seen = ConcurrentHashMap.newKeySet();             // Car.seen
                            private final List<String> log = Collections.synchronizedList(new ArrayList<>()); // Car.log
                            private final StringBuilder text = new StringBuilder();                     // this StringBuilder
                            private final Address home = new Address();                                 // this Address
                            private final UUID token = UUID.randomUUID();                               // `abstract UUID token();`

                            private static final int[] TABLE = {1, 2, 3};
                            private final List<String> names = List.of("a", "b"), upper = Stream.of("A").toList();
                            private final HashMap<String, Integer> prices;
                            @SuppressWarnings("kay") private final int[] scratch = {1, 2, 3};
                            Car(HashMap<String, Integer> prices) { this.prices = prices; }
                        }
                        """);
    }

    @Test
    void ofALibraryAndUnderAnotherCompiler() throws IOException {
        Path library = directory.resolve("library");
        assertThat(Compiler.JAVAC.compile(library, List.of(), """
                public class Entity {
                    private final BitSet flags = new BitSet();
                    @SuppressWarnings("kay") private final BitSet shared = new BitSet();
                }
                """)).isEmpty();

        MarkedLines.assertFindings(directory, """
                @ActorType public class Cart extends Entity {}  // Entity.flags: instances share this BitSet
                """, library);
        assertThat(Compiler.ECLIPSE.compile(directory.resolve("eclipse"), List.of(),
                "@ActorType public class Cart { private final int[] counts = new int[2]; }"))
                .contains("ERROR", "Cart.counts: instances share this array");
    }
}
