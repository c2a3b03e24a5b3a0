package io.kay.inspect;

import static io.kay.message.MessageKind.ALARM;
import static io.kay.message.MessageKind.ANSWER;
import static io.kay.message.MessageKind.BROADCAST;
import static io.kay.message.MessageKind.COLLECT;
import static io.kay.message.MessageKind.MESSAGE;
import static io.kay.message.MessageKind.QUESTION;
import static io.kay.message.MessageKind.SPAWNING;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Timer;
import io.kay.World;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.inspect.FlowView.Edge;
import io.kay.inspect.HandlersView.Handler;
import io.kay.inspect.Relay.Echo;
import io.kay.inspect.Relay.Install;
import io.kay.inspect.Relay.Note;
import io.kay.inspect.Relay.Run;
import io.kay.inspect.Relay.Wake;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.link.DomainIdentity;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.Simulation;

/** The sampled views and the watch, in simulated time. */
class SamplerTest {

    private static final Party OUTSIDE = new Party(Party.Kind.OUTSIDE, null, null);
    private static final Party TIMER = new Party(Party.Kind.TIMER, null, null);
    private static final Party RELAY = new Party(Party.Kind.ACTOR, "Relay", null);
    private static final String RUN = Run.class.getName();
    private static final String NOTE = Note.class.getName();
    private static final String ECHO = Echo.class.getName();

    private final Simulation simulation = Simulation.inOrder();
    private final Relay.Script script = new Relay.Script();
    private final Engine system = start(0);
    private final Sampler sampler = system.inspector().sampler();
    private final List<Id<Relay>> relays =
            IntStream.range(0, 10).mapToObj(i -> system.findOrSpawn(new Install("r" + i)).join()).toList();
    private final Id<Relay> one = relays.getFirst();
    private final Id<Relay> other = relays.getLast();
    private final Id<Relay> all = system.all(Relay.class);

    private Engine start(int domain) {
        Engine engine = simulation.drive(new ActorSystemBuilder())
                .domain(new DomainIdentity(domain, 1, 1, Map.of()))
                .workers(2)
                .partitions(4)
                .deadLetters(_ -> {}) // so that a message to a missing key is not parked
                .actorType(ActorTypeDefinitions.of(Relay.class), new Dependencies() {

                    @Override
                    public <T> T get(int parameter, Class<T> type) {
                        return type.cast(script);
                    }
                })
                .start();
        simulation.network().join(engine.endpoint(), engine.streams());
        return engine;
    }

    @AfterEach
    void stop() {
        system.stop(Duration.ZERO);
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            settle();
        } while (simulation.moveToTimer(end));
    }

    private void settle() {
        while (simulation.step()) {
            // until nothing is left to do
        }
    }

    private List<Edge> edges() {
        settle();
        return sampler.flow(ofMinutes(1)).edges();
    }

    private List<Handler> handlers() {
        settle();
        return sampler.handlers(ofMinutes(1)).handlers();
    }

    private InstanceWatch watch() {
        return system.inspector().watch(one, ofMinutes(10), 1000, () -> {}).join();
    }

    private List<WatchedMessage> seen(InstanceWatch watch) {
        settle();
        return Stream.generate(watch::next).takeWhile(Objects::nonNull).toList();
    }

    private void sendOneOfEachKind() {
        script.action = world -> world.ask(other, new Echo(1)).thenSend(one, _ -> new Note("answered"));
        system.send(one, new Run());
        system.send(all, new Note("all"));
        system.sendAll(relays, id -> id, _ -> new Wake(1000));
        system.collect(all, new Echo(1), Collectors.counting()).join();
        system.sendAfter(ofSeconds(1), one, new Note("later"));
        system.sendAfter(ofSeconds(1), all, new Note("later"));
        pass(ofSeconds(2));
        system.findOrSpawn(new Install("new")).join();
    }

    @Test
    void aQuietSystemShowsEachMessageWithItsSender() {
        assertThat(edges()).isEmpty();
        sendOneOfEachKind();

        assertThat(edges()).allMatch(edge -> edge.to().equals(RELAY) && !edge.estimated())
                .extracting(Edge::from, Edge::kind, Edge::message, Edge::messages)
                .containsExactlyInAnyOrder(tuple(OUTSIDE, MESSAGE, RUN, 1L), tuple(RELAY, QUESTION, ECHO, 1L),
                        tuple(RELAY, ANSWER, ECHO, 1L), tuple(RELAY, MESSAGE, NOTE, 1L),
                        tuple(OUTSIDE, BROADCAST, NOTE, 1L), tuple(OUTSIDE, MESSAGE, Wake.class.getName(), 10L),
                        tuple(OUTSIDE, COLLECT, ECHO, 1L), tuple(TIMER, MESSAGE, NOTE, 1L),
                        tuple(TIMER, BROADCAST, NOTE, 1L), tuple(OUTSIDE, SPAWNING, Install.class.getName(), 1L));
    }

    @Test
    void aQuietSystemShowsEachCallAlsoIfItRefuses() {
        assertThat(handlers()).isEmpty();
        sendOneOfEachKind();
        script.action = _ -> {};
        var _ = system.ask(one, new Echo(-1));
        system.send(one, new Wake(1));
        pass(ofSeconds(2));

        assertThat(handlers()).extracting(Handler::kind, Handler::message, Handler::calls)
                .containsExactlyInAnyOrder(tuple(MESSAGE, RUN, 1L), tuple(QUESTION, ECHO, 2L), tuple(MESSAGE, NOTE, 2L),
                        tuple(BROADCAST, NOTE, 20L), tuple(MESSAGE, Wake.class.getName(), 11L),
                        tuple(COLLECT, ECHO, 10L), tuple(SPAWNING, Install.class.getName(), 1L),
                        tuple(ALARM, "bell", 1L));
    }

    @Test
    void aSlowCallStandsOutOfItsBatch() {
        AtomicInteger calls = new AtomicInteger();
        script.action = _ -> ClockProbe.skip(simulation, ofMillis(calls.incrementAndGet() == 10 ? 91 : 1));
        handlers();
        system.sendAll(Collections.nCopies(10, one), id -> id, _ -> new Run());

        Handler run = handlers().getFirst();

        assertThat(run.total()).isEqualTo(ofMillis(100));
        assertThat(run.p50()).isBetween(ofMillis(1), ofMillis(9).dividedBy(8));
        assertThat(run.p99()).isEqualTo(run.max()).isEqualTo(ofMillis(91));
        assertThat(run.waited()).isEqualTo(ofMillis(45).dividedBy(10));
    }

    @Test
    void heavyTrafficIsEstimatedAndHidesNoQuietSender() {
        AtomicInteger left = new AtomicInteger(20_000);
        script.action = world -> {
            if (left.decrementAndGet() > 0) {
                world.send(one, new Run());
            }
        };
        edges();
        system.send(one, new Run());
        settle();
        system.sendAfter(ofMillis(1), one, new Note("rare"));
        pass(ofMillis(10));

        assertThat(edges()).extracting(Edge::from, Edge::estimated)
                .containsExactly(tuple(RELAY, true), tuple(TIMER, false), tuple(OUTSIDE, false));
        assertThat(edges().getFirst().messages()).isCloseTo(20_000, withinPercentage(15));
        assertThat(handlers()).extracting(Handler::message, Handler::estimated)
                .containsExactly(tuple(NOTE, false), tuple(RUN, true));
        assertThat(handlers().getLast().calls()).isCloseTo(20_000, withinPercentage(15));
    }

    @Test
    void bothDomainsShowWhatPassesBetweenThem() {
        try (Engine second = start(1)) {
            edges();
            second.inspector().sampler().flow(ofMinutes(1));
            second.ask(one, new Echo(1)).join();

            Party away = new Party(Party.Kind.DOMAIN, null, 1);
            assertThat(edges()).extracting(Edge::from, Edge::to, Edge::kind)
                    .containsExactlyInAnyOrder(tuple(away, RELAY, QUESTION), tuple(RELAY, away, ANSWER));
            assertThat(second.inspector().sampler().flow(ofMinutes(1)).edges()).extracting(Edge::from, Edge::to)
                    .containsExactly(tuple(OUTSIDE, new Party(Party.Kind.DOMAIN, "Relay", 0)));
        }
    }

    @Test
    void viewersShareOnePointASecondForAMinute() {
        sampler.rates();
        system.inspector().sampler().rates();
        assertThat(sampler.isSampling()).as("Rates need no samples").isFalse();
        edges();
        system.send(all, new Note(""));
        pass(ofSeconds(3));

        assertThat(sampler.rates()).extracting(point -> point.types().get("Relay"))
                .extracting(RatePoint.Rates::handled, RatePoint.Rates::instances)
                .containsExactly(tuple(10.0, 10L), tuple(0.0, 10L), tuple(0.0, 10L));
        assertThat(sampler.flow(ofSeconds(3)).edges()).hasSize(1);
        assertThat(sampler.flow(ofSeconds(2))).isEqualTo(new FlowView(ofSeconds(2), List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> sampler.flow(ofSeconds(61)));

        pass(ofSeconds(59));
        assertThat(sampler.rates()).hasSize(60);
        pass(ofSeconds(60));
        assertThat(sampler.rates()).isEmpty();
    }

    @Test
    void samplingEndsAMinuteAfterTheLastLookAndBeginsAnew() {
        assertThat(sampler.isSampling()).isFalse();
        edges();
        pass(ofSeconds(59));
        assertThat(sampler.isSampling()).isTrue();
        pass(ofSeconds(1));
        assertThat(sampler.isSampling()).isFalse();

        system.send(one, new Run());
        assertThat(handlers()).isEmpty();
        system.send(one, new Note(""));
        assertThat(edges()).extracting(Edge::message).containsExactly(NOTE);
    }

    @Test
    void aWatchKnowsSendersAsLongAsItLasts() {
        script.action = world -> world.send(one, new Note("relayed"));
        try (InstanceWatch watch = watch()) {
            pass(ofMinutes(2));
            system.send(one, new Wake(1));
            system.sendAfter(ofSeconds(2), all, new Note("later"));
            pass(ofSeconds(3));

            assertThat(seen(watch))
                    .extracting(WatchedMessage::message, WatchedMessage::sender, WatchedMessage::sentCount)
                    .containsExactly(tuple(new Wake(1), OUTSIDE, 0L), tuple("alarm bell", TIMER, 1L),
                            tuple(new Note("relayed"), RELAY, 0L), tuple(new Note("later"), TIMER, 0L));
        }
        pass(ofSeconds(61));
        assertThat(sampler.isSampling()).isFalse();
    }

    @Test
    void aWatchShowsOnlyWhatItsInstanceSentDuringABroadcast() {
        script.action = world -> {
            world.send(other, new Note("id"));
            world.send(system.actors(Relay.class).key("r3"), new Note("key"));
            world.send(all, new Note("all"));
        };
        for (Id<Relay> relay : relays) {
            try (InstanceWatch watch = system.inspector().watch(relay, ofMinutes(1), 1000, () -> {}).join()) {
                system.send(all, new Run());

                assertThat(seen(watch)).flatExtracting(WatchedMessage::sent)
                        .containsExactlyInAnyOrder(new SentMessage(MESSAGE, NOTE, RELAY, other, new Note("id")),
                                new SentMessage(MESSAGE, NOTE, RELAY, Id.none(), new Note("key")),
                                new SentMessage(BROADCAST, NOTE, RELAY, Id.none(), new Note("all")));
            }
        }
    }

    @Test
    void aWatchCountsManyBlocksOfMessagesAndKeepsTheFirstUnlessTheCallFails() {
        Consumer<World> sending =
                world -> IntStream.range(0, 10_000).forEach(i -> world.send(other, new Note("n" + i)));
        InstanceWatch watch = watch();
        script.action = sending;
        system.send(one, new Run());
        WatchedMessage call = seen(watch).getFirst();
        script.action = sending.andThen(_ -> {
            throw new IllegalStateException("planned");
        });
        system.send(one, new Run());
        WatchedMessage failed = seen(watch).getFirst();

        assertThat(call.sentCount()).isEqualTo(10_000);
        assertThat(call.sent()).hasSize(32).extracting(SentMessage::message).startsWith(new Note("n0"), new Note("n1"));
        assertThat(failed.outcome()).isEqualTo(WatchedMessage.Outcome.PANICKED);
        assertThat(failed.sentCount()).isZero();
    }

    @Test
    void deadLettersAreGroupedUpToALimitUntilSomebodyLooks() {
        KeyAddress<Relay> nobody = system.actors(Relay.class).key("absent");
        Runnable flood = () -> IntStream.range(0, 1200).forEach(i -> system.send(nobody, new Note("n" + i)));
        flood.run();
        settle();
        assertThat(sampler.deadLetters().notCounted()).isEqualTo(200);

        flood.run();
        system.send(nobody, new Note("x".repeat(5000)));
        system.send(Id.<Relay>none(), new Run());
        settle();

        DeadLettersView view = sampler.deadLetters();
        assertThat(view.total()).isEqualTo(2402);
        assertThat(view.groups()).extracting("type", "message", "count")
                .containsExactly(tuple("Relay", NOTE, 2201L), tuple("nobody", RUN, 1L));
        assertThat(view.groups().getFirst().samples()).hasSize(5)
                .extracting("recipient", "key", "message")
                .startsWith(tuple(null, "absent", null), tuple(null, "absent", new Note("n1199")));
    }

    @Test
    void timersAndAlarmsAreCountedByDueTime() {
        List<Timer> timers =
                IntStream.range(0, 3000).mapToObj(_ -> system.sendAfter(ofSeconds(30), one, new Run())).toList();
        timers.subList(100, 1700).forEach(Timer::cancel);
        system.timer("report").sendEvery(ofDays(2), all, new Run());
        system.send(all, new Wake(100));
        system.send(one, new Wake(5));
        settle();

        CompletableFuture<DueView> impatient = sampler.due();
        CompletableFuture<DueView> first = sampler.due();
        CompletableFuture<DueView> second = sampler.due();
        impatient.cancel(false);
        pass(ofSeconds(1));

        assertThat(first.resultNow()).isSameAs(second.resultNow());
        assertThat(first.resultNow().groups()).extracting("type", "name", "count", "due")
                .containsExactly(tuple("Relay", RUN, 1401L, List.of(0L, 0L, 0L, 1400L, 0L, 0L, 0L, 1L)),
                        tuple("Relay", "bell", 10L, List.of(0L, 0L, 1L, 0L, 9L, 0L, 0L, 0L)));
        assertThat(first.resultNow().groups().getFirst().next()).isEqualTo(ofSeconds(30));
    }
}
