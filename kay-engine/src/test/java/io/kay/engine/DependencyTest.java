package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.annotation.ActorType;

/** A system without Spring gives the constructors of its actors the objects that the builder has got. */
class DependencyTest {

    public interface Tariff {

        int centsPerMile();
    }

    @ActorType
    public static class Taxi {

        private final Tariff tariff;
        private int fare;

        public Taxi(Tariff tariff) {
            this.tariff = tariff;
        }

        public int drive(int miles) {
            fare += miles * tariff.centsPerMile();
            return fare;
        }
    }

    private record Flat(int centsPerMile) implements Tariff {}

    private final ActorSystemBuilder builder = new ActorSystemBuilder().workers(1);

    private int fareOfTwoMiles() {
        try (ActorSystem system = builder.start()) {
            Actors<Taxi> taxis = system.actors(Taxi.class);
            return taxis.of(taxis.create()).drive(2);
        }
    }

    @Test
    void aDependencyMayBeSetBeforeOrAfterItsActorTypeAndTheLastOneCounts() {
        builder.dependency(Tariff.class, new Flat(3)).actorType(Taxi.class);
        assertThat(fareOfTwoMiles()).isEqualTo(6);

        builder.dependency(Tariff.class, new Flat(5));
        assertThat(fareOfTwoMiles()).isEqualTo(10);
    }

    @Test
    void withoutOneOfExactlyTheParametersTypeTheStartFailsAndSaysWhatToAdd() {
        builder.actorType(Taxi.class).dependency(Flat.class, new Flat(3));

        assertThatIllegalArgumentException().isThrownBy(builder::start)
                .withMessageContainingAll(Taxi.class.getName(), "dependency(Tariff.class, …)");
    }

    @Test
    @SuppressWarnings("NullAway") // the null is the point
    void nullIsRefused() {
        assertThatNullPointerException().isThrownBy(() -> builder.dependency(Tariff.class, null))
                .withMessageContaining(Tariff.class.getName());
    }
}
