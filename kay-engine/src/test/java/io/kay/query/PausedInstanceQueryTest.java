package io.kay.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.Id;
import io.kay.IntList;
import io.kay.LongList;
import io.kay.Message;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.Spawning;
import io.kay.TextList;
import io.kay.TextMap;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.KeptPanics;
import io.kay.failure.FailurePolicy;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** A query reads an instance that a panic has paused as it was before the handler. */
class PausedInstanceQueryTest {

    private static final String LONG_DECIMAL = "1234567890123456789012345.5";

    /** Each value is changed in another way: replaced, shortened, extended or overwritten in place. */
    @ActorTrait
    interface Goods {
        record Spoil() implements Message<Goods> {}

        @Essential
        record Meddle(boolean fails) implements Message<Goods> {}

        int weight();

        void weight(int value);

        @MaxLength(8)
        String code();

        void code(String value);

        String label();

        void label(String value);

        String untouched();

        void untouched(String value);

        BigDecimal small();

        void small(BigDecimal value);

        BigDecimal large();

        void large(BigDecimal value);

        LongList grown();

        LongList overwritten();

        @MaxLength(4)
        IntList few();

        TextList tags();

        TextMap<Long> stock();

        default void fill(int weight) {
            weight(Math.abs(weight));
            code("c" + weight);
            label("label " + weight);
            untouched("same");
            small(BigDecimal.valueOf(weight));
            large(new BigDecimal(LONG_DECIMAL));
            for (long i = 0; i < 50; i++) {
                grown().add(i);
                overwritten().add(i);
            }
            few().add(weight);
            tags().add("wood");
            stock().put("north", 1L);
            if (weight < 0) {
                throw new IllegalStateException("a bug in the birth");
            }
        }

        @Receive
        default void spoil(Spoil spoil) {
            weight(-1);
            code("spoilt");
            label("x");
            small(new BigDecimal(LONG_DECIMAL));
            large(BigDecimal.ONE);
            grown().add(-1);
            overwritten().set(7, -1);
            few().add(-1);
            tags().clear();
            stock().put("south", 2L);
            throw new IllegalStateException("a bug");
        }

        @Receive
        default void meddle(Meddle meddle) {
            weight(-2);
            untouched("meddled");
            if (meddle.fails()) {
                throw new IllegalStateException("another bug");
            }
        }
    }

    @ActorType
    abstract static class InRows implements Actor<InRows>, Goods {
        record Pack(int weight) implements Spawning<InRows> {}

        @Spawn
        void pack(Pack pack) {
            fill(pack.weight());
        }
    }

    @ActorType(layout = ActorType.Layout.COLUMNS)
    abstract static class InColumns implements Actor<InColumns>, Goods {
        record Pack(int weight) implements Spawning<InColumns> {}

        @Spawn
        void pack(Pack pack) {
            fill(pack.weight());
        }
    }

    private final List<Id<? extends Goods>> ids = new ArrayList<>();
    private ActorTestKit kit;
    private boolean columns;

    private void start(ActorTestKitBuilder builder) {
        kit = builder.settings(system -> system.panicScope(PanicScope.INSTANCE).partitions(2)).inOrder().allowPanics();
        for (int weight = 1; weight <= 100; weight++) {
            ids.add(columns ? kit.spawn(new InColumns.Pack(weight)) : kit.spawn(new InRows.Pack(weight)));
        }
        kit.run();
    }

    private static ActorTestKitBuilder goods() {
        return ActorTestKit.of(InRows.class, InColumns.class).failurePolicy(FailurePolicy.PANIC);
    }

    @AfterEach
    void stop() {
        kit.close();
    }

    private void spoil(int... indexes) {
        for (int index : indexes) {
            kit.send(ids.get(index), new Goods.Spoil());
        }
        kit.run();
        assertThat(kit.panics()).hasSize(indexes.length);
    }

    private Query<?> all(ActorTestKit on) {
        return columns ? Query.from(on.system().actors(InColumns.class)) : Query.from(on.system().actors(InRows.class));
    }

    private static <A> long count(Query<A> all, String field, Operator operator, Object value) {
        return all.where(Condition.of(field, operator, value)).count().join();
    }

    private List<?> results(ActorTestKit on) {
        Query<?> all = all(on);
        List<Object> results = new ArrayList<>();
        results.add(all.list().join().stream().map(Row::values).toList());
        results.add(all.stream().map(Row::values).toList());
        results.add(all.groups(List.of("untouched"), List.of("weight", "small", "large")).join());
        Map.of("weight", 3, "code", "c3", "label", "label 3", "untouched", "same", "small", BigDecimal.valueOf(3),
                "large", new BigDecimal(LONG_DECIMAL), "id", ids.get(2))
                .forEach((field, value) -> results.add(count(all, field, Operator.IN, value)));
        Map.of("grown", -1L, "overwritten", 7L, "few", -1, "tags", "wood", "stock", "south")
                .forEach((field, value) -> results.add(count(all, field, Operator.CONTAINS, value)));
        results.add(count(all, "label", Operator.LIKE, "label%"));
        return results;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allResultsAreThoseFromBeforeThePanicsAndTheEvidenceStays(boolean inColumns) {
        columns = inColumns;
        start(goods());
        KeptPanics.in(kit.system());
        List<?> before = results(kit);
        spoil(0, 2, 3, 4, 99);
        Map<String, Object> left = kit.state(ids.get(2));

        assertThat(results(kit)).isEqualTo(before);
        assertThat(kit.state(ids.get(2))).isEqualTo(left).containsEntry("weight", -1);
        assertThat(count(all(kit).inspecting(), "weight", Operator.LESS, 0)).isEqualTo(5);

        kit.system().resume().join();
        assertThat(count(all(kit), "weight", Operator.LESS, 0)).isEqualTo(5);
    }

    @Test
    void neitherEssentialMessagesNorTheirPanicsShow() {
        start(goods());
        KeptPanics.in(kit.system());
        List<?> before = results(kit);
        spoil(2);
        kit.send(ids.get(2), new Goods.Meddle(false));
        kit.send(ids.get(2), new Goods.Meddle(true));
        kit.run();

        assertThat(kit.panics()).hasSize(2);
        assertThat(results(kit)).isEqualTo(before);
    }

    @Test
    void anotherMachineSeesTheSame() {
        start(goods().machines(2));
        List<?> before = results(kit.machine(1));
        spoil(2);

        assertThat(results(kit.machine(1))).isEqualTo(before);
    }

    @Test
    void aFailedBirthIsNotThereAndARestartChangesNothing() {
        start(goods().commits());
        List<?> before = results(kit);
        spoil(2);
        kit.spawn(new InRows.Pack(-3));
        kit.run();
        assertThat(results(kit)).isEqualTo(before);

        kit.crash();

        assertThat(kit.panics()).hasSize(2);
        assertThat(results(kit)).isEqualTo(before);
        kit.system().resume(_ -> true, ResumeAction.KILL_INSTANCE).join();
        assertThat(all(kit).count().join()).isEqualTo(99);
    }
}
