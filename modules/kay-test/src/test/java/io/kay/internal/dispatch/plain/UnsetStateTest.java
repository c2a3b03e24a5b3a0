package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/** The build fails for state that can be read before it has a value. */
@Slow
@Promise(page = "docs/values.md", value = "The build fails for state that can be read before it has a value")
class UnsetStateTest {

    @TempDir private Path directory;

    @Test
    void eachTypeWhoseZeroPassesForAValueNeedsOne() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        @ActorType public class User {
                            public enum Role { ADMIN, GUEST }
                            public record Home(String city, int zip, @Nullable Instant since) {}
                            private String token;    // no @Spawn … `private @Nullable String token;` … `private String token = "";`
                            private Role role;                      // `private @Nullable Role role;` … = Role.ADMIN;
                            private User.Role former;               // `private User.@Nullable Role former;`
                            private Instant seen;                   // = Instant.EPOCH;
                            private LocalDate born;                 // = LocalDate.EPOCH;
                            private Duration pause;                 // = Duration.ZERO;
                            private Long limit;                     // = 0L;
                            private Boolean agreed;                 // = false;
                            private BigDecimal credit;              // = BigDecimal.ZERO;
                            private UUID session;                   // = new UUID(0, 0);
                            private Home home;                      // = new Home("", 0, null);
                            private Id<User> friend;                // = Id.none();
                            private KeyAddress<User> boss;          // = new KeyAddress<>(User.class, "");
                            private byte[] hash;                    // = new byte[0];
                            private String cleared = null;          // User.cleared
                            @io.kay.upgrade.Backfill("x") private String later; // User.later

                            public static class Card { String number; }
                            private World world;
                            private Id<User> id;
                            @Key private String login;
                            private External<Object> companion;
                            private int count;
                            private List<String> tags;
                            private HashMap<String, Long> sums;
                            private long[] grid;
                            private Optional<String> note;
                            private @Nullable String marked;
                            private String given = "", inBlock, inConstructor;
                            { inBlock = "a"; }
                            public User() { inConstructor = "b"; }
                            private Card card;
                            private LocalDateTime due;
                            private io.kay.sim.SeededRandom random;
                            private Answer<String> waiting;
                            @SuppressWarnings("kay") private String waived;
                            int show() { return System.identityHashCode(this); }
                        }
                        """);
    }

    @Test
    void anInitializerThatShowsANullGivesNoValue() throws IOException {
        MarkedLines.assertFindings(directory, """
                @ActorType public class User {
                    private static final String NONE = null, EMPTY = "";
                    @Key private String login;
                    private String token = NONE;    // User.token can be read before it has a value
                    private String name = EMPTY;
                    public boolean has(String given) { return given.equals(token) || given.equals(name); }
                }
                """);
    }

    @Test
    void oneOfTheFunctionsOfIfPresentOrElseRuns() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        @ActorType public class User {
                            private String both, orRefused, byReference;
                            private String onlyFirst;       // User.open may return without
                            private String afterReturn;     // User.open may return without
                            @Spawn public void open(Optional<String> name) {
                                name.ifPresentOrElse(it -> both = it, () -> both = "");
                                name.ifPresentOrElse(it -> orRefused = it, () -> { throw new RefusedException("No name"); });
                                name.ifPresentOrElse(this::keep, () -> keep(""));
                                name.ifPresentOrElse(it -> onlyFirst = it, () -> {});
                                name.ifPresentOrElse(it -> { if (it.isEmpty()) return; afterReturn = it; }, () -> afterReturn = "");
                            }
                            int show() { return System.identityHashCode(this); }
                            private void keep(String name) { byReference = name; }
                        }
                        """);
    }

    @Test
    void withoutASpawnMethodEachCreatingHandlerMustAssign() throws IOException {
        MarkedLines.assertFindings(directory, """
                @ActorType public class User {
                    @Key private String login;
                    private Instant seen;
                    private String page;        // User.page can be read … User.leave may create an instance
                    private String former;      // User.former can be read before it has a value
                    public void visit(Instant now, String at) { seen = now; page = at; former += at; }
                    public void leave(Instant now) { seen = now; former = ""; }
                    public String show() { return seen + page; }
                    public Fate delete() { return Fate.DIE; }
                }
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"int first() { return ++visits; }", "boolean first() { return tags.add(login); }",
            "boolean first() { world.send(User.class, login, User::all); return true; }",
            "Id<User> first() { return id; }", "Fate first() { return visits > 0 ? Fate.DIE : Fate.LIVE; }"})
    void aHandlerThatAnswersMayCreateAnInstanceToo(String handler) throws IOException {
        MarkedLines.assertFindings(directory, """
                @ActorType public class User {
                    private World world;
                    private Id<User> id;
                    @Key private String login;
                    private List<String> tags;
                    private int visits;
                    private String token;   // User.first may create an instance without it
                    public void register(String given) { token = given; }
                    public String all() { return token + List.copyOf(tags); }
                    public %s
                }
                """.formatted(handler));
    }

    @Test
    void aFieldThatNoCodeReadsNeedsNoValue() throws IOException {
        MarkedLines.assertFindings(directory, """
                @ActorType public class User extends Base {
                    @Key private String login;
                    private String note, assignedFirst;
                    private String byGetter;                    // User.byGetter can be read
                    private String byOther;                     // User.byOther can be read
                    private String byInner;                     // User.byInner can be read
                    @io.kay.index.Index private String indexed; // User.indexed can be read
                    private String byQuery;                     // User.byQuery can be read
                    private String resetToken;                  // User.resetToken can be read
                    private String projected;                   // User.projected can be read
                    @Spawn public void open() {}
                    public String note(String note) { this.note = shared = assignedFirst = note; return assignedFirst; }
                    public String byGetter() { return byGetter; }
                    static int length(User other) { return other.byOther.length(); }
                    private final class Inner { String show() { return byInner; } }
                }
                abstract class Base {
                    protected String shared;
                    protected String byNeighbour;               // `protected @Nullable String byNeighbour;`
                }
                interface Finder<A> {}
                interface Users extends Finder<User> {
                    record Row(String projected) {}
                    List<Row> findByResetToken(String token);
                }
                class Reports {
                    Object of(User user, String note) { return List.of(User__Fields.BY_QUERY, user.byNeighbour, note); }
                }
                """);
    }

    @Test
    void eachAdviceCompiles() throws IOException {
        String source = """
                import org.jspecify.annotations.Nullable; import io.kay.transaction.Unique;
                @ActorType public class User {
                    public enum Role { ADMIN, GUEST }
                    public static class Card { String number; }
                    public record Home(String city, Card card, List<String> keys) {}
                    @Key private String login;
                    private User.Role role;
                    private java.time.Instant seen;
                    private Home home;
                    private byte[] hash;
                    @Unique private User.Role rank;
                    @Unique private int seat;
                    public void touch() {}
                    int show() { return System.identityHashCode(this); }
                }
                """;
        String output = Compiler.JAVAC.compile(directory.resolve("first"), List.of(), source);
        List<String> advised = Pattern.compile("`([^`]+;)`").matcher(output).results().map(it -> it.group(1)).toList();
        assertThat(advised).hasSize(11);

        for (List<String> order : List.of(advised, advised.reversed())) {
            String mended = source;
            for (String advice : order) {
                String field = advice.replaceFirst("(?: = .*)?;", "").replaceFirst(".* ", "");
                mended = mended.replaceFirst("(?m)^( +(?:@Unique )?)(?!public)[^=\\n]* " + field + "( = .*)?;$",
                        "$1" + advice);
            }
            assertThat(Compiler.JAVAC.compile(Files.createTempDirectory(directory, "next").resolve("out"), List.of(),
                    mended)).as(mended).isEmpty();
        }
    }

    @Test
    void eachBirthMustAssignOnEachPathBeforeItReads() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        @SuppressWarnings({"kay", "fallthrough"}) @ActorType public class User extends Base {
                            private String onlyFirst;       // User.adopt may return without assigning it
                            private String inBranch;        // User.open may return without
                            private String afterReturn;     // User.open may return without
                            private String hidden;          // User.open may return without
                            private String inLoop;          // User.open may return without
                            private String inLambda;        // User.open may return without
                            private String inTry;           // User.open may return without
                            private String inSomeCases;     // User.open may return without
                            private String afterBreak;      // User.open may return without
                            private String afterAnd;        // User.open may return without
                            private String readFirst;       // User.open may read it before it assigns it
                            private String readByHelper;    // User.open may read it before
                            private String appended;        // User.open may read it before

                            private String plain, both, orThrow, byHelper, bySetter, allCases, allConstants, caught, yielded,
                                    untilBreak, inFinally, orRefused, fallsThrough, afterScope, once;
                            public enum Size { S, L }
                            @Spawn public void open(String hidden, int n, Size size, List<String> all) {
                                onlyFirst = hidden;
                                hidden = "";
                                if (n > 0) inBranch = "";
                                for (String each : all) inLoop = each;
                                all.forEach(each -> inLambda = each);
                                try { inTry = all.get(0); } catch (RuntimeException e) { n++; }
                                switch (n) { case 0 -> inSomeCases = ""; case 1 -> inSomeCases = "a"; }
                                switch (n) { case 0: if (all.isEmpty()) break; afterBreak = ""; break; default: afterBreak = ""; }
                                if (n > 0 && (afterAnd = "").isEmpty()) n++;
                                readFirst = readFirst + "a";
                                this.readByHelper = describe();
                                appended += "a";
                                hook();

                                plain = both = "";
                                if (n > 1) { both = plain; } else { this.both = "b"; }
                                if (n > 2) orThrow = ""; else throw new RefusedException("no");
                                if (n > 2) orRefused = ""; else refuse();
                                help(n);
                                this.setBySetter(plain);
                                switch (n) { case 0 -> allCases = ""; default -> allCases = "a"; }
                                switch (n) { case 0: n++; default: fallsThrough = ""; }
                                switch (size) { case S -> allConstants = ""; case L -> allConstants = "a"; }
                                try { caught = all.get(0); } catch (RuntimeException e) { caught = ""; }
                                try { n++; } finally { inFinally = ""; }
                                n = switch (n) { case 0 -> { yielded = ""; yield 1; } default -> (yielded = "a").length(); };
                                while (true) { if (n++ > 9) { untilBreak = ""; break; } }
                                do { once = ""; } while (n++ < 9);
                                for (String afterScope : all) n += afterScope.length();
                                afterScope = "";
                                super.begin("ann");
                                if (n > 3) return;
                                afterReturn = "";
                            }
                            @Spawn public void adopt() {
                                inBranch = afterReturn = hidden = inLoop = inLambda = inTry = inSomeCases = afterBreak = afterAnd = "";
                                readFirst = readByHelper = appended = plain = both = orThrow = byHelper = bySetter = "";
                                allCases = allConstants = caught = yielded = untilBreak = inFinally = orRefused = fallsThrough = "";
                                afterScope = once = "";
                                begin("");
                            }
                            private String describe() { return readByHelper; }
                            private void help(int n) { if (n > 0) { byHelper = ""; return; } byHelper = "a"; help(n + 1); }
                            private static void refuse() { throw new RefusedException("no"); }
                            public void setBySetter(String bySetter) { this.bySetter = bySetter; }
                            @Override void hook() {}
                            int show() { return System.identityHashCode(this); }
                        }
                        class Base {
                            private String creator;
                            protected String editor;        // Base.editor … `protected @Nullable String editor;`
                            protected void begin(String creator) { this.creator = creator; }
                            void hook() { editor = ""; }
                        }
                        """);
    }

    @Test
    void withAccessorsOnlyAnAddressNeedsAValue() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        @ActorType public abstract class Post implements Actor<Post> {
                            record Write(@Key long number, KeyAddress<Post> topic) implements KeyedSpawning<Post> {}
                            @Key abstract long number();
                            abstract KeyAddress<Post> parent();     // Post.parent … `abstract @Nullable KeyAddress<Post> parent();`
                            abstract void parent(KeyAddress<Post> value);
                            abstract KeyAddress<Post> topic();
                            abstract void topic(KeyAddress<Post> value);
                            abstract @Nullable KeyAddress<Post> next();
                            abstract void next(@Nullable KeyAddress<Post> value);
                            abstract String text();
                            abstract void text(String value);
                            @Spawn void write(Write write) { topic(write.topic()); }
                        }
                        """);
    }

    @Test
    void theFieldsOfALibraryAreJudgedByItsClassFile() throws IOException {
        Path library = directory.resolve("library");
        assertThat(Compiler.JAVAC.compile(library, List.of(), """
                public class Entity {
                    private String given = "", creator, editor;
                    private @org.jspecify.annotations.Nullable String note;
                    @SuppressWarnings("kay") private String waived;
                    protected void begin(String creator) { setCreator(creator); }
                    private void setCreator(String creator) { this.creator = creator; }
                }
                """)).isEmpty();

        MarkedLines.assertFindings(directory, """
                @ActorType public class User extends Entity {   // Entity.editor … in that class
                    @Spawn public void open() { begin("ann"); }
                }
                """, library);
    }

    @Test
    void anInitializerWithTheZeroKeepsTheStoredLayout() throws Exception {
        String user = """
                @ActorType public class User {
                    public enum Role { ADMIN, GUEST }
                    @Key private String login;
                    %s
                }
                """;
        Object before = layout("before", user.formatted("""
                @SuppressWarnings("kay") private String token;
                @SuppressWarnings("kay") private Role role;"""));

        assertThat(layout("after", user.formatted("private String token = \"\"; private Role role = Role.ADMIN;")))
                .isEqualTo(before);
    }

    private Object layout(String name, String source) throws Exception {
        Path out = directory.resolve(name);
        assertThat(Compiler.JAVAC.compile(out, List.of(), source)).isEmpty();
        return ActorTypeDefinitions.of(Compiler.load("User", out)).layout();
    }
}
