package com.example.reader;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.annotation.MaxLength;
import io.kay.imports.DateOrder;
import io.kay.imports.read.ReadOptions;

/** The spellings of single values. Each stands in a file with semicolons, which has no usual decimal sign. */
@Timeout(60)
class ValuesTests {

    record Pair<T>(T first, Optional<T> second) {}

    record All(Optional<Integer> whole, Optional<Long> large, Optional<Byte> tiny, Optional<BigDecimal> decimal,
            Optional<Double> real, Optional<Float> single, Optional<Boolean> flag, Optional<Character> letter,
            Optional<Specimen.Stage> stage, Optional<LocalDate> day, Optional<Instant> at, Optional<Duration> took,
            Optional<UUID> uuid, Optional<Id<Specimen>> friend, Optional<KeyAddress<Specimen>> owner,
            @MaxLength(12) Optional<String> text, Optional<List<String>> tags, Optional<Map<Integer, LocalDate>> map,
            Optional<Pair<Long>> pair) {}

    private static Read<All> read(String column, String cell, ReadOptions options) {
        return Read.of(All.class, column + ";other\n\"" + cell.replace("\"", "\"\"") + "\";x\n", options);
    }

    private static ReadOptions options(String option) {
        return switch (option) {
            case null -> ReadOptions.NONE;
            case ".", "," -> ReadOptions.NONE.withDecimalSign(option.charAt(0));
            case "list,", "list;" -> ReadOptions.NONE.withCells(cells -> cells.withListSeparator(option.charAt(4)));
            case "DAY_FIRST", "MONTH_FIRST" -> ReadOptions.NONE.withDateOrder(DateOrder.valueOf(option));
            default -> ReadOptions.NONE.withZone(ZoneId.of(option));
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            whole   | +12            | 12 |
            whole   | 12,00          | 12 |
            whole   | \u221212       | -12 |
            whole   | 1.234.567      | 1234567 |
            whole   | 1 234          | 1234 |
            whole   | 1,234          | 1234 | .
            whole   | 1.000          | 1 | .
            large   | -9223372036854775808 | -9223372036854775808 |
            decimal | 2,20           | 2.20 |
            decimal | 0,125          | 0.125 |
            decimal | 1234.567       | 1234.567 |
            decimal | 1.234,50       | 1234.50 |
            decimal | 1,234.500      | 1234.500 |
            decimal | 1'234.5        | 1234.5 |
            decimal | 1\u202F234,567 | 1234.567 |
            decimal | .5             | 0.5 |
            decimal | (12.50)        | -12.50 |
            decimal | 12,50-         | -12.50 |
            decimal | 1.234          | 1234 | ,
            decimal | 1,234          | 1.234 | ,
            decimal | 1,234E-2       | 0.01234 |
            whole   | £23,705        | 23705 | .
            decimal | -$1,234.50     | -1234.50 |
            decimal | $ (12.50)      | -12.50 |
            decimal | (£12.50)       | -12.50 |
            decimal | -1.234,50\u00A0€ | -1234.50 |
            tags    | Gold, Silver,  | [Gold, Silver] | list,
            tags    | a,b;c          | [a,b, c] | list;
            tags    | ["a;b"]        | [a;b] | list;
            real    | 0.10000000000000001 | 0.1 |
            real    | -Infinity      | -Infinity |
            single  | 16777216       | 1.6777216E7 |
            flag    | t              | true |
            flag    | FALSCH         | false |
            flag    | Yes            | true |
            stage   | in use         | IN_USE |
            day     | 2024/2/1       | 2024-02-01 |
            day     | 20240201       | 2024-02-01 |
            day     | 1.2.2024       | 2024-02-01 |
            day     | 13/02/2024     | 2024-02-13 |
            day     | 2/13/2024 0:00 | 2024-02-13 |
            day     | 01/02/2024     | 2024-02-01 | DAY_FIRST
            day     | 01/02/2024     | 2024-01-02 | MONTH_FIRST
            day     | 01-FEB-2024    | 2024-02-01 |
            day     | February 1, 2024 | 2024-02-01 |
            at      | 2030-01-01 12:00:00+00 | 2030-01-01T12:00:00Z |
            at      | 2030-01-01 12:00:00.25+05:30 | 2030-01-01T06:30:00.250Z |
            at      | 2030-01-01T12:00-0100 | 2030-01-01T13:00:00Z |
            at      | 2030-01-01 12:00:00 UTC | 2030-01-01T12:00:00Z | Asia/Tokyo
            at      | Tue, 1 Jan 2030 12:00:00 GMT | 2030-01-01T12:00:00Z |
            at      | 7/13/2030 12:30 AM | 2030-07-12T22:30:00Z | Europe/Berlin
            at      | 2030-01-01     | 2029-12-31T23:00:00Z | Europe/Berlin
            took    | 1 day 02:03:04.5 | PT26H3M4.5S |
            took    | -00:00:01.5    | PT-1.5S |
            took    | -1 days +02:00:00 | PT-22H |
            took    | 90m            | PT1H30M |
            uuid    | {123E4567E89B12D3A456426614174000} | 123e4567-e89b-12d3-a456-426614174000 |
            owner   | ann            | Specimen ann |
            text    | 't Hart        | 't Hart |
            text    | '=1            | '=1 |
            tags    | {a,"b \\"c",d e} | [a, b "c, d e] |
            map     | {"1": "2.1.2030"} | {1=2030-01-02} |
            pair    | {"First": 1}   | Pair[first=1, second=Optional.empty] |
            """)
    void hasOneMeaning(String column, String cell, String expected, String option) {
        assertThat(read(column, cell, options(option)).all()).singleElement()
                .asString()
                .contains(column + "=Optional[" + expected + "]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            decimal | 1.234          | option decimalSign |
            decimal | -1,234         | option decimalSign |
            whole   | 1,000          | option decimalSign |
            decimal | 19,99          | not a number with the decimal sign '.' | .
            decimal | 1.234,5        | not a number with the decimal sign '.' | .
            decimal | 0.125          | not a number with the decimal sign ',' | ,
            decimal | 1,23,4         | not a number |
            decimal | 12 34          | not a number |
            decimal | 12 EUR         | not a number |
            decimal | --1            | not a number |
            decimal | -              | not a number |
            decimal | 1E+999999999   | exponent beyond |
            large   | 1E+999999999   | exponent beyond |
            real    | 1E-99999999999 | exponent beyond |
            large   | 1.2E+17        | spreadsheet rounds |
            large   | 9223372036854775808 | does not fit |
            tiny    | 128            | holds -128 to 127 |
            whole   | 1.5            | not a whole number |
            real    | 9007199254740993 | would lose digits |
            real    | 1e-400         | would lose digits |
            real    | 1f             | not a number |
            single  | 16777217       | would lose digits |
            single  | 1e39           | does not fit |
            flag    | 2              | neither true nor false |
            letter  | ab             | not one character |
            stage   | new-           | one of NEW, IN_USE |
            day     | 01/02/2024     | option dateOrder |
            day     | 13/02/2024     | which is MONTH_FIRST | MONTH_FIRST
            day     | 13/02/24       | century |
            day     | 2023-02-29     | does not exist |
            day     | 45292          | spreadsheet's days |
            day     | 2024-02-01 10:00 | time of day |
            at      | 1893499200     | seconds or milliseconds |
            at      | 2030-01-01 12:00 | option zone |
            at      | 2030-01-01 12:00 IST | several meanings |
            at      | 2030-03-31 02:30 | does not exist in the zone | Europe/Berlin
            at      | 2030-10-27 02:30 | occurs twice | Europe/Berlin
            at      | 2030-01-01T00:00:00.1234567891Z | would lose digits |
            took    | 12:30          | not a duration |
            took    | 1 mon          | months and years as days |
            uuid    | 1-2-3-4-5      | not a UUID |
            friend  | 17             | not the id of an instance |
            text    | thirteen long  | more than 12 characters |
            text    | ******         | is masked |
            decimal | £23,705        | option decimalSign |
            decimal | 1$50           | not a number |
            decimal | -$-5           | not a number |
            decimal | 50¢            | not a number |
            decimal | $5M            | not a number |
            decimal | unrated        | option emptyWord |
            tags    | a, b           | option listSeparator |
            tags    | "a, b", c      | separator inside an element | list,
            tags    | 1,200, 3,400   | separator inside an element | list,
            tags    | ["a", null]    | column tags[1]: is null |
            tags    | {a,NULL}       | column tags[1]: is null |
            tags    | {"a": 1}       | not a list |
            map     | {"1": "2030-01-01", "01": "2030-01-01"} | has twice |
            pair    | {"first": 1, "secnod": 2} | column pair.second: is missing, and the column secnod resembles |
            """)
    void isRefusedWithItsCause(String column, String cell, String expected, String option) {
        assertThat(read(column, cell, options(option)).problem()).startsWith("Line 2, column " + column)
                .contains(expected);
    }

    @Test
    void digitsAndKeysAreBounded() {
        assertThat(read("decimal", "9".repeat(700), ReadOptions.NONE).problem()).contains("616 digits");
        assertThat(read("decimal", "9".repeat(1_000_000), ReadOptions.NONE).problem()).contains("1,000 characters")
                .hasSizeLessThan(200);
        assertThat(read("owner", "k".repeat(5000), ReadOptions.NONE).problem()).contains("Specimen.name is too long");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            text    | {"$oid": "5f1d7f3e"}                          | 5f1d7f3e
            large   | {"$numberLong": "9007199254740993"}           | 9007199254740993
            whole   | {"$numberInt": "-7"}                          | -7
            decimal | {"$numberDecimal": "1.250"}                   | 1.250
            real    | {"$numberDouble": "-Infinity"}                | -Infinity
            at      | {"$date": "2030-01-01T12:00:00.5Z"}           | 2030-01-01T12:00:00.500Z
            at      | {"$date": {"$numberLong": "-1000"}}           | 1969-12-31T23:59:59Z
            day     | {"$date": 86400000}                           | 1970-01-02
            pair    | {"first": {"$numberLong": "1"}}               | Pair[first=1, second=Optional.empty]
            uuid    | {"$binary": {"base64": "Ej5FZ+ibEtOkVkJmFBdAAA==", "subType": "04"}} \
                                                                    | 123e4567-e89b-12d3-a456-426614174000
            """)
    void aValueOfMongoDb(String column, String json, String expected) {
        assertThat(Read.of(All.class, "{\"" + column + "\": " + json + "}", options(",")).all()).singleElement()
                .asString()
                .contains(column + "=Optional[" + expected + "]");
    }

    @Test
    void bytesOfMongoDbAreNoUuidOfAnUnknownOrderAndAMapKeepsItsKeys() {
        record Document(byte[] photo, Map<String, String> link) {}
        String legacy = "{\"$binary\": {\"base64\": \"Ej5FZ+ibEtOkVkJmFBdAAA==\", \"subType\": \"03\"}}";

        Document read =
                Read.of(Document.class, "{\"photo\": " + legacy + ", \"link\": {\"$oid\": \"a\"}}").all().getFirst();

        assertThat(read.photo()).hasSize(16).startsWith(0x12, 0x3e);
        assertThat(read.link()).isEqualTo(Map.of("$oid", "a"));
        assertThat(Read.of(All.class, "{\"uuid\": " + legacy + "}").problem()).contains("column uuid: is an object");
    }

    @Test
    void anEmptyWordAndAListSeparatorApplyToJson() {
        record Rated(String name, Optional<Double> rating, Pair<Long> votes, List<String> tags) {}
        ReadOptions options = options("list,").withCells(cells -> cells.withEmptyWord("unrated").withEmptyWord("-1"));

        assertThat(Read.of(Rated.class, """
                {"name": "unrated", "rating": "unrated", "votes": {"first": 1, "second": -1}, "tags": "a, b"}
                """, options).all()).containsExactly(
                new Rated("unrated", Optional.empty(), new Pair<>(1L, Optional.empty()), List.of("a", "b")));
    }

    /** As {@code COPY ... TO STDOUT CSV HEADER} of PostgreSQL 17 writes it. */
    @Test
    void aTableOfPostgres() {
        record Copied(boolean inStock, Instant addedAt, BigDecimal weight, byte[] photo, int[] sizes, String note,
                Optional<Integer> rank) {}

        Copied copied = Read.of(Copied.class, """
                in_stock,added_at,weight,photo,sizes,note,rank
                f,2030-01-01 12:00:00.123456+00,1.250,\\x01ff,"{1,2}",,
                """).all().getFirst();

        assertThat(copied).usingRecursiveComparison()
                .isEqualTo(new Copied(false, Instant.parse("2030-01-01T12:00:00.123456Z"), new BigDecimal("1.250"),
                        new byte[] {1, -1}, new int[] {1, 2}, "", Optional.empty()));
    }
}
