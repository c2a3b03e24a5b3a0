package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageProgramWriterTest {

    /** The part of kay-browser that the main class names. */
    private static final Map<String, String> RUNTIME = Map.of(
            "io/kay/browser/PageStart.java", "package io.kay.browser; public interface PageStart {}",
            "io/kay/browser/PageProgram.java",
            """
                    package io.kay.browser;
                    import io.kay.internal.dispatch.*; import io.kay.internal.message.MessageCodec; import java.util.List;
                    public record PageProgram(PageStart start, List<ActorTypeDefinition<?>> types,
                            List<ActorTraitDefinition<?>> traits, List<MessageCodec<?>> messages) {}
                    """,
            "io/kay/browser/WebAssemblyPage.java", """
                    package io.kay.browser;
                    public final class WebAssemblyPage { public static void start(PageProgram program) {} }
                    """);

    private static final String WALKER = """
            package p;
            import io.kay.*; import io.kay.annotation.*;
            @ActorType @InBrowser abstract class Walker implements Actor<Walker> {
                record Start() implements Spawning<Walker> {}
                @Spawn void start(Start start) {}
            }
            """;
    private static final String TILE = """
            package p;
            import io.kay.*; import io.kay.annotation.*;
            @ActorType abstract class Tile implements Actor<Tile> {
                @FromBrowser record Enter(Id<Walker> walker) implements Message<Tile> {}
                record Burn() implements Message<Tile> {}
                @Receive void enter(Enter enter) {}
                @Receive void burn(Burn burn) {}
                @ActorTrait @InBrowser interface Paper { record Print(String line) implements Message<Paper> {} }
            }
            """;
    private static final String BEGIN =
            "package p; public class Begin implements io.kay.browser.PageStart { public Begin() {} }";

    private static final Map<String, String> PAGE =
            Map.of("p/Walker.java", WALKER, "p/Tile.java", TILE, "p/Begin.java", BEGIN);

    @TempDir private Path temp;

    private Compiler.Outcome compile(Map<String, String> sources, String... options) {
        return compile(new Compiler(temp), sources, options);
    }

    private static Compiler.Outcome compile(Compiler compiler, Map<String, String> sources, String... options) {
        Map<String, String> all = new TreeMap<>(RUNTIME);
        all.putAll(sources);
        return compiler.with(options).with(Compiler.ALL_WARNINGS).compile(all);
    }

    /** A page with its main class. */
    static Compiler.Outcome compilePage(Path directory) {
        return compile(new Compiler(directory), PAGE, "-Akay.page=p.KayPage");
    }

    @Test
    void theMainClassNamesAllThatBelongsToThePage() throws IOException {
        Compiler.Outcome outcome = compilePage(temp);

        assertThat(outcome.all()).isEmpty();
        assertThat(outcome.generated("p.KayPage")).contains("""
                        WebAssemblyPage.start(new PageProgram(new Begin(),
                                List.of(new Walker__ActorType()),
                                List.of(new Tile_Paper__ActorTrait()),
                                List.of(Tile__Codecs.Enter__Codec.INSTANCE)));
                """);
    }

    @Test
    void itLeavesOutMessagesThatItCannotSee() throws IOException {
        Compiler.Outcome outcome = compile(PAGE, "-Akay.page=q.KayPage");

        assertThat(outcome.all()).isEmpty();
        assertThat(outcome.generated("q.KayPage")).contains("new Tile_Paper__ActorTrait()").contains("List.of()");
    }

    @Test
    void nobodyGetsAMainClassWhoDoesNotAskForIt() {
        assertThat(compile(Map.of("p/Walker.java", WALKER, "p/Begin.java", BEGIN)).hasGenerated("q.KayPage")).isFalse();
    }

    @Test
    void aCompilationWithoutAPageHasNoMainClass() {
        Compiler.Outcome outcome = compile(Map.of("p/Other.java", "package p; class Other {}"), "-Akay.page=q.KayPage");

        assertThat(outcome.all()).isEmpty();
        assertThat(outcome.hasGenerated("q.KayPage")).isFalse();
    }

    @Test
    void somethingMustStartTheActors() {
        assertThat(compile(Map.of("p/Walker.java", WALKER), "-Akay.page=q.KayPage").errors()).isEqualTo(List.of(
                "3: Walker lives in pages, but nothing starts its instances; write a class that implements PageStart"));
    }

    @Test
    void onlyOneClassStartsThem() {
        assertThat(compile(Map.of("p/Begin.java", BEGIN, "p/Other.java", BEGIN.replace("Begin", "Other")),
                "-Akay.page=q.KayPage").errors())
                .isEqualTo(List.of("1: Other: a page is started by one class, but Begin"
                        + " also implements PageStart; join them"));
    }

    @Test
    void theMainClassMustReachWhatStartsThem() {
        for (String hidden : List.of(BEGIN.replace("public class", "class"), BEGIN.replace("public Begin", "Begin"),
                BEGIN.replace("Begin()", "Begin(int number)"))) {
            assertThat(compile(Map.of("p/Begin.java", hidden), "-Akay.page=q.KayPage").errors()).isEqualTo(List.of(
                    "1: Begin starts the actors of a page; make it public, with a public constructor without parameters"));
        }
    }
}
