package org.example.repetition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.hidden.Hidden;
import io.kay.spring.boot.metrics.KayTransactionMetrics;

/** What the meters and the log tell of transactions and their repetitions. */
@ExtendWith(OutputCaptureExtension.class)
class RepetitionTests {

    private final Engine system = new ActorSystemBuilder().actorType(Buyer.class)
            .actorType(Stall.class)
            .failurePolicy(FailurePolicy.UNDO)
            .workers(1)
            .askTimeout(Duration.ofMinutes(1))
            .build();
    private final Actors<Buyer> buyers = system.actors(Buyer.class);
    private final List<Engine> domains = new ArrayList<>(List.of(system));
    private final KayTransactionMetrics metrics = new KayTransactionMetrics(() -> domains);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    @ActorType
    public static class Stall {

        @Key private int number;
        private int sold;

        public int sell(int amount, @Hidden String voucher) {
            if (amount < 0) {
                throw new RefusedException("Negative");
            }
            sold += amount;
            return sold;
        }
    }

    @ActorType
    public static class Buyer {

        @SuppressWarnings("kay") // the runs are meant to differ
        private static final AtomicInteger RUNS = new AtomicInteger();

        private World world;
        @Key private int number;

        public void buy(int stall, int amount) {
            world.of(Stall.class, stall).sell(amount, "");
        }

        public void buyWithNewVoucher() {
            world.of(Stall.class, 1).sell(1, "s3cret" + RUNS.incrementAndGet());
        }

        public void buyAnywhere() {
            buy(RUNS.incrementAndGet(), 1);
        }

        public void buyWithRetry() {
            try {
                buy(1, 1);
            } catch (Throwable _) {
                buy(1, 1);
            }
        }
    }

    @BeforeEach
    void bind() {
        metrics.bindTo(meters);
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private double restarts(String cause) {
        return meters.get("kay.transactions.restarts").tag("cause", cause).functionCounter().count();
    }

    @Test
    void commitsAndLocksAreCountedAndOutlastTheirDomain() {
        buyers.send(1, buyer -> buyer.buy(1, 1));
        var waiting = buyers.run(1, buyer -> buyer.buy(2, 1));
        system.start();
        waiting.join();
        Actors<Stall> stalls = system.actors(Stall.class);
        system.transactions().run(() -> stalls.of(3).sell(1, ""));
        assertThatThrownBy(() -> system.transactions().run(() -> stalls.of(4).sell(-1, "")))
                .isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> buyers.of(2).buy(5, -1)).isInstanceOf(RefusedException.class);

        FunctionTimer holds = meters.get("kay.transactions.lock.holds").functionTimer();
        Awaitility.await().until(() -> holds.count() == 8); // three roots and five callees
        domains.clear();
        FunctionTimer waits = meters.get("kay.transactions.lock.waits").functionTimer();
        assertThat(meters.get("kay.transactions.commits").functionCounter().count()).isEqualTo(3);
        assertThat(restarts("conflict")).isZero();
        assertThat(waits.count()).isOne();
        assertThat(List.of(waits, holds)).allMatch(timer -> timer.totalTime(TimeUnit.NANOSECONDS) > 0);
    }

    @Test
    void aDivergenceIsCountedAndNamesItsCallAndParameterButNoValue(CapturedOutput log) {
        system.start();

        assertThatThrownBy(buyers.of(1)::buyWithNewVoucher)
                .hasStackTraceContaining("Buyer, whose call of Stall.Sell differed in the parameter voucher,");
        assertThat(restarts("diverged")).isEqualTo(3);
        assertThat(log).containsOnlyOnce("voucher, is repeated").doesNotContain("s3cret");
        assertThatThrownBy(buyers.of(1)::buyAnywhere).hasStackTraceContaining("differed in its recipient");
    }

    @Test
    void aRetryOfASuspendedCallIsNamed(CapturedOutput log) {
        system.start();

        buyers.of(1).buyWithRetry();

        assertThat(log).contains("Buyer has retried its call of Stall.Sell, as @Retryable does");
        assertThat(system.actors(Stall.class).of(1).sell(0, "")).isOne();
    }
}
