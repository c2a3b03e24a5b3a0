package io.kay.reactive;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.reactivestreams.FlowAdapters;
import org.reactivestreams.Publisher;
import org.reactivestreams.tck.PublisherVerification;
import org.reactivestreams.tck.TestEnvironment;
import org.testng.SkipException;
import reactor.core.publisher.Flux;

import io.kay.Actors;
import io.kay.Alarm;
import io.kay.Fate;
import io.kay.Id;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.query.Query;

/** Runs the Reactive Streams TCK on each publisher of kay. Its methods are dynamic tests, so TestNG runs nothing. */
@Slow
class ReactiveStreamsTckTest {

    /** The TCK asks for billions of values where it cancels after a few. */
    private static final int MOST = 200;
    private static final Duration PERIOD = Duration.ofMillis(1);

    public record Count(int number) {}

    public record Beats(int count) {}

    @ActorType
    public static class Source {

        private World world;
        @Key private int key;
        private int count;
        private Alarm rest;
        private Alarm pulse;

        /** Returns half of some values. The others are emitted, and then it dies. */
        public List<Count> begin(int values) {
            count = values;
            rest.after(Duration.ZERO);
            return IntStream.range(0, values / 2).mapToObj(Count::new).toList();
        }

        @OnAlarm("rest")
        Fate emitRest() {
            IntStream.range(count / 2, count).forEach(number -> world.emit(new Count(number)));
            return Fate.DIE;
        }

        public int next() { return ++count; }

        public @Nullable Count ifBelow(int limit) { return key < limit ? new Count(key) : null; }

        public void beat() { pulse.after(PERIOD); }

        @OnAlarm("pulse")
        void beatAgain() {
            count++;
            beat();
        }

        public Fate end() { return Fate.DIE; }
    }

    private final AtomicInteger keys = new AtomicInteger();
    private Engine system;
    private Actors<Source> sources;
    private ReactiveActorSystem reactive;

    /** Not in an initializer, which would also run for a skipped test, whose system nobody stops. */
    @BeforeEach
    void start() {
        system = new ActorSystemBuilder().workers(2).actorType(Source.class).askTimeout(Duration.ofMinutes(1)).start();
        sources = system.actors(Source.class);
        reactive = new ReactiveActorSystem(system);
    }

    @AfterEach
    void stop() {
        system.close();
    }

    @TestFactory
    Stream<DynamicTest> aSubscription() {
        var subscriptions = io.kay.subscription.Subscriptions.of(system);
        return tck(true, FlowAdapters.toPublisher(subscriptions.subscribe(dead(), Count.class)),
                values -> subscriber -> FlowAdapters
                        .toPublisher(subscriptions.subscribe(sources.key(keys.incrementAndGet()), Count.class,
                                begin(values)))
                        .subscribe(subscriber));
    }

    @TestFactory
    Stream<DynamicTest> aSubscriptionAsAFlux() {
        return tck(true, reactive.subscribe(dead(), Count.class), values -> Flux
                .defer(() -> reactive.subscribe(sources.key(keys.incrementAndGet()), Count.class, begin(values))));
    }

    @TestFactory
    Stream<DynamicTest> theAnswersOfAllInstances() {
        IntStream.range(0, MOST).forEach(key -> sources.of(key).next());
        return tck(true, null, values -> {
            int limit = (int) Math.min(values, MOST);
            return reactive.askEach(sources.all(), sources.question(source -> source.ifBelow(limit)));
        });
    }

    @TestFactory
    Stream<DynamicTest> watchedAnswers() {
        return tck(false, null, _ -> reactive.watchAnswers(only(), sources.question(Source::next), PERIOD));
    }

    @TestFactory
    Stream<DynamicTest> repeatedAnswers() {
        return tck(false, null, _ -> reactive.askEvery(only(), sources.question(Source::next), PERIOD));
    }

    @TestFactory
    Stream<DynamicTest> aWatchedQuery() {
        sources.of(0).beat();
        return tck(false, null, _ -> reactive.watchQuery(Query.from(sources), PERIOD).list(Beats.class));
    }

    @TestFactory
    Stream<DynamicTest> theWatchOfTheInspector() {
        ReactiveInspector inspector = new ReactiveInspector(system.inspector());
        return tck(false, inspector.watch(dead(), Duration.ofMinutes(1)), _ -> {
            Id<Source> source = only();
            sources.of(source).beat();
            return inspector.watch(source, Duration.ofMinutes(1));
        });
    }

    private Question<Source, List<Count>> begin(long values) {
        int count = (int) Math.min(values, MOST);
        return sources.question(source -> source.begin(count));
    }

    /** A new instance. The one before it dies, which ends the streams that the TCK has left open. */
    private Id<Source> only() {
        sources.of(keys.get()).end();
        int key = keys.incrementAndGet();
        var _ = sources.of(key).next();
        return sources.find(key).join().orElseThrow();
    }

    private Id<Source> dead() {
        Id<Source> source = only();
        sources.of(source).end();
        return source;
    }

    /**
     * The tests of one kind of publisher.
     *
     * @param completes whether it ends after a given number of values
     * @param failed one that fails without any demand; null if there is none
     */
    private static <V> Stream<DynamicTest> tck(boolean completes, @Nullable Publisher<V> failed,
            LongFunction<Publisher<V>> ofValues) {
        return Stream.of(PublisherVerification.class.getMethods())
                .filter(method -> method.getName().matches("(required|stochastic|optional)_.*"))
                .sorted(Comparator.comparing(Method::getName))
                .map(method -> dynamicTest(method.getName(), () -> run(of(completes, failed, ofValues), method)));
    }

    /** Each test has an environment of its own, which takes the late errors of the streams that it leaves open. */
    private static <V> PublisherVerification<V> of(boolean completes, @Nullable Publisher<V> failed,
            LongFunction<Publisher<V>> ofValues) {
        // A signal may take long on a busy machine. Only the waits for no signal are always spent.
        return new PublisherVerification<>(new TestEnvironment(30_000, 30, 5), 1_000) {
            @Override
            public Publisher<V> createPublisher(long values) {
                return ofValues.apply(values);
            }

            @Override
            public @Nullable Publisher<V> createFailedPublisher() {
                return failed;
            }

            @Override
            public long maxElementsFromPublisher() {
                return completes ? super.maxElementsFromPublisher() : publisherUnableToSignalOnComplete();
            }
        };
    }

    private static void run(PublisherVerification<?> tck, Method test) throws Throwable {
        tck.setUp();
        try {
            test.invoke(tck);
        } catch (InvocationTargetException thrown) {
            if (thrown.getCause() instanceof SkipException skipped) {
                abort(String.valueOf(skipped.getMessage()));
            }
            throw thrown.getCause() == null ? thrown : thrown.getCause();
        }
    }
}
