package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.fixtures.Slow;

/** Which handlers are staged, and which are expected to write nothing. */
class BufferPlanTest {

    private static final String BASE = """
            package p;
            abstract class Base {
                abstract int x(); abstract void x(int value);
                int twice() { return 2 * x(); }
                void template() { hook(); }
                void hook() {}
            }
            """;
    private static final String CAR = """
            package p; import io.kay.*; import io.kay.annotation.*; import java.util.UUID;
            @ActorType abstract class Car extends Base implements Actor<Car> {
                record M() implements Message<Car> {}
                record Ten(UUID a, UUID b, UUID c, UUID d, UUID e) {}
                abstract Ten ten(); abstract void ten(Ten value);
                abstract IntList list();
                @MaxLength(2) abstract IntList bounded();
                @Override void hook() { x(1); }
                private int deep(int n) { return n == 0 ? x() : deep(n - 1); }
                static void take(Object any) {}
                class Inner {}
                @Receive void hear(M message) { %s }
            }
            """;

    @TempDir private Path temp;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            take(deep(super.twice()) + "" + this.ten() + id());     | false | true
            IntList it = list(); take(it.get(list().size()));       | false | true
            IntList it = list(); it.clear();                        | false | false
            take(list());                                           | false | false
            template();                                             | false | false
            list().forEach((int each) -> Car.this.x(each));         | false | false
            java.util.stream.IntStream.of(1).forEach(this::x);      | false | false
            ten(ten());                                             | true  | false
            x(x()); take("" + ten() + id());                        | false | false
            x(x()); take("" + ten() + id() + list().size());        | true  | false
            take(bounded().size());                                 | true  | true
            take(this);                                             | true  | false
            take(new Inner());                                      | true  | false
            """)
    @Slow
    void theBodyDecides(String body, boolean staged, boolean readsOnly) throws IOException {
        Compiler.Outcome outcome =
                new Compiler(temp).compile(Map.of("p/Base.java", BASE, "p/Car.java", CAR.formatted(body)));

        assertThat(outcome.errors()).isEmpty();
        assertThat(outcome.generated("p.Car__ActorType").contains("staged(0")).isEqualTo(staged);
        assertThat(outcome.generated("p.Car__ActorType").contains("readsOnly")).isEqualTo(readsOnly);
    }

    @Test
    void aMethodWithoutSourceMayDoAnything() throws IOException {
        Compiler.Outcome library = new Compiler(temp).compile(Map.of("p/Base.java", BASE));
        Compiler.Outcome outcome =
                new Compiler(temp).seeing(library).compile(Map.of("p/Car.java", CAR.formatted("twice();")));

        assertThat(outcome.generated("p.Car__ActorType")).contains("staged(0").doesNotContain("readsOnly");
    }
}
