package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.SnapshotException;
import io.kay.UnknownMessageException;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.upgrade.Parcels.First;
import io.kay.upgrade.Parcels.Second;
import io.kay.upgrade.Parcels.Third;

/** A request that is repeated after an upgrade gets its first answer, as the new version declares it. */
class KeptAnswersTest {

    private static final KeyAddress<Second> BOX = new KeyAddress<>(Second.class, "A");

    @TempDir private Path directory;
    @AutoClose private final Depot depot = new Depot();

    private Engine asked() {
        Engine system = depot.start(depot.builder(First.class, directory).failurePolicy(FailurePolicy.PANIC));
        Id<First> box = system.findOrSpawn(new First.Pack("A", 10)).join();
        var _ = system.ask(box, new First.Price(5));
        depot.settle();
        return system;
    }

    /** A panic keeps the answer from reaching the record of its request. */
    private void storeAnswer(boolean underWay) {
        Engine system = asked();
        depot.log.failing = underWay;
        system.send(new KeyAddress<>(First.class, "A"), new First.Offer(120));
        depot.settle();
        depot.saveAndStop(system);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAnswerIsConvertedAndStaysSoInTheNextSnapshot(boolean underWay) {
        storeAnswer(underWay);

        for (int start = 0; start < 2; start++) {
            Engine system = depot.start(depot.builder(Second.class, directory));
            assertThat(system.ask(BOX, new Second.Price(false, 5)).join()).isEqualTo(new Second.Quote("USD", 120));
            assertThat(depot.log.handled).noneMatch(Second.Price.class::isInstance);
            depot.saveAndStop(system);
        }
    }

    @Test
    void aStoredHandleAnswersTheRenamedQuestion() {
        depot.saveAndStop(asked());
        Engine system = depot.start(depot.builder(Second.class, directory));

        var repeated = system.ask(BOX, new Second.Price(false, 5));
        system.send(BOX, new Second.Offer(90));

        assertThat(repeated.join()).isEqualTo(new Second.Quote("EUR", 90));
        assertThat(depot.log.handled).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, the requests of Box", "true, an inbox of Box"})
    void aRequestWhoseAnswerMustBeDiscardedIsNotHandledAgain(boolean underWay, String place) {
        storeAnswer(underWay);
        assertThatThrownBy(depot.builder(Third.class, directory)::start).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll("answers to " + First.Price.class.getName(), place,
                        "kay.snapshot.discard-messages");

        Engine system = depot.start(depot.builder(Third.class, directory, "First.Price"));

        assertThatThrownBy(system.ask(new KeyAddress<>(Third.class, "A"), new Third.Price(5))::join)
                .hasCauseInstanceOf(UnknownMessageException.class);
        assertThat(depot.log.handled).noneMatch(Third.Price.class::isInstance);
    }
}
