package io.kay.engine;

import static io.kay.engine.Tills.PAY;
import static io.kay.engine.Tills.failure;
import static io.kay.engine.Tills.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.JournalException;
import io.kay.KayException;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.SnapshotException;
import io.kay.commits.CommitException;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;

/** An exception tells what became of its call, as the guide says. */
class FailedCallsTest {

    @ParameterizedTest
    @MethodSource("io.kay.engine.FailedCalls#rows")
    @Slow
    void eachRowOfTheGuideHolds(FailedCalls.Row row, @TempDir Path directory) {
        assertThat(FailedCalls.provoke(row, directory)).isNotEmpty().allSatisfy(failure -> {
            assertThat(failure.thrown()).isInstanceOfSatisfying(KayException.class,
                    thrown -> assertThat(thrown.mayTakeEffect()).isEqualTo(row.mayTakeEffect()));
            assertThat(row.exception()).isIn("any", failure.thrown().getClass().getSimpleName());
            assertThat(failure.tookEffect()).as("took effect").isEqualTo(row.mayTakeEffect());
        });
    }

    @Test
    void theGuideHasARowForEachExceptionOfACall() throws IOException {
        assertThat(FailedCalls.rows()).map(FailedCalls.Row::exception)
                .containsAll(Stream.of(KayException.class.getPermittedSubclasses())
                        .filter(type -> type != SnapshotException.class && type != InspectionException.class)
                        .map(type -> type == JournalException.class ? CommitException.class : type)
                        .map(Class::getSimpleName)
                        .toList());
    }

    @Test
    void anExceptionThatCallsShareIsNotChanged() {
        RefusedException shared = new RefusedException("No");

        assertThat(KayException.inDoubt(shared)).hasMessage("No").matches(KayException::mayTakeEffect);
        assertThat(shared.mayTakeEffect()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"SYSTEM", "TYPE"})
    void questionsToAllThatAreQueuedBehindAPanicFailAndAreDropped(PanicScope scope) {
        try (Tills t = new Tills(scope)) {
            Id<Till> all = t.home.all(Till.class);
            List<CompletableFuture<?>> results = t.behindHandler(true,
                    () -> List.of(FailedCalls.collect(t.home, PAY), FailedCalls.collect(t.far, PAY),
                            t.home.askNext(all, PAY, AnswerPage.START, 1), t.far.askNext(all, PAY, AnswerPage.START, 1),
                            FailedCalls.charge(scope == PanicScope.TYPE ? t.home : t.far, all, false)));

            assertThat(results).allSatisfy(result -> assertThat(failure(result)).isInstanceOfSatisfying(
                    PanickedException.class, thrown -> assertThat(thrown.mayTakeEffect()).isTrue()));
            get(t.home.resume());
            assertThat(Tills.payments(t.home)).isZero();
        }
    }

    @Test
    void theCollectOfAHandlerThatIsPausedTooGoesOnAfterTheResume() {
        try (Tills t = new Tills(PanicScope.SYSTEM)) {
            failure(t.behindHandler(true, () -> {
                var _ = FailedCalls.charge(t.home, t.home.all(Till.class), false);
                return FailedCalls.collect(t.home, PAY);
            }));

            get(t.home.resume());

            assertThat(Tills.payments(t.home)).isOne();
        }
    }

    @Test
    void aLookAtAnInstanceWhoseBirthIsQueuedBehindAPanicEnds() {
        try (Engine system = new ActorSystemBuilder()
                .failurePolicy(FailurePolicy.PANIC)
                .actorType(Counter.class)
                .workers(1)
                .partitions(1)
                .build()) {
            system.send(system.spawn(new Counter.Start(5)), new Counter.Fail(5));
            var look = system.actors(Counter.class).inspect(system.spawn(new Counter.Start(1)));

            system.start();

            assertThat(get(look)).isEmpty();
        }
    }
}
