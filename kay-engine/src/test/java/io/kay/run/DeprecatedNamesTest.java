package io.kay.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.JournalSettings;
import io.kay.JournalSync;
import io.kay.PanicListener;
import io.kay.PanicScope;
import io.kay.SnapshotSettings;
import io.kay.SnapshotSettings.Verification;
import io.kay.annotation.ActorType;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.dispatch.Dependencies;
import io.kay.inspect.Inspector;
import io.kay.inspect.SystemView;
import io.kay.run.Meter.Add;
import io.kay.run.Meter.Install;
import io.kay.run.Meter.Total;

/** What a program written against e19960f7 calls. */
@SuppressWarnings("deprecation")
class DeprecatedNamesTest {

    private static final Dependencies NONE = new Dependencies() {

        @Override
        public <T> T get(int index, Class<T> type) {
            throw new AssertionError("The constructor has no parameters");
        }
    };

    /** Holds a second actor type of the same name. */
    interface Other {

        @ActorType
        abstract class Meter implements Actor<Meter> {}
    }

    private final ActorSystemBuilder builder = new ActorSystemBuilder().workers(1).actorType(Meter.class);

    @Test
    void theMachineOfAnIdIsItsFirstPart() {
        assertThat(Id.machine(Id.parse("9000.1.2.3").bits())).isEqualTo(9000);
        assertThat(Id.machine(-1L)).isEqualTo(Id.MAX_MACHINE).isEqualTo(16_383);
    }

    @Test
    void aSystemRunsUnderTheOldNames() {
        var old = new ActorSystemBuilder().name("town")
                .machine(7)
                .workers(1)
                .actorType(ActorTypeDefinition.of(Meter.class), NONE);

        try (Engine system = old.build()) {
            Id<Meter> meter = system.type(Meter.class).spawn(new Install(Id.none(), 40));
            system.send(meter, new Add(2));
            system.start();

            assertThat(system.ask(meter, new Total()).join()).isEqualTo(42);
            assertThat(Id.machine(meter.bits())).isEqualTo(7);
            assertThat(system.type(Meter.class)).isSameAs(system.actors(Meter.class));
            SystemView view = new Inspector(system).system();
            assertThat(view.name()).isEqualTo("town");
            assertThat(view.state()).isEqualTo(SystemView.State.RUNNING);
            assertThat(system.stop(Duration.ofMinutes(1))).isZero();
            assertThat(new Inspector(system).system().state()).isEqualTo(SystemView.State.STOPPED);
        }
    }

    @Test
    void eachSettingReachesTheSuccessor(@TempDir Path directory) {
        SnapshotSettings snapshots = SnapshotSettings.in(directory);
        JournalSettings journal = JournalSettings.of(JournalSync.OFF);
        ThreadFactory threads = Thread.ofPlatform().factory();
        PanicListener listener = new PanicListener() {};

        var old = new ActorSystemBuilder().name("town")
                .machine(7)
                .workers(3)
                .partitions(8)
                .turnMessages(99)
                .blockBytes(2048)
                .chunkBytes(8192)
                .snapshots(snapshots)
                .journal(journal)
                .inboxLimit(1 << 20)
                .inboxWait(Duration.ofSeconds(3))
                .askTimeout(Duration.ofSeconds(4))
                .panicScope(PanicScope.TYPE)
                .panicScope("Meter", PanicScope.INSTANCE)
                .threads(threads)
                .panicListener(listener);

        assertThat(old.successor()).usingRecursiveComparison()
                .withEqualsForType((one, other) -> one.equals(other), ThreadFactory.class)
                .isEqualTo(new io.kay.engine.ActorSystemBuilder().name("town")
                        .domain(7)
                        .workers(3)
                        .partitions(8)
                        .turnMessages(99)
                        .blockBytes(2048)
                        .chunkBytes(8192)
                        .snapshots(snapshots)
                        .journal(journal)
                        .inboxLimit(1 << 20)
                        .inboxWait(Duration.ofSeconds(3))
                        .askTimeout(Duration.ofSeconds(4))
                        .panicScope(PanicScope.TYPE)
                        .panicScope("Meter", PanicScope.INSTANCE)
                        .threads(threads)
                        .panicListener(listener));
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 16_383})
    void aMachineOutOfRangeIsRefusedAtTheCall(int machine) {
        assertThatIllegalArgumentException().isThrownBy(() -> builder.machine(machine))
                .withMessageContainingAll("machine", "0 to 16382");
    }

    @Test
    void aListenerForDeadLettersReplacesTheOneBefore() {
        List<DeadLetter> first = new CopyOnWriteArrayList<>();
        List<DeadLetter> second = new CopyOnWriteArrayList<>();

        try (Engine system = builder.deadLetters(first::add).deadLetters(second::add).start()) {
            system.send(Id.<Meter>none(), new Add(5));
            await().until(() -> !second.isEmpty());
        }

        assertThat(second).extracting(DeadLetter::message).containsExactly(new Add(5));
        assertThat(first).isEmpty();
    }

    @Test
    void aDryRunReportsWhatTheSuccessorFinds(@TempDir Path directory) {
        try (Engine system = builder.snapshots(SnapshotSettings.in(directory)).start()) {
            system.spawn(new Install(Id.none(), 1));
        }

        assertThat(builder.dryRun()).isNotEmpty().isEqualTo(builder.successor().dryRun());
    }

    @Test
    void twoTypesOfOneNameThrowTheOldException() {
        assertThatExceptionOfType(DuplicateNameException.class).isThrownBy(builder.actorType(Other.Meter.class)::build)
                .satisfies(e -> {
                    assertThat(e.name()).isEqualTo("Meter");
                    assertThat(List.of(e.first(), e.second())).containsExactlyInAnyOrder(Meter.class,
                            Other.Meter.class);
                });
    }

    @Test
    void aScopeOfAnUnknownTypeThrowsTheOldException() {
        assertThatExceptionOfType(UnknownActorTypeException.class)
                .isThrownBy(builder.panicScope("Metre", PanicScope.TYPE)::start)
                .satisfies(e -> {
                    assertThat(e.name()).isEqualTo("Metre");
                    assertThat(e.known()).containsExactly("Meter");
                });
    }

    @Test
    void snapshotSettingsWithoutAPatienceHaveTheDefault() {
        Path data = Path.of("data");

        assertThat(new SnapshotSettings(data, Duration.ofMinutes(1), 3, false, Verification.BACKGROUND, Set.of("Car")))
                .isEqualTo(new SnapshotSettings(data, Duration.ofMinutes(1), 3, false, Verification.BACKGROUND,
                        SnapshotSettings.PATIENCE, Set.of("Car")));
    }
}
