package io.kay.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.requests.Sales.Ledger;
import io.kay.requests.Sales.Order;
import io.kay.simulation.MachineClock;
import io.kay.simulation.Simulation;

/** A jump of the clock neither shortens nor prolongs the requests of a dead instance. */
class TombstoneClockTest {

    private final Simulation simulation = Simulation.inOrder();
    private final MachineClock clock = new MachineClock(simulation);

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            for (int steps = 0; simulation.step(); steps++) {
                assertThat(steps).as("steps without rest").isLessThan(10_000);
            }
        } while (simulation.moveToTimer(end));
    }

    /** Returns all that was paid so far. */
    private long pay(Engine system) {
        var _ = system.ask(new Order.Open("one"), new Order.Pay("pay", 100));
        pass(Duration.ofSeconds(1));
        CompletableFuture<Ledger.Book> total = system.ask(Sales.LEDGER, new Ledger.Total());
        pass(Duration.ofSeconds(1));
        return total.resultNow().cents();
    }

    @ParameterizedTest
    @CsvSource({"365, 0", "365, 365", "-365, 0", "-365, -365"})
    void aRetryIsKnownForItsKeep(int daysWrong, int daysWrongAfterwards) {
        try (Engine system =
                clock.drive(new ActorSystemBuilder().actorType(Order.class).actorType(Ledger.class)).start()) {
            pay(system);
            clock.wrongBy(Duration.ofDays(daysWrong));
            pass(Duration.ofMinutes(20));
            assertThat(pay(system)).isEqualTo(100);
            clock.wrongBy(Duration.ofDays(daysWrongAfterwards));
            pass(Duration.ofMinutes(39));
            assertThat(pay(system)).isEqualTo(100);

            pass(Duration.ofMinutes(2));

            assertThat(pay(system)).isEqualTo(200);
        }
    }
}
