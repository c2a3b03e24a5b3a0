package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.VMStartEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

/** What a debugger and a page see of a plain class. */
@Slow
class ToolsTest {

    @ActorType
    static class Lamp {
        @Key private String room;
        private long watts;

        public void dim(long to) { watts = to; }

        public void usesNoField() {}
    }

    /** The program that is debugged. */
    public static void main(String[] arguments) {
        try (Engine kay = new ActorSystemBuilder().actorType(Lamp.class).askTimeout(Duration.ofMinutes(1)).start()) {
            kay.actors(Lamp.class).of("hall").dim(40);
            kay.actors(Lamp.class).of("cellar").dim(60);
            kay.actors(Lamp.class).of("hall").usesNoField();
        }
    }

    @Test
    @Timeout(180)
    void aDebuggerShowsAlsoTheFieldsThatAHandlerDoesNotUse() throws Exception {
        var launcher = Bootstrap.virtualMachineManager().defaultConnector();
        var arguments = launcher.defaultArguments();
        arguments.get("main").setValue(ToolsTest.class.getName());
        arguments.get("options").setValue("-cp \"" + System.getProperty("java.class.path") + "\"");
        VirtualMachine program = launcher.launch(arguments);
        try {
            // A resume that arrives before the JVM has suspended itself at its start is lost, and the JVM never runs.
            next(program, VMStartEvent.class);
            var loading = program.eventRequestManager().createClassPrepareRequest();
            loading.addClassFilter(Lamp.class.getName());
            loading.enable();
            var lamp = runUntil(program, ClassPrepareEvent.class).referenceType();
            program.eventRequestManager()
                    .createBreakpointRequest(lamp.methodsByName("usesNoField").getFirst().location())
                    .enable();

            var self = runUntil(program, BreakpointEvent.class).thread().frame(0).thisObject();

            assertThat(lamp.fields()).map(field -> field.name() + "=" + self.getValue(field))
                    .containsExactly("room=\"hall\"", "watts=40");
        } finally {
            program.process().destroyForcibly();
        }
    }

    private static <E> E runUntil(VirtualMachine program, Class<E> kind) throws InterruptedException {
        program.resume();
        return next(program, kind);
    }

    private static <E> E next(VirtualMachine program, Class<E> kind) throws InterruptedException {
        while (true) {
            for (Object event : program.eventQueue().remove()) {
                if (kind.isInstance(event)) {
                    return kind.cast(event);
                }
            }
        }
    }

    @Test
    void aMethodGivesTheSameScriptsAsItsRecord(@TempDir Path directory) throws IOException {
        Map<String, String> styles = Map.of("records", """
                @ActorType public abstract class Tile implements Actor<Tile> {
                    public record Open(@Key String name) implements KeyedSpawning<Tile> {}
                    @FromBrowser public record Paint(@Caller String by, int color) implements Question<Tile, Long> {}
                    @Key abstract String name();
                    @Spawn void open(Open open) {}
                    @Receive long paint(Paint paint) { return 1; }
                }""", "plain", """
                @ActorType public class Tile {
                    @Key private String name;
                    @FromBrowser public long paint(@Caller String by, int color) { return 1; }
                }""");
        for (String style : styles.keySet()) {
            assertThat(Compiler.JAVAC.compile(directory.resolve(style),
                    List.of(Path.of("../kay-browser/src/main/resources")), styles.get(style),
                    "-Akay.typescript=" + directory.resolve(style))).isEmpty();
        }

        for (String file : List.of("app.js", "app.d.ts")) {
            assertThat(directory.resolve("plain").resolve(file))
                    .hasSameTextualContentAs(directory.resolve("records").resolve(file))
                    .content()
                    .contains("Paint");
        }
    }
}
