package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.NamedTimer;
import io.kay.Question;
import io.kay.ResumeAction;
import io.kay.Timer;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.transaction.TestBed.Blank;
import io.kay.internal.transaction.TestBed.Place;
import io.kay.internal.transaction.TestBed.Sprout;
import io.kay.internal.transaction.TestBed.Tally;
import io.kay.plain.Calls;
import io.kay.query.Query;
import io.kay.reactive.LiveQuery;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.test.ActorTestKitBuilder;

/** Calls each public method of kay's entry points in a handler, a callee and a lambda, and looks at what it does. */
@Slow
@Promise(page = "kay-engine/src/main/java/io/kay/transaction/package-info.java",
        value = "Each entry point joins a transaction or changes nothing")
class EntryPointsTest {

    private static final Duration PERIOD = Duration.ofMinutes(1);

    private enum Verdict {
        /** It has the effect that it has outside, once, and none after a rollback. */
        JOINS, REFUSES, WARNS,
        /** It changes nothing, here or outside. */
        INERT
    }

    /** Each paragraph names a class, the verdicts for a root, a callee and a lambda, and the methods that get them. */
    private static final String DECISIONS =
            """
                    Actors JOINS JOINS JOINS send(Object,Consumer) spawn(Spawning)

                    Actors JOINS REFUSES JOINS trySpawn(Spawning) trySpawn(KeyedSpawning) findOrSpawn(KeyedSpawning)

                    Actors JOINS REFUSES REFUSES ask(Object,Function) run(Object,Consumer)

                    Actors REFUSES REFUSES JOINS of(Object) existing(Object) create() create(Consumer) create(Class,Consumer)
                    create(Class,Object,Consumer)

                    Actors INERT INERT INERT type() name() all() here() parse(String) key(Object) find(Object) count() countHere()
                    inspect(Id) inspect(KeyAddress) message(Consumer) question(Function) birth(Consumer)

                    ActorSystem JOINS JOINS JOINS send(Id,Message) send(KeyAddress,Message) send(KeyedSpawning,Message)
                    sendAll(Iterable,Function,Function) together(Runnable) spawn(Spawning) timer(String)
                    sendAfter(Duration,Id,Message) sendAfter(Duration,KeyAddress,Message)
                    sendEvery(Duration,Id,Message) sendEvery(Duration,KeyAddress,Message)
                    sendAtFixedRate(Duration,Id,Message) sendAtFixedRate(Duration,KeyAddress,Message)

                    ActorSystem JOINS REFUSES JOINS trySpawn(Spawning) trySpawn(KeyedSpawning) findOrSpawn(KeyedSpawning)

                    ActorSystem JOINS REFUSES JOINS ask(Id,Question) ask(Id,Question,Duration) ask(KeyAddress,Question)
                    ask(KeyAddress,Question,Duration) ask(KeyedSpawning,Question) ask(KeyedSpawning,Question,Duration)
                    collect(KeyAddress,Question,Collector)

                    ActorSystem REFUSES REFUSES REFUSES collect(Id,Question,Collector) askNext(Id,Question,long,int) resume()
                    resume(Predicate,ResumeAction) resume(long,ResumeAction) rollBackAndDrop(long) rollBackAndDrop(Predicate)

                    Actors REFUSES REFUSES REFUSES step(Consumer)

                    ActorSystem REFUSES REFUSES REFUSES step(Id,Message) step(Id,Message,Duration)

                    ReactiveActorSystem REFUSES REFUSES REFUSES step(Id,Message) step(Id,Message,Duration)

                    ActorSystem REFUSES REFUSES WARNS stop(Duration) close()

                    ActorSystem INERT INERT INERT find(KeyAddress) all(Class) here(Class) domain() parse(Class,String) timers()
                    actors(Class) types() panics() isPanicked() snapshot() restored()

                    ReactiveActorSystem JOINS JOINS JOINS send(Id,Message) send(KeyAddress,Message)
                    send(KeyedSpawning,Message) spawn(Spawning)

                    ReactiveActorSystem JOINS REFUSES JOINS trySpawn(Spawning) trySpawn(KeyedSpawning) findOrSpawn(KeyedSpawning)

                    ReactiveActorSystem JOINS REFUSES JOINS ask(Id,Question) ask(Id,Question,Duration) ask(KeyAddress,Question)
                    ask(KeyAddress,Question,Duration) ask(KeyedSpawning,Question) ask(KeyedSpawning,Question,Duration)
                    collect(KeyAddress,Question,Collector) askEach(KeyAddress,Question) askEvery(Id,Question,Duration)
                    askEvery(KeyAddress,Question,Duration)

                    ReactiveActorSystem REFUSES REFUSES REFUSES collect(Id,Question,Collector) askEach(Id,Question)

                    ReactiveActorSystem REFUSES REFUSES REFUSES watchAnswers(Id,Question,Duration)
                    watchAnswers(KeyAddress,Question,Duration) watchQuery(Query,Duration)
                        subscribe(Id,Class) subscribe(Id,Class,Function) subscribe(Id,Class,Question)
                        subscribe(KeyAddress,Class) subscribe(KeyAddress,Class,Function) subscribe(KeyAddress,Class,Question)

                    ReactiveActorSystem INERT INERT INERT find(KeyAddress) nonBlockingThread(Runnable)
                    """;

    private static Map<String, List<Verdict>> decisions() {
        Map<String, List<Verdict>> decisions = new HashMap<>();
        for (String paragraph : DECISIONS.split("\n\n", 0)) {
            List<String> words = List.of(paragraph.split("\\s+", 0));
            List<Verdict> verdicts = words.subList(1, 4).stream().map(Verdict::valueOf).toList();
            words.stream().skip(4).forEach(method -> decisions.put(words.getFirst() + "." + method, verdicts));
        }
        return decisions;
    }

    private static Stream<Method> methods() {
        return Stream.of(Actors.class, ActorSystem.class, ReactiveActorSystem.class)
                .flatMap(type -> Stream.of(type.getMethods()))
                .filter(method -> method.getDeclaringClass() != Object.class);
    }

    private static String nameOf(Method method) {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName() + Stream
                .of(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(",", "(", ")"));
    }

    @Test
    void eachMethodIsDecided() {
        assertThat(methods().map(EntryPointsTest::nameOf)).containsExactlyInAnyOrderElementsOf(decisions().keySet());
    }

    @TestFactory
    Stream<DynamicTest> eachMethodDoesWhatIsDecided() {
        return DynamicTest.stream(methods(), EntryPointsTest::nameOf,
                method -> assertThat(Stream.of(Place.values()).map(place -> observe(method, place))).as(nameOf(method))
                        .isEqualTo(decisions().get(nameOf(method))));
    }

    private static Verdict observe(Method method, Place place) {
        try (TestBed bed = new TestBed(ActorTestKitBuilder::inOrder)) {
            Use use = new Use(bed, method);
            long before = bed.effects();
            Throwable other = catchThrowable(() -> bed.rollBack(place, use));
            if (!bed.warnings().isEmpty()) {
                use.streams.forEach(Disposable::dispose);
                assertThat(bed.warnings()).doesNotHaveDuplicates().first().asString().contains("EntryPointsTest.java");
                return Verdict.WARNS;
            }
            assertThat(other).isNull();
            assertThat(use.settle()).as("%s after a rollback in a %s", method, place).isEqualTo(before);
            bed.commit(place, use);
            long committed = use.settle();
            if (use.thrown != null) {
                assertThat(use.thrown).isInstanceOf(IllegalStateException.class)
                        .message()
                        .containsAnyOf("handler", "transaction");
                assertThat(committed).isEqualTo(before);
                return Verdict.REFUSES;
            }
            use.fresh++;
            use.run();
            assertThat(committed - before).as("%s in a %s", method, place).isEqualTo(use.settle() - committed);
            assertThat(bed.warnings()).isEmpty();
            return committed == before ? Verdict.INERT : Verdict.JOINS;
        }
    }

    /** Calls a method with arguments that change something if any can, and uses what it returns. */
    private static final class Use implements Runnable {

        final TestBed bed;
        final Method method;
        final Id<Tally> id;
        final Question<Tally, Integer> bump = Calls.question(Tally.class, Tally::bump);
        final List<Disposable> streams = new ArrayList<>();
        final boolean plants;
        long fresh = 1_000_000;
        Throwable thrown;

        Use(TestBed bed, Method method) {
            this.bed = bed;
            this.method = method;
            this.id = bed.kay.findOrSpawn(Calls.birth(Tally.class, -1L));
            this.plants = nameOf(method).matches("Actors.(create|birth)\\(Consumer\\)");
        }

        @Override
        public void run() {
            Object[] arguments = method.getName().equals("sendAll")
                    ? new Object[] {List.of(id, id), Function.identity(), (Function<Object, Object>) _ -> bump}
                    : Stream.of(method.getParameterTypes()).map(this::argument).toArray();
            try {
                switch (method.invoke(receiver(), arguments)) {
                    case Tally reference -> reference.bump();
                    case NamedTimer timer when method.getName().equals("timer") -> timer.sendAfter(PERIOD, id, bump);
                    case Publisher<?> lazy -> streams.add(Flux.from(lazy).take(1).subscribe(null, this::failed));
                    case LiveQuery<?> live -> streams.add(live.count().take(1).subscribe(null, this::failed));
                    case null, default -> {}
                }
            } catch (InvocationTargetException e) {
                thrown = e.getCause();
            } catch (IllegalAccessException | RuntimeException e) {
                thrown = e;
            }
        }

        /** The future of a handler that is undone is cancelled, which is no refusal. */
        private void failed(Throwable failure) {
            if (!(failure instanceof CancellationException)) {
                thrown = failure;
            }
        }

        private Object receiver() {
            if (method.getDeclaringClass() != Actors.class) {
                return method.getDeclaringClass() == ActorSystem.class ? bed.system
                        : new ReactiveActorSystem(bed.system);
            }
            return plants ? bed.system.actors(Sprout.class)
                    : nameOf(method).equals("Actors.create()") ? bed.system.actors(Blank.class) : bed.tallies;
        }

        private Object argument(Class<?> type) {
            boolean creates = method.getName().equals("create");
            return switch (type.getSimpleName()) {
                case "Id" -> id;
                case "KeyAddress" -> bed.tallies.key(-1L);
                case "KeyedSpawning" -> Calls.birth(Tally.class, fresh);
                case "Spawning" -> bed.system.actors(Sprout.class).birth(sprout -> sprout.plant(1));
                case "Message", "Question" -> bump;
                case "Object" -> creates ? fresh : -1L;
                case "Class" ->
                    creates ? Long.class : method.getName().equals("subscribe") ? Record.class : Tally.class;
                case "Consumer" ->
                    plants ? (Consumer<Sprout>) sprout -> sprout.plant(1) : (Consumer<Tally>) Tally::bump;
                case "Function" -> (Function<Tally, Integer>) Tally::bump;
                case "Runnable" -> (Runnable) () -> bed.system.send(id, bump);
                case "Predicate" -> (Predicate<Object>) _ -> true;
                case "Collector" -> Collectors.toList();
                case "String" -> method.getName().equals("parse") ? id.toString() : "name";
                case "Duration" -> PERIOD;
                case "Query" -> Query.from(bed.tallies);
                case "ResumeAction" -> ResumeAction.SKIP_MESSAGE;
                case "long" -> AnswerPage.START;
                case "int" -> 1;
                default -> throw new AssertionError("Give " + method + " an argument");
            };
        }

        /** Lets each timer fire once, and returns all effects so far. */
        long settle() {
            bed.kay.run();
            if (!bed.system.timers().isEmpty()) {
                bed.kay.advance(PERIOD.plusSeconds(1));
                bed.system.timers().forEach(Timer::cancel);
            }
            streams.forEach(Disposable::dispose);
            return bed.effects();
        }
    }
}
