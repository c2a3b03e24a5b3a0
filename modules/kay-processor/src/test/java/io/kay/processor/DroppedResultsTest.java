package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import org.junit.jupiter.api.Test;

/** A result that nobody looks at is a mistake where nothing else comes of the call. */
class DroppedResultsTest extends RefusalTest {

    private static final String OFF = ". @SuppressWarnings(\"kay:dropped-result\") silences this";
    private static final String SOURCE = """
            @ActorType abstract class Car implements Actor<Car> {
                @Spawn void start(Start start) {}
                @Receive int fast(Fast question) { return 1; }
                @Receive void go(Go go, World world) {
                    %s
                }
                record Start() implements Spawning<Car> {}
                record Fast() implements Question<Car, Integer> {}
                record Go() implements Message<Car> {}
            }
            """;

    @Test
    void anAskWhoseReplyIsDropped() {
        Compiler.Outcome outcome = compile(SOURCE.formatted("world.ask(id(), new Fast());"));

        assertThat(outcome.all())
                .containsExactly("WARNING 6: the result of World.ask is dropped; use send if you need no answer" + OFF);
    }

    @Test
    void anAskInALambdaWithoutAResult() {
        Compiler.Outcome outcome =
                compile(SOURCE.formatted("List.of(id()).forEach(each -> world.ask(each, new Fast()));"));

        assertThat(outcome.all())
                .containsExactly("WARNING 6: the result of World.ask is dropped; use send if you need no answer" + OFF);
    }

    /** As the reactive system is. */
    @Test
    void aClassAllOfWhoseResultsCount() {
        Compiler.Outcome outcome = compile("""
                @CheckReturnValue("subscribe to it: nothing happens before")
                class Reactive {
                    Object ask() { return 1; }
                    void stop() {}
                    static void use(Reactive reactive) {
                        reactive.stop();
                        reactive.ask();
                    }
                }
                """);

        assertThat(outcome.all()).containsExactly(
                "WARNING 8: the result of Reactive.ask is dropped; subscribe to it: nothing happens before" + OFF);
    }

    @Test
    void aDroppedPublisherIsAnErrorAsItsMessageIsNeverSent() {
        MarkedLines.assertFindings(compiler(), Map.of("org/mockito/Mockito.java", """
                package org.mockito;
                public class Mockito { public static <T> T verify(T mock) { return mock; } }""", "Reactive.java", """
                @io.kay.annotation.CheckReturnValue("subscribe to it")
                interface Reactive {
                    interface Assertion { void run(); }
                    java.util.concurrent.Flow.Publisher<String> send();
                    static void use(Reactive reactive) {
                        reactive.send(); // Reactive.send is dropped; subscribe to it. Return it, or add .subscribe
                        Assertion fails = () -> reactive.send(); // advice: is dropped
                        org.mockito.Mockito.verify(reactive).send();
                        var _ = reactive.send();
                    }
                }"""));
    }

    @Test
    void whatIsUsedIsNoMistake() {
        assertAccepted(SOURCE.formatted("Reply<Integer> reply = world.ask(id(), new Fast());"
                + " world.ask(id(), new Fast()).thenSend(id(), fast -> new Go());"
                + " List.of(id()).stream().map(each -> world.ask(each, new Fast())).toList();"
                + " world.spawn(new Start()); world.offload(() -> 1);"));
    }
}
