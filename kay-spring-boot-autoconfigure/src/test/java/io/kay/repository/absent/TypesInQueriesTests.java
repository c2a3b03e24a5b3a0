package io.kay.repository.absent;

import static io.kay.repository.absent.Bill__Fields.ADDRESS;
import static io.kay.repository.absent.Bill__Fields.CODE;
import static io.kay.repository.absent.Bill__Fields.CODES;
import static io.kay.repository.absent.Bill__Fields.CODES_VALUE;
import static io.kay.repository.absent.Bill__Fields.DUE;
import static io.kay.repository.absent.Bill__Fields.LINES_SELLER;
import static io.kay.repository.absent.Bill__Fields.LOCALE;
import static io.kay.repository.absent.Bill__Fields.RATING;
import static io.kay.repository.absent.Bill__Fields.SEEN;
import static io.kay.repository.absent.Bill__Fields.SERIAL;
import static io.kay.repository.absent.Bill__Fields.SUMS;
import static io.kay.repository.absent.Bill__Fields.SUMS_KEY;
import static io.kay.repository.absent.Bill__Fields.TOTAL;
import static io.kay.repository.absent.Bill__Fields.USERS_KEY;
import static io.kay.repository.absent.Bill__Fields.WEIGHT;
import static io.kay.repository.absent.Bill__Fields.YEAR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Window;
import org.springframework.data.repository.NoRepositoryBean;

import io.kay.fixtures.Slow;
import io.kay.index.Explanation;
import io.kay.query.Condition;
import io.kay.query.FieldPath;
import io.kay.query.InvalidQueryException;
import io.kay.query.Query;
import io.kay.query.Row;
import io.kay.query.Summary;
import io.kay.repository.KayRepositories;
import io.kay.repository.KayRepository;
import io.kay.repository.absent.Bill.Code;
import io.kay.repository.absent.Bill.Money;
import io.kay.repository.absent.Bill.Weight;
import io.kay.scroll.PositionTokens;
import io.kay.scroll.WindowModel;
import io.kay.test.ActorTestKit;
import io.kay.text.QueryText;
import io.kay.value.KeepsOrder;

/** Two bills have all values, and four have none. They lie on two machines. */
@Slow
class TypesInQueriesTests {

    record Named(String number) {}

    interface View {
        Optional<Code> getCode();

        @Nullable
        Money getTotal();

        @Nullable
        String getAddressCity();
    }

    static class Bean {
        private @Nullable Locale locale;
        private @Nullable Weight weight;
    }

    static class Label {
        private final String text;

        Label(String number, Year year) {
            text = number + "/" + year;
        }
    }

    @NoRepositoryBean
    interface Bills extends KayRepository<Bill, String> {
        long countByCode(@Nullable Code code);

        long countByCodeNot(@Nullable Code code);

        long countByTotal(@Nullable Money total);

        long countByAddressIsNotNull();

        long countByDueBeforeAndSeenAfter(ZonedDateTime due, Date seen);

        long countByUsersContainingAndCodesIn(Bill.Role role, List<Code> codes);

        long countByLinkEndingWith(String end);

        Window<Row<Bill>> findTop1By(ScrollPosition position, Sort sort);
    }

    @NoRepositoryBean
    interface Ranges extends KayRepository<Bill, String> {
        long countByCodeLessThan(Code code);
    }

    private static final Bill.All NINE = bill(9);
    private static final Bill.All TEN = bill(10);

    @AutoClose private static final ActorTestKit KIT = ActorTestKit.of(Bill.class).machines(2).seed(1);

    static {
        KIT.actors(Bill.class).of("9").set(NINE);
        KIT.actors(Bill.class).of("10").set(TEN);
        List.of("a", "b", "c", "d").forEach(number -> KIT.actors(Bill.class).of(number).open());
    }

    private final Bills bills = KayRepositories.create(KIT.system(), Bills.class);
    private final Query<Bill> all = bills.query();

    @SuppressWarnings("JavaUtilDate") // users have such fields
    private static Bill.All bill(int n) {
        ZonedDateTime due = ZonedDateTime.parse("2130-01-01T12:00+01:00[Europe/Rome]").withDayOfMonth(n);
        Bill.Mail mail = new Bill.Mail("a@" + n);
        Money money = new Money("EUR" + n);
        Bill.Line line = new Bill.Line(BigDecimal.valueOf(n), Optional.ofNullable(n == 9 ? mail : null),
                Set.of(Bill.Role.AUDITOR));
        return new Bill.All(due, due.toLocalDateTime(), new Date(n), Year.of(n), n == 9 ? Locale.GERMANY : Locale.UK,
                URI.create("urn:bill:" + n), BigInteger.valueOf(n), Period.ofWeeks(n), new Code(n), new Weight(n),
                money,
                n == 9 ? new Bill.Address("Rome", new Bill.Address("Pisa", new Bill.Address("Bari", null)))
                        : new Bill.Address(null, null),
                new Bill.Photo(List.of(line), Map.of(Bill.Role.PAYER, due), List.of(money), List.of((byte) n)),
                List.of(line), Set.of(new Code(n)), List.of(money),
                n == 9 ? Map.of(Bill.Role.PAYER, List.of("ann"), Bill.Role.AUDITOR, List.of())
                        : Map.of(Bill.Role.PAYER, List.of("bob")),
                Collections.singletonMap(YearMonth.of(2030, n), n == 9 ? BigDecimal.ONE : null),
                Collections.singletonMap(Instant.ofEpochMilli(n - 9L), n == 9 ? line : null), new int[] {n},
                new Bill.Contact(mail), n);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            due = 2130-01-09T11:00:00Z                    | 9
            due = '2130-01-09T12:00+01:00[Europe/Rome]'   | 9
            issued = 2130-01-10                           | 10
            issued < 2130-01-09T12:01                     | 9
            issued > now and due > now + 1d and year < now | 9 10
            seen > 1970-01-01T00:00:00.009Z               | 10
            year != 9                                     | 10
            locale = 'de_DE' and term = 'P9W'             | 9
            link ends with ':9' and serial < 10           | 9
            code = 'C9' and codes contains 'C9'           | 9
            weight > 9000 and total.currency = 'EUR'      | 10
            total is null and address is null             | a b c d
            address is not null and address.city is null  | 10
            address.former is not null                    | 9
            lines.price > 9.5                             | 10
            lines.seller is null                          | 10
            users contains auditor                        | 9
            users.key > PAYER                             | 9
            users[auditor] is not null                    | 9
            sums.key between 2030-10 and 2031-01          | 10
            sums[2030-09] = 1.0                           | 9
            sums[2030-10] != 1                            | 9 a b c d
            sums[2030-10] is not null or rating = 9       | 9
            log.key > 1970-01-01T00:00:00Z                | 10
            log.value is null                             | 10
            log[1970-01-01T00:00:00Z].price = 9           | 9
            """)
    void aTextNamesValuesOfEachType(String text, String numbers) {
        for (int machine = 0; machine < 2; machine++) {
            assertThat(QueryText.where(on(machine), text).list(Named.class).join()).extracting(Named::number)
                    .containsExactlyInAnyOrder(numbers.split(" "));
        }
        assertThat(QueryText.where(all, QueryText.writtenOut(all, text)).condition())
                .isEqualTo(QueryText.where(all, text).condition());
    }

    private static Query<Bill> on(int machine) {
        return Query.from(KIT.machine(machine).system().actors(Bill.class));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            issued < 2030-01-31T12:00+02:00 | use a LocalDateTime, such as 2030-01-31T12:00
            sums contains 2030              | use a YearMonth, such as 2030-01
            locale = 'no such'              | use a Locale
            users contains NOBODY           | one of PAYER, AUDITOR
            code < 'C9'                     | put @KeepsOrder on its converter
            term > 'P1D'                    | term is a Period, which has no order
            marks contains 1                | marks is stored in one piece
            lines.readers is empty          | lines.readers is stored in one piece
            address = 'Rome'                | use is null, or compare address.city
            address                         | is not a boolean
            """)
    void whatCannotBeComparedIsRefused(String text, String reason) {
        assertThatThrownBy(() -> QueryText.where(all, text)).isInstanceOf(InvalidQueryException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void aConverterGivesNoOrderUnlessItSaysSo() {
        assertThatThrownBy(() -> all.orderBy(CODE.ascending())).hasMessageContaining("@KeepsOrder");
        assertThatThrownBy(() -> all.summary(CODE)).hasMessageContaining("@KeepsOrder");
        assertThatThrownBy(() -> KayRepositories.create(KIT.system(), Ranges.class))
                .hasMessageContaining("@KeepsOrder");
        assertThat(all.summary(WEIGHT).join().max()).isEqualTo(TEN.weight());
    }

    @Test
    void constantsTakeAndGiveTheDeclaredClasses() {
        Row<Bill> row = all.where(CODES.contains(NINE.code())
                .and(TOTAL.is(NINE.total()))
                .and(ADDRESS.isNotNull())
                .and(LINES_SELLER.isNotNull())
                .and(SUMS.contains(YearMonth.of(2030, 9)))).list().join().getFirst();

        assertThat(List.<Object>of(row.get(DUE), row.get(SEEN), row.get(LOCALE), row.get(SERIAL), row.get(CODE)))
                .containsExactly(NINE.due(), NINE.seen(), NINE.locale(), NINE.serial(), NINE.code());
        assertThat(all.where(CODE.isNull()).stream().map(each -> each.get(CODE))).hasSize(4).containsOnlyNulls();
    }

    @Test
    void groupsAndSummariesHaveTheDeclaredClasses() {
        for (Query<Bill> query : List.of(on(0), on(1))) {
            assertThat(query.countBy(DUE).join().keySet()).containsExactly(NINE.due(), TEN.due(), null);
            assertThat(query.countBy(CODES_VALUE).join()).containsOnlyKeys(NINE.code(), TEN.code());
            assertThat(query.countBy(USERS_KEY).join()).containsExactly(Map.entry(Bill.Role.PAYER, 2L),
                    Map.entry(Bill.Role.AUDITOR, 1L));
            assertThat(query.countBy(SUMS_KEY).join().firstEntry().getKey()).isEqualTo(YearMonth.of(2030, 9));
            assertThat(query.summary(YEAR).join()).isEqualTo(new Summary<>(2, null, null, NINE.year(), TEN.year()));
            assertThat(query.summary(DUE).join().max()).hasToString(TEN.due().toString());
            assertThat(query.summary(SERIAL).join().sum()).isEqualTo("19");
        }
    }

    @Test
    void aProjectionHasWhatWasStored() {
        for (Query<Bill> query : List.of(on(0), on(1))) {
            List<Bill.All> found = query.orderBy(RATING.ascending()).limit(3).list(Bill.All.class).join();

            assertThat(found.subList(0, 2)).usingRecursiveComparison().isEqualTo(List.of(NINE, TEN));
            assertThat(found.getFirst().users().keySet()).containsExactly(Bill.Role.values());
            assertThat(found.getLast()).hasAllNullFieldsOrPropertiesExcept("photo", "lines", "codes", "fees", "users",
                    "sums", "log", "marks");
        }
    }

    @Test
    void aResultMayBeAnInterfaceOrAClass() {
        assertThat(bills.findById("9", View.class).orElseThrow())
                .extracting(View::getCode, View::getTotal, View::getAddressCity)
                .containsExactly(Optional.of(NINE.code()), NINE.total(), "Rome");
        assertThat(bills.findById("a", View.class).orElseThrow()).extracting(View::getCode, View::getTotal)
                .containsExactly(Optional.empty(), null);
        assertThat(bills.findById("9", Bean.class).orElseThrow()).extracting(bean -> bean.locale, bean -> bean.weight)
                .containsExactly(NINE.locale(), NINE.weight());
        assertThat(bills.findById("9", Label.class).orElseThrow().text).isEqualTo("9/9");
        assertThatThrownBy(() -> bills.findById("9", Bill.class)).hasMessageContaining("cannot return Bill");
    }

    @Test
    void aResultThatCannotHoldAValueNamesTheWayOut() {
        record Rated(int rating) {}
        record Issued(Instant issued) {}
        record Marked(List<String> marks) {}

        assertThatThrownBy(() -> bills.findById("a", Rated.class)).hasMessageContaining("declare it as Integer");
        assertThatThrownBy(() -> all.list(Issued.class)).hasMessageContaining("declare it as LocalDateTime");
        assertThatThrownBy(() -> all.list(Marked.class)).hasMessageContaining("The int in Bill.marks cannot be read");
    }

    @Test
    void aRepositoryTakesTheDeclaredClassesAndNull() {
        assertThat(List.of(bills.countByCode(NINE.code()), bills.countByCodeNot(NINE.code()),
                bills.countByTotal(NINE.total()), bills.countByLinkEndingWith(":9"),
                bills.countByDueBeforeAndSeenAfter(TEN.due().plusDays(1), NINE.seen()),
                bills.countByUsersContainingAndCodesIn(Bill.Role.PAYER, List.of(TEN.code())))).containsOnly(1L);
        assertThat(List.of(bills.countByCode(null), bills.countByTotal(null))).containsOnly(4L);
        assertThat(List.of(bills.countByCodeNot(null), bills.countByAddressIsNotNull())).containsOnly(2L);
    }

    @ParameterizedTest
    @CsvSource({"due", "seen", "year", "locale", "serial", "weight"})
    void aTokenCarriesEachType(String field) {
        String next = WindowModel.of(bills.findTop1By(ScrollPosition.keyset(), Sort.by(field))).next();

        assertThat(bills.findTop1By(PositionTokens.parse(next), Sort.by(field))).extracting(row -> row.get("number"))
                .containsExactly("10");
    }

    @Test
    void indexesKeepAbsentValuesApart() {
        assertThat(all.where(CODE.isNull()).explain().join()).isEqualTo(new Explanation(true, 4, 4));
        assertThat(all.where(WEIGHT.isNull()).explain().join()).isEqualTo(new Explanation(true, 4, 4));
        for (Condition<Bill> present : List.of(WEIGHT.isNotNull(), WEIGHT.atLeast(new Weight(0)),
                WEIGHT.atMost(TEN.weight()))) {
            assertThat(all.where(present).explain().join()).isEqualTo(new Explanation(true, 2, 2));
        }
    }

    /** The endpoint refuses a query that compares a masked field. */
    @Test
    void askingWhetherARecordIsNullComparesItsFields() {
        assertThat(all.where(TOTAL.isNull()).compared()).extracting(FieldPath::name)
                .containsExactly("total.amount", "total.currency");
    }

    @Test
    void aRowWithThePresenceOfARecordTellsNullFromARecordOfNulls() {
        List<String> fields = new ArrayList<>(List.of("address.city"));
        fields.addAll(all.schema().presencesAround(fields));

        assertThat(all.select(fields).orderBy(RATING.ascending()).limit(3).stream().map(row -> row.state().toString()))
                .containsExactly("{address={city=Rome}}", "{address={city=null}}", "{address=null}");
    }
}
