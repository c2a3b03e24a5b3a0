package io.kay.internal.dispatch.plain;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** The build fails where null would give a wrong result, and warns where it would only fail a call. */
@Slow
@Promise(page = "docs/values.md", value = "The build fails where null would give a wrong result")
class NullChecksTest {

    @TempDir private Path directory;

    @Test
    void aCollectionThatIsTestedForNull() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        @ActorType public class Cart extends Base {
                            private List<String> a, b, c, d, e, f, g, h, lazy, allowed;
                            private Optional<String> option;
                            public List<String> getE() { return e; }
                            public List<String> getH() { return h; }
                            boolean a() { return a != null; }          // Cart.a is tested … empty List<String> … `a.isEmpty()`
                            boolean b() { return null == (this.b); }                       // Cart.b is tested
                            boolean c() { return Objects.nonNull(c); }                     // Cart.c is tested
                            Object d() { return Optional.ofNullable(d); }                  // Cart.d is tested
                            boolean e() { return getE() == null; }                         // Cart.e is tested
                            boolean f() { var copy = f; return copy == null; }             // Cart.f is tested
                            void g() { Objects.requireNonNull(g, "not begun"); }           // Cart.g is tested
                            void load() { if (lazy == null) lazy = List.of("a"); }         // Cart.lazy is tested
                            boolean may(String s) { if (allowed == null) return true; return allowed.contains(s); } // Cart.allowed
                            boolean known() { return option != null; }                     // Cart.option … Optional.empty()

                            private World world;
                            private @Nullable Instant marked;
                            private String note = "", name;
                            private List<String> tags, preset = new ArrayList<>(), born;
                            private LocalDateTime due;
                            @SuppressWarnings("kay") private List<String> waived;
                            @Spawn public void open(String name) { this.name = name; born = List.of(name); }
                            boolean asInJava() { return marked == null || world == null || due == null || waived == null; }
                            boolean defensive() { return note == null || name == null || preset == null || born == null; }
                            boolean hides(List<String> tags) { return tags == null; }
                            boolean none() { return tags == null || tags.isEmpty(); }
                            boolean lacks(String s) { return tags == null || !tags.contains(s); }
                            boolean many() { return tags != null && tags.size() > 3; }
                            int count() { return tags == null ? 0 : tags.size(); }
                            void create() { if (tags == null) { tags = new ArrayList<>(); } }
                            void each() { if (tags != null) for (String one : tags) note = one; }
                            void drop(String s) { if (tags == null) return; tags.remove(s); }
                            List<String> copy() { if (tags == null) { return List.of(); } return List.copyOf(tags); }
                            Object any() { return Optional.ofNullable(tags).orElseGet(ArrayList::new); }
                            @SuppressWarnings("kay") boolean meant() { return tags == null; }
                            @Override public int hashCode() { return tags == null ? 43 : tags.hashCode(); }
                        }
                        class Base {
                            private Set<UUID> tokens;
                            boolean isNew() { return tokens == null; }                     // Base.tokens is tested
                        }
                        class Controller {
                            boolean paid(Cart cart) { return cart.getH() != null; }        // Cart.h is tested
                        }
                        """);
    }

    @Test
    void nullThatGoesIntoStateOrAnAnswer() throws IOException {
        MarkedLines.assertFindings(directory, """
                @ActorType public class Cart {
                    public record View(String text) {}
                    public record Lenient(String text) { public Lenient { text = text == null ? "" : text; } }
                    private String b = "", c = "", d = "", e = "";
                    private View view = new View("");
                    private boolean paid;
                    private @Nullable String marked = null;
                    private Map<String, String> map = null;
                    void clear() { b = null; }                          // Cart.b can be assigned … @Nullable
                    void choose() { this.c = paid ? "x" : null; }       // Cart.c can be assigned
                    void pick(int n) { d = switch (n) { case 0 -> ""; default -> { yield null; } }; } // Cart.d
                    void pass(@Nullable String next) { e = next; }      // next may be null
                    void nest() { view = new View(null); }              // Cart.view … Cart.View.text with
                    void drop() { map = null; }                         // Cart.map … clear()
                    public String none() { return null; }               // Cart.none can answer null
                    public Optional<String> optional() { return null; } // Optional.empty()
                    public String getMarked() { return marked; }        // Cart.getMarked with @Nullable
                    public View shown() { return new View(marked); }    // Cart.shown … Cart.View.text with
                    public String find(String k) { return map.get(k); } // advice: map.get may find nothing
                    public String first() { return map.keySet().stream().findAny().orElse(null); } // Cart.first
                    public String helped(String k) { return look(k); }  // advice: Cart.helped
                    public String search() {
                        String found = null;
                        for (String k : map.keySet()) if (k.isEmpty()) found = k;
                        return found;                                   // advice: Cart.search
                    }

                    private String look(String k) { return map.get(k); }
                    private void require(String k) { if (!map.containsKey(k)) throw new RefusedException(k); }
                    void fine(@Nullable String next) { marked = null; if (next != null) b = next; }
                    public @Nullable String declared(String k) { return map.get(k); }
                    public String checked(String k) { require(k); return map.get(k); }
                    public String stored(String k) { map.put(k, k); return map.get(k); }
                    public String local(String k) { var v = map.get(k); return v == null ? "" : v; }
                    public String either() { String v = null; if (paid) v = "a"; else v = "b"; return v; }
                    public String tested() { return marked == null ? "" : marked; }
                    public String implied() { if (!paid) throw new RefusedException("unpaid"); return marked; }
                    public LocalDateTime asInJava() { return null; }
                    public Lenient lenient() { return new Lenient(null); }
                    public String lambda() { Supplier<String> s = () -> { return null; }; return "" + s.get(); }
                    public String again(int n) { return n == 0 ? "" : again(n - 1); }
                }
                """);
    }

    @Test
    void testsAndMarksWithoutEffect() throws IOException {
        MarkedLines.assertFindings(directory,
                """
                        @ActorType public class Cart {
                            public record Patch(String city, @Nullable String street) {}
                            @Key private @Nullable String name;                 // advice: Cart.name: @Nullable has no effect
                            private @Nullable List<String> marked;              // advice: Cart.marked … isEmpty()
                            private List<String> all;
                            private String text = "";
                            private Patch last = new Patch("", null);
                            public void pay(@RequestId @Nullable String request) {}    // advice: Cart.pay(request): @Nullable
                            public void a(String s) { if (s != null) text = s; }       // advice: Cart.a(s) is tested … @Nullable
                            public void b(String s) { if (s == null) s = "x"; }        // advice: Cart.b(s) is tested
                            public void c(Patch p) { if (p.city() != null) text = p.city(); } // advice: Cart.Patch.city with
                            public void d(String s) { if (s != null && s.isEmpty()) throw new Error(); } // advice: Cart.d(s)
                            boolean e() { return last.city() == null; }                // advice: Cart.last.city

                            public void marked(@Nullable String s, Patch p) { if (s == null || p.street() == null) text = ""; }
                            public void refuses(String s) { if (s == null || s.isBlank()) { throw new Error(); } }
                            public void otherwise(String s) { if (s != null) text = s; else throw new Error(); }
                            public void requires(String s) { text = Objects.requireNonNull(s); check(s != null); }
                            public void lambda() { all.removeIf(s -> s == null); }
                            private void check(boolean holds) { if (!holds) throw new Error(); }
                        }
                        """);
    }
}
