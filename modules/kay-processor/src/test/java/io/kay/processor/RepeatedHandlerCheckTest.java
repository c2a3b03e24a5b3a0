package io.kay.processor;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;

/** A handler that calls must make the same calls in each run, and must not retry them. */
@Promise(page = "docs/transactions.md#five-rules",
        value = "The build refuses random values and retries that would spoil the calls of a repeated handler")
class RepeatedHandlerCheckTest {

    private static final String SOURCE = """
            import io.kay.*; import io.kay.annotation.*; import java.time.*; import java.util.*;
            @ActorType public class Shop {
                @interface Retryable {}
                interface Payments { @Retryable void charge(Shop shop); @Retryable long rate(long of); }
                private static final Random DICE = new java.security.SecureRandom();
                private final Clock clock; @SuppressWarnings("kay") private final Payments payments;
                private World world; @Key private long key; private long last;
                Shop(Clock c, Payments p) { clock = c; payments = p; }
                public long take(long value) { return last = value; }
                private Shop other() { return world.of(Shop.class, 1L); }
                private void pass(long value) { other().take(value); }
                %s
            }""";

    @TempDir Path temp = Path.of("set by JUnit");

    private void assertFindings(String handlers, String... options) {
        MarkedLines.assertFindings(new Compiler(temp).with(options),
                Map.of("p/Shop.java", "package p; " + SOURCE.formatted(handlers)));
    }

    @Test
    void aRandomValueThatCanReachACallIsRefusedAndAClockGetsAdvice() {
        assertFindings(
                """
                        public void argument() { other().take(Instant.now().toEpochMilli()); } // advice: Instant.now(); use World.now()
                        public void recipient() { world.existing(Shop.class, DICE.nextLong()).take(1); } // Random.nextLong()
                        public void field() { last += clock.millis(); pass(this.last); } // advice: Clock.millis()
                        public void date() { var day = LocalDate.now(clock); pass(day.getYear()); } // advice: instead of the Clock
                        public void condition() { if (Math.random() < 0.5) { pass(1); } } // Math.random()
                        public void filled() { var bytes = new byte[1]; DICE.nextBytes(bytes); pass(bytes[0]); } // nextBytes
                        public void stream() { List.of(System.nanoTime()).forEach(other()::take); } // advice: System.nanoTime()
                        public void returned() { for (long each : draw()) { pass(each); } }
                        private List<Integer> draw() { return List.of(UUID.randomUUID().hashCode()); } // Shop.returned calls

                        public void afterwards() { pass(last); last = clock.millis(); }
                        public void measured() { long start = System.nanoTime(); pass(1); last = System.nanoTime() - start; }
                        public void sent() { pass(1); world.send(Shop.class, 2L, shop -> shop.relay(clock.millis())); }
                        public void relay(long value) { pass(value); }
                        public void seeded() { pass(new Random(key).nextLong() + world.now().atZone(clock.getZone()).getYear()); }
                        @SuppressWarnings("kay") public void silenced() { pass(clock.millis()); }
                        """);
    }

    @Test
    void theOptionSilencesOnlyTheAdvice() {
        assertFindings("""
                public void clock() { pass(clock.millis()); }
                public void dice() { pass(DICE.nextLong()); } // Random.nextLong()
                """, "-Akay.unrepeatable=ignore");
    }

    @Test
    void aRetryAroundACallIsRefusedEvenIfItsBeanHasAWaiver() {
        assertFindings("""
                public void retried() { payments.charge(other()); } // @Retryable takes the end of a run for a failure
                public void reading() { pass(payments.rate(other().take(1))); }
                """);
    }
}
