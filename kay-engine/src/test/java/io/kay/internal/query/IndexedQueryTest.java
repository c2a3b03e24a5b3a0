package io.kay.internal.query;

import static io.kay.internal.query.Member__Fields.CARD;
import static io.kay.internal.query.Member__Fields.CODE;
import static io.kay.internal.query.Member__Fields.CREDIT;
import static io.kay.internal.query.Member__Fields.EMAIL;
import static io.kay.internal.query.Member__Fields.HOME_DOOR;
import static io.kay.internal.query.Member__Fields.HOME_FLOOR;
import static io.kay.internal.query.Member__Fields.JOINED;
import static io.kay.internal.query.Member__Fields.LEVEL;
import static io.kay.internal.query.Member__Fields.NUMBER;
import static io.kay.internal.query.Member__Fields.SCORE;
import static io.kay.internal.query.Member__Fields.SPONSOR;
import static io.kay.internal.query.Member__Fields.VISITS;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.PanicScope;
import io.kay.engine.KeptPanics;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.index.Explanation;
import io.kay.internal.query.Member.Level;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.query.Row;
import io.kay.test.ActorTestKit;

/** Which queries use an index, and that they find what a scan finds. */
@Slow
class IndexedQueryTest {

    private static final int MEMBERS = 1200;

    @AutoClose private final ActorTestKit kit =
            ActorTestKit.of(Member.class)
                    .settings(system -> system
                            .failurePolicy(FailurePolicy.PANIC)
                            .panicScope(PanicScope.INSTANCE))
                    .inOrder();
    private final Query<Member> all = Query.from(kit.system().actors(Member.class));
    private final Id<Member> everybody = kit.system().actors(Member.class).all();
    private final List<Id<Member>> ids =
            IntStream.range(0, MEMBERS).mapToObj(number -> kit.findOrSpawn(new Member.Join(number))).toList();

    private Explanation explain(Condition<Member> condition) {
        return all.where(condition).explain().join();
    }

    private void assertLooksUp(Condition<Member> condition, int rowsRead, int matches) {
        Query<Member> indexed = all.where(condition).select(List.of("number"));
        Query<Member> scanned = all.where(condition.or(VISITS.is(-1))).select(List.of("number"));

        assertThat(explain(condition)).isEqualTo(new Explanation(true, rowsRead, matches));
        assertThat(scanned.explain().join()).isEqualTo(new Explanation(false, kit.count(Member.class), matches));
        assertThat(indexed.ids().join()).isEqualTo(scanned.ids().join());
        assertThat(indexed.stream().map(Row::id).toList()).isEqualTo(scanned.stream().map(Row::id).toList());
    }

    @Test
    void eachKindOfValueIsLookedUp() {
        for (Condition<Member> condition : List.of(EMAIL.is("17@example.com"), CODE.is("ç€17"), SCORE.is(17.0),
                CREDIT.is(new BigDecimal("17.00")), CARD.is(new UUID(1, 17)), JOINED.is(Instant.ofEpochSecond(1, 17)),
                SPONSOR.is(ids.get(17)), SPONSOR.isNull(), NUMBER.is(17L))) {
            assertLooksUp(condition, 1, 1);
        }
        assertLooksUp(HOME_DOOR.is(17), 3, 3);
        assertLooksUp(EMAIL.is(""), 0, 0);
        assertLooksUp(Condition.of("home.door", Operator.IN, 17.5), 3, 0);
    }

    @Test
    void numbersAreEqualAsInAScan() {
        kit.send(ids.get(1), new Member.Rate(-0.0, new BigDecimal("1.50")));
        kit.send(ids.get(2), new Member.Rate(Double.longBitsToDouble(-1), new BigDecimal("1.5" + "0".repeat(200))));
        kit.send(ids.get(3), new Member.Rate(Double.NaN, new BigDecimal("0E+7")));

        assertLooksUp(SCORE.is(0.0), 2, 2);
        assertLooksUp(SCORE.is(Double.NaN), 2, 2);
        assertLooksUp(CREDIT.is(new BigDecimal("1.5")), 2, 2);
        assertLooksUp(CREDIT.is(BigDecimal.ZERO), 2, 2);
    }

    @Test
    void anAndTakesItsRarestPartAndAnOrAllOfThem() {
        assertLooksUp(HOME_FLOOR.is(1).and(HOME_DOOR.is(17)).and(VISITS.is(0)), 3, 1);
        assertLooksUp(HOME_DOOR.is(0).or(SCORE.is(1.0)).or(NUMBER.is(9L)), 4, 4);
        assertLooksUp(Condition.of("email", Operator.IN, "1@example.com", "2@example.com", "1@example.com", "x"), 2, 2);
        assertThat(explain(EMAIL.is("1@example.com").not()).usedIndex()).isFalse();
        assertThat(explain(SCORE.lessThan(2.0))).isEqualTo(new Explanation(false, MEMBERS, 2));
    }

    @Test
    void aCommonValueIsScannedAndARareOneOfTheSameFieldIsNot() {
        assertLooksUp(LEVEL.is(Level.PATRON), 0, 0);
        kit.send(everybody, new Member.Promote(100));

        assertLooksUp(LEVEL.is(Level.PATRON), 12, 12);
        assertThat(explain(LEVEL.is(Level.GUEST))).isEqualTo(new Explanation(false, MEMBERS, MEMBERS - 12));
    }

    @Test
    void aRowIsFoundAfterItHasMovedOrGoneToAnotherInstance() {
        assertLooksUp(EMAIL.is("5@example.com"), 1, 1);
        kit.send(ids.get(5), new Member.Leave(0));
        assertLooksUp(EMAIL.is("5@example.com"), 0, 0);
        IntStream.range(MEMBERS - 20, MEMBERS).forEach(last -> assertLooksUp(SCORE.is((double) last), 1, 1));

        kit.send(ids.getLast(), new Member.Leave(0));
        IntStream.range(MEMBERS, MEMBERS + 20).forEach(number -> kit.findOrSpawn(new Member.Join(number)));

        assertLooksUp(LEVEL.is(Level.PATRON).or(SCORE.is(MEMBERS - 1.0)), 0, 0);
    }

    @Test
    void aPausedInstanceIsFoundByItsEarlierValueAndSoAfterItsRollback() {
        KeptPanics.in(kit.system());
        kit.allowPanics().send(ids.get(5), new Member.Rename("half@example.com", true));

        assertLooksUp(EMAIL.is("5@example.com"), 1, 1);
        assertLooksUp(EMAIL.is("half@example.com"), 1, 0);
        assertThat(all.inspecting().where(EMAIL.is("half@example.com")).ids().join()).containsExactly(ids.get(5));

        kit.rollBackAndDrop();

        assertLooksUp(EMAIL.is("5@example.com"), 1, 1);
        assertLooksUp(EMAIL.is("half@example.com"), 0, 0);
    }
}
