package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.fixtures.Promise;
import io.kay.migration.Migration;
import io.kay.test.ActorTestKit;
import io.kay.transaction.Taken;
import io.kay.transaction.Unique;

/** In a class without a {@code @Spawn} method, the methods that can create an instance give its fields their values. */
@Promise(page = "docs/values.md#say-what-may-be-null",
        value = "It is enough that each method that can create an instance assigns the field")
class CreatingCallsTest {

    private static volatile boolean broken;

    @ActorType
    public static class User {

        @Key private int number;
        private String password;
        private int changes;

        public void register(String chosen) {
            keep(chosen);
        }

        private void keep(String chosen) {
            failIfBroken();
            password = chosen;
            changes++;
        }

        public boolean accepts(String given) {
            return given.equals(password);
        }

        public int changes() {
            return changes;
        }
    }

    @ActorType
    public static class Customer {

        @Key private int number;
        private String first;

        @Migration(1)
        void splitName(String name) {
            first = name.substring(0, name.indexOf(' '));
        }

        public String first() {
            return first;
        }
    }

    @ActorType
    public static class Guest {

        @Key private int number;
        @Unique private int seat;
        private boolean seated;

        public void sit(int chosen) {
            failIfBroken();
            seat = chosen;
            seated = true;
        }

        public boolean isSeated() {
            return seated;
        }
    }

    @ActorType
    public static class Usher {

        private World world;
        @Key private int number;

        public void seat(int guest, int seat) {
            world.of(Guest.class, guest).sit(seat);
        }

        public boolean admits(int user) {
            return world.of(User.class, user).accepts("");
        }
    }

    private static void failIfBroken() {
        if (broken) {
            throw new IllegalStateException("A bug");
        }
    }

    @AutoClose private final ActorTestKit kit =
            ActorTestKit.of(User.class, Customer.class, Guest.class, Usher.class).inOrder();
    private final Actors<User> users = kit.actors(User.class);
    private final Actors<Guest> guests = kit.actors(Guest.class);
    private final Usher usher = kit.actors(Usher.class).of(1);

    @Test
    void aFieldHasWhatTheCreatingMethodAssigns() {
        users.of(1).register("secret");

        assertThat(users.of(1).accepts("secret")).isTrue();
        assertThat(usher.admits(1)).isFalse();
    }

    @Test
    void nobodyReadsThatFieldOfAMissingInstance() {
        assertThat(users.of(1).changes()).isZero();

        for (Runnable read : List.<Runnable>of(() -> users.of(1).accepts(""), () -> usher.admits(1),
                () -> kit.actors(Customer.class).of(1).first())) {
            assertThatThrownBy(read::run).isInstanceOf(RefusedException.class).hasMessageContaining("has no value");
        }
        assertThat(users.count()).isZero();
    }

    @Test
    void aFirstCallThatIsParkedLeavesNoInstanceUntilItsRetrySucceeds() {
        kit.allowFailures();
        broken = true;
        try {
            users.send(1, user -> user.register("first"));
            users.send(1, user -> user.register("second"));
            guests.send(1, guest -> guest.sit(0));
            kit.advance(Duration.ofSeconds(2)); // their first retries fail too

            assertThat(kit.parked()).hasSize(3);
            assertThat(users.count() + guests.count()).isZero();
            assertThatThrownBy(() -> users.of(1).accepts("")).hasMessageContaining("has no value");
            assertThat(users.of(1).changes()).isZero();
        } finally {
            broken = false;
        }
        kit.advance(Duration.ofMinutes(5));

        assertThat(kit.parked()).isEmpty();
        assertThat(users.of(1).accepts("second")).isTrue();
        assertThat(users.of(1).changes()).isEqualTo(2);
        assertThatThrownBy(() -> guests.of(2).sit(0)).isInstanceOf(RefusedException.class);
    }

    @Test
    void theRetryOfAFirstCallDoesNotOverwriteALaterOne() {
        kit.allowFailures();
        broken = true;
        try {
            users.send(1, user -> user.register("old"));
            assertThat(kit.parked()).hasSize(1);
        } finally {
            broken = false;
        }
        users.of(1).register("new");
        kit.advance(Duration.ofMinutes(5));

        assertThat(users.of(1).accepts("new")).isTrue();
        assertThat(kit.parked()).hasSize(1);
    }

    @Test
    void firstCallsDoNotCompeteForTheInitialValueOfAUniqueField() {
        guests.of(0).sit(0);
        IntStream.range(1, 20).forEach(number -> guests.send(number, guest -> guest.sit(number)));
        usher.seat(20, 20);

        assertThat(guests.of(21).isSeated()).isFalse();
        assertThat(IntStream.rangeClosed(0, 20)).allMatch(number -> guests.existing(number).isSeated());
        assertThat(guests.count()).isEqualTo(21);
    }

    @Test
    void aFirstCallClaimsItsUniqueValueEvenIfThatIsTheInitialOne() {
        for (Map.Entry<Integer, Runnable> owner : Map
                .<Integer, Runnable>of(1, () -> guests.of(1).sit(0), 2, () -> usher.seat(2, 0))
                .entrySet()) {
            owner.getValue().run();

            for (Runnable second : List.<Runnable>of(() -> guests.of(3).sit(0), () -> usher.seat(3, 0))) {
                assertThatThrownBy(second::run).isInstanceOfSatisfying(RefusedException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(new Taken("seat")));
            }
            guests.of(owner.getKey()).sit(owner.getKey());
        }
        assertThat(guests.count()).isEqualTo(2);
    }
}
