package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.plain.Calls;
import io.kay.subscription.Subscriptions;
import io.kay.value.GeneratedKey;

/** Each lambda reaches kay through a parameter or a collection, where the processor does not see it. */
@Promise(page = "docs/broadcasts.md#a-lambda-names-one-call",
        value = "A lambda that the build cannot see means what it says, or is refused when it is used")
class RecordedLambdasTest {

    private static final String USES_ENERGY = "The lambda uses the result of Sheep.energy;";

    /** What the handler of the shepherd does with its world. */
    private static volatile Consumer<World> deed = _ -> {};

    @ActorType
    public static class Sheep {
        @Key private long number;
        private int energy = 10;
        private final int ration = Math.abs(3);

        public int energy() { return energy; }

        public void gain(int more) { energy += more; }

        public long eat(int more) { return energy += more; }

        public List<String> names() { return List.of("Dolly"); }

        private int secret() { return energy; }
    }

    @ActorType
    public static class Lamb {
        private int weight;

        @Spawn
        public void born(int weight) { this.weight = weight; }

        public int weight() { return weight; }
    }

    @ActorType
    public static class Calf {
        @Key @GeneratedKey private long number;
        private int weight;

        public int feed() { return ++weight; }
    }

    @ActorType
    public static class Shepherd {
        private World world;
        @Key private long number;

        /** Returns the text of the refusal. */
        public String act() {
            try {
                deed.accept(world);
                return "";
            } catch (IllegalArgumentException e) {
                return String.valueOf(e.getMessage());
            }
        }
    }

    /** A function whose class the test defines again, without a file. */
    public static final class Doubling implements Function<Sheep, Integer> {
        @Override
        public Integer apply(Sheep sheep) {
            return 2 * sheep.energy();
        }
    }

    @AutoClose private final ActorSystem system = new ActorSystemBuilder().workers(1)
            .failurePolicy(FailurePolicy.UNDO)
            .actorType(Sheep.class)
            .actorType(Lamb.class)
            .actorType(Calf.class)
            .actorType(Shepherd.class)
            .start();
    private final Actors<Sheep> flock = system.actors(Sheep.class);

    private String inHandler(Consumer<World> what) {
        deed = what;
        return system.actors(Shepherd.class).of(1).act();
    }

    private static void feedIfStrong(Sheep sheep) {
        if (sheep.energy() > 5) {
            sheep.gain(1);
        }
    }

    private static long eatOne(Sheep sheep) {
        return sheep.eat(1);
    }

    private static <T> T unseen(T lambda) {
        return lambda;
    }

    private void assertRefused(Consumer<Sheep> lambda, String text) {
        for (int use = 0; use < 2; use++) {
            assertThat(inHandler(world -> world.send(Sheep.class, 1L, lambda))).contains(text);
            assertThatIllegalArgumentException().isThrownBy(() -> flock.send(1L, lambda)).withMessageContaining(text);
        }
        assertThat(flock.of(1L).energy()).isEqualTo(10);
    }

    private void assertRefusedQuestion(Function<Sheep, ?> lambda, String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> flock.question(lambda)).withMessageContaining(text);
    }

    /** Sends twice from a handler and twice from outside, as only a first use is scanned. */
    private void assertGains(int each, Consumer<Sheep> lambda) {
        int before = flock.of(2L).energy();
        for (int use = 0; use < 2; use++) {
            assertThat(inHandler(world -> world.send(Sheep.class, 2L, lambda))).isEmpty();
            flock.send(2L, lambda);
        }
        assertThat(flock.of(2L).energy()).isEqualTo(before + 4 * each);
    }

    private <R> R ask(Function<Sheep, R> lambda) {
        return flock.ask(3L, lambda).join();
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // each call throws
    void eachMethodThatRecordsRefusesALambdaThatUsesItsResult() {
        Consumer<Sheep> feed = unseen(RecordedLambdasTest::feedIfStrong);
        Function<Sheep, Integer> twice = unseen(sheep -> sheep.energy() * 2);
        Function<Sheep, List<String>> first = unseen(sheep -> sheep.energy() > 5 ? sheep.names() : List.of());
        Map<String, Runnable> outside = new LinkedHashMap<>();
        outside.put("send", () -> flock.send(1L, feed));
        outside.put("run", () -> flock.run(1L, feed).join());
        outside.put("step", () -> flock.step(feed).join());
        outside.put("message", () -> flock.message(feed));
        outside.put("ask", () -> flock.ask(1L, twice).join());
        outside.put("question", () -> flock.question(twice));
        outside.put("Calls.message", () -> Calls.message(Sheep.class, feed));
        outside.put("Calls.question", () -> Calls.question(Sheep.class, twice));
        outside.put("Calls.birth", () -> Calls.birth(Sheep.class, 1L, feed));
        outside.put("subscribe",
                () -> Subscriptions.of(system).subscribe(flock.key(1L), String.class, first).subscribe(null));
        List<Consumer<World>> inside = List.of(world -> world.send(Sheep.class, 1L, feed),
                world -> world.send(Sheep.class, flock.key(1L), feed), world -> world.message(Sheep.class, feed),
                world -> world.ask(Sheep.class, 1L, twice).orElseSend(Id.none(), _ -> flock.message(Sheep::energy)));

        outside.forEach((name, way) -> assertThatIllegalArgumentException().as(name)
                .isThrownBy(way::run)
                .withMessageStartingWith(USES_ENERGY)
                .withMessageContaining("a public method of Sheep"));
        assertThat(inside).allSatisfy(way -> assertThat(inHandler(way)).startsWith(USES_ENERGY));
    }

    @Test
    void soDoesEachMethodThatCreates() {
        Consumer<Lamb> birth = unseen(lamb -> lamb.born(lamb.weight() + 1));
        Consumer<Calf> feed = unseen(calf -> System.out.println(calf.feed()));
        Actors<Lamb> lambs = system.actors(Lamb.class);
        Actors<Calf> calves = system.actors(Calf.class);

        assertThat(List.<Runnable>of(() -> lambs.create(birth), () -> lambs.birth(birth),
                () -> calves.create(Long.class, feed), () -> calves.create(Long.class, "request", feed)))
                .allSatisfy(way -> assertThatIllegalArgumentException().isThrownBy(way::run)
                        .withMessageContaining("uses the result"));
        assertThat(inHandler(world -> world.create(Lamb.class, birth))).contains("uses the result");
        assertThat(inHandler(world -> world.create(Calf.class, Long.class, feed))).contains("uses the result");
    }

    @Test
    void aMistakeIsFoundInEachFormOfFunction() {
        List<Integer> seen = new ArrayList<>();
        assertRefused(sheep -> seen.add(sheep.energy()), USES_ENERGY);
        assertRefused(sheep -> feedIfStrong(sheep), USES_ENERGY);
        assertRefused(sheep -> Optional.of(sheep).map(Sheep::energy).ifPresent(seen::add), USES_ENERGY);
        assertRefused(unseen((Consumer<Sheep>) _ -> {}).andThen(RecordedLambdasTest::feedIfStrong), USES_ENERGY);
        assertRefused(new Consumer<>() {
            @Override
            public void accept(Sheep sheep) {
                seen.add(sheep.energy());
            }
        }, USES_ENERGY);
        assertRefused(sheep -> seen.add((int) eatOne(sheep)), "uses the result of Sheep.eat");
        assertThat(seen).isEmpty();
        assertThatThrownBy(() -> flock.question(sheep -> CompletableFuture.supplyAsync(sheep::energy).join()))
                .hasMessageContainingAll("The lambda", "Sheep.energy");
    }

    @Test
    void aQuestionMustReturnItsResultEvenIfTheBlankWouldComeOutTheSame() {
        assertRefusedQuestion(sheep -> Math.min(sheep.energy(), 5), USES_ENERGY);
        assertRefusedQuestion(sheep -> sheep.energy() > 5 ? 1 : 0, USES_ENERGY);
        assertRefusedQuestion(sheep -> (int) (byte) sheep.energy(), USES_ENERGY);
        assertRefusedQuestion(unseen((Function<Sheep, Integer>) Sheep::energy).andThen(n -> n * n), USES_ENERGY);
        assertRefusedQuestion(sheep -> {
            int energy = sheep.energy();
            energy--;
            return energy;
        }, USES_ENERGY);
        assertRefusedQuestion(sheep -> {
            sheep.energy();
            return 0;
        }, "another value than the result of Sheep.energy");
    }

    @Test
    void aBranchThatIsNotTakenYetIsRefusedToo() {
        boolean simple = unseen(true);
        assertRefused(sheep -> {
            if (simple) {
                sheep.gain(1);
            } else {
                sheep.gain(sheep.energy());
            }
        }, USES_ENERGY);
    }

    @Test
    void loopsFieldsPrivateMethodsAndCaughtRefusalsAreRefused() {
        assertRefused(sheep -> {
            for (int more : List.of(1)) {
                sheep.gain(more);
            }
        }, "calls Sheep.gain in a loop");
        assertRefused(sheep -> sheep.gain(sheep.ration), "uses the field Sheep.ration");
        assertRefused(sheep -> sheep.gain(sheep.secret()), "calls Sheep.secret, which is no handler");
        assertRefused(sheep -> {
            try {
                sheep.gain(1);
            } catch (RefusedException e) {
                throw new IllegalStateException(e);
            }
        }, "catches the failure of Sheep.gain");
    }

    @Test
    void aLambdaCannotSwallowItsRefusal() {
        assertRefused(sheep -> {
            sheep.gain(1);
            try {
                sheep.gain(2);
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageContaining("one message");
            }
        }, "calls Sheep.gain and Sheep.gain");
    }

    @Test
    void aLambdaThatDelegatesIsCheckedAtEachUse() {
        Function<Function<Sheep, Integer>, Function<Sheep, Integer>> byLambda = inner -> sheep -> inner.apply(sheep);
        Function<Function<Sheep, Integer>, Function<Sheep, Integer>> byReference = inner -> inner::apply;
        for (Function<Function<Sheep, Integer>, Function<Sheep, Integer>> wrap : List.of(byLambda, byReference)) {
            assertThat(ask(wrap.apply(Sheep::energy))).isEqualTo(10);
            assertThat(ask(wrap.apply(sheep -> sheep.energy()))).isEqualTo(10);
            assertRefusedQuestion(wrap.apply(sheep -> sheep.energy() * 2), USES_ENERGY);
            assertThat(ask(wrap.apply(Sheep::energy))).isEqualTo(10);
        }
        Function<Consumer<Sheep>, Consumer<Sheep>> command = inner -> inner::accept;
        assertGains(1, command.apply(sheep -> sheep.gain(1)));
        assertRefused(command.apply(RecordedLambdasTest::feedIfStrong), USES_ENERGY);
    }

    @Test
    void rightLambdasAreSent() throws NoSuchMethodException {
        Sheep other = flock.of(7L);
        IntFunction<Consumer<Sheep>> either = more -> sheep -> {
            int doubled = 2 * more;
            if (more > 1) {
                sheep.gain(doubled);
            }
            if (more <= 1) {
                var _ = sheep.eat(Math.max(more, 0));
            }
        };
        assertGains(4, either.apply(2));
        assertGains(1, either.apply(1));
        assertGains(5, sheep -> sheep.eat(5));
        assertGains(1, RecordedLambdasTest::eatOne);
        assertGains(1, sheep -> eatOne(sheep));
        assertGains(3, sheep -> Optional.of(3).ifPresent(sheep::eat));
        assertGains(2, sheep -> {
            for (int more : List.of(1, 2, 3)) {
                if (more > 1) {
                    sheep.gain(more);
                    return;
                }
            }
        });
        Method eat = Sheep.class.getMethod("eat", int.class);
        assertGains(6, sheep -> {
            try {
                eat.invoke(sheep, 6);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        });

        flock.send(8L, unseen(sheep -> sheep.gain(other.energy() + 1)));
        assertThat(flock.of(8L).energy()).isEqualTo(21);
    }

    @Test
    void rightQuestionsAreAnswered() {
        boolean eats = unseen(false);
        assertThat(this.<Number>ask(sheep -> (Number) Integer.valueOf(sheep.energy()))).isEqualTo(10);
        assertThat(this.<Object>ask(sheep -> eats ? (Object) sheep.eat(1) : (Object) sheep.names()))
                .isEqualTo(List.of("Dolly"));
        assertThat(this.<Long>ask(sheep -> eatOne(sheep))).isEqualTo(11);
        assertThat(this.<Long>ask(sheep -> {
            long result = 0;
            if (!eats) {
                result = sheep.eat(2);
            }
            Long boxed = result;
            return boxed;
        })).isEqualTo(13);
    }

    @Test
    void codeWithoutAClassFileIsNotTrustedWithAResult() throws Exception {
        class Loader extends ClassLoader {
            Class<?> define() throws IOException {
                try (InputStream file = Doubling.class.getResourceAsStream("RecordedLambdasTest$Doubling.class")) {
                    byte[] bytes = file.readAllBytes();
                    return defineClass(null, bytes, 0, bytes.length);
                }
            }

            Loader() {
                super(Doubling.class.getClassLoader());
            }

            @Override
            public @Nullable InputStream getResourceAsStream(String name) {
                return null;
            }
        }
        @SuppressWarnings("unchecked") // it is a Doubling
        Function<Sheep, Integer> doubling =
                (Function<Sheep, Integer>) new Loader().define().getConstructor().newInstance();

        assertRefusedQuestion(doubling, "whose class file is missing");
    }
}
