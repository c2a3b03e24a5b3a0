package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;

/** After each call, a set has only the first of the elements that are equal as they are stored. */
@Promise(page = "docs/reference/state.md#lists-and-maps", value = "A set has no element twice")
class DistinctElementsTest {

    static class Seat {
        int number;
        String guest = "";
        transient int draft;

        Seat() {}

        Seat(int number, String guest) {
            this.number = number;
            this.guest = guest;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Seat seat && seat.number == number && seat.draft == draft;
        }

        @Override
        public int hashCode() { return number; }
    }

    @ActorType
    static class Hall {
        @Key private long key;
        private Set<Seat> seats;
        @SuppressWarnings("kay") // it gets a set that compares by identity
        private Set<String> names;

        public void fill(int count) { IntStream.range(0, count).forEach(i -> seats.add(new Seat(i, "guest " + i))); }

        public void renumber(List<Integer> from, int to) {
            seats.stream().filter(seat -> from.contains(seat.number)).toList().forEach(seat -> seat.number = to);
        }

        public void addDraft(int number) {
            Seat seat = new Seat(number, "late");
            seat.draft = 1;
            seats.add(seat);
        }

        public void assignEqualOnes() {
            Set<Seat> changed = new LinkedHashSet<>(List.of(new Seat(1, "ann"), new Seat(2, "bob")));
            changed.forEach(seat -> seat.number = 7);
            seats = changed;
            names = twice("ann");
        }

        public boolean isFreeAfterRemoval(int number) {
            return seats.remove(new Seat(number, "")) && !seats.contains(new Seat(number, ""));
        }

        public List<String> guests(int number) {
            return seats.stream().filter(seat -> seat.number == number).map(seat -> seat.guest).toList();
        }

        public List<Integer> sizes() { return List.of(seats.size(), names.size()); }
    }

    private static Set<String> twice(String name) {
        Set<String> both = Collections.newSetFromMap(new IdentityHashMap<>());
        both.addAll(List.of(name, new String(name.toCharArray())));
        return both;
    }

    @AutoClose private final Engine system = new ActorSystemBuilder().actorType(Hall.class)
            .workers(1)
            .failurePolicy(FailurePolicy.UNDO)
            .askTimeout(Duration.ofMinutes(2))
            .start();
    private final Hall hall = system.actors(Hall.class).of(1L);

    @ParameterizedTest
    @ValueSource(ints = {9, 2000})
    void anElementThatIsChangedIntoAnotherOneIsMergedWithIt(int size) {
        hall.fill(size);

        hall.renumber(List.of(2, 3, 8), 5);

        assertThat(hall.guests(5)).containsExactly("guest 2");
        assertThat(hall.sizes()).containsExactly(size - 3, 0);
        assertThat(hall.isFreeAfterRemoval(5)).isTrue();
        assertThat(hall.isFreeAfterRemoval(size - 2)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 2000})
    void soIsOneThatDiffersOnlyInWhatIsNotStored(int size) {
        hall.fill(size);

        hall.addDraft(4);
        hall.addDraft(-1);

        assertThat(hall.guests(4)).containsExactly("guest 4");
        assertThat(hall.sizes()).containsExactly(size + 1, 0);
    }

    @Test
    void anAssignedSetLosesItsEqualElements() {
        hall.assignEqualOnes();

        assertThat(hall.guests(7)).containsExactly("ann");
        assertThat(hall.sizes()).containsExactly(1, 1);
    }
}
