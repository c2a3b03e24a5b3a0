package com.example.conditions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.fixtures.Slow;
import io.kay.query.Condition;
import io.kay.query.InvalidQueryException;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.test.ActorTestKit;
import io.kay.text.QueryText;

@Slow
class TimesEntriesAndConstantsTests {

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Shelf.class).inOrder();
    private final Query<Shelf> all = Query.from(kit.system().actors(Shelf.class));

    @BeforeEach
    void fourShelves() {
        for (int i = 0; i < 4; i++) {
            kit.findOrSpawn(new Shelf.Build("" + i, i));
        }
    }

    private static String names(Query<Shelf> query) {
        return query.stream().map(row -> String.valueOf(row.get("name"))).sorted().collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            filled = now                                             | 0
            filled >= now - 1h                                       | 01
            filled>NOW-1H or filled<now()-150min                     | 03
            filled < now- 1 h 30m and now > 2                        | 3
            filled between now - 2h and now - PT1H                   | 12
            filled in (now, now -7200s,'now - 10800000ms')           | 023
            filled = now-1w + 7d - 1h                                | 1
            check < now + 15m                                        | 1
            not check < now + 15m                                    | 023
            day = now - 2d or day = now                              | 02
            now = 1 or now between 3 and 4                           | 13
            state = now                                              | 3
            state = NOW or state = 'Sold_Out'                        | 23
            state = OPEN                                             | 0
            state in (Open, sold_out)                                | 12
            state between sold_out and Now                           | 23
            lines.value.state = sold_out                             | 2
            stock['pear'] > 3                                        | 23
            stock [ "pear" ] between 1 and 4                         | 12
            stock['pear'] != 4                                       | 013
            stock['pear'] = 9 or stock['plum'] < 99 or now = 0       | 0
            stock['pear'] is null                                    | 0
            stock['it''s ]ä€'] in (1, 3) and stock['a7'] is not null | 13
            labels['de'] ends with ' 2'                              | 2
            labels[''] = 'none' and not labels['de'] = 'none'        | 123
            sold['pear'] < now - 90m                                 | 23
            lines[170].count >= 2                                    | 23
            lines[170].paid                                          | 2
            lines[170].state = sold_out or lines[170].note = 'n1'    | 12
            lines[170] is null                                       | 0
            notes[-3] = 'minus'                                      | 3
            distances[0.1.17.1] = 2                                  | 2
            """)
    void aTextFindsItsInstancesAlsoWhenItIsWrittenOut(String text, String names) {
        assertThat(names(QueryText.where(all, text))).isEqualTo(names);

        String written = QueryText.writtenOut(all, text);
        assertThat(QueryText.where(all, written).condition()).isEqualTo(QueryText.where(all, text).condition());
        assertThat(QueryText.writtenOut(all, written)).isEqualTo(written);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            filled > now - 1                   | 16 | one of the units ms, s, m
            filled > now-1y                    | 14 | years as days
            filled > now - 1M                  | 16 | m (minutes)
            filled > now - 1.5h and now = 1    | 16 | a whole number
            filled > now - 2 hours             | 16 | as in now - 1h
            filled > now() - interval '1 hour' | 18 | as in now - 1h
            filled > now -                     | 15 | as in now - 1h
            filled > now - 999999999999999w    | 16 | at most 1000 years
            filled > now 15m                   | 14 | write + as %2B
            filled > today                     | 10 | now - 1h
            filled between now and now - 1h    | 16 | lower one first
            now > now - 1h                     |  7 | a number
            name = now                         |  8 | in quotes
            state = open                       |  9 | differ only by case; write exactly one of OPEN, Open
            state in (now, secret)             | 16 | one of OPEN, Open, SOLD_OUT, now
            stock[secret] > 3                  |  7 | in quotes, as in stock['pear']
            stock['secret'] > 'x'              | 19 | a number
            stock['secret'] = 1.5              | 19 | a whole number from
            stock['secret']                    |  1 | not a boolean
            stock['secret'] ~ 3                | 17 | after stock[…]
            stock['secret' > 3                 |  6 | as in stock['pear'] > 3
            stock['secret'].count > 3          |  1 | compare stock[…]
            stok['secret'] > 3                 |  1 | did you mean 'stock'?
            lines['secret'].count > 3          |  7 | a number
            lines[1.5].count > 3               |  7 | a whole number from
            lines[1] > 3                       |  1 | compare lines[…].count, lines[…].state
            tags[0] = 'secret'                 |  1 | not a map, so it has no entries; compare size(tags), tags.value
            """)
    void aMistakeHasItsPlaceAndTheWayOut(String text, int position, String advice) {
        assertThatExceptionOfType(InvalidQueryException.class).isThrownBy(() -> QueryText.where(all, text))
                .withMessageContaining(advice)
                .withMessageNotContaining("secret")
                .returns(position, InvalidQueryException::position);
    }

    @Test
    void nowIsTheVirtualTimeAtWhichTheTextIsRead() {
        Query<Shelf> earlier = QueryText.where(all, "filled >= now - 2h");
        Instant start = all.now();
        kit.advance(Duration.ofHours(2));

        assertThat(names(earlier)).isEqualTo("012");
        assertThat(names(QueryText.where(all, "filled >= now - 2h"))).isEqualTo("0");
        assertThat(QueryText.writtenOut(all, "filled = now - 2h and state = sold_out"))
                .isEqualTo("filled = " + start + " and state = SOLD_OUT");
        assertThatThrownBy(() -> QueryText.writtenOut(all, "filled in (" + "now,".repeat(400) + "now)"))
                .hasMessageContaining("With an instant for each now");
    }

    @Test
    void aConditionWithNowIsNotWatchedAsItsTimeWouldStandStill() {
        ReactiveActorSystem reactive = new ReactiveActorSystem(kit.system());
        Query<Shelf> recent = QueryText.where(all, "filled >= now - 2h").limit(3);

        assertThatThrownBy(() -> reactive.watchQuery(recent, Duration.ofSeconds(1)).count().blockFirst())
                .isInstanceOf(InvalidQueryException.class)
                .hasMessageContaining("A condition with now cannot be watched");

        List<Long> counts = new ArrayList<>();
        var _ = reactive.watchQuery(QueryText.where(all, "now > 2"), Duration.ofSeconds(1))
                .count()
                .subscribe(counts::add);
        kit.advance(Duration.ofSeconds(1));
        assertThat(counts).as("of a field with the name now").hasSize(1);
    }

    @Test
    void javaNamesAnEntryInTheSameWayAndNoneOrdersOrIsSelected() {
        assertThat(names(all.where(Condition.of("lines[170].count", Operator.LESS, 3)))).isEqualTo("12");
        assertThatThrownBy(() -> all.select(List.of("stock['pear']"))).hasMessageContaining("select stock");
        assertThatThrownBy(() -> all.groups(List.of("stock['pear']"), List.of())).hasMessageContaining("cannot order");
    }

    @Test
    void anyTextIsAQueryOrAMistakeWithAPlace() {
        List<String> words = List.of("filled >", "filled in (", "filled between", "now", "now", "-", "+", "1h", "1",
                "stock", "lines", "[", "]", "['a']", "[1]", ".count", "is", "null", "and", ")", "()", ",", "'", "=");
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            String text = random.ints(random.nextInt(1, 7), 0, words.size())
                    .mapToObj(at -> words.get(at) + (random.nextBoolean() ? " " : ""))
                    .collect(Collectors.joining());
            try {
                assertThat(QueryText.where(all, QueryText.writtenOut(all, text)).condition()).as(text)
                        .isEqualTo(QueryText.where(all, text).condition());
            } catch (InvalidQueryException e) {
                assertThat(e.position()).as(text).isBetween(1, text.length() + 1);
            }
        }
    }
}
