package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** A waiver holds for the one member on which it stands. */
@Slow
@Promise(page = "docs/troubleshooting.md#at-compile-time", value = "A waiver holds for one member only")
class WaiversTest {

    private static final String WAIVER = "@SuppressWarnings(\"kay\") ";

    @TempDir private Path directory;

    private List<String> errors(String name, List<Path> libraries, String source) throws IOException {
        return Compiler.JAVAC.compile(directory.resolve(name), libraries, source.replace("WAIVER ", WAIVER))
                .lines()
                .filter(line -> line.contains("error: "))
                .map(line -> line.replaceFirst(".*error: ([\\w.]+).*", "$1"))
                .toList();
    }

    @Test
    void aWaiverCountsOnAMethodOrItsParameterButNotOnTheClass() throws IOException {
        assertThat(errors("out", List.of(), """
                import io.kay.migration.Migration;
                WAIVER @ActorType public class Cart {
                    @Key private String owner;
                    private long count;
                    @Migration(1) void bare(long count) { count++; }
                    @Migration(2) WAIVER void method(long count) { count++; }
                    @Migration(3) void parameter(WAIVER long count) { count++; }
                    public long count() { return count; }
                }
                """)).containsExactly("Cart.bare");
    }

    @Test
    void aWaiverWithANameLiftsOnlyThatCheckAlsoInALibrary() throws IOException {
        assertThat(errors("library", List.of(), """
                public class Entity {
                    @SuppressWarnings("kay:unset-state") protected String waived;
                    @SuppressWarnings("kay:null-value") protected String other;
                }
                """)).isEmpty();

        assertThat(errors("out", List.of(directory.resolve("library")), """
                @ActorType public class Cart extends Entity {
                    @Key private String owner;
                    @SuppressWarnings({"unused", "kay:unset-state"}) private String first;
                    @SuppressWarnings("kay:null-value") private String second;
                    public String show() { return first + second + waived + other; }
                }
                """)).containsExactlyInAnyOrder("Entity.other", "Cart.second");
        assertThat(errors("code", List.of(), """
                @ActorType public class Cart {
                    @SuppressWarnings("kay:null-value") public String none() { return null; }
                    @SuppressWarnings("kay:unset-state") public String nothing() { return null; }
                }
                """)).containsExactly("Cart.nothing");
    }
}
