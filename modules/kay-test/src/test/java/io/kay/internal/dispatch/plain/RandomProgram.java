package io.kay.internal.dispatch.plain;

import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The source of a plain class whose random handlers hide in many ways which fields they touch. */
final class RandomProgram {

    static final int HANDLERS = 40;

    static final String LIBRARY = """
            public abstract class Base {
                private long inherited = 11;
                private String remark = "base";

                protected abstract long hook(long n);
                protected long viaBase(long n) { return inherited += hook(n) % 100; }
                protected String ofBase() { return inherited + remark; }
                public String annotate(long n) { return remark = remark.substring(remark.length() / 2) + n; }
                protected static void visit(Base other, long n) { other.viaBase(n); }
            }
            """;

    /** Each {@code #} is a random number field. */
    private static final List<String> STATEMENTS =
            """
                    # += n;
                    # = # ^ n;
                    this.# = ++# - this.#--;
                    if (n % 3 == 0) # = n;
                    small += (short) #; flag = !flag;
                    real = real / 2 + small;
                    if (n % 2 == 0) text = "t" + n;
                    { String t = text; text = other; other = t; }
                    money = money.add(BigDecimal.valueOf(# % 1000, 2));
                    at = at.plusMillis(n);
                    mood = Mood.values()[(mood.ordinal() + (int) n) % 3];
                    best = new Line(best.pieces() + 1, #);
                    bytes[(int) n % bytes.length]++;
                    if (n % 4 == 0) bytes = Arrays.copyOf(bytes, 1 + (int) n % 5);
                    lines.add(new Line((int) n % 5, #)); if (lines.size() > 8) lines.subList(1, 5).clear();
                    lines.sort(Comparator.comparing(Line::pieces)); lines.removeIf(l -> l.cents() % 5 == # % 5);
                    lines = lines.stream().limit(3).collect(Collectors.toCollection(ArrayList::new)); lines.add(best);
                    { List<String> t = tags; tags = older; older = t; older.addFirst("s" + n); }
                    if (tags.size() > 2) tags = tags.subList(1, 3); else tags.addAll(List.of(text, other));
                    if (!moods.add(mood)) moods.remove(Mood.values()[(int) n % 3]);
                    counts.merge("k" + n % 4, #, Long::sum); counts.values().removeIf(v -> v % 7 == 0);
                    counts = new TreeMap<>(counts); counts.replaceAll((_, v) -> v + #);
                    names.compute((int) n % 3, (_, v) -> v == null ? text : null);
                    notes.add(new Note(text, #, "\\u20ac".repeat((int) n % 3))); if (notes.size() > 5) notes.remove(2);
                    notes.replaceAll(e -> new Note(e.by(), #, other)); notes.forEach(e -> filed.put(e.at() % 3, e));
                    maybe = maybe == null ? Long.valueOf(#) : null; hint = n % 3 == 0 ? null : text;
                    feeling = feeling.isPresent() && n % 2 == 0 ? Optional.empty() : Optional.of(mood);
                    due = n % 4 == 0 ? null : at.atZone(ZoneId.of(n % 2 == 0 ? "Asia/Tokyo" : "-03:00"));
                    if (seen == null) seen = new Date(n); else seen.setTime(seen.getTime() + 1000 * n);
                    if (crate == null || n % 7 == 0) crate = new Crate(); else crate.change(n);
                    if (n % 5 == 0) crate = null; else if (crate != null) crate.label = hint;
                    { Crate made = new Crate(); crates.add(made); made.change(n); if (crates.size() > 4) crates.remove(1); }
                    for (Crate each : crates) each.change(# % 50);
                    if (crate != null) crates.addFirst(crate); crate = crates.size() > 2 ? crates.removeLast() : null;
                    crates.sort(Comparator.comparing(Crate::toString)); if (!crates.isEmpty()) crates.getLast().change(n);
                    crates.add(new Crate()); crates.forEach(PACKER.stamp(n)); if (crates.size() > 4) crates.removeFirst();
                    crates.stream().filter(each -> each.price == null).toList().forEach(Crate::open);
                    crates.stream().skip(n % 2).forEach(PACKER::empty); Optional.ofNullable(crate).ifPresent(PACKER.stamp(#));
                    gaps.add(maybe); if (gaps.size() > 4) gaps.remove(gaps.get((int) n % 4));
                    days.computeIfAbsent(mood, _ -> new ArrayList<>()).add(MonthDay.of(2, 1 + (int) n % 29));
                    days.values().forEach(all -> all.removeIf(day -> day.getDayOfMonth() % 3 == n % 3));
                    grid[(int) n % 2] += #;
                    viaBase(n);
                    visit(this, n);
                    # += ("" + this).length();
                    # += spill(n);
                    if (n % 9 == 0) throw new RefusedException("no " + #);
                    if (n % 11 == 0) throw new IllegalStateException("wrong");
                    """
                    .lines()
                    .toList();

    /** Each runs the method {@code @}, or its body {@code ?}. */
    private static final List<String> DISGUISES = """
            ?
            ?
            ?
            @(n);
            this.@(n);
            Optional.of(n).ifPresent(_ -> { ? });
            ((Supplier<Runnable>) () -> () -> { ? }).get().run();
            LongStream.of(n).forEach(this::@);
            ((ObjLongConsumer<Subject>) Subject::@).accept(this, n);
            new Runnable() { public void run() { @(n); } }.run();
            { class Local { void go() { @(n); # -= 1; } } new Local().go(); }
            ((Supplier<Inner>) Inner::new).get().bump(n); ?
            new Subject.Inner() {}.bump(n);
            { Object[] box = {this}; ((Subject) box[0]).@(n); }
            { Subject alias = this; alias.@(n); }
            (n < 0 ? null : this).@(n);
            self().@(n);
            ((Subject) (Object) this).@(n);
            synchronized (this) { ? }
            for (int i = 0; i < n % 3; i++) { ? }
            try { ? } catch (RefusedException _) { #++; } finally { #--; }
            try { Subject.class.getDeclaredField("#").setLong(this, n); } catch (ReflectiveOperationException _) { ? }
            """.lines().toList();

    private static final List<String> VALUES = List.of("#", "text", "money", "best", "mood", "flag", "at", "n");

    private final Random random;
    private final List<String> numbers;
    private final StringBuilder methods = new StringBuilder();

    private RandomProgram(long seed, boolean upgraded) {
        this.random = new Random(2 * seed + (upgraded ? 1 : 0));
        this.numbers = upgraded ? List.of("a", "b", "renamed", "added") : List.of("a", "b", "c");
    }

    /** The upgrade has other handlers, a renamed field, and new fields with initializers. */
    static String source(long seed, boolean upgraded) {
        RandomProgram program = new RandomProgram(seed, upgraded);
        IntStream.range(0, HANDLERS).forEach(program::addHandler);
        return """
                @ActorType(partitions = 1)
                public class Subject extends Base {
                    public static final Queue<Supplier<String>> KEPT = new java.util.concurrent.ConcurrentLinkedQueue<>();
                    public enum Mood { CALM, GLAD, SAD }
                    public record Line(int pieces, long cents) {}
                    public record Note(String text, long at, String by) {}
                    public record Shown(String value, List<Line> lines, Map<String, Long> counts) {}
                    public static class Crate {
                        public String label;
                        public BigDecimal price;
                        public Set<Long> marks = new LinkedHashSet<>();
                        void change(long n) { price = BigDecimal.valueOf(n, 1); if (!marks.add(n %% 4)) marks.clear(); }
                        void open() { price = BigDecimal.ONE; }
                        @Override public String toString() { return label + price + marks; }
                    }
                    public static class Packer {
                        Consumer<Crate> stamp(long n) { return each -> each.change(n %% 50); }
                        void empty(Crate each) { each.marks.clear(); }
                    }
                    private static final Packer PACKER = new Packer();
                    class Inner { void bump(long n) { b += n; } }

                    @Key private String name;
                    private long a = 5000, b, decoy;
                    %s
                    private int small;
                    private double real = 0.5;
                    private boolean flag = true;
                    private Mood mood = Mood.GLAD;
                    private String text = "new", other = "";
                    private BigDecimal money = new BigDecimal("1.50");
                    private Instant at = Instant.EPOCH;
                    private Line best = new Line(1, 2);
                    private byte[] bytes = {1, 2};
                    private List<Line> lines = new ArrayList<>();
                    private List<String> tags = new ArrayList<>(List.of("first")), older = new ArrayList<>();
                    private List<Note> notes = new ArrayList<>();
                    private Map<Long, Note> filed = new TreeMap<>();
                    private Set<Mood> moods = new LinkedHashSet<>();
                    private Map<String, Long> counts = new TreeMap<>();
                    private Map<Integer, String> names = new TreeMap<>();
                    private @org.jspecify.annotations.Nullable Long maybe;
                    private @org.jspecify.annotations.Nullable String hint = "hint";
                    private Optional<Mood> feeling = Optional.empty();
                    private ZonedDateTime due;
                    private Date seen;
                    private Crate crate;
                    private long[] grid = {3, 4};
                    private List<Crate> crates = new ArrayList<>();
                    private List<@org.jspecify.annotations.Nullable Long> gaps = new ArrayList<>();
                    private Map<Mood, List<MonthDay>> days = new TreeMap<>();

                    public long peek(long n) { return decoy; }
                    public long mark(long n) { return b = n + 1; }
                    public void keep(long n) { KEPT.add(() -> name + a + text); }
                    public void hand(long n) { KEPT.add(Objects.requireNonNull(this)::toString); }
                    public String all(long n) {
                        return "" + List.of(name, a, b, %s, small, real, flag, mood, text, other, money, at, best,
                                Arrays.toString(bytes), lines, tags, older, moods, counts, names, notes, filed, ofBase())
                                + maybe + hint + feeling + due + seen + crate + Arrays.toString(grid) + crates + gaps + days;
                    }
                    @Override protected long hook(long n) { return a -= n; }
                    @Override public String toString() { return name + other + small; }
                    private Subject self() { return this; }
                    private long spill(long n) { return a = switch ((int) n %% 3) { case 0 -> { try { yield 9 / (n %% 2); } catch (ArithmeticException e) { yield b; } } default -> a; }; }
                %s}
                """
                .formatted(upgraded ? """
                        @Formerly("c") private long renamed;
                        private long added = 42;
                        private Duration patience = Duration.ofMinutes(15);
                        private Line usual = new Line(3, 4);
                        private Mood first = Mood.SAD;
                        private char letter = 'x';
                        private @org.jspecify.annotations.Nullable Integer unknown;
                        private LocalTime opens = LocalTime.of(9, 30);
                        """ : "private long c;",
                        upgraded ? "renamed, added, patience, usual, first, letter, \"\" + unknown, opens" : "c",
                        program.methods);
    }

    private void addHandler(int number) {
        StringBuilder body = new StringBuilder();
        for (int part = random.nextInt(3); part >= 0; part--) {
            String statement = any(STATEMENTS);
            String helper = "part" + number + "_" + part;
            methods.append("private void " + helper + "(long n) { " + statement + " }\n");
            body.append(any(DISGUISES).replace("@", helper).replaceAll("\\?(?! null)", statement)).append('\n');
        }
        String value = "\"\" + " + any(VALUES);
        methods.append(switch (random.nextInt(5)) {
            case 0 -> "public Shown h" + number + "(long n) {\n" + body + "return new Shown(" + value
                    + ", lines, counts); }\n";
            case 1 -> "public void h" + number + "(long n) {\n" + body + "}\n";
            default -> "public String h" + number + "(long n) {\n" + body + "return " + value + "; }\n";
        });
    }

    private String any(List<String> choices) {
        return Pattern.compile("#")
                .matcher(choices.get(random.nextInt(choices.size())))
                .replaceAll(_ -> numbers.get(random.nextInt(numbers.size())));
    }
}
