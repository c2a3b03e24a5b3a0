package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.endpoint.Show;

import io.kay.Id;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.city.Car;
import io.kay.city.Enter;
import io.kay.city.Explode;
import io.kay.city.Where;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.inspect.Inspector;
import io.kay.inspect.Order;
import io.kay.spring.boot.actuate.endpoint.KayEndpointException.Reason;

/** The operations of the endpoint as code calls them. */
class KayEndpointTests {

    private final Engine engine = new ActorSystemBuilder().workers(1)
            .partitions(1)
            .failurePolicy(FailurePolicy.PANIC)
            .actorType(Car.class)
            .start();
    private final KayEndpoint endpoint = endpoint(engine);
    private Id<Car> car = Id.none();

    private static KayEndpoint endpoint(Engine engine) {
        return new KayEndpoint(engine, engine.inspector(), List.of(), Show.NEVER, Duration.ofSeconds(30));
    }

    @BeforeEach
    void spawn() throws Exception {
        car = engine.spawn(Enter.at(42));
        engine.ask(car, new Where()).get(5, TimeUnit.SECONDS);
    }

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void describesTypesAndInstances() {
        assertThat(endpoint.types().types()).extracting(TypeSummaryDescriptor::name).containsExactly("Car");
        assertThat(endpoint.type("Car").partitions()).hasSize(1);
        assertThat(endpoint.instances("Car", null, null, true).instances()).extracting(InstanceDescriptor::id)
                .containsExactly(car.toString());
        assertThat(endpoint.instance("Car", car.toString(), true).state()).containsEntry("position", 42.0);
        assertThat(endpoint.instance("Car", car.toString(), false).state()).containsEntry("position", "******");
    }

    @Test
    void measuresFields() {
        assertThat(endpoint.statistics("Car", "position", 4, null, true).max()).isEqualTo(42.0);
        assertThat(endpoint.top("Car", "position", 1, Order.LOWEST, 30, true).order()).isEqualTo("lowest");
        assertThat(endpoint.top("Car", "position", null, null, null, true).order()).isEqualTo("highest");
    }

    @Test
    void describesQueuesAndWatches() {
        assertThat(endpoint.queues("Car", 0, null, true).user().messages()).isZero();
        assertThat(endpoint.watch("Car", car.toString(), 1, null, true).end()).isEqualTo("TIME_OVER");
    }

    @Test
    void showsAndResolvesPanics() {
        engine.send(car, new Explode("rust"));
        await().until(engine::isPanicked);

        assertThat(endpoint.panics(false).panics()).extracting(PanicDescriptor::number).containsExactly(1L);
        assertThat(endpoint.panic(1, true).before()).containsEntry("position", 42.0);
        assertThat(endpoint.system().panics().getFirst().message()).isEqualTo("******");
        assertThat(endpoint.resolvePanics(ResumeAction.SKIP_MESSAGE, "Road", null).resolved()).isZero();
        assertThat(endpoint.resolvePanic(1, ResumeAction.SKIP_MESSAGE))
                .isEqualTo(new ResolvedDescriptor(1, "skip-message"));
        refused(Reason.NOT_FOUND, () -> endpoint.resolvePanic(1, ResumeAction.SKIP_MESSAGE));
    }

    @Test
    void listsTheTypeOfParkedMessagesOnlyWhileItKeepsSome() {
        try (Engine undoing = new ActorSystemBuilder().workers(1).actorType(Car.class).start()) {
            KayEndpoint shown = endpoint(undoing);
            assertThat(shown.types().types()).extracting(TypeSummaryDescriptor::name).containsExactly("Car");

            undoing.send(undoing.spawn(Enter.at(0)), new Explode("rust"));

            await().untilAsserted(() -> {
                SystemDescriptor system = shown.system();
                assertThat(system.types()).extracting(TypeSummaryDescriptor::name).containsExactly("Car", "KayParked");
                assertThat(system.instances()).isOne();
            });
        }
    }

    @Test
    void takesAndListsSnapshots(@TempDir Path directory) {
        try (Engine kept = new ActorSystemBuilder().workers(1)
                .snapshots(SnapshotSettings.in(directory))
                .actorType(Car.class)
                .start()) {
            KayEndpoint snapshots = endpoint(kept);

            assertThat(snapshots.takeSnapshot()).isInstanceOf(SnapshotDescriptor.class);
            String name = snapshots.snapshots().snapshots().getFirst().name();
            assertThat(snapshots.snapshot(name).name()).isEqualTo(name);
            refused(Reason.NOT_FOUND, () -> snapshots.snapshot("yesterday"));
        }
    }

    @Test
    void tellsWhatDoesNotExist() {
        refused(Reason.NOT_FOUND, () -> endpoint.type("Nobody"));
        refused(Reason.NOT_FOUND, () -> endpoint.instances("Nobody", null, null, true));
        refused(Reason.NOT_FOUND, () -> endpoint.instance("Car", "9.9.9.9", true));
        refused(Reason.NOT_FOUND, () -> endpoint.watch("Car", "0.0.0.0", null, null, true));
        refused(Reason.NOT_FOUND, () -> endpoint.panic(1, true));
        refused(Reason.NOT_FOUND, endpoint::snapshots);
        refused(Reason.NOT_FOUND, endpoint::takeSnapshot);
    }

    @Test
    void doesNotOrderByValuesThatAreNotShown() {
        refused(Reason.FORBIDDEN, () -> endpoint.top("Car", "position", null, null, null, false));
    }

    @Test
    void isUnavailableOnceTheSystemHasStopped() {
        engine.close();

        refused(Reason.UNAVAILABLE, () -> endpoint.instance("Car", car.toString(), true));
    }

    private static void refused(Reason reason, ThrowingCallable operation) {
        assertThatExceptionOfType(KayEndpointException.class).isThrownBy(operation)
                .extracting(KayEndpointException::reason)
                .isEqualTo(reason);
    }

    @Test
    void refusesArgumentsOutOfRange() {
        refused("limit must be a number from 1 to 1000", () -> endpoint.instances("Car", null, 0, true));
        refused("limit must be a number from 1 to 1000", () -> endpoint.instances("Car", null, 1001, true));
        refused("Not a cursor", () -> endpoint.instances("Car", "garbage", null, true));
        refused("Not an id: a text of 7 chars", () -> endpoint.instance("Car", "garbage", true));
        refused("seconds must be a number from 1 to 60",
                () -> endpoint.watch("Car", car.toString(), 61, null, true));
        refused("events must be a number from 1 to 1000",
                () -> endpoint.watch("Car", car.toString(), 1, 0, true));
        refused("buckets must be a number from 1 to 200",
                () -> endpoint.statistics("Car", "position", 201, null, true));
        refused("k must be a number from 1 to 1000", () -> endpoint.top("Car", "position", 0, null, null, true));
        refused("messages must be a number from 0 to 100", () -> endpoint.queues("Car", 0, 101, true));
        refused("has no partition 1", () -> endpoint.queues("Car", 1, null, true));
    }

    private static void refused(String message, ThrowingCallable operation) {
        assertThatIllegalArgumentException().isThrownBy(operation).withMessageContaining(message);
    }
}
