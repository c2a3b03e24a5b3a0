package io.kay.internal.turn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.Actors;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.inspect.FlowView;
import io.kay.inspect.HandlersView;
import io.kay.inspect.Inspector;
import io.kay.inspect.InstanceWatch;
import io.kay.inspect.Party;
import io.kay.inspect.RowReader;
import io.kay.inspect.WatchedMessage;
import io.kay.internal.sample.Ranking;
import io.kay.message.MessageKind;
import io.kay.plain.Calls;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** The counters, the flow and the handlers count what the application has sent and called, and each of that once. */
@Slow
@Promise(page = "docs/inspector.md#find-an-instance", value = "The inspector counts each call once")
class CountedCallsTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @ActorType
    public static class Stock {
        @Key private String item;
        private long taken;

        public long take() {
            return ++taken;
        }

        public long look() {
            return taken;
        }

        public void refuse() {
            throw new RefusedException("No");
        }
    }

    @ActorType
    public static class Order {
        private World world;
        @Key private String name;

        public long place(String first, String second) {
            return world.of(Stock.class, first).take() + world.of(Stock.class, second).take();
        }

        public long passOn(String order) {
            return world.of(Order.class, order).place("pear", "plum");
        }

        public void remind() {
            world.send(Stock.class, "pear", Stock::take);
        }
    }

    @ActorType
    public abstract static class Shelf implements Actor<Shelf> {

        public record Build(@Key String name) implements KeyedSpawning<Shelf> {}

        public record Dust() implements Message<Shelf> {}

        @Key
        abstract String name();

        @Spawn
        void build(Build build) {}

        @Receive
        void dust(Dust dust) {}
    }

    private ActorTestKit kit = builder().inOrder();
    private int machines = 1;

    private static ActorTestKitBuilder builder() {
        return ActorTestKit.of(Stock.class, Order.class, Shelf.class);
    }

    @AfterEach
    void close() {
        kit.close();
    }

    private Stream<Inspector> inspectors() {
        return machines == 1 ? Stream.of(((Engine) kit.system()).inspector())
                : IntStream.range(0, machines).mapToObj(each -> ((Engine) kit.machine(each).system()).inspector());
    }

    private Map<String, Long> flow() {
        kit.run();
        return inspectors().flatMap(inspector -> inspector.sampler().flow(MINUTE).edges().stream())
                // Both domains count a message between them, and the page takes the count of the sender.
                .filter(edge -> edge.from().kind() != Party.Kind.DOMAIN && edge.kind() != MessageKind.ANSWER)
                .collect(Collectors.toMap(edge -> Objects.requireNonNullElse(edge.from().type(), "outside") + " "
                        + simple(edge.message()), FlowView.Edge::messages, Long::sum));
    }

    private Map<String, Long> handlers() {
        return inspectors().flatMap(inspector -> inspector.sampler().handlers(MINUTE).handlers().stream())
                .collect(Collectors.toMap(row -> simple(row.message()), HandlersView.Handler::calls, Long::sum));
    }

    private long handled(String type) {
        return inspectors().mapToLong(inspector -> inspector.type(type).orElseThrow().counters().handled()).sum();
    }

    private static String simple(String className) {
        return className.replaceAll(".*[.$]", "");
    }

    @Test
    void theBirthOfAFirstUseIsAPartOfItsCall() {
        Actors<Stock> stocks = kit.actors(Stock.class);
        assertThat(flow()).isEmpty();

        IntStream.range(0, 10).forEach(_ -> stocks.send("pear", Stock::take));
        IntStream.range(0, 10).forEach(number -> stocks.of("item " + number % 5).take());
        assertThat(stocks.of("only read").look()).isZero();
        assertThatThrownBy(stocks.of("refused")::refuse).isInstanceOf(RefusedException.class);

        assertThat(flow()).isEqualTo(Map.of("outside Take", 20L, "outside Look", 1L, "outside Refuse", 1L));
        assertThat(handlers()).isEqualTo(Map.of("Take", 20L, "Look", 1L, "Refuse", 1L));
        assertThat(handled("Stock")).isEqualTo(22);
    }

    @Test
    void aBirthThatComesWithAMessageCountsIfItHappens() {
        assertThat(flow()).isEmpty();

        IntStream.range(0, 10).forEach(number -> kit.system().send(new Shelf.Build("" + number % 2), new Shelf.Dust()));

        assertThat(flow()).isEqualTo(Map.of("outside Build", 2L, "outside Dust", 10L));
        assertThat(handlers()).isEqualTo(Map.of("Build", 2L, "Dust", 10L));
        assertThat(handled("Shelf")).isEqualTo(12);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void eachCallHasItsEdgeAndCountsOnceHoweverOftenItsHandlerRuns(int domains) {
        machines = domains;
        kit.close();
        kit = builder().machines(domains).seed(1);
        Actors<Order> orders = kit.actors(Order.class);
        assertThat(flow()).isEmpty();

        for (int i = 0; i < 10; i++) {
            orders.of("order " + i).place("item " + i, "plum");
            orders.of("order " + i).passOn("other " + i);
        }
        kit.transactions().run(() -> kit.actors(Stock.class).of("pear").take());

        assertThat(flow()).containsAllEntriesOf(Map.of("Order Take", 40L, "Order Place", 10L, "outside Take", 1L));
        assertThat(handlers()).containsAllEntriesOf(Map.of("Take", 41L, "Place", 20L, "PassOn", 10L));
        assertThat(List.of(handled("Order"), handled("Stock"))).containsExactly(30L, 41L);
    }

    @Test
    void theBusiestInstancesAreRankedByCallsAndNotByRuns() {
        Inspector inspector = inspectors().findFirst().orElseThrow();
        assertThat(flow()).isEmpty();

        kit.actors(Order.class).of("one").place("pear", "plum");
        kit.actors(Order.class).of("one").place("pear", "plum");

        assertThat(new RowReader(inspector, "Order").hottest(5).ranking().top()).map(Ranking.Entry::value)
                .containsExactly(2L);
    }

    @Test
    void aWatchShowsAMessageByKeyWithoutABirth() {
        Order order = kit.actors(Order.class).of("one");
        Id<Order> id = kit.findOrSpawn(Calls.birth(Order.class, "one"));
        try (InstanceWatch watch = inspectors().findFirst().orElseThrow().watch(id, MINUTE, 10, () -> {}).join()) {
            order.remind();
            kit.transactions().run(order::remind);
            kit.run();

            assertThat(Stream.generate(watch::next).takeWhile(Objects::nonNull)).flatMap(WatchedMessage::sent)
                    .map(sent -> simple(sent.type()))
                    .containsExactly("Take", "Take");
        }
    }
}
