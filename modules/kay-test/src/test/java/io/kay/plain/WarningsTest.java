package io.kay.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;

/** The compiler warns of code that an actor runs differently than an object, and of no other. */
@FromTier(Tier.CI)
class WarningsTest {

    @TempDir private Path directory;

    /** A line with a comment must get one warning with the comment's parts, and any other line none. */
    private void assertWarnings(String source, String... moreFiles) throws IOException {
        String output = Compiler.JAVAC.compile(directory.resolve("out"), List.of(),
                "import org.jspecify.annotations.Nullable; " + source, moreFiles);
        assertThat(output).doesNotContain("error", "exception");
        List<String> lines = Files.readAllLines(directory.resolve("out-sources/app/Cart.java"));
        assertSoftly(softly -> {
            for (int i = 0; i < lines.size(); i++) {
                String mark = "Cart.java:" + (i + 1) + ": warning";
                List<String> warnings = output.lines().filter(line -> line.contains(mark)).toList();
                String[] parts = lines.get(i).split("// ");
                softly.assertThat(warnings).as(lines.get(i)).hasSize(parts.length - 1);
                if (parts.length > 1) {
                    warnings.forEach(warning -> softly.assertThat(warning).contains(parts[1].split(" … ")));
                }
            }
        });
    }

    @Test
    void stateThatIsTestedForNull() throws IOException {
        assertWarnings("""
                @ActorType public class Cart extends Base {
                    public enum Role { ADMIN, GUEST }
                    public record Address(String street, @Nullable String floor) {}
                    private Instant a, b, c, d, e, f, g, h;
                    private Role role;
                    private Address home;
                    private List<String> tags;
                    private Integer limit;
                    public Instant getE() { return e; }
                    public Instant getH() { return h; }
                    boolean a() { return a != null; }          // Cart.a is tested … 1970 … Cart.a with @Nullable
                    boolean b() { return null == (this.b); }                       // Cart.b is tested
                    boolean c() { return Objects.nonNull(c); }                     // Cart.c is tested
                    Object d() { return Optional.ofNullable(d); }                  // Cart.d is tested
                    boolean e() { return getE() == null; }                         // Cart.e is tested
                    boolean f() { var copy = f; return copy == null; }             // Cart.f is tested
                    void g() { Objects.requireNonNull(g, "unpaid"); }              // Cart.g is tested
                    int limit() { return Objects.requireNonNullElse(limit, 9); }   // Cart.limit … zero
                    int role() { return switch (role) { case null -> 0; default -> 1; }; } // the first constant
                    boolean street() { return home.street() == null; } // Cart.home.street … Cart.Address.street with
                    boolean loaded() { return tags != null; }                      // Cart.tags … isEmpty()

                    private World world;
                    private @Nullable Instant marked;
                    private String note, preset = "none";
                    private Long count;
                    private List<String> lazy;
                    @SuppressWarnings("kay") private Instant silenced;
                    boolean fine() { return marked == null || home.floor() == null || world == null; }
                    public static class Card { String number; }
                    private Card card;
                    private LocalDateTime due;
                    boolean asInJava() { return due == null || card == null || card.number == null; }
                    boolean alsoFine() { return preset == null || silenced == null; }
                    boolean hides(String note) { return note == null; }
                    boolean blank() { return note == null || note.isBlank(); }
                    boolean text() { return note != null && !note.isEmpty(); }
                    long count() { return count == null ? 0 : count; }
                    void create() { if (lazy == null) { lazy = new ArrayList<>(); } }
                    void each() { if (lazy != null) for (String one : lazy) note = one; }
                    @SuppressWarnings("kay") boolean known() { return note == null; }
                    @Override public int hashCode() { return note == null ? 43 : note.hashCode(); }
                }
                class Base {
                    private UUID token;
                    boolean isNew() { return token == null; }                      // Base.token is tested
                }
                class Controller {
                    private Instant own;
                    boolean paid(Cart cart) { return cart.getH() != null; }        // Cart.h is tested
                    public Instant fine(Cart.Address any) { return own == null || any.street() == null ? null : own; }
                }
                """);
    }

    @Test
    void nullThatGoesIntoStateOrAnAnswer() throws IOException {
        assertWarnings("""
                @ActorType public class Cart {
                    public record View(String text) {}
                    public record Lenient(String text) { public Lenient { text = text == null ? "" : text; } }
                    private String a = null;                                   // Cart.a is initialized with null
                    private String b;
                    private View view;
                    private boolean paid;
                    private @Nullable String marked = null;
                    private Map<String, String> map;
                    void clear() { b = null; }                                 // Cart.b can be assigned … @Nullable
                    void choose() { this.b = paid ? "x" : null; }              // Cart.b can be assigned
                    void pick(int n) { b = switch (n) { case 0 -> ""; default -> { yield null; } }; } // Cart.b
                    void pass(@Nullable String next) { b = next; }             // next may be null
                    void nest() { view = new View(null); }                     // Cart.view … Cart.View.text with
                    void drop() { map = null; }                                // Cart.map … clear()
                    public String none() { return null; }                      // Cart.none can answer null
                    public Optional<String> optional() { return null; }        // Optional.empty()
                    public String getMarked() { return marked; }               // Cart.getMarked with @Nullable
                    public View shown() { return new View(marked); }           // Cart.shown … Cart.View.text with
                    public String find(String k) { return map.get(k); }        // map.get may find nothing
                    public String first() { return map.keySet().stream().findAny().orElse(null); } // Cart.first
                    public String helped(String k) { return look(k); }         // Cart.helped
                    public String search() {
                        String found = null;
                        for (String k : map.keySet()) if (k.isEmpty()) found = k;
                        return found;                                          // Cart.search
                    }

                    private String look(String k) { return map.get(k); }
                    private void require(String k) { if (!map.containsKey(k)) throw new RefusedException(k); }
                    void fine(@Nullable String next) { marked = null; if (next != null) b = next; }
                    public @Nullable String declared(String k) { return map.get(k); }
                    public String checked(String k) { require(k); return map.get(k); }
                    public String stored(String k) { map.put(k, k); return map.get(k); }
                    public String local(String k) { var v = map.get(k); return v == null ? "" : v; }
                    public String either() { String v = null; if (paid) v = "a"; else v = "b"; return v; }
                    public String tested() { return marked == null ? "" : marked; }
                    public String implied() { if (!paid) throw new RefusedException("unpaid"); return marked; }
                    public LocalDateTime asInJava() { return null; }
                    public Lenient lenient() { return new Lenient(null); }
                    public String lambda() { Supplier<String> s = () -> { return null; }; return "" + s.get(); }
                    public String again(int n) { return n == 0 ? "" : again(n - 1); }
                }
                """);
    }

    @Test
    void aReferenceThatIsTakenForALoadedEntity() throws IOException {
        Path mapping = Files.writeString(directory.resolve("GetMapping.java"),
                "package org.springframework.web.bind.annotation; public @interface GetMapping {}");
        assertWarnings("""
                import org.springframework.web.bind.annotation.GetMapping;
                @ActorType public class Cart {
                    public static class Line { public int count; public void setCount(int n) { count = n; } }
                    private World world;
                    @Key private long number;
                    private Line first;
                    private List<Line> lines;
                    public Line getFirst() { return first; }
                    public List<Line> getLines() { return lines; }
                    public void setFirst(Line line) { first = line; }
                    public void a() { world.existing(Cart.class, 2); }              // Cart.a drops … existsById
                    public void b() { world.of(Cart.class, 2).getFirst().count++; } // Cart.b changes … a copy
                    public void own() { this.getFirst().count++; getLines().clear(); }
                }
                class Service {
                    private Actors<Cart> carts;
                    private Cart load() { return carts.existing(1); }
                    void a() { carts.existing(1); }                                 // drops a reference to a Cart
                    void b() { carts.of(1); }                                       // drops a reference to a Cart
                    void c() { Cart cart = carts.of(1); cart.getFirst().count = 2; } // the answer of Cart.getFirst
                    void d() { load().getLines().add(new Cart.Line()); }            // the answer of Cart.getLines
                    void e() { load().getLines().get(0).setCount(2); }              // the answer of Cart.getLines
                    void f() { var line = load().getFirst(); line.setCount(2); }    // the answer of Cart.getFirst
                    void g() { for (var line : load().getLines()) line.count = 0; } // the answer of Cart.getLines
                    @GetMapping Cart h() { return load(); }                         // Service.h responds … a record
                    @GetMapping Object i() { return carts.existing(1); }            // Service.i responds … 500

                    @GetMapping Object view() { return load().getFirst(); }
                    void writtenBack() { var line = load().getFirst(); line.setCount(2); load().setFirst(line); }
                    int used() { var line = load().getFirst(); line.count++; return line.count; }
                    int usedAtOnce() { return ++load().getFirst().count; }
                    int usedLast() { var line = load().getFirst(); return ++line.count; }
                    void ordinary(Cart given) { given.getFirst().count = 2; new Cart().getLines().clear(); }
                    Runnable refused() { return () -> carts.of(null); }
                    @SuppressWarnings("kay") void known() { carts.of(1); }
                }
                """, mapping.toString());
    }

    @Test
    void parametersAndMarksWithoutEffect() throws IOException {
        assertWarnings("""
                @ActorType public class Cart {
                    public record Patch(String city, @Nullable String street, List<String> tags) {}
                    @Key private @Nullable String name;                        // Cart.name: @Nullable has no effect
                    private @Nullable List<String> marked;                     // Cart.marked … isEmpty()
                    private List<String> all;
                    private String text;
                    public void pay(@RequestId @Nullable String request) {}    // Cart.pay(request): @Nullable
                    public void a(String s) { if (s != null) text = s; }       // Cart.a(s) is tested … @Nullable
                    public void b(String s) { if (s == null) s = "x"; }        // Cart.b(s) is tested
                    public void c(Patch p) { if (p.city() != null) text = p.city(); } // Cart.Patch.city with
                    public void d(String s) { if (s != null && s.isEmpty()) throw new Error(); } // Cart.d(s)
                    public void e(List<String> into) { into.addAll(all); }     // Cart.e(into) is changed … return
                    public void f(int[] n) { n[0] = n[1]; }                    // Cart.f(n) is changed
                    public void g(Patch p) { Collections.sort(p.tags()); }     // Cart.g(p) is changed
                    public void i(Date day) { day.setTime(0); }                // Cart.i(day) is changed
                    public void h(List<String> from) { all.addAll(from); from.clear(); } // Cart.h(from)

                    public void marked(@Nullable String s, Patch p) { if (s == null || p.street() == null) text = ""; }
                    public void refuses(String s) { if (s == null || s.isBlank()) { throw new Error(); } }
                    public void otherwise(String s) { if (s != null) text = s; else throw new Error(); }
                    public void requires(String s) { text = Objects.requireNonNull(s); check(s != null); }
                    public void lambda() { all.removeIf(s -> s == null); }
                    public void keeps(List<String> next) { all = next; next.add("x"); }
                    public int scratch(int[] n) { Arrays.sort(n); return n[0]; }
                    public BigDecimal sum(BigDecimal n) { return n.add(BigDecimal.ONE).setScale(2); }
                    private void check(boolean holds) { if (!holds) throw new Error(); }
                    private void fill(List<String> into) { if (into != null) into.add(""); }
                }
                """);
    }

    @Test
    void finalFieldsThatWereMeantForOneInstance() throws IOException {
        assertWarnings("""
                import java.util.concurrent.atomic.*;
                @ActorType public class Cart {
                    static class Address { String street; Address(String street) { this.street = street; } }
                    static class Lines { final List<String> all = new ArrayList<>(); }
                    static class Client { Clock clock; Client(Clock clock) { this.clock = clock; } }
                    record Box(List<String> items) {}
                    private static final AtomicLong NEXT = new AtomicLong();
                    private static final Instant STARTED = Instant.now();
                    private final Address home = new Address("");           // Cart.home … this Address … not final
                    private final Lines lines = new Lines();                // this Lines
                    private final AtomicInteger hits = new AtomicInteger(); // this AtomicInteger
                    private final Box box = new Box(new ArrayList<>());     // this ArrayList
                    private final int[] counts = new int[2];                // this array
                    private final Random dice = new Random(7);              // this Random
                    private final UUID token = UUID.randomUUID();           // Cart.token: UUID.randomUUID() … @Spawn
                    private final long number = NEXT.incrementAndGet();     // incrementAndGet()
                    private final String code = "C" + code();               // System.nanoTime()
                    private final Instant created;
                    private final Address work, given;
                    private final Client client;
                    private final ZoneId zone;
                    Cart(Clock clock, String street, Address given) {
                        created = clock.instant();                          // Cart.created: Clock.instant()
                        work = new Address(street);                         // Cart.work
                        this.given = Objects.requireNonNull(given);
                        client = new Client(clock);
                        zone = clock.getZone();
                    }
                    private static long code() { return System.nanoTime(); }

                    private final org.slf4j.Logger log = org.slf4j.LoggerFactory.getLogger(Cart.class);
                    private final Object library = new com.google.common.eventbus.EventBus();
                    private final java.util.regex.Pattern word = java.util.regex.Pattern.compile("a+");
                    private final Clock utc = Clock.systemUTC();
                    private final Random any = new java.security.SecureRandom();
                    private final Supplier<UUID> ids = () -> UUID.randomUUID();
                    private final BigDecimal rate = new BigDecimal("0.2");
                    private final Box fixed = new Box(List.of("a"));
                    private final Instant since = STARTED;
                    @SuppressWarnings("kay") private final LongAdder total = new LongAdder();
                }
                """);
    }

    @Test
    void collectionsWhoseClassMatters() throws IOException {
        assertWarnings("""
                import java.util.concurrent.*;
                @ActorType public class Cart {
                    private Map<Long, Long> bids = new TreeMap<>(Comparator.reverseOrder()); // Cart.bids … comparator
                    private Set<String> names = new TreeSet<>();                     // order of TreeSet … sort where
                    private Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);   // order of EnumSet
                    private Map<Long, Long> steps = new LinkedHashMap<>();           // insertion order
                    private Map<Long, Long> recent = new LinkedHashMap<>(9, 1, true);          // access order
                    private Set<Long> same = Collections.newSetFromMap(new IdentityHashMap<>()); // identity
                    private List<Long> safe = new CopyOnWriteArrayList<>();          // loop over a copy
                    private Collection<Long> once = new HashSet<>();                 // declare the field as a Set
                    public static class Shelf { Set<String> tags = new TreeSet<>(); } // Cart.Shelf.tags … TreeSet
                    private Shelf shelf;
                    private Map<Long, Set<Long>> nested;
                    void nest() { nested.computeIfAbsent(1L, _ -> new TreeSet<>()); } // Cart.nested … TreeSet
                    private Set<String> collected, local;
                    private Map<Long, Long> bounded;
                    void assign() {
                        collected = names.stream().collect(Collectors.toCollection(TreeSet::new)); // Cart.collected
                        Set<String> next = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
                        local = next;                                                // Cart.local … comparator
                        bounded = new LinkedHashMap<>() {                            // subclass of LinkedHashMap
                            @Override protected boolean removeEldestEntry(Map.Entry<Long, Long> e) { return true; }
                        };
                        for (Long each : safe) safe.remove(each);
                    }
                    String show() { return "" + names + days + steps + collected + sorted + linked + list + plain; }

                    private Map<Long, Long> sorted = new TreeMap<>(), plain = new ConcurrentHashMap<>();
                    private Map<Long, Long> onlyLookedUp = new LinkedHashMap<>();
                    private Set<String> linked = new LinkedHashSet<>(), onlyAsked = new TreeSet<>();
                    private List<String> list = List.of();
                    boolean has() { return onlyLookedUp.containsKey(1L) || onlyAsked.contains(""); }
                    @io.kay.value.ConvertedBy(Tags.class) @SuppressWarnings("serial")
                    public static class Tags extends TreeSet<String> {
                        public static String toStored(Tags tags) { return ""; }
                        public static Tags fromStored(String text) { return new Tags(); }
                    }
                    private Tags converted = new Tags();
                    void sort() { list = new ArrayList<>(new TreeSet<>(list)); }
                    void copy() { list = com.google.common.collect.ImmutableList.copyOf(list); }
                }
                """);
    }

    /** The processor knows these libraries by names only, so the test declares what it needs of them. */
    @Test
    void annotationsOfAnEntity() throws IOException {
        List<String> files = new ArrayList<>();
        for (String name : List.of("jakarta.persistence.Entity", "jakarta.persistence.Column",
                "jakarta.persistence.GeneratedValue", "jakarta.persistence.PrePersist", "javax.persistence.Version",
                "org.hibernate.annotations.NaturalId", "org.springframework.data.annotation.CreatedDate",
                "jakarta.persistence.Enumerated", "jakarta.validation.Constraint",
                "jakarta.validation.constraints.NotBlank")) {
            String simple = name.replaceAll(".*\\.", "");
            files.add(Files.writeString(directory.resolve(simple + ".java"), """
                    package %s; import static java.lang.annotation.ElementType.*;
                    @java.lang.annotation.Target({TYPE, FIELD, METHOD, PARAMETER, TYPE_USE})
                    public @interface %s { boolean unique() default false; int length() default 255; }
                    """.formatted(name.replace("." + simple, ""), simple)).toString());
        }
        assertWarnings("""
                import jakarta.persistence.*; import jakarta.validation.constraints.*;
                @Entity @ActorType public class Cart extends Base {                  // Cart: @Entity … @ActorType
                    @jakarta.validation.Constraint @interface Iban {}
                    public record Line(@Column(length = 9) String sku) {}            // Cart.Line.sku … @MaxLength
                    @GeneratedValue @Key private long number;                        // @GeneratedKey
                    @Column(unique = true) private String mail;                      // Cart.mail: @Column … @Unique
                    @Column(unique = false) private List<Line> lines;                // remove it
                    @javax.persistence.Version private long version;                 // count the version
                    @org.hibernate.annotations.NaturalId private String code;        // @Key or @Unique
                    @Enumerated private java.time.DayOfWeek day;                     // sorts them as they are declared
                    @PrePersist void born() {}                                       // Cart.born … @Spawn
                    @NotBlank private String name;                                   // Cart.name … the parameter
                    @Iban private String account;                                    // Cart.account: @Iban
                    private List<@NotBlank String> tags;                             // Cart.tags: @NotBlank

                    public record Body(@NotBlank String text) {}                     // Cart.Body.text … @Valid
                    @Entity static class Row { @Column String text; }
                    private Body last;
                    private External<Row> row;
                    @SuppressWarnings("kay") @Column private String known;
                    public void rename(@NotBlank String name) {}
                }
                class Base {
                    @org.springframework.data.annotation.CreatedDate private Instant at; // Base.at … world.now()
                }
                """, files.toArray(String[]::new));
    }

    @Test
    void constraintsThatKayDoesNotCheck() throws IOException {
        List<String> files = new ArrayList<>();
        for (String name : List.of("jakarta.validation.Valid", "jakarta.validation.constraints.Positive",
                "javax.validation.constraints.Min")) {
            String simple = name.replaceAll(".*\\.", "");
            files.add(Files.writeString(directory.resolve(simple + ".java"), """
                    package %s; import static java.lang.annotation.ElementType.*;
                    @java.lang.annotation.Target({TYPE, FIELD, METHOD, PARAMETER, TYPE_USE})
                    public @interface %s { String validationAppliesTo() default ""; }
                    """.formatted(name.replace("." + simple, ""), simple)).toString());
        }
        assertWarnings(
                """
                        import jakarta.validation.*; import jakarta.validation.constraints.*;
                        @ActorType public class Cart {
                            public static class Line { @Positive int count; }        // Cart.Line.count: @Positive … of Cart
                            public record Made(@Positive int count) {}               // Cart.Made.count: @Positive
                            public record Inner(List<@Positive Long> counts) {}      // Cart.Inner.counts: @Positive
                            public record Outer(Inner inner, List<@Valid Given> given) {}
                            public record Given(@Positive int count) {}
                            public record Passed(@Positive int count) {}
                            public record Add(@Positive int count) implements Message<Cart> {} // Cart.Add.count … public methods
                            private List<Line> lines;
                            private Map<String, Made> made;
                            private Outer outer;
                            public void keep(@Valid Line line, @Valid Made one, @Valid Outer outer, Passed passed) {}
                            public void make(int count) { made.put("", new Made(count)); }
                            @Receive void add(Add add) {}
                            @Positive public long take(long cents) { return -cents; } // Cart.take: @Positive … results
                            public List<@Positive Long> all(long cents) { return List.of(); } // Cart.all: @Positive … results
                            public void old(@javax.validation.constraints.Min long cents) {} // Cart.old(cents) … jakarta
                            @Positive public void together(long from, long to) {}
                            @Positive(validationAppliesTo = "PARAMETERS") public long both(long a, long b) { return a; }
                            private void helper(@Positive long cents) {}
                        }
                        """,
                files.toArray(String[]::new));
    }

    @Test
    void convertersThatAreNotCalled() throws IOException {
        assertWarnings(
                """
                        import io.kay.value.*;
                        @ConvertedBy({Cart.OfPin.class, Cart.OfNames.class}) @ActorType public class Cart {
                            interface OfText { static byte[] toStored(String s) { return null; } static String fromStored(byte[] b) { return ""; } }
                            interface OfLong { static String toStored(long n) { return ""; } static long fromStored(String s) { return 0; } }
                            interface OfChars { static String toStored(char[] c) { return ""; } static char[] fromStored(String s) { return null; } }
                            interface OfTime { static long toStored(Instant t) { return 0; } static Instant fromStored(long n) { return null; } }
                            interface OfPin { static String toStored(Pin p) { return ""; } static Pin fromStored(String s) { return null; } }
                            interface Again { static long toStored(Pin p) { return 0; } static Pin fromStored(long n) { return null; } }
                            interface OfNames { static String toStored(List<String> l) { return ""; } static List<String> fromStored(String s) { return null; } }
                            static class OfJpa { String convertToDatabaseColumn(String text) { return text; } }
                            public static class Pin { String digits; }
                            public static class LongPin extends Pin {}
                            @ConvertedBy(OfText.class) record Card(String number) {} // Cart.OfText … each String … wrap
                            @ConvertedBy(OfLong.class) record Sum(long cents) {}     // Cart.OfLong … each long
                            @ConvertedBy(OfChars.class) record Word(char[] chars) {} // Cart.OfChars … each char[]
                            @ConvertedBy(OfTime.class) record Day(Instant start) {}  // Cart.OfTime … each Instant
                            @ConvertedBy(OfJpa.class) record Mail(String text) {}    // Cart.OfJpa … no converter
                            @ConvertedBy({OfPin.class, Again.class}) record Two(Pin pin) {} // Cart.Again … Cart.OfPin converts
                            private List<LongPin> pins;                              // Cart.pins … Cart.OfPin … as Cart.Pin
                            private ArrayList<String> names;                         // Cart.names … Cart.OfNames
                            private Pin pin;
                            private List<String> converted;
                            private Map<String, List<Pin>> deep;
                            public void keep(LongPin pin) {}

                            public record Code(int number) {}
                            interface OfCode { static long toStored(Code c) { return 0; } static Code fromStored(long n) { return null; } }
                            public record Change(Code code) implements Message<Till> {} // Cart.Change: Cart.OfCode … repeat
                            @ConvertedBy(OfCode.class) @ActorType public static class Till { @Receive void on(Change change) {} }
                        }
                        """);
    }

    @Test
    void boundsAndIndexesThatAnImplementationLoses() throws IOException {
        assertWarnings("""
                @ActorType public class Cart implements Named {
                    public record Tag(@MaxLength(4) String text) {}
                    public record Shelf(List<Tag> tags) {}
                    public record Raw(@MaxLength(4) byte[] bytes) {}         // Cart.Raw.bytes: @MaxLength … byte[]
                    private List<Tag> fine;
                    private Shelf shelf;                                     // Cart.shelf: @MaxLength of Cart.Tag.text
                    private Map<String, List<Tag>> nested;                   // Cart.nested: @MaxLength of Cart.Tag.text
                    private String name;
                    @MaxLength(4) private String code;
                    public void keep(Raw raw) {}
                    public String getName() { return name; }                 // @Index of Named.getName … the field
                    public String getCode() { return code; }
                }
                interface Named {
                    @io.kay.index.Index String getName();
                    @MaxLength(4) String getCode();
                }
                """);
    }
}
