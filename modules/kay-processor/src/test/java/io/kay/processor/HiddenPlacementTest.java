package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

import org.junit.jupiter.api.Test;

/** Where {@code @Hidden} may stand, and what may flow into it. */
class HiddenPlacementTest extends RefusalTest {

    private static final String KEY = ": a key cannot be @Hidden, as addresses, links and URLs show it; remove @Hidden,"
            + " or take another key and keep this value in a hidden field";

    /** The definition has the layout, and the codecs have the schemas: all that is stored or compared. */
    @Test
    void itChangesNoGeneratedCode() throws IOException {
        String source = """
                import io.kay.hidden.Hidden;
                @ActorTrait interface Secured { @Hidden String hash(); void hash(String value); }
                @ActorType abstract class Car implements Actor<Car>, Secured {
                    record Lock(int size, @Hidden int pin) {}
                    record Build(@Hidden String hash, Lock lock) implements Spawning<Car> {}
                    abstract Lock lock(); @Hidden abstract void lock(Lock value);
                    @Spawn void build(Build build) { hash(build.hash()); lock(new Lock(1, build.lock().pin())); }
                }
                """;
        Compiler.Outcome marked = compile(source);
        assertThat(marked.all()).isEmpty();
        String definition = marked.generated("p.Car__ActorType");
        String codecs = marked.generated("p.Car__Codecs");

        Compiler.Outcome plain = compile(source.replace("@Hidden ", ""));
        assertThat(plain.generated("p.Car__ActorType")).isEqualTo(definition);
        assertThat(plain.generated("p.Car__Codecs")).isEqualTo(codecs);
    }

    @Test
    void aKeyAHandlerAndWhatIsNoState() {
        assertRefused("""
                import io.kay.hidden.Hidden;
                @ActorType abstract class Car implements Actor<Car> {
                    @Key @Hidden abstract String plate(); // here
                    record Build(@Key @Hidden String plate) implements KeyedSpawning<Car> {} // here
                    @Hidden @Spawn void build(Build build) {} // here
                    @Hidden int twice() { return 2; } // here
                }
                @ActorType abstract class Bike implements Actor<Bike> {
                    record Frame(String maker, @Hidden int number) {}
                    @Key abstract Frame frame(); // here
                }
                """, "Car.plate" + KEY, "Car.Build.plate" + KEY,
                "Car.build: @Hidden marks values, not handlers; move it to the components of the message or of the"
                        + " answer's record, and to the getters of the state",
                "Car.twice: this is not state, so @Hidden would hide nothing; move it to a field or its abstract"
                        + " getter, or to the component of a record",
                "Bike.frame.number" + KEY);
    }

    @Test
    void aShownComponentThatGoesIntoAHiddenField() {
        Compiler.Outcome outcome = compile("""
                import io.kay.hidden.Hidden;
                @ActorType abstract class Car implements Actor<Car> {
                    record Lock(int size, @Hidden int pin) {}
                    record Code(int digits) {}
                    record Set(String hash, Code code, @Hidden Code secret) implements Message<Car> {}
                    @Hidden abstract String hash(); abstract void hash(String value);
                    @Hidden abstract TextList former();
                    abstract Lock lock(); abstract void lock(Lock value);
                    @Receive void set(Set set) {
                        hash(set.hash());
                        former().add(set.hash());
                        lock(new Lock(1, set.code().digits()));
                        lock(new Lock(set.code().digits(), set.secret().digits()));
                    }
                }
                """);

        String advice = ", which is @Hidden, but queues, watches and panics show the message; annotate ";
        String end = " with @Hidden too. If you mean it, write @SuppressWarnings(\"kay:hidden-flow\") on Car.set";
        assertThat(outcome.all()).containsExactly(
                "ERROR 11: Car.Set.hash goes into Car.hash" + advice + "Car.Set.hash" + end,
                "ERROR 12: Car.Set.hash goes into Car.former" + advice + "Car.Set.hash" + end,
                "ERROR 13: Car.Code.digits goes into Car.Lock.pin" + advice + "Car.Code.digits" + end);
    }

    @Test
    void aShownParameterThatIsInheritedCopiedOrTidied() {
        CommentedFindings.assertAsCommented(compiler(), """
                abstract class Base {
                    @Hidden private String pin = "";
                    public void set(String next) { pin = next; }                       // ERROR Base.set(next) goes
                }
                @ActorType class Car extends Base {
                    @Hidden private String code = "";
                    @Hidden private List<String> codes;
                    public void a(String text) { code = (text.strip()); }              // ERROR Car.a(text) goes
                    public void b(String text) { var own = text; code = own; }         // ERROR Car.b(text) goes
                    public void c(String text) { code = text.isEmpty() ? "" : text; }  // ERROR Car.c(text) goes
                    public void d(List<String> all) { codes = new ArrayList<>(all); }  // ERROR Car.d(all) goes
                    public void e(String text) { code = Objects.requireNonNull(text); } // ERROR Car.e(text) goes
                    public void f(int size) { codes = new ArrayList<>(size); }
                    public void g(@Hidden String text) { code = text.strip(); }
                    public void h(@SuppressWarnings("kay") String known) { code = known; }
                }
                """);
    }

    @Test
    void aShownValueThatComesFromAClassOrGoesIntoOne() {
        Compiler.Outcome outcome = compile("""
                import io.kay.hidden.Hidden;
                @ActorType class Car {
                    static class Lock {
                        @Hidden String pin;
                        String brand;
                        Lock(String pin, String brand) { this.pin = pin; this.brand = brand; }
                        void setPin(String pin) { this.pin = pin; }
                        String getBrand() { return brand; }
                    }
                    @Key private String plate;
                    private Lock lock;
                    @Hidden private java.util.Optional<String> code;
                    public void fit(String text, Lock other) {
                        lock = new Lock(text, text);
                        lock.setPin(other.getBrand());
                        code = java.util.Optional.of(other.brand);
                        lock.setPin(other.pin);
                    }
                }
                """);

        assertThat(outcome.all()).map(line -> line.replaceAll("ERROR \\d+: |, which.*", ""))
                .containsExactly("Car.fit(text) goes into Car.Lock.pin", "Car.Lock.brand goes into Car.Lock.pin",
                        "Car.Lock.brand goes into Car.code");
    }
}
