package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** Eclipse's compiler lists the constants of an enum from a class file by name. */
@Slow
class CompiledEnumTest {

    @Test
    void aFieldBeginsWithTheFirstDeclaredConstant(@TempDir Path directory) throws Exception {
        Path library = directory.resolve("library");
        Compiler.JAVAC.compile(library, List.of(), "public class Orders { public enum Status { OPEN, PAID, CLOSED } }");
        Path out = directory.resolve("out");
        assertThat(Compiler.ECLIPSE.compile(out, List.of(library), """
                @ActorType public class Cart {
                    public enum Own { SECOND, FIRST }
                    @Key private int number;
                    @SuppressWarnings("kay") private Orders.Status status;
                    @SuppressWarnings("kay") private DayOfWeek day;
                    @SuppressWarnings("kay") private Own own;
                    public String show() { return status + " " + day + " " + own; }
                }
                """)).isEmpty();

        Class<?> cart = Compiler.load("Cart", out, library);
        try (ActorTestKit kit = ActorTestKit.of(cart).inOrder()) {
            assertThat(cart.getMethod("show").invoke(kit.actors(cart).of(1))).isEqualTo("OPEN MONDAY SECOND");
        }
    }
}
