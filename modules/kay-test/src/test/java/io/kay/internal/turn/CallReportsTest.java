package io.kay.internal.turn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.hidden.Hidden;
import io.kay.inspect.InstanceWatch;
import io.kay.inspect.Party;
import io.kay.inspect.WatchedMessage;
import io.kay.plain.Calls;
import io.kay.test.ActorTestKit;
import io.kay.transaction.Unique;

/** What watches and traces show of transactions, within a domain and across two. */
@Slow
@Promise(page = "docs/watching.md", value = "A watch and a trace show each call of a transaction once")
class CallReportsTest {

    private static final String PIN = "pin-4711";

    @ActorType
    public static class Card {

        private World world;
        @Key private String owner;
        @Hidden private String pin = PIN;
        private long spent;
        @Unique private @Nullable String label;

        public void name(String text) {
            label = text;
            world.send(Shop.class, "shop", Shop::thank);
        }

        public void pay(long cents) {
            spent += cents;
            if (spent > 100) {
                throw new RefusedException("Too much for " + pin);
            }
            world.send(Shop.class, "shop", Shop::thank);
        }

        public void passOn(String other, long cents) {
            spent++;
            world.of(Card.class, other).pay(cents);
        }
    }

    @ActorType
    public static class Shop {

        private World world;
        @Key private String name;

        public void sell(String card, List<Long> prices) {
            prices.forEach(world.of(Card.class, card)::pay);
        }

        public void sellThrough(String card, String other) {
            world.of(Card.class, card).passOn(other, 1);
        }

        public void thank() {}
    }

    private final Spans spans = new Spans();
    private final ActorTestKit kit = ActorTestKit.of(Card.class, Shop.class)
            .failurePolicy(FailurePolicy.UNDO)
            .machines(2)
            .settings(builder -> builder.contextPropagator(spans))
            .seed(1);
    private final Id<Shop> shopId = kit.findOrSpawn(Calls.birth(Shop.class, "shop"));
    private final Shop shop = kit.actors(Shop.class).of(shopId);

    @AfterEach
    void close() {
        kit.close();
        assertThat(spans.open).isZero();
    }

    private Id<Card> id(String card) {
        return kit.findOrSpawn(Calls.birth(Card.class, card));
    }

    private String card(boolean far) {
        return IntStream.range(0, 100)
                .mapToObj(number -> "card " + number)
                .filter(key -> (Id.domain(id(key).bits()) != Id.domain(shopId.bits())) == far)
                .findFirst()
                .orElseThrow();
    }

    private List<WatchedMessage> watch(Id<?> id, Runnable request) {
        Engine home = (Engine) kit.machine(Id.domain(id.bits())).system();
        try (InstanceWatch watch = home.inspector().watch(id, Duration.ofMinutes(1), 100, () -> {}).join()) {
            spans.inRequest(request);
            kit.run();
            return Stream.generate(watch::next).takeWhile(Objects::nonNull).toList();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachCallHasItsOwnChangesSendsAndSpan(boolean far) {
        String card = card(far);

        List<WatchedMessage> seen = watch(id(card), () -> shop.sell(card, List.of(1L, 2L)));

        assertThat(seen).flatMap(WatchedMessage::changes)
                .map(change -> change.before() + " to " + change.after())
                .containsExactly("0 to 1", "1 to 3");
        assertThat(seen).allSatisfy(call -> {
            assertThat(call.sender().type()).isEqualTo("Shop");
            assertThat(call.sender().kind()).isEqualTo(far ? Party.Kind.DOMAIN : Party.Kind.ACTOR);
            assertThat(call.sent().getLast().type()).endsWith("Thank");
            assertThat(call.sent().getLast().to().type()).isEqualTo("Shop");
        });
        assertThat(calls()).containsExactly("request > Shop Sell > Card Pay", "request > Shop Sell > Card Pay",
                "request > Shop Sell");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusalShowsWhyAndWhatItHasRolledBack(boolean far) {
        String card = card(far);

        List<WatchedMessage> seen = watch(id(card), () -> refused(card));

        assertThat(seen).map(WatchedMessage::rolledBack).containsExactly(true, false);
        assertThat(seen).map(WatchedMessage::refusal).containsExactly(null, "Too much for ******");
        assertThat(seen).allMatch(call -> call.changes().isEmpty() && call.sentCount() == 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallerThatPassesARefusalOnShowsNoHiddenValueOfItsCallee(boolean far) {
        String card = card(far);

        assertThat(watch(shopId, () -> refused(card))).map(WatchedMessage::refusal)
                .containsExactly("Too much for ******");
        assertThat(spans.ended.stream().filter(span -> span.failure != null).map(span -> String.valueOf(span.failure)))
                .hasSize(2)
                .allMatch(text -> text.contains("Too much") && !text.contains(PIN));
    }

    private void refused(String card) {
        assertThatThrownBy(() -> shop.sell(card, List.of(1L, 200L))).hasMessage("Too much for " + PIN);
    }

    @Test
    void aCalleeThatCallsIsOneCall() {
        String far = card(true);
        String near = card(false);

        assertThat(watch(id(far), () -> shop.sellThrough(far, near))).hasSize(1);
        assertThat(calls()).containsExactly("request > Shop SellThrough > Card PassOn > Card Pay",
                "request > Shop SellThrough > Card PassOn", "request > Shop SellThrough");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLambdaPassesItsTraceToEachDomain(boolean farFirst) {
        List<String> cards = List.of(card(farFirst), card(!farFirst));

        List<WatchedMessage> seen = watch(id(cards.getLast()),
                () -> kit.transactions().run(() -> cards.forEach(card -> kit.actors(Card.class).of(card).pay(1))));

        assertThat(seen).map(call -> call.sender().kind()).containsExactly(Party.Kind.OUTSIDE);
        assertThat(calls()).containsExactly("request > Card Pay", "request > Card Pay");
    }

    @Test
    void theSendsOfALambdaStayInItsTrace() {
        String far = card(true);

        spans.inRequest(() -> kit.transactions().run(() -> {
            kit.actors(Card.class).of(far).pay(1);
            kit.actors(Shop.class).send(shopId, Shop::thank);
        }));
        kit.run();

        assertThat(spans.ended).map(span -> span.path).contains("request > Shop Thank");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallThatClaimsAUniqueValueIsOneCall(boolean callee) {
        kit.actors(Card.class).of("other").name("taken");
        Card card = kit.actors(Card.class).of("mine");
        Consumer<Runnable> caller = callee ? kit.transactions()::run : Runnable::run;

        List<WatchedMessage> seen = watch(id("mine"), () -> {
            assertThatThrownBy(() -> caller.accept(() -> card.name("taken"))).isInstanceOf(RefusedException.class);
            caller.accept(() -> card.name("free"));
        });

        assertThat(seen).map(call -> call.refusal() != null).containsExactly(true, false);
        assertThat(seen).map(call -> call.changes().size()).containsExactly(0, 1);
        assertThat(seen).map(call -> call.sent().stream().filter(sent -> sent.type().endsWith("Thank")).count())
                .containsExactly(0L, 1L);
        assertThat(spans.ended).filteredOn(span -> span.name.equals("Card Name"))
                .map(span -> span.failure != null)
                .containsExactly(true, false);
        assertThat(spans.ended).map(span -> span.path).containsOnlyOnce("request > Card Name > Shop Thank");
    }

    @Test
    void aRootKeepsItsSpanThroughConflicts() {
        List<String> cards = List.of(card(true), card(false));

        spans.inRequest(() -> {
            for (int i = 0; i < 10; i++) {
                String other = cards.get(1 - i % 2);
                var _ = kit.actors(Card.class).run(cards.get(i % 2), card -> card.passOn(other, 1));
            }
        });
        kit.advance(Duration.ofSeconds(2));

        assertThat(calls().filter("request > Card PassOn"::equals)).hasSize(10);
    }

    private Stream<String> calls() {
        return spans.ended.stream().filter(span -> span.name.matches(".* (Sell.*|Pay|PassOn)")).map(span -> span.path);
    }
}
