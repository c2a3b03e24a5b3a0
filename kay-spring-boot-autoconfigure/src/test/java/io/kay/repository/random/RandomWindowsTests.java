package io.kay.repository.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Window;
import org.springframework.data.repository.NoRepositoryBean;

import io.kay.Id;
import io.kay.annotation.ActorType;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.query.FieldPath;
import io.kay.query.Ordering;
import io.kay.query.Row;
import io.kay.repository.KayRepositories;
import io.kay.repository.KayRepository;
import io.kay.repository.random.Model.Entry;
import io.kay.repository.random.Thing.InColumns;
import io.kay.repository.random.Thing.InRows;
import io.kay.scroll.PositionTokens;
import io.kay.scroll.WindowModel;
import io.kay.test.ActorTestKit;

/** Scrolls by each field that can order. Each position travels as a token, to a machine that is chosen at random. */
@Slow
@Promise(page = "docs/queries.md#scroll-by-position", value = "Scrolling skips no instance")
class RandomWindowsTests {

    @NoRepositoryBean
    interface Things<A> extends KayRepository<A, String> {

        Window<Row<A>> findAll(ScrollPosition position, Sort sort, Limit limit);
    }

    @NoRepositoryBean
    interface Rows extends Things<InRows> {}

    @NoRepositoryBean
    interface Columns extends Things<InColumns> {}

    @ParameterizedTest
    @CsvSource({"ROWS, 3", "COLUMNS, 1"})
    void windowsInBothDirectionsAgreeWithAPlainModel(ActorType.Layout layout, int machines) {
        Seeds.of(RandomWindowsTests.class, 1, 1).forEach(seed -> {
            Random random = new Random(31 * seed + layout.ordinal());
            try (ActorTestKit kit = ActorTestKit.of(InRows.class, InColumns.class).machines(machines).seed(seed)) {
                boolean rows = layout == ActorType.Layout.ROWS;
                List<Entry> entries = rows
                        ? RandomQueriesTests.fill(random, kit, data -> new InRows.Make(data.name(), data),
                                new InRows.Drop())
                        : RandomQueriesTests.fill(random, kit, data -> new InColumns.Make(data.name(), data),
                                new InColumns.Drop());
                Class<? extends Things<?>> type = rows ? Rows.class : Columns.class;
                check(random, entries, IntStream.range(0, machines)
                        .<Things<?>>mapToObj(i -> KayRepositories.create(kit.machine(i).system(), type))
                        .toList());
            }
        });
    }

    private static void check(Random random, List<Entry> entries, List<Things<?>> machines) {
        List<FieldPath> fields =
                machines.getFirst().query().schema().paths().stream().filter(FieldPath::isSingle).toList();
        for (FieldPath field : fields) {
            List<Ordering<?>> order = new ArrayList<>(List.of(new Ordering<>(field.name(), random.nextBoolean())));
            for (int more = random.nextInt(3); more > 0; more--) {
                order.add(new Ordering<>(fields.get(random.nextInt(fields.size())).name(), random.nextBoolean()));
            }
            List<Id<?>> expected =
                    entries.stream().sorted(RandomQueriesTests.comparator(order)).<Id<?>>map(Entry::id).toList();

            assertThat(scroll(random, machines, order, false)).as("forward by %s", order).isEqualTo(expected);
            assertThat(scroll(random, machines, order, true)).as("backward by %s", order).isEqualTo(expected);
        }
    }

    private static List<Id<?>> scroll(Random random, List<Things<?>> machines, List<Ordering<?>> order,
            boolean backward) {
        Sort sort = Sort.by(order.stream()
                .map(key -> key.descending() ? Sort.Order.desc(key.field()) : Sort.Order.asc(key.field()))
                .toList());
        List<Id<?>> seen = new ArrayList<>();
        String token = backward ? PositionTokens.format(ScrollPosition.keyset().backward()) : "";
        while (token != null && seen.size() < 1000) {
            WindowModel<? extends Row<?>> window = WindowModel.of(machines.get(random.nextInt(machines.size()))
                    .findAll(PositionTokens.parse(token), sort, Limit.of(random.nextInt(1, 40))));
            assertThat(window.content()).isNotEmpty();
            seen.addAll(backward ? 0 : seen.size(), window.content().stream().<Id<?>>map(Row::id).toList());
            token = window.next();
        }
        return seen;
    }
}
