package io.kay.demo.city;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.demo.city.District.Books;
import io.kay.demo.city.District.Exchange;

/** Counts of two machines. */
class ConservationLawTest {

    private static final long WEST = 1;
    private static final long EAST = 2;

    private final Neighbours neighbours = new Neighbours(2, 0, () -> 0);

    private static Report west(long number, long users, long left, long arrived) {
        return new Report(number, 0, "west", "", Id.none(), WEST, users, users,
                new Books(WEST, 100, List.of(new Exchange(EAST, left, arrived))), 20, false, List.of());
    }

    private static Report east(long number, long users, long left, long arrived) {
        return new Report(number, 1, "east", "", Id.none(), EAST, users, users,
                new Books(EAST, 50, List.of(new Exchange(WEST, left, arrived))), 20, false, List.of());
    }

    @Test
    void thoseWhoHaveLeftAndNotArrivedAreOnTheirWay() {
        Conservation law = Conservation.of(List.of(west(1, 95, 5, 0), east(1, 53, 0, 3)), List.of());

        assertThat(law.holds()).isTrue();
        assertThat(law.usersAlive()).isEqualTo(148);
        assertThat(law.onTheirWay()).isEqualTo(2);
        assertThat(law.registered()).isEqualTo(150);
        assertThat(law.borders()).containsExactly(new Conservation.Border("west", "east", 5, 3),
                new Conservation.Border("east", "west", 0, 0));
    }

    @Test
    void whoeverDoublesOrVanishesBreaksTheLaw() {
        assertThat(Conservation.of(List.of(west(1, 96, 5, 0), east(1, 53, 0, 3)), List.of()).holds()).isFalse();
        assertThat(Conservation.of(List.of(west(1, 95, 5, 0), east(1, 52, 0, 3)), List.of()).holds()).isFalse();
        assertThat(Conservation.of(List.of(west(1, 95, 5, 0), east(1, 56, 0, 6)), List.of()).holds()).isFalse();
    }

    @Test
    void thoseWhoWereWithAMissingMachineAreElsewhere() {
        Conservation law = Conservation.of(List.of(west(9, 93, 10, 3)), List.of(east(1, 50, 0, 0)));

        assertThat(law.elsewhere()).isEqualTo(57);
        assertThat(law.registered()).isEqualTo(150);
        assertThat(law.onTheirWay()).isZero();
        assertThat(law.holds()).isTrue();
    }

    @Test
    void theNewestCountThatAllHaveMadeIsUsed() {
        neighbours.hear(west(1, 99, 1, 0));
        assertThat(neighbours.count()).containsExactly(west(1, 99, 1, 0));

        neighbours.hear(east(2, 51, 0, 1));
        assertThat(neighbours.count()).isEmpty();

        neighbours.hear(west(2, 98, 2, 0));
        neighbours.hear(west(3, 97, 3, 0));
        assertThat(neighbours.count()).containsExactly(west(2, 98, 2, 0), east(2, 51, 0, 1));
        assertThat(neighbours.number()).isEqualTo(3);
    }

    @Test
    void aMachineThatAPanicPausesDoesNotCount() {
        neighbours.hear(west(1, 99, 1, 0));
        neighbours.hear(new Report(0, 1, "east", "", Id.none(), EAST, 51, 0, new Books(EAST, 50, List.of()), 0, true,
                List.of()));

        assertThat(neighbours.count()).containsExactly(west(1, 99, 1, 0));
    }
}
