package io.kay.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.dispatch.StaleDefinitionException;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Gradle compiles nothing but the enum after such a change in a library. */
@Slow
@Promise(page = "docs/troubleshooting.md#at-the-start",
        value = "Code that was generated before a library reordered its enum is refused")
class ReorderedEnumTest {

    @TempDir private Path folder;

    @Test
    void theStartIsRefusedUntilTheActorIsCompiledAgain() throws Exception {
        compile("Status", "public enum Status { OPEN, PAID, SHIPPED }");
        String order =
                """
                        @ActorType
                        public class Order {
                            @Key private Status key;
                            private Status status = Status.OPEN;
                            private List<Status> all;

                            public Status set(Status one, List<Status> more) {
                                status = one;
                                all.addAll(more);
                                return status;
                            }

                            public static String run() {
                                try (ActorSystem system = new io.kay.engine.ActorSystemBuilder().actorType(Order.class)
                                        .askTimeout(java.time.Duration.ofMinutes(1)).start()) {
                                    return system.actors(Order.class).of(Status.OPEN).set(Status.PAID, List.of(Status.SHIPPED)) + " "
                                            + io.kay.query.Query.from(system.actors(Order.class)).list().join().getFirst().values();
                                }
                            }
                        }
                        """;
        compile("Order", order);
        compile("Status", "public enum Status { SHIPPED, OPEN, PAID }");

        assertThatThrownBy(this::run).rootCause()
                .isInstanceOf(StaleDefinitionException.class)
                .hasMessageContainingAll("OPEN, PAID, SHIPPED", "SHIPPED, OPEN, PAID", "Compile app.Order again");

        compile("Order", order);
        assertThat(run()).isEqualTo("PAID [OPEN, PAID, [SHIPPED]]");
    }

    private Object run() throws Exception {
        try (URLClassLoader loader = new URLClassLoader(new URL[] {folder.resolve("classes").toUri().toURL()})) {
            return loader.loadClass("app.Order").getMethod("run").invoke(null);
        }
    }

    private void compile(String name, String code) throws IOException {
        Path source = Files.writeString(folder.resolve(name + ".java"),
                "package app; import io.kay.*; import io.kay.annotation.*; import java.util.*; " + code);
        String classes = folder.resolve("classes").toString();
        assertThat(ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-d", classes, "-processor", "io.kay.processor.KayProcessor", "-cp",
                        classes + File.pathSeparator + System.getProperty("java.class.path"), source.toString()))
                .isZero();
    }
}
