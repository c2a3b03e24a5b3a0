package io.kay.processor;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

@Slow
class AccessorClashesTest extends RefusalTest {

    private static final String ID = ".id: id() is the Id that kay gives each instance, so state cannot have this name;"
            + " choose another, such as carId";

    @Test
    void aKeyNamedIdGetsOneError() {
        assertRefused("""
                @ActorType abstract class Car implements Actor<Car> {
                    @Key abstract UUID id(); // here
                    record Start(@Key UUID id) implements KeyedSpawning<Car> {}
                    @Spawn void start(Start start) {}
                }
                """, "Car" + ID);
    }

    @Test
    void soDoesInheritedStateOfThatName() {
        assertRefused("""
                abstract class Entity {
                    public abstract long id(); // here
                    public abstract void id(long value);
                }
                @ActorType abstract class Car extends Entity implements Actor<Car> {}
                """, "Entity" + ID);
    }

    @Test
    void namesOfObjectAndOfOtherSupertypesGetOneErrorEach() {
        assertRefused("""
                interface Named { default String name() { return ""; } }
                @ActorType abstract class Car implements Actor<Car>, Named {
                    abstract long wait(); // here
                    abstract void wait(long value);
                    public abstract long hashCode(); // here
                    abstract void hashCode(long value);
                    abstract String name(); // here
                    abstract void name(String value);
                }
                """,
                "Car.wait: this accessor cannot override public final void Object.wait; give the state another name",
                "Car.hashCode: this accessor cannot override public int Object.hashCode; give the state another name",
                "Car.name: this accessor cannot override public default String Named.name; give the state another name,"
                        + " or declare both alike");
    }

    @Test
    void accessorsThatOverrideAsJavaAllowsOrShareANameWithGeneratedCodeAreState() {
        StringBuilder state = new StringBuilder();
        for (String name : "row chunk owner tails stage held saved storing value at flush type key world yield record"
                .split(" ", -1)) {
            state.append("abstract long ").append(name).append("(); abstract void ").append(name).append("(long v);\n");
        }
        assertAccepted("""
                interface Named<T> { T name(); static int size() { return 0; } }
                @ActorType abstract class Car implements Actor<Car>, Named<String> {
                    public abstract String name(); abstract void name(String value);
                    abstract long size(); abstract void size(long value);
                    %s
                    record Start() implements Spawning<Car> {}
                    @Spawn void start(Start start) { this.yield(this.yield() + row()); }
                }
                """.formatted(state));
    }
}
