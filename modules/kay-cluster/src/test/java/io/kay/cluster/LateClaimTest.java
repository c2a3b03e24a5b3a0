package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.ActorSystemStoppedException;
import io.kay.Actors;
import io.kay.Id;
import io.kay.annotation.ActorType;
import io.kay.cluster.Clerk.Hire;
import io.kay.cluster.Clerk.Note;
import io.kay.cluster.Clerk.Notes;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.inspect.Inspector;
import io.kay.inspect.SystemView;
import io.kay.query.Query;

/** A single system on a store claims when it starts, or when a call needs its state. */
class LateClaimTest {

    private final List<Engine> systems = new ArrayList<>();
    private MemoryStore store;

    @ActorType
    abstract static class Auditor implements Actor<Auditor> {

        Auditor() {
            throw new IllegalStateException("No ledger is configured");
        }
    }

    @BeforeEach
    void open(@TempDir Path cache) {
        store = new MemoryStore(cache);
    }

    @AfterEach
    void close() {
        systems.forEach(Engine::close);
    }

    private Engine unclaimed(ActorSystemBuilder builder) {
        systems.add(builder.store(store).launcher().buildUnclaimed());
        return systems.getLast();
    }

    private Engine started() {
        Engine system = unclaimed(Pods.builder());
        system.start();
        return system;
    }

    @Test
    void aSystemThatIsOnlyLookedAtClaimsNothingEvenAfterItsStop() {
        Engine owner = started();
        Id<Clerk> clerk = owner.spawn(new Hire(true));
        Engine next = unclaimed(Pods.builder());

        assertThat(next.restored()).isPresent();
        assertThat(next.actors(Clerk.class).all()).isEqualTo(owner.all(Clerk.class));
        assertThat(next.parse(Clerk.class, clerk.toString())).isEqualTo(clerk);
        assertThat(next.inspector().system().state()).isEqualTo(SystemView.State.NEW);
        assertThat(Query.from(next.actors(Clerk.class)).schema().stored()).contains("notes");
        assertThat(next.parked()).isNotNull();
        next.close();
        assertThatThrownBy(() -> next.send(clerk, new Note())).isInstanceOf(ActorSystemStoppedException.class);

        assertThat(store.claims()).isEqualTo(1);
        assertThat(owner.ask(clerk, new Notes()).join()).isZero();
    }

    @Test
    void earlyHandlesSeeWhatTheOwnerCommitsUntilTheClaimAndNoIdIsGivenTwice() {
        Engine owner = started();
        Id<Clerk> first = owner.spawn(new Hire(true));
        Engine next = unclaimed(Pods.builder());
        Actors<Clerk> clerks = next.actors(Clerk.class);
        Query<Clerk> query = Query.from(clerks);
        Inspector inspector = next.inspector();
        Id<Clerk> second = owner.spawn(new Hire(true));
        owner.send(first, new Note());
        assertThat(owner.ask(first, new Notes()).join()).isEqualTo(1);

        Id<Clerk> third = clerks.spawn(new Hire(true));
        next.send(first, new Note());
        CompletableFuture<Long> notes = next.ask(first, new Notes());
        next.start();

        assertThat(third).isNotIn(first, second);
        assertThat(notes.join()).isEqualTo(2);
        assertThat(next.ask(third, new Notes()).join()).isZero();
        assertThat(query.count().join()).isEqualTo(3);
        assertThat(clerks.inspect(second).join()).isPresent();
        assertThat(inspector.system().state()).isEqualTo(SystemView.State.RUNNING);
        assertThat(store.claims()).isEqualTo(2);
    }

    @Test
    void eachCallThatDependsOnTheStateClaimsIt() {
        Id<Clerk> clerk = started().spawn(new Hire(true));
        List<Consumer<Engine>> calls = List.of(system -> system.actors(Clerk.class).count(), Engine::timers,
                system -> system.timer("notes").sendEvery(Duration.ofDays(1), clerk, new Note()),
                system -> assertThat(system.inspector().instance(clerk)).isNotNull(),
                system -> assertThat(system.parked().count()).isNotNull());

        assertThat(calls).allSatisfy(call -> {
            int before = store.claims();
            call.accept(unclaimed(Pods.builder()));
            assertThat(store.claims()).isEqualTo(before + 1);
        });
    }

    @Test
    void aStoreThatWasEmptyAtTheFirstLookIsNotReportedAsEmptyLater() {
        Engine owner = started();
        Engine next = unclaimed(Pods.builder());
        owner.spawn(new Hire(true));

        assertThat(next.restored()).isPresent();
    }

    @Test
    void anAddressWhoseTypeHasGotAnotherNumberEndsTheStart() {
        Engine next = unclaimed(Pods.builder());
        var _ = next.all(Passbook.class);
        Engine other = unclaimed(Pods.withoutClerks());
        other.start();
        other.findOrSpawn(new Passbook.Open("ann")).join();

        assertThatThrownBy(next::start).hasMessageContaining("Start again");
    }

    @Test
    void aConstructorThatThrowsEndsTheStartBeforeTheClaim() {
        Engine owner = started();
        Id<Clerk> clerk = owner.spawn(new Hire(true));

        assertThatThrownBy(Pods.builder().actorType(Auditor.class).store(store)::start)
                .hasStackTraceContaining("No ledger is configured");

        assertThat(store.claims()).isEqualTo(1);
        assertThat(owner.ask(clerk, new Notes()).join()).isZero();
    }

    @Test
    void aClaimThatFailsAlsoFailsTheStart() {
        Engine system = unclaimed(Pods.builder());
        store.kill();

        assertThatThrownBy(() -> system.spawn(new Hire(true)))
                .satisfies(first -> assertThatThrownBy(system::start).isSameAs(first));
    }
}
