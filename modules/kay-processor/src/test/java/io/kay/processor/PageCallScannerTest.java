package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageCallScannerTest {

    private static final String SOURCE = """
            package p;
            import io.kay.*;
            import io.kay.annotation.*;
            @ActorType %s abstract class Car implements Actor<Car> {
                <A> void go(World world, java.time.Duration time, KeyAddress<A> key, Id<A> id, Message<A> message) {
                    world.sendAfter(time, key, message);
                    world.timer("a").sendEvery(time, key, message);
                    world.timer("a").sendEvery(time, id, message);
                    world.send(key, message);
                }
            }
            """;
    private static final String ADVICE =
            " by key does not work in a page's Java actors; ask an actor of the server for the id, and use that";

    @TempDir Path temp;

    @Test
    void aCallByKeyInAPageIsAnError() {
        Compiler.Outcome outcome = new Compiler(temp).compile(Map.of("p/Car.java", SOURCE.formatted("@InBrowser")));

        assertThat(outcome.errors()).containsExactly("6: sendAfter" + ADVICE, "7: sendEvery" + ADVICE,
                "9: send" + ADVICE);
    }

    @Test
    void onAServerItIsNone() {
        assertThat(new Compiler(temp).compile(Map.of("p/Car.java", SOURCE.formatted(""))).all()).isEmpty();
    }
}
