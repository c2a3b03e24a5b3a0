package com.example.window;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import com.example.window.Ticket.Details;
import com.example.window.Tickets.Numbered;
import com.example.window.Tickets.Ranked;
import com.example.window.Tickets.Whole;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.data.domain.KeysetScrollPosition;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Window;
import org.springframework.data.repository.NoRepositoryBean;
import org.springframework.data.support.WindowIterator;

import io.kay.Id;
import io.kay.query.Row;
import io.kay.repository.KayRepositories;
import io.kay.repository.KayRepository;
import io.kay.scroll.InvalidPositionException;
import io.kay.scroll.PositionTokens;
import io.kay.scroll.WindowModel;
import io.kay.test.ActorTestKit;

class WindowsTests {

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Ticket.class).machines(2).inOrder();
    private final Tickets tickets = KayRepositories.create(kit.system(), Tickets.class);
    private final List<Id<Ticket>> ids = fill(kit);

    /** Ann has the tickets 0 to 7, and Bob 8 and 9. Each number is also the rank. */
    private static List<Id<Ticket>> fill(ActorTestKit kit) {
        List<Id<Ticket>> born = IntStream.range(0, 10)
                .mapToObj(i -> kit.spawn(new Ticket.Open(i, i < 8 ? "ann" : "bob", i)))
                .toList();
        kit.run();
        return born;
    }

    private Window<Ranked> ofAnn(ScrollPosition position) {
        return tickets.findTop3ByOwnerOrderByRankDesc("ann", position);
    }

    private static List<Integer> numbers(Window<?> window) {
        return window.map(row -> row instanceof Ranked ranked ? ranked.number() : ((Numbered) row).number())
                .getContent();
    }

    private List<Integer> iterated(ScrollPosition start) {
        List<Integer> seen = new ArrayList<>();
        WindowIterator.of(this::ofAnn).startingAt(start).forEachRemaining(ticket -> seen.add(ticket.number()));
        return seen;
    }

    @Test
    void topIsTheSizeOfEachWindowForAWindowIterator() {
        assertThat(iterated(ScrollPosition.keyset())).containsExactly(7, 6, 5, 4, 3, 2, 1, 0);
        assertThat(iterated(ScrollPosition.offset())).containsExactly(7, 6, 5, 4, 3, 2, 1, 0);
        assertThat(iterated(ScrollPosition.keyset().backward())).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
    }

    @Test
    void aPositionExcludesItsRowInBothDirections() {
        KeysetScrollPosition six = (KeysetScrollPosition) ofAnn(ScrollPosition.keyset()).positionAt(new Ranked(6, 6));
        KeysetScrollPosition three = (KeysetScrollPosition) ofAnn(six).positionAt(2);

        assertThat(six.getKeys()).containsEntry("rank", 6L).containsEntry("id", ids.get(6));
        assertThat(numbers(ofAnn(six))).containsExactly(5, 4, 3);
        assertThat(numbers(ofAnn(three))).containsExactly(2, 1, 0);
        assertThat(ofAnn(three).hasNext()).isFalse();
        assertThat(numbers(ofAnn(three.backward()))).containsExactly(6, 5, 4);
        assertThat(ofAnn(three.backward()).hasNext()).isTrue();
        assertThat(numbers(ofAnn(six.backward()))).containsExactly(7);
        assertThat(WindowModel.of(ofAnn(ofAnn(three).positionAt(2)))).isEqualTo(new WindowModel<>(List.of(), null));
    }

    @Test
    void anOffsetOrAPageableCountsRows() {
        Window<Numbered> second = tickets.findByOwner("ann", PageRequest.of(1, 4, Sort.by("rank")));

        assertThat(numbers(ofAnn(ScrollPosition.offset(0)))).containsExactly(6, 5, 4);
        assertThat(numbers(second)).containsExactly(4, 5, 6, 7);
        assertThat(second.positionAt(1)).isEqualTo(ScrollPosition.offset(5));
        assertThat(second.hasNext()).isFalse();
        assertThatThrownBy(() -> PositionTokens.format(second.positionAt(1))).hasMessageContaining("keyset()");
    }

    @Test
    void rowsDoNotShowWhatOnlyThePositionNeeds() {
        Window<Row<Ticket>> rows =
                tickets.findByOwner("ann", ScrollPosition.keyset(), PageRequest.of(0, 2, Sort.by("tagsSize")));

        assertThat(rows).hasSize(2).allSatisfy(row -> assertThat(row.fields()).isEqualTo(tickets.query().selected()));
    }

    @Test
    void aWindowMayBeUnlimitedOrComeLater() {
        Window<Numbered> all = tickets.findByOrderByRank(ScrollPosition.keyset(), Numbered.class);
        CompletableFuture<List<Integer>> later =
                tickets.findTop3ByOrderByRank(all.positionAt(4)).map(WindowsTests::numbers).toFuture();
        kit.run();

        assertThat(all).hasSize(10);
        assertThat(all.hasNext()).isFalse();
        assertThat(later).isCompletedWithValue(List.of(5, 6, 7));
    }

    @Test
    void aPositionMayBeMadeByHand() {
        kit.send(ids.get(4), new Ticket.Close());
        ScrollPosition closed = ScrollPosition.forward(Map.of("state", Ticket.State.CLOSED, "id", Id.none()));

        assertThat(numbers(ofAnn(ScrollPosition.forward(Map.of("rank", 2, "id", Id.none())))))
                .containsExactly(2, 1, 0);
        assertThat(tickets.findAll(closed, Sort.by("state"), Limit.of(5))).containsExactly(ids.get(4));
        ScrollPosition parsed = PositionTokens.parse(PositionTokens.format(closed));
        assertThat(tickets.findTop1By(parsed, Sort.by("state"), Whole.class).map(Whole::id))
                .containsExactly(ids.get(4));
    }

    @Test
    void aTokenOutlivesItsRowAndTheProcess() {
        try (ActorTestKit durable = ActorTestKit.of(Ticket.class).commits().inOrder()) {
            List<Id<Ticket>> stored = fill(durable);
            String token = WindowModel.of(KayRepositories.create(durable.system(), Tickets.class)
                    .findTop3ByOwnerOrderByRankDesc("ann", ScrollPosition.keyset())).next();
            durable.send(stored.get(5), new Ticket.Drop());
            durable.run();
            durable.crash();

            assertThat(durable.count(Ticket.class)).isEqualTo(9);
            assertThat(numbers(KayRepositories.create(durable.system(), Tickets.class)
                    .findTop3ByOwnerOrderByRankDesc("ann", PositionTokens.parse(token)))).containsExactly(4, 3, 2);
        }
    }

    @Test
    void aTokenKeepsExtremeValuesApartFromTheirNeighbours() {
        BigDecimal huge = BigDecimal.TEN.pow(600);
        List<Details> extremes = List.of(
                new Details("\ud800", huge, Instant.MAX, Duration.ofSeconds(Long.MAX_VALUE, 999_999_999), Double.NaN,
                        '\ud800'),
                new Details("\ud801", huge.add(BigDecimal.ONE), Instant.MAX.minusNanos(1),
                        Duration.ofSeconds(Long.MIN_VALUE), Double.MIN_VALUE, '\ud801'),
                new Details("\0", new BigDecimal("1E-32000"), Instant.MIN, Duration.ofNanos(-1), 0.1, ' '),
                new Details("null", new BigDecimal("1E+32000"), Instant.MIN.plusNanos(1),
                        Duration.ofSeconds(Long.MIN_VALUE, 1), Math.nextUp(0.1), '?'),
                new Details("?", BigDecimal.ONE, Instant.MAX, Duration.ofSeconds(-61, 5), -0.0, '\0'));
        for (int i = 0; i < extremes.size(); i++) {
            kit.send(ids.get(i), new Ticket.Describe(extremes.get(i)));
            kit.send(ids.get(i), new Ticket.Rank(Long.MAX_VALUE - i));
        }
        for (String field : List.of("rank", "due", "id", "number", "details.note", "details.price", "details.seen",
                "details.span", "details.weight", "detailsLetter", "tagsSize")) {
            List<Id<Ticket>> seen = new ArrayList<>();
            for (String token = ""; token != null && seen.size() <= ids.size();) {
                var one = WindowModel.of(tickets.findTop1By(PositionTokens.parse(token), Sort.by(field), Whole.class));
                seen.add(one.content().getFirst().id());
                token = one.next();
            }
            assertThat(seen).as(field).isEqualTo(tickets.findAll(Sort.by(field), Id.class));
        }
    }

    interface NumberOnly {
        int getNumber();
    }

    record Priced(BigDecimal detailsPrice) {}

    @Test
    void noTokenShowsAValueThatTheResultLeavesOut() {
        for (Class<?> result : List.of(Numbered.class, NumberOnly.class, Id.class)) {
            Window<?> first = tickets.findTop1By(ScrollPosition.keyset(), Sort.by("owner"), result);

            assertLeftOut(() -> WindowModel.of(first), "owner");
            assertLeftOut(() -> PositionTokens.format(first.positionAt(0)), "owner");
        }
        assertLeftOut(() -> WindowModel.of(tickets.findTop1By(ScrollPosition.keyset(),
                Sort.by("details.price", "details.note"), Priced.class)), "details.note");
        assertThat(WindowModel.of(tickets.findTop1By(ScrollPosition.keyset(), Sort.by("number"), NumberOnly.class))
                .next()).isNotNull();
    }

    @Test
    void anOrderInTheMethodsNameIsRefusedEvenIfAllRowsFitOneWindow() {
        assertLeftOut(() -> WindowModel.of(tickets.findByOrderByRank(ScrollPosition.keyset(), Numbered.class)), "rank");
    }

    @Test
    void aTokenFromElsewhereCannotProbeAValueThatTheResultLeavesOut() {
        String token = PositionTokens.format(ScrollPosition.forward(Map.of("rank", 99, "id", Id.none())));

        assertLeftOut(() -> tickets.findByOrderByRank(PositionTokens.parse(token), Numbered.class), "rank");
    }

    private static void assertLeftOut(ThrowingCallable call, String field) {
        assertThatThrownBy(call).isInstanceOf(InvalidPositionException.class)
                .hasMessageContaining("add '" + field + "' to the result");
    }

    @Test
    void aKeyThatIsTooLongForATokenIsNamed() {
        assertThatThrownBy(() -> PositionTokens.format(ScrollPosition.forward(Map.of("note", "x".repeat(70_000)))))
                .hasMessageContainingAll("[note]", "order by a shorter field")
                .hasNoCause();
    }

    @Test
    void aTokenThatIsCutOrChangedIsRefused() {
        String token = PositionTokens.format(ofAnn(ScrollPosition.keyset()).positionAt(0));
        List<String> wrong = new ArrayList<>(List.of("undefined", "eyJpZCI6IDF9", "%", token + "AAAA"));
        for (int i = 1; i < token.length(); i++) {
            wrong.add(token.substring(0, i));
            wrong.add(token.substring(0, i - 1) + (token.charAt(i - 1) == 'A' ? 'B' : 'A') + token.substring(i));
        }

        assertThat(token).matches("[\\w-]+");
        assertThat(wrong).allSatisfy(text -> assertThatThrownBy(() -> PositionTokens.parse(text))
                .isInstanceOf(InvalidPositionException.class)
                .hasMessageContaining("is damaged"));
    }

    @Test
    void aPositionThatDoesNotFitIsRefusedWithItsCause() {
        ScrollPosition ascending =
                tickets.findTop1By(ScrollPosition.keyset(), Sort.by("rank"), Ranked.class).positionAt(0);
        Map<String, Object> withNull = new HashMap<>(Map.of("id", ids.getFirst()));
        withNull.put("rank", null);

        assertRefused(ascending, "another order");
        assertRefused(ScrollPosition.forward(Map.of("rank", 1)), "no value for 'id'");
        assertRefused(ScrollPosition.forward(withNull), "no value for 'rank'");
        assertRefused(ScrollPosition.forward(Map.of("rank", "1E999999999", "id", Id.none())), "wrong value for 'rank'");
        assertRefused(ScrollPosition.forward(Map.of("rank", 1, "id", "1")), "wrong value for 'id'");
    }

    private void assertRefused(ScrollPosition position, String cause) {
        assertThatThrownBy(() -> ofAnn(PositionTokens.parse(PositionTokens.format(position))))
                .isInstanceOf(InvalidPositionException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void theTokenOfAnotherOwnerShowsNoneOfHisRows() {
        ScrollPosition ofBob = tickets.findTop3ByOwnerOrderByRankDesc("bob", ScrollPosition.keyset()).positionAt(0);

        assertThat(numbers(ofAnn(PositionTokens.parse(PositionTokens.format(ofBob))))).containsExactly(7, 6, 5);
    }

    @NoRepositoryBean
    interface WithoutPosition extends KayRepository<Ticket, Id<Ticket>> {

        Window<Numbered> findByOwner(String owner);
    }

    @NoRepositoryBean
    interface WithoutWindow extends KayRepository<Ticket, Id<Ticket>> {

        List<Numbered> findByOwner(String owner, ScrollPosition position);
    }

    @Test
    void mistakesSayWhatWouldBeRight() {
        assertThatThrownBy(() -> KayRepositories.create(kit.system(), WithoutPosition.class))
                .hasMessageContaining("add a ScrollPosition parameter");
        assertThatThrownBy(() -> KayRepositories.create(kit.system(), WithoutWindow.class))
                .hasMessageContaining("return a Window");
        assertThatThrownBy(() -> ofAnn(null)).hasMessageContaining("ScrollPosition.keyset()");
        assertThatThrownBy(() -> tickets.findAll(ScrollPosition.keyset(), Sort.unsorted(), Limit.of(0)))
                .hasMessageContaining("is 0; use 1 or more");
    }
}
