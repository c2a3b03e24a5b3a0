package io.kay.processor;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

@Slow
class EmitScannerTest extends RefusalTest {

    @Test
    void whatMayBeARecordOfValuesIsAccepted() {
        assertAccepted("""
                sealed interface News {}
                record Line(Id<Room> room, List<Optional<Line>> quoted, int[] marks) implements News {}
                @ActorType abstract class Room implements Actor<Room> {
                    <T extends News> void all(World world, Line line, News news, Object any, T some) {
                        world.emit(line);
                        world.emit(news);
                        world.emit(any);
                        world.emit(some);
                    }
                }
                """);
    }

    @Test
    void whatCanNeverBeEmittedIsRefused() {
        assertRefused("""
                record Part(Map<String, Object> things) {}
                record Vague(List<Part> parts) {}
                @ActorType abstract class Room implements Actor<Room> {
                    void all(World world, Vague vague) {
                        world.emit("text"); // here
                        world.emit(1); // here
                        world.emit(vague); // here
                    }
                }
                """, "String cannot be emitted; put the value into a record",
                "int cannot be emitted; put the value into a record",
                "Vague cannot be emitted, as it contains the type Object; use texts, numbers, ids, records and collections of them");
    }
}
