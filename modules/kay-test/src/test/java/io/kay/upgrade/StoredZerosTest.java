package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.transaction.Taken;
import io.kay.transaction.Unique;

/** Opens a unique field whose zero Ginkgo has given to more instances than a claim lists. */
@Slow
@Promise(page = "docs/upgrading.md",
        value = "The unique values that a release has stored keep their owners, also zeros")
class StoredZerosTest {

    private static final int SHARING = 110;

    @ActorType
    public static class Guest {
        @Key private int key;
        @Unique private int seat;

        @Spawn
        public void arrive(int seat) { this.seat = seat; }

        public void move(int to) { seat = to; }

        public int seat() { return seat; }
    }

    @AutoClose private final StoredDomains domains = new StoredDomains(Guest.class);

    StoredZerosTest() throws IOException {}

    private Guest guest(int key) {
        return domains.get(0).engine().actors(Guest.class).of(key);
    }

    private void assertTaken(int seat) {
        assertThatThrownBy(() -> guest(-1).arrive(seat)).isInstanceOfSatisfying(RefusedException.class,
                refused -> assertThat(refused.reason()).isEqualTo(new Taken("seat")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"zeros-ginkgo.zip", "zeros-8.zip"})
    void eachOwnerKeepsItsValueAndTheLastOneStillHoldsTheZero(String file) throws IOException {
        domains.open(file);

        assertThat(IntStream.range(0, SHARING).map(key -> guest(key).seat())).containsOnly(0);
        assertThat(guest(SHARING).seat()).isEqualTo(7);
        assertTaken(7);
        assertTaken(0);
        IntStream.range(0, SHARING - 1).forEach(key -> guest(key).move(1000 + key));
        assertTaken(0);
    }

    /** How the first file was made, with the jars of Ginkgo. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void writeZeros() throws IOException {
        IntStream.range(0, SHARING).forEach(key -> guest(key).arrive(0));
        guest(SHARING).arrive(7);
        domains.write();
    }

    /** How the second file was made. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void writeClaims() throws IOException {
        domains.open("zeros-ginkgo.zip");
        domains.advance(Duration.ofMinutes(1));
        domains.write();
    }
}
