package com.example.reader;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.net.URI;
import java.sql.Timestamp;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.KeyAddress;
import io.kay.hidden.Hidden;
import io.kay.imports.read.ReadOptions;
import io.kay.internal.row.form.ValueTexts;
import io.kay.value.ConvertedBy;

/** Null, the classes of the JDK that have a form, ordinary classes and converters. */
class AbsentValuesAndFormsTests {

    record Note(int number, @Nullable String text, @Nullable Integer stars, Optional<String> tag) {}

    record Ref<A>(KeyAddress<A> to) {}

    record All(LocalDateTime local, OffsetDateTime offset, ZonedDateTime zoned, LocalTime time, OffsetTime clock,
            Year year, YearMonth month, MonthDay day, Period period, ZoneId zone, ZoneOffset shift, Date date,
            Timestamp stamp, java.sql.Date sqlDate, Locale locale, Currency currency, URI uri, BigInteger big,
            @Nullable Set<Year> years, @Nullable List<List<@Nullable String>> grid,
            @Nullable HashMap<YearMonth, @Nullable Integer> sales, @Nullable Ref<Specimen> ref) {}

    static class Address {

        String city;
        String country = "FR";
        int floor = 1;

        @Override
        public String toString() {
            return city + " " + country + " " + floor;
        }
    }

    record Move(int number, Address to) {}

    record Card(Pin pin) {}

    @ConvertedBy(Pin.Digits.class)
    static class Pin {

        @Hidden int digits;

        interface Digits {

            static String toStored(Pin pin) { return String.valueOf(pin.digits); }

            static Pin fromStored(String text) {
                Pin pin = new Pin();
                pin.digits = Integer.parseInt(text);
                return pin;
            }
        }
    }

    @Test
    void aFileThatQuotesAllCellsHasNoEmptyText() {
        String quoted = "\"number\",\"text\"\n\"1\",\"\"\n";
        Note absent = new Note(1, null, null, Optional.empty());
        Note empty = new Note(1, "", null, Optional.empty());

        assertThat(Read.of(Note.class, quoted).all()).containsExactly(absent);
        assertThat(Read.of(Note.class, quoted + "\"1\",\n").all()).containsExactly(empty, absent);
        assertThat(Read.of(Note.class, "number,text\n\"1\",\"\"\n").all()).containsExactly(empty);
        assertThat(Read.of(Note.class, quoted + "\"2\",\"b\"\n".repeat(40_000) + "\"3\",\n").problem())
                .contains("first without quotes", "line 2");
    }

    @Test
    void eachFormatTellsNullFromAnEmptyText() {
        Note absent = new Note(1, null, null, Optional.empty());
        List<Note> notes = List.of(absent, new Note(2, "", null, Optional.empty()));

        assertThat(Read.of(Note.class, "number,text,stars,tag\n1,,,\n2,\"\",\"\",\"\"\n").all()).isEqualTo(notes);
        assertThat(Read.of(Note.class, "{\"number\":1,\"text\":null}\n{\"number\":2,\"text\":\"\"}\n").all())
                .isEqualTo(notes);
        assertThat(Read.of(Note.class, "number\ttext\tstars\n1\t\\N\t\\N\n2\t\t\\N\n",
                ReadOptions.NONE.withCells(cells -> cells.withBackslashEscapes(true))).all()).isEqualTo(notes);
        assertThat(Read.of(Note.class, "number\n1\n").all()).containsExactly(absent);
    }

    private static Read<All> read(String column, String cell, @Nullable ZoneId zone) {
        return Read.of(All.class, column + "\n\"" + cell.replace("\"", "\"\"") + "\"\n",
                zone == null ? ReadOptions.NONE : ReadOptions.NONE.withZone(zone));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            local    | 2030-01-31 12:00:00            | 2030-01-31T12:00 |
            local    | 1/31/2030 1:05 PM              | 2030-01-31T13:05 |
            local    | 2030-01-31 12:00:00+00         | 2030-01-31T13:00 | Europe/Paris
            offset   | 2030-01-31 12:00:00.5+01       | 2030-01-31T12:00:00.500+01:00 | UTC
            offset   | 31.07.2030 12:00               | 2030-07-31T12:00+02:00 | Europe/Paris
            zoned    | 2030-01-31 12:00[Europe/Paris] | 2030-01-31T12:00+01:00[Europe/Paris] | UTC
            zoned    | 2030-10-27T02:30+01:00[CET]    | 2030-10-27T02:30+01:00[CET] |
            time     | 9:30 PM                        | 21:30 |
            clock    | 12:00:00+01                    | 12:00+01:00 |
            year     | 2030.0                         | 2030 |
            month    | 2030-01                        | 2030-01 |
            day      | --01-31                        | --01-31 |
            period   | 1 year 2 mons -3 days          | P1Y2M-3D |
            zone     | Europe/Paris                   | Europe/Paris |
            shift    | +01                            | +01:00 |
            date     | 2030-01-31 12:00:00+01         | 2030-01-31T11:00:00Z |
            stamp    | 2030-01-31 12:00:00.000001     | 2030-01-31T12:00:00.000001Z | UTC
            sqlDate  | 31.01.2030                     | 2030-01-31 |
            locale   | en_US                          | en-US |
            currency | EUR                            | EUR |
            uri      | urn:isbn:1                     | urn:isbn:1 |
            big      | 10 000 000 000 000 000 000     | 10000000000000000000 |
            years    | {2031,2030,2031}               | [2031, 2030] |
            """)
    void aValueIsReadAsOthersAndAsKayWriteIt(String column, String cell, String expected, @Nullable ZoneId zone)
            throws ReflectiveOperationException {
        All all = read(column, cell, zone).all().getFirst();

        assertThat(ValueTexts.of(All.class.getMethod(column).invoke(all))).isEqualTo(expected);
        assertThat(read(column, expected, null).all()).containsExactly(all);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            local    | 2030-01-31 12:00+01          | set the option zone
            local    | 2030-02-30 12:00             | is no valid LocalDateTime
            offset   | 2030-01-31 12:00             | has no time zone
            date     | 2030-01-31 12:00             | has no time zone
            zoned    | 2030-10-27 02:30[CET]        | occurs twice
            time     | 12:00+01                     | would lose
            clock    | 12:00                        | has no offset
            month    | Jan-30                       | as 2030-01
            big      | 1.000                        | decimalSign
            uri      | NULL                         | emptyWord
            years    | [null]                       | is null
            sales    | {"2030-01":null,"2030-01":1} | twice
            """)
    void nothingIsGuessed(String column, String cell, String expected) {
        assertThat(read(column, cell, null).problem()).contains(column, expected);
    }

    @Test
    void collectionsAndGenericRecordsAreNested() {
        All all = Read.of(All.class, """
                {"grid": [["a", null], []], "sales": {"2030-01": null}, "ref": {"to": "x"}}
                """).all().getFirst();

        assertThat(all.toString()).contains("grid=[[a, null], []], sales={2030-01=null}");
        assertThat(all.ref().to()).isEqualTo(new KeyAddress<>(Specimen.class, "x"));
    }

    @Test
    void aFieldWithoutAColumnKeepsItsInitialValue() {
        assertThat(Read.of(Move.class, "number,to.city\n1,Nice\n2,\n").all()).map(move -> String.valueOf(move.to()))
                .containsExactly("Nice FR 1", "null");
        assertThat(Read.of(Move.class, "number,to_country,to_floor\n1,,3\n").all().getFirst().to())
                .hasToString("null null 3");
        assertThat(Read.of(Move.class, "number,to.city,to.flor\n1,Nice,3\n").problem()).contains("resembles");
        assertThat(Read.of(Move.class, "number,country\n1,DE\n").problem()).contains("begin its name with \"to.\"");
    }

    @Test
    void aConverterThatThrowsShowsNoHiddenValue() {
        Read<Card> read = Read.of(Card.class, "pin\n12\nx4711\n");

        assertThat(read.births().getFirst().pin().digits).isEqualTo(12);
        assertThat(read.problem()).contains("Digits.fromStored threw NumberFormatException").doesNotContain("4711");
    }
}
