package io.kay.processor;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

/** Keys that cannot be meant, and births that do not give one. */
@Slow
class KeyReaderTest extends RefusalTest {

    /** An actor type with these members. */
    private void assertCarRefused(String members, String... errors) {
        assertRefused("""
                @ActorType abstract class Car implements Actor<Car> {
                %s
                }
                record Place(String street, double position) {}
                record Garage(int number, Place place) {}
                record Nothing() {}
                """.formatted(members), errors);
    }

    /** An actor type whose key is a {@code String plate()}, with this birth. */
    private void assertBirthRefused(String birth, String... errors) {
        assertCarRefused("""
                @Key abstract String plate();
                @Spawn void buy(Buy buy) {}
                """ + birth, errors);
    }

    @Test
    void aKeyWithASetterIsRefused() {
        assertCarRefused("""
                @Key abstract String plate();
                abstract void plate(String value); // here
                """, "Car.plate: an instance keeps the key it was born with; remove the setter");
    }

    @Test
    void twoKeysAreRefused() {
        assertCarRefused("""
                @Key abstract String plate();
                @Key abstract long number(); // here
                @Spawn void buy(Buy buy) {}
                record Buy() implements Spawning<Car> {}
                """, "Car.number: an instance has one key, and that of Car is plate; remove one @Key, or make the"
                + " key a record of both");
    }

    @Test
    void aTypeThatNoKeyHasIsRefusedWithThePathToIt() {
        String allowed =
                " is not a type that a key can have; use String, long, int, UUID, an enum or a record of these";
        assertCarRefused("@Key abstract double size(); // here", "Car.size: double" + allowed);
        assertCarRefused("@Key abstract List<String> names(); // here", "Car.names: List<String>" + allowed);
        assertCarRefused("@Key abstract IntList numbers(); // here", "Car.numbers: IntList" + allowed);
        assertCarRefused("@Key abstract Id<Car> owner(); // here", "Car.owner: Id<Car>" + allowed);
        assertCarRefused("@Key abstract Garage garage(); // here", "Car.garage.place.position: double" + allowed);
        assertCarRefused("@Key abstract Nothing nothing(); // here", "Car.nothing: Nothing" + allowed);
    }

    @Test
    void aKeyThatIsWrongIsTheOnlyMistakeOfItsBirths() {
        assertCarRefused("""
                @Key abstract double size(); // here
                @Spawn void buy(Buy buy) {}
                record Buy(@Key double size) implements KeyedSpawning<Car> {}
                """, "Car.size: double is not a type that a key can have; use String, long, int, UUID, an enum or a"
                + " record of these");
    }

    @Test
    void aBoundOnANumberIsRefused() {
        assertCarRefused("@Key @MaxLength(5) abstract int plate(); // here",
                "Car.plate: @MaxLength is for String, not for int; remove it");
    }

    @Test
    void aSpawningThatCannotTellWhetherTheKeyIsFreeIsRefused() {
        assertBirthRefused("record Buy(@Key String plate) implements Spawning<Car> {} // here",
                "Car.Buy: Car has a key, and spawn returns before it is known whether that is free; implement"
                        + " KeyedSpawning<Car>, and call findOrSpawn or trySpawn");
    }

    @Test
    void aBirthWithoutTheKeyIsRefused() {
        assertBirthRefused("record Buy(String sign) implements KeyedSpawning<Car> {} // here",
                "Car.Buy: Car gets its key at birth, and no component is annotated with @Key; declare one:"
                        + " @Key String plate");
    }

    @Test
    void aForgottenAnnotationIsAllThatIsAskedFor() {
        assertBirthRefused("record Buy(String plate) implements KeyedSpawning<Car> {} // here",
                "Car.Buy: Car gets its key at birth, and no component is annotated with @Key; annotate plate with"
                        + " @Key");
        assertCarRefused("""
                abstract String plate(); // here
                abstract void plate(String value);
                @Spawn void buy(Buy buy) {}
                record Buy(@Key String plate) implements KeyedSpawning<Car> {}
                """, "Car.Buy: Car has no key; annotate Car.plate with @Key");
    }

    @Test
    void aBirthWithTwoKeysIsRefused() {
        assertBirthRefused("""
                record Buy(
                    @Key String plate,
                    @Key String owner) implements KeyedSpawning<Car> {} // here
                """, "Car.Buy.owner: an instance has one key, and plate is annotated with @Key too; remove one @Key");
    }

    @Test
    void aBirthWithAKeyOfAnotherTypeIsRefused() {
        assertBirthRefused("""
                record Buy(
                    @Key long plate) // here
                    implements KeyedSpawning<Car> {}
                """, "Car.Buy.plate: the key Car.plate is of type String, not long; declare: @Key String plate");
    }

    @Test
    void aBirthWithAKeyForATypeWithoutOneIsRefused() {
        assertCarRefused("""
                @Spawn void buy(Buy buy) {}
                @Spawn void lend(Lend lend) {}
                record Buy(@Key String plate) implements KeyedSpawning<Car> {} // here
                record Lend(@Key String plate) implements Spawning<Car> {} // here
                """, "Car.Buy: Car has no key; declare one there, such as @Key abstract String plate(), or implement"
                + " Spawning<Car>",
                "Car.Lend: Car has no key; remove @Key, or declare @Key abstract String plate() there and implement"
                        + " KeyedSpawning<Car>");
    }

    @Test
    void aBirthWithAndWithoutKeyIsRefused() {
        assertBirthRefused("record Buy(@Key String plate) implements Spawning<Car>, KeyedSpawning<Car> {} // here",
                "Car.Buy: an instance has a key or has none; implement KeyedSpawning or Spawning, not both");
    }

    @Test
    void aMessageThatIsABirthTooIsRefused() {
        assertCarRefused("""
                @Receive void buy(Buy buy) {}
                record Buy(String plate) implements Message<Car>, KeyedSpawning<Car> {} // here
                """, "Car.Buy: a message cannot be a spawning too; declare a record for each");
    }

    @Test
    void aKeyInAPageIsRefused() {
        assertRefused("""
                @ActorType @InBrowser abstract class Map implements Actor<Map> {
                    @Key abstract String name(); // here
                    @Spawn void open(Open open) {}
                    record Open(@Key String name) implements KeyedSpawning<Map> {}
                }
                @ActorType @InBrowser abstract class View implements Actor<View> {
                    @Spawn void open(Open open) {}
                    record Open(@Key String name) implements KeyedSpawning<View> {} // here
                }
                """, "Map.name: instances in pages have no key, because only a server finds instances by key; remove"
                + " @Key",
                "View.Open: View lives in pages, where instances have no key; implement Spawning<View>");
    }

    @Test
    void whatIsNoGetterIsNoKey() {
        assertCarRefused("""
                @Key String plate() { return ""; } // here
                abstract String sign();
                @Key abstract void sign(String value); // here
                """,
                "Car.plate: a key is state, so @Key marks an abstract getter; declare: @Key abstract String plate()",
                "Car.sign: a key is state, so @Key marks an abstract getter; declare: @Key abstract String sign()");
    }

    @Test
    void aComputedKeyIsRefused() {
        assertRefused("""
                interface Numbered { @Key int number(); }
                @ActorType abstract class Car implements Actor<Car>, Numbered {
                    @Override public int number() { return 1; } // here
                    @Spawn void buy(Buy buy) {}
                    record Buy(@Key int number) implements KeyedSpawning<Car> {}
                }
                """, "Car.number: a supertype declares this as the key, which is state; remove the body");
    }

    @Test
    void aComponentThatGivesNoInstanceItsKeyIsNoKey() {
        assertCarRefused("""
                @Receive void honk(Honk honk) {}
                @Receive int wheels(Wheels wheels) { return 4; }
                record Honk(@Key String plate) implements Message<Car> {} // here
                record Wheels(@Key String plate) implements Question<Car, Integer> {} // here
                record Plate(@Key String text) {} // here
                """, "Car.Honk.plate: only a KeyedSpawning contains the key of an instance; remove @Key, and send the"
                + " message to a KeyAddress",
                "Car.Wheels.plate: only a KeyedSpawning contains the key of an instance; remove @Key, and send the"
                        + " question to a KeyAddress",
                "Car.Plate.text: only a KeyedSpawning contains the key of an instance; remove @Key");
    }

    @Test
    void aKeyThatIsDeclaredAgainStaysOne() {
        assertAccepted("""
                interface Labelled { String plate(); }
                interface Numbered { @Key String plate(); }
                interface Signed { String plate(); }
                @ActorType abstract class Car implements Actor<Car>, Labelled, Numbered, Signed {
                    @Spawn void buy(Buy buy) {}
                    record Buy(@Key String plate) implements KeyedSpawning<Car> {}
                }
                @ActorType abstract class Bus implements Actor<Bus>, Numbered {
                    @Override public abstract String plate();
                    @Spawn void buy(Buy buy) {}
                    record Buy(@Key String plate) implements KeyedSpawning<Bus> {}
                }
                """);
    }
}
