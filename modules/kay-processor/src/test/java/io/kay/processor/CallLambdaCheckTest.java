package io.kay.processor;

import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;

/** A lambda that kay records as one call may say nothing else. */
@Promise(page = "docs/broadcasts.md#a-lambda-names-one-call",
        value = "A lambda means what it says, or the build refuses it")
class CallLambdaCheckTest {

    private static final String SOURCE =
            """
                    package p; import io.kay.*; import io.kay.annotation.*; import io.kay.plain.Calls;
                    import java.util.*; import java.util.function.*;
                    @ActorType public class Sheep {
                        private int energy;
                        public int energy() { return energy; }
                        public void gain(int more) { energy += more; }
                        public long eat(int more) { return energy += more; }
                        public List<String> names() { return List.of(); }
                        private int secret() { return energy; }
                        private void use(Actors<Sheep> flock, World world, io.kay.events.supervision.Progress<Sheep> progress,
                                io.kay.test.ActorTestKit kit, io.kay.runs.RunBuilder run, Sheep other, int n, List<Integer> all) {
                            Object o;
                            %s
                        }
                    }""";

    @TempDir Path temp = Path.of("set by JUnit");

    private void assertFindings(String code) {
        MarkedLines.assertFindings(new Compiler(temp), Map.of("p/Sheep.java", SOURCE.formatted(code),
                "io/kay/events/supervision/Progress.java", """
                        package io.kay.events.supervision;
                        public interface Progress<A> { void send(java.util.function.Consumer<? super A> part); }""",
                "io/kay/runs/RunBuilder.java", """
                        package io.kay.runs;
                        public interface RunBuilder {
                            <A> void phase(io.kay.Actors<A> actors, java.util.function.Consumer<? super A> call);
                        }""",
                "io/kay/test/ActorTestKit.java", """
                        package io.kay.test;
                        public interface ActorTestKit {
                            <A> void subscribe(io.kay.Id<A> to, java.util.function.Function<? super A, ?> first);
                        }"""));
    }

    @Test
    void eachMethodThatRecordsRefusesTheUseOfAResultAndShowsTheLineToWrite() {
        assertFindings(
                """
                        o = flock.step(s -> { if (s.energy() > n) s.gain(1); }); // public void update(int n) { if (energy() > n) gain(1); }, and write s -> s.update(n)
                        o = flock.question(s -> s.energy() * 2); // public int update() { return energy() * 2; }
                        flock.send(1, s -> s.gain(s.energy())); // uses the result of Sheep.energy
                        o = flock.ask(1, s -> { int e = s.energy(); return e * e; }); // uses the result
                        o = flock.run(1, s -> all.add(s.energy())); // To get the result, pass s -> s.energy() to ask
                        o = flock.message(s -> System.out.println(s.names())); // uses the result of Sheep.names
                        o = flock.birth(s -> s.gain(1 + s.energy())); // uses the result
                        o = flock.create(s -> s.gain(2 + s.energy())); // uses the result
                        o = flock.create(Long.class, "id", s -> s.gain(3 + s.energy())); // uses the result
                        world.send(Sheep.class, 1, s -> energy = s.energy()); // uses the result
                        o = world.ask(Sheep.class, 1, s -> s.names().size()); // uses the result
                        o = world.create(Sheep.class, s -> s.gain(4 + s.energy())); // uses the result
                        o = world.message(Sheep.class, s -> { for (String name : s.names()) {} }); // uses the result
                        o = Calls.message(Sheep.class, s -> { switch (s.energy()) { default -> {} } }); // uses the result
                        o = Calls.question(Sheep.class, s -> (int) s.eat(1)); // uses the result
                        o = Calls.birth(Sheep.class, 1, s -> s.gain(5 + s.energy())); // uses the result
                        progress.send(s -> s.gain(6 + s.energy())); // uses the result
                        kit.subscribe(flock.all(), s -> s.names().subList(0, 1)); // uses the result
                        run.phase(flock, s -> s.gain(8 + s.energy())); // uses the result
                        run.phase(flock, s -> s.gain((int) Math.random())); // all instances get the same value
                        Consumer<Sheep> kept = s -> s.gain(7 + s.energy()); // uses the result
                        flock.send(1, kept);
                        """);
    }

    @Test
    void secondCallsLoopsAndTheStandInsStateAreRefused() {
        assertFindings("""
                flock.send(1, s -> { s.gain(1); s.eat(2); }); // calls Sheep.gain and Sheep.eat
                flock.send(1, s -> { s.gain(1); if (n > 0) { s.gain(2); } }); // calls Sheep.gain and Sheep.gain
                flock.send(1, s -> { for (int each : all) { s.gain(each); } }); // calls Sheep.gain in a loop
                flock.send(1, s -> all.forEach(s::gain)); // in a loop
                flock.send(1, s -> all.forEach(each -> s.eat(each))); // in a loop
                flock.send(1, s -> s.gain(s.energy)); // uses the field Sheep.energy
                flock.send(1, s -> s.gain(s.secret())); // Sheep.secret, which is no handler
                flock.send(1, s -> { try { s.gain(1); } catch (RefusedException e) {} }); // catches the failure
                o = flock.question(s -> { s.eat(1); return 0L; }); // another value than the result of Sheep.eat
                """);
    }

    @Test
    void rightLambdasAreAccepted() {
        assertFindings("""
                flock.send(1, s -> s.eat(-5));
                flock.send(1, s -> s.gain(other.energy() * energy() + secret() + energy));
                flock.send(1, s -> { int sum = 0; for (int each : all) { sum += each; } s.gain(sum); });
                flock.send(1, s -> { if (n > 0) { s.gain(n); } else { s.eat(-n); } });
                flock.send(1, s -> { if (n > 0) { s.gain(n); } if (n <= 0) { s.eat(-n); } });
                flock.send(1, s -> { if (n > 0) { s.gain(n); return; } s.eat(-n); });
                flock.send(1, s -> { switch (n) { case 0: s.gain(1); break; default: s.eat(n); } });
                flock.send(1, s -> { for (int each : all) { if (each > n) { s.gain(each); break; } } });
                flock.send(1, s -> all.stream().findFirst().ifPresent(s::gain));
                flock.send(1, s -> { try { s.gain(Integer.parseInt("1")); } catch (NumberFormatException e) {} });
                flock.send(1, s -> { var _ = s.eat(1); System.out.println(s.toString()); });
                o = flock.question(s -> n > 0 ? s.eat(n) : (Long) (s.eat(1)));
                o = flock.question(s -> { Object result = s.names(); return (List<?>) result; });
                o = flock.question(s -> switch (n) { case 0 -> s.eat(1); default -> { yield s.eat(2); } });
                o = flock.question(Sheep::energy);
                List.of(other).forEach(s -> s.gain(s.energy()));
                """);
    }
}
