package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import org.junit.jupiter.api.Test;

/** The system clock and random numbers in handlers are warnings. */
class UnrepeatableCallScannerTest extends RefusalTest {

    private static String warning(int line, String call, String remedy) {
        return "WARNING " + line + ": " + call + " in a handler gives another result each time, and"
                + " tests cannot control it; " + remedy + ", or add @SuppressWarnings(\"kay:unrepeatable\")";
    }

    @Test
    void eachCallThatAHandlerReachesIsReportedOnceWithItsAlternative() {
        Compiler.Outcome outcome = compile("""
                @ActorType @ExpireWhenIdle("1h") abstract class Car implements Actor<Car> {
                    @Spawn void start(Start start) { java.time.Instant.now(); }
                    @Receive void go(Go go) { Optional.empty().orElseGet(UUID::randomUUID); help(); }
                    private void help() { System.nanoTime(); help(); }
                    @OnAlarm("idle") void rust() { new Random(); help();
                        java.time.LocalDate.now(java.time.ZoneOffset.UTC); java.time.LocalDateTime.now(); }
                    record Start() implements Spawning<Car> {}
                    record Go() implements Message<Car> {}
                }
                """);

        assertThat(outcome.success()).isTrue();
        assertThat(outcome.all()).containsExactly(warning(3, "Instant.now()", "use World.now()"),
                warning(4, "UUID.randomUUID()", "use World.newUuid()"),
                warning(5, "System.nanoTime()", "use World.nanoTime()"),
                warning(6, "new Random()",
                        "seed a generator with bits of World.newUuid(), or keep a SeededRandom in a field"),
                warning(7, "LocalDate.now()", "use LocalDate.from(world.now().atZone(zone)) with the actor's World"),
                warning(7, "LocalDateTime.now()",
                        "use LocalDateTime.from(world.now().atZone(ZoneId.systemDefault())) with the actor's World"));
    }

    @Test
    void sendersOffloadedWorkSeedsAndSuppressedCallsAreNot() {
        assertAccepted("""
                @ActorType abstract class Car implements Actor<Car> {
                    @Spawn void start(Start start, World world) {
                        world.offload(() -> java.time.Instant.now());
                        world.offload(Start::fresh);
                        new Random(world.now().toEpochMilli());
                        @SuppressWarnings("kay") long begin = System.nanoTime();
                        measure();
                    }
                    @SuppressWarnings("kay") void measure() { Start.fresh(); }
                    record Start(UUID id) implements Spawning<Car> {
                        static Start fresh() { return new Start(UUID.randomUUID()); }
                    }
                }
                @SuppressWarnings("kay") class Base { @OnAlarm("a") void ring() { Math.random(); } }
                """);
    }

    @Test
    void anOptionSilencesAWholeBuild() {
        Map<String, String> source = Map.of("Base.java",
                "class Base { @io.kay.annotation.OnAlarm(\"a\") void ring() { Math.random(); } }");

        assertThat(new Compiler(temp).compile(source).all()).hasSize(1);
        assertThat(new Compiler(temp).with("-Akay.unrepeatable=ignore").compile(source).all()).isEmpty();
    }
}
