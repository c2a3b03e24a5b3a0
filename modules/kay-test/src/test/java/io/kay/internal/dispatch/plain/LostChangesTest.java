package io.kay.internal.dispatch.plain;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** The build fails where a copy or a reference is taken for the object itself. */
@Slow
class LostChangesTest {

    @TempDir private Path directory;

    @Test
    void aParameterThatIsChangedForItsCaller() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        @ActorType public class Cart {
                            public record Patch(List<String> tags) {}
                            public static class Line { public int count; }
                            public static class Order { public Line line; }
                            private List<String> all;
                            private Line line;
                            public void a(List<String> into) { into.addAll(all); }     // Cart.a(into) is changed … `return into;`
                            public void b(int[] n) { n[0] = n[1]; }                    // Cart.b(n) is changed
                            public void c(Patch p) { Collections.sort(p.tags()); }     // Cart.c(p) is changed
                            public void d(Date day) { day.setTime(0); }                // Cart.d(day) is changed
                            public void e(List<String> from) { all.addAll(from); from.clear(); } // Cart.e(from)
                            public void f(List<String> into) { all.forEach(into::add); }         // Cart.f(into)
                            public void g(int[] n) { for (int i = 0; i < n.length; i++) n[i] = i; } // Cart.g(n)

                            public void keeps(List<String> next) { all = next; next.add("x"); }
                            public void keepsPart(Order order) { line = order.line; order.line.count++; }
                            public int scratch(int[] n) { Arrays.sort(n); return n[0]; }
                            public void rounds(Set<String> seen) { for (String s : all) { if (seen.contains(s)) line = null; seen.add(s); } }
                            public boolean answers(Set<String> seen) { return seen.add(""); }
                            public void wipes(char[] password) { all.add("" + password.length); Arrays.fill(password, ' '); }
                            public BigDecimal sum(BigDecimal n) { return n.add(BigDecimal.ONE).setScale(2); }
                            public void own(List<String> into) { into.add(""); }
                            void callsOwn() { this.own(all); }
                            public void waived(@SuppressWarnings("kay") int[] n) { n[0] = 1; }
                        }
                        """);
    }

    @Test
    @Promise(page = "docs/differences.md#the-build-or-the-start-fails",
            value = "The build fails where a reference is taken for a loaded entity")
    void aReferenceThatIsTakenForALoadedEntity() throws IOException {
        Path spring = directory.resolve("spring");
        Compiler.JAVAC.compile(spring, List.of(),
                "package org.springframework.web.bind.annotation; public @interface GetMapping {}");
        MarkedLines.assertFindings(directory,
                """
                        import org.springframework.web.bind.annotation.GetMapping;
                        @ActorType public class Cart {
                            public static class Line { public int count; public void setCount(int n) { count = n; } }
                            private World world;
                            @Key private long number;
                            private Line first;
                            private List<Line> lines;
                            public Line getFirst() { return first; }
                            public List<Line> getLines() { return lines; }
                            public void setFirst(Line line) { first = line; }
                            public void a() { world.existing(Cart.class, 2); }              // Cart.a drops … existsById
                            public void b() { world.of(Cart.class, 2).getFirst().count++; } // Cart.b changes … a copy
                            public void own() { this.getFirst().count++; getLines().clear(); }
                        }
                        class Service {
                            private Actors<Cart> carts;
                            private Cart load() { return carts.existing(1); }
                            void a() { carts.existing(1); }                                 // drops a reference to a Cart
                            void b() { carts.of(1); }                                       // drops a reference to a Cart
                            void c() { Cart cart = carts.of(1); cart.getFirst().count = 2; } // the answer of Cart.getFirst
                            void d() { load().getLines().add(new Cart.Line()); }            // the answer of Cart.getLines
                            void e() { load().getLines().get(0).setCount(2); }              // the answer of Cart.getLines
                            void f() { var line = load().getFirst(); line.setCount(2); }    // `line.setCount(2)` into a handler
                            void g() { for (var line : load().getLines()) line.count = 0; } // the answer of Cart.getLines
                            void h(List<Long> keys) { keys.forEach(carts::existing); }      // drops each reference
                            void i(List<Long> keys) { keys.forEach(key -> carts.existing(key)); } // drops a reference
                            void j() { Cart unused = carts.existing(1); }                   // drops a reference
                            boolean k() { var cart = carts.existing(1); return cart != null; } // tests for null a reference
                            @GetMapping Cart l() { return load(); }                         // advice: Service.l responds … a record

                            @GetMapping Object view() { return load().getFirst(); }
                            void writtenBack() { var line = load().getFirst(); line.setCount(2); load().setFirst(line); }
                            int used() { var line = load().getFirst(); line.count++; return line.count; }
                            int usedAtOnce() { return ++load().getFirst().count; }
                            int usedLast() { var line = load().getFirst(); return ++line.count; }
                            void ordinary(Cart given) { given.getFirst().count = 2; new Cart().getLines().clear(); }
                            Runnable refused() { return () -> carts.of(null); }
                            Object all(List<Long> keys) { return keys.stream().map(carts::existing).toList(); }
                            void fails() { org.assertj.core.api.Assertions.assertThatThrownBy(() -> { carts.of(null); }); }
                            @SuppressWarnings("kay") void known() { carts.of(1); }
                        }
                        """,
                spring);
    }
}
