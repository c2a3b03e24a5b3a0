package io.kay.internal.dispatch.plain;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** The build fails where random numbers would repeat, as a generator is copied or shared. */
@Slow
@Promise(page = "docs/simulations.md#get-the-same-result-each-time",
        value = "The build fails where a copied or shared generator would repeat its numbers")
class CopiedRandomTest {

    @TempDir private Path directory;

    @Test
    void aSeedOrAGeneratorThatAllInstancesHave() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        import io.kay.sim.SeededRandom;
                        @ActorType public class Walker {
                            public record Settings(long seed) {}
                            public record Genes(SeededRandom random) {}
                            private static final long SEED = 42;
                            private static final SeededRandom ROOT = new SeededRandom(1), FOR_SETUP = new SeededRandom(1);
                            private static final Random SAFE = new Random(1);
                            private final SeededRandom own = new SeededRandom(1);     // Walker.own: instances share this
                            private final SeededRandom bean;
                            private final Settings settings;
                            Walker(SeededRandom bean, Settings settings) { this.bean = bean; this.settings = settings; }
                            private World world;
                            @Key private long number;
                            private SeededRandom a = new SeededRandom(42);    // Walker.a … the same random numbers … `random.split()`
                            private SeededRandom b, c, d, e, lazy, given, keyed, seeded, helped, drawn;
                            private @Nullable Genes genes;
                            @SuppressWarnings("kay") private SeededRandom single = new SeededRandom(42);
                            @Spawn public void born(SeededRandom random, long seed) {
                                b = new SeededRandom(SEED + 1);                       // Walker.b: each instance gets this seed
                                c = new SeededRandom(settings.seed());                // Walker.c
                                d = new SeededRandom(42).split();                     // Walker.d
                                genes = new Genes(new SeededRandom(42));              // Walker.genes
                                seedE(42);
                                given = random;
                                keyed = new SeededRandom(SEED + number);
                                seeded = new SeededRandom(seed);
                                seedHelped(seed);
                                drawn = new SeededRandom(world.newUuid().getLeastSignificantBits());
                            }
                            private void seedE(long seed) { e = new SeededRandom(seed); } // Walker.e
                            private void seedHelped(long seed) { helped = new SeededRandom(seed); }
                            public void lazy() { if (lazy == null) lazy = given.split(); } // Walker.lazy is tested for null
                            public int fromStatic() { return ROOT.nextInt(); }        // Walker.ROOT: all workers share
                            public int fromBean() { return bean.nextInt(); }          // Walker.bean: all workers share
                            public int fine() { return SAFE.nextInt(); }
                            public static SeededRandom next() { return FOR_SETUP.split(); }
                        }
                        """);
    }

    @Test
    void aValueThatIsDrawnOnceForManyInstances() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        import io.kay.sim.SeededRandom;
                        @ActorType public class Walker {
                            private double x;
                            @Spawn public void born(double x) { this.x = x; }
                            public void move(double by) { x += by; }
                            public void invite(UUID token) {}
                            public boolean beats(long other) { return x > other; }
                        }
                        class Model {
                            Actors<Walker> all;
                            ActorSystem system;
                            Random dice;
                            double noise() { return 2 * dice.nextGaussian(); }
                            double twice(double x) { return 2 * x; }
                            void a() { all.step(it -> it.move(dice.nextInt(3))).join(); }           // `var drawn = dice.nextInt(3);`
                            void b() { all.send(all.all(), it -> it.invite(UUID.randomUUID())); }   // the same value of UUID.randomUUID()
                            void c() { all.step(it -> it.move(noise())).join(); }                   // the same value of noise()
                            void d() { all.step(it -> { if (Math.random() < .1) it.move(1); else it.move(0); }).join(); } // Math.random()
                            Object e(SeededRandom e) {
                                var question = all.question(it -> it.beats(e.nextLong()));          // e.nextLong()
                                return system.collect(all.all(), question, Collectors.counting());
                            }
                            void f() {
                                var birth = all.birth(it -> it.born(dice.nextDouble()));            // make the birth inside the loop
                                for (int i = 0; i < 9; i++) all.spawn(birth);
                            }

                            void forAll() { var drawn = dice.nextInt(3); all.step(it -> it.move(twice(drawn))).join(); }
                            void forOne(Id<Walker> id) { all.send(id, it -> it.move(noise())); }
                            void forEach() { while (true) { var birth = all.birth(it -> it.born(noise())); all.spawn(birth); } }
                            void clock() { all.step(it -> it.move(System.nanoTime())).join(); }
                        }
                        """);
    }

    @Test
    void aGeneratorThatAHelperOrOneBirthCopies() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        import io.kay.sim.SeededRandom;
                        @ActorType public class Walker {
                            private SeededRandom random;
                            @Spawn public void born(SeededRandom random) { this.random = random; }
                        }
                        class Model {
                            Actors<Walker> all;
                            void add(int place, SeededRandom given) { all.create(it -> it.born(given)); }
                            void addFirst(SeededRandom passed) { add(0, passed); }
                            void a(SeededRandom a) { for (int i = 0; i < 9; i++) add(i, a); }       // `a.split()`
                            void b(SeededRandom b) { for (int i = 0; i < 9; i++) addFirst(b); }     // `b.split()`
                            void c(SeededRandom c) {
                                var birth = all.birth(it -> it.born(c.split()));                    // make the birth inside the loop
                                for (int i = 0; i < 9; i++) all.spawn(birth);
                            }

                            void split(SeededRandom random) { for (int i = 0; i < 9; i++) add(i, random.split()); }
                            void own(SeededRandom random) { while (true) { var own = random.split(); addFirst(own); } }
                        }
                        """);
    }

    @Test
    void aGeneratorThatACallCopies() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        import io.kay.sim.SeededRandom;
                        @ActorType public class Walker {
                            public record Genes(SeededRandom random) {}
                            private World world;
                            private SeededRandom random;
                            @Spawn public void born(SeededRandom random) { this.random = random; }
                            public void walk(SeededRandom dice) { random = dice; }
                            public void jump(SeededRandom dice) { random = dice; }
                            public void mutate(Genes genes) { random = genes.random(); }
                            public void clones() { world.create(Walker.class, it -> it.born(random)); } // `random.split()`
                            public void breeds() { world.create(Walker.class, it -> it.born(random.split())); }
                            public void handsOver() { world.create(Walker.class, it -> it.born(random)); random = random.split(); }
                        }
                        class Model {
                            Actors<Walker> all;
                            void a(SeededRandom a) { all.step(it -> it.walk(a.split())).join(); } // Walker.walk: each instance gets a copy
                            void b(SeededRandom b) { all.send(all.all(), it -> it.jump(b)); }    // Walker.jump: each instance
                            void c(SeededRandom c) { all.step(it -> it.mutate(new Walker.Genes(c))).join(); } // Walker.mutate: each instance
                            void d(SeededRandom d) { for (int i = 0; i < 9; i++) all.create(it -> it.born(d)); } // `d.split()`
                            void e(SeededRandom e) { IntStream.range(0, 9).forEach(i -> all.spawn(all.birth(it -> it.born(e)))); } // `e.split()`
                            void f(SeededRandom f, Id<Walker> id) { all.of(id).walk(f); all.of(id).walk(f); }    // `f.split()`
                            int g(SeededRandom g, Id<Walker> id) { all.of(id).walk(g); return g.nextInt(); }     // `g.split()`
                            void h() { for (int i = 0; i < 9; i++) all.create(it -> it.born(new SeededRandom(42))); } // before the loop

                            void split(SeededRandom random) { for (int i = 0; i < 9; i++) all.create(it -> it.born(random.split())); }
                            void own(SeededRandom random) { while (true) { var own = random.split(); all.create(it -> it.born(own)); } }
                            void counted() { for (int i = 0; i < 9; i++) { long seed = i; all.create(it -> it.born(new SeededRandom(seed))); } }
                            void once() { var random = new SeededRandom(42); all.create(it -> it.born(random)); }
                            void ordinary(SeededRandom random) { for (int i = 0; i < 9; i++) new Walker().walk(random); }
                            @SuppressWarnings("kay") void alike(SeededRandom random) { all.step(it -> it.walk(random)).join(); }
                        }
                        """);
    }
}
