package com.example.bookings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Id;
import io.kay.bookings.Booking;
import io.kay.bookings.Bookings;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.Simulation;

@Promise(page = "docs/placement.md", value = "A booking with the shard key of its instances shares their domain")
class NearBookingTests {

    @Test
    @Slow
    void aBookingNearItsInstancesRunsInTheirDomain() throws IOException {
        try (var domains = new CrashingDomains(Simulation.seeded(1), 3,
                builder -> Bookings.addTo(builder.actorType(Section.class)))) {
            Engine system = domains.all().getFirst().engine();
            Bookings bookings = Bookings.of(system);
            Actors<?> actors =
                    system.types().stream().filter(type -> type.name().equals("KayBooking")).findAny().orElseThrow();
            Set<Integer> used = new HashSet<>();
            for (String name : "A B C D E F G H Ω".split(" ")) {
                int home = Id.domain(system.findOrSpawn(new Section.Open(name)).join().bits());
                String request = Bookings.near(name, "order " + name);

                bookings.hold(request, List.of(Section.seat(name, 1, "ann")), Duration.ofMinutes(1)).join();

                assertThat(bookings.confirm(request).join().state()).isEqualTo(Booking.State.CONFIRMED);
                assertThat(Id.domain(actors.find(request).join().orElseThrow().bits())).isEqualTo(home);
                used.add(home);
            }
            assertThat(used).hasSize(3);
            assertThat(bookings.find("x~shard-zzzzzzzzzzzzzzzz").join()).isEmpty();
        }
    }

    @Test
    void theIdIsStoredAndSoNeverChanges() {
        assertThat(Bookings.near(7, "a")).isEqualTo(Bookings.near(7L, "a")).isEqualTo("a~shard-0ffb070fbb36b98d");
        assertThatIllegalArgumentException().isThrownBy(() -> Bookings.near(Section.named("A"), "a"))
                .withMessageContainingAll("KeyAddress", "@ShardKey");
    }
}
