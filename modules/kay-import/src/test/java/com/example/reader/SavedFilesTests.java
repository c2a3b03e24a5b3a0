package com.example.reader;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Slow;
import io.kay.hidden.Hidden;
import io.kay.imports.ImportProblem;
import io.kay.imports.read.ReadOptions;
import io.kay.imports.read.Row;
import io.kay.imports.read.RowReader;

/** Whole files as people and programs save them: each reads as the clean one, or is refused with its cause. */
@Timeout(120)
class SavedFilesTests {

    record Offer(String sku, BigDecimal unitPrice, Optional<String> note) {}

    record Point(int x, int y) {

        Point {
            if (x < 0) {
                throw new IllegalArgumentException("x is " + x + "\nand negative");
            }
        }
    }

    record Placed(Point position, Optional<Point> goal) {}

    record Tree(int value, List<Tree> children) {}

    record Chain(Optional<Chain> next) {}

    record Login(String name, @Hidden int pin) {

        Login {
            if (pin == 4711) {
                throw new IllegalArgumentException("pin " + pin);
            }
        }
    }

    record Account(String name, @Hidden Point home, List<Login> logins) {}

    private static final String HEADER = "sku,unitPrice,note\n";
    private static final String CLEAN = HEADER + "Zoë,1234.50,\nb,2.20,\"x, y\"\n";
    private static final String JSON = """
            {"sku":"Zoë","unitPrice":1234.50}
            {"sku":"b","unitPrice":2.20,"note":"x, y"}
            """;
    private static final String ARRAY = "[" + JSON.strip().replace('\n', ',') + "]";
    private static final String INDENTED = JSON.replace("{", "{\n  ").replace(",\"", ",\n  \"").replace("}", "\n}");
    private static final List<Offer> OFFERS = List.of(new Offer("Zoë", new BigDecimal("1234.50"), Optional.empty()),
            new Offer("b", new BigDecimal("2.20"), Optional.of("x, y")));

    static Stream<String> equal() {
        return Stream.of(CLEAN, CLEAN.replace("\n", "\r\n"), CLEAN.replace('\n', '\r'), CLEAN.strip(), "\uFEFF" + CLEAN,
                "sku;unitPrice;note\nZoë;1.234,50;\nb;2,20;x, y\n",
                "sku\tunitPrice\tnote\nZoë\t1 234.50\t\nb\t2.20\tx, y",
                "sku|unitPrice|note\nZoë|1,234.50|\nb|2.20|x, y",
                "sep=:\nsku:unitPrice:note\nZoë:1234.50:\nb:2.20:x, y",
                CLEAN.replace(HEADER, " SKU ,Unit price,NOTE\n"), CLEAN.replace("unitPrice", "unit_price"),
                CLEAN.replace("unitPrice", "\"Unit\nprice\""), "Offers of 12\" records; May\n\nsku,all,\n,,\n" + CLEAN,
                "\"Offers\n" + CLEAN, HEADER + "\n,,\nZoë,1234.50,\n  \nb,2.20,\"x, y\"\n\n,\n",
                CLEAN.replace("\n", ",,\n"), HEADER + "Zoë,1234.50,,\nb,2.20,\"x, y\",\n",
                HEADER + " Zoë\u00A0, 1234.50 , \nb , \" 2.20\" , \"x, y\" \n",
                "\"note\",\"sku\",\"unitPrice\"\n\"\",\"Zoë\",\"1234.50\"\n\"x, y\",\"b\",\"2,20\"\n", JSON,
                "\uFEFF\n" + JSON.replace("\n", ",\r\n\r\n"), JSON.replace("unitPrice", "UNIT_PRICE"),
                JSON.replace("1234.50", "\"1,234.50\",\"note\":null"), ARRAY, "\uFEFF\r\n" + ARRAY + "\r\n",
                ARRAY.replace("},{", "}]\n[{"), INDENTED, "[\n" + INDENTED.replace("}", "},") + "]",
                "[2030]\n" + CLEAN, "[Draft] offers\n" + CLEAN, "{Offers}\n" + CLEAN,
                HEADER + "Zoë,\"£1,234.50\",\nb,£2.20,\"x, y\"\n");
    }

    @ParameterizedTest
    @MethodSource("equal")
    void readsAsTheCleanFile(String file) {
        Read<Offer> read = Read.of(Offer.class, file);

        assertThat(read.all()).isEqualTo(OFFERS);
        assertThat(read.unused()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16NeedsNoMark(String charset) {
        for (String file : List.of(CLEAN, "\uFEFF" + CLEAN, JSON, "\uFEFF" + JSON)) {
            assertThat(Read.of(Offer.class, file.getBytes(Charset.forName(charset)), ReadOptions.NONE).all())
                    .isEqualTo(OFFERS);
        }
    }

    static Stream<Arguments> refused() {
        return Stream.of(Arguments.of("", "Line 1: the file is empty"),
                Arguments.of("PK\3\4...", "Line 1: the file is a zip archive or a workbook"),
                Arguments.of("<html>\n<p>Sign in", "Line 1: the file is HTML"),
                Arguments.of(ARRAY.replace("]", ""), "Line 1: the file ends inside an array"),
                Arguments.of(ARRAY.replace("]", ",7]"), "Line 3: the row is not a JSON object"),
                Arguments.of(ARRAY.replace("2.20", "true"), "Line 2, column unitPrice: is true or false"),
                Arguments.of(ARRAY + "\nDone", "Line 2: the JSON is malformed"),
                Arguments.of(INDENTED.replace("2.20", "true"), "Line 5, column unitPrice: is true or false"),
                Arguments.of(INDENTED.replace("2.20,", "2.20"), "Line 8: the JSON is malformed near character 3"),
                Arguments.of("{\"data\":" + ARRAY + "}", "Line 1: the object has no column, but an array"),
                Arguments.of(JSON + INDENTED, "Line 3: a JSON object is spread"),
                Arguments.of("Offers\nsku,note\n", "Line 2, column unitPrice: is missing"),
                Arguments.of("sku,unitPrice,notes\n",
                        "Line 1, column note: is missing, and the column notes resembles"),
                Arguments.of("sku,unitPrice,SKU\n", "Line 1, column SKU: is a duplicate"),
                Arguments.of("a,1,\n" + CLEAN, "Line 1: the line reads as a row"),
                Arguments.of(CLEAN + HEADER, "Line 4: the row repeats the header"),
                Arguments.of(CLEAN + "Total,1236.70,\n", "Line 4: the row looks like a row of totals"),
                Arguments.of(CLEAN + "Total,£1236.70,\n", "Line 4: the row looks like a row of totals"),
                Arguments.of(CLEAN + "c,€1.234,\n", "Line 4, column unitPrice, \"€1.234\": is ambiguous"),
                Arguments.of(CLEAN + "c,£1,\nd,$1,\n", "Line 5, column unitPrice, \"$1\": has another currency"),
                Arguments.of(CLEAN + "c,1\n", "Line 4: the row has 2 cells instead of 3"),
                Arguments.of(CLEAN + "c,1,5,\n", "Line 4: the row has 4 cells instead of 3"),
                Arguments.of(HEADER + "c,1,5,\n", "Line 2: the row has 4 cells instead of 3"),
                Arguments.of("sku,unitPrice,note,\na,1,,x\n", "Line 2: the row has a value in cell 4"),
                Arguments.of(HEADER + "a,1,\"x\r\ny\"\n\nb,,\n", "Line 5, column unitPrice: is empty"),
                Arguments.of(CLEAN + "c,1,\"open\nd,2,\n", "Line 4: a quote in cell 3"),
                Arguments.of(CLEAN + "4.00638E+12,1,\n", "Line 4, column sku, \"4.00638E+12\": has an exponent"),
                Arguments.of(CLEAN + "c,1.2E+17,\n", "Line 4, column unitPrice, \"1.2E+17\": has an exponent"),
                Arguments.of(CLEAN + "c,1,#REF!\n", "Line 4, column note, \"#REF!\": is the error of"),
                Arguments.of(CLEAN + "c,\"1,234\",\n", "Line 4, column unitPrice, \"1,234\": is ambiguous"),
                Arguments.of(HEADER + "a,1.234,\nb,\"2,5\",\n", "Line 3: up to here, the file has numbers with a"),
                Arguments.of(HEADER + "b,\"2,5\",\na,1.234,\n", "Line 3: up to here, the file has numbers with a"),
                Arguments.of(CLEAN + "\"This export is incomplete: timeout", "Line 4: the export has failed"),
                Arguments.of(JSON + "\"This export is incomplete: timeout", "Line 3: the export has failed"),
                Arguments.of(JSON + "{\"sku\":\"c\",\"unitPrice\":1", "Line 3: the file ends inside an object"),
                Arguments.of("{\"sku\":\"c\" 1}\n" + JSON, "Line 1: the JSON is malformed near character 12"),
                Arguments.of("# Offers\n" + JSON, "Line 1: the line is not a JSON object"),
                Arguments.of(JSON.replace("}\n{", "}{"), "Line 1: there is more than one JSON value"),
                Arguments.of(JSON + "{\"sku\":\"c\"}\n", "Line 3, column unitPrice: is missing"),
                Arguments.of(JSON + "{\"sku\":null,\"unitPrice\":1}\n", "Line 3, column sku: is null"),
                Arguments.of(JSON.replace("note", "Notes"), "Line 2, column note: is missing, and the column Notes"),
                Arguments.of(JSON.replace("note", "sku"), "Line 2, column sku: is a duplicate"));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void isRefusedWithItsCause(String file, String problem) {
        assertThat(Read.of(Offer.class, file).problem()).startsWith(problem);
    }

    @Test
    void rowsThatAllHaveADecimalCommaWithoutQuotesAreNotTakenForRowsWithATrailingSeparator() {
        Read<Offer> read = Read.of(Offer.class, HEADER + "a,1,50,\nb,2,20,\n");

        assertThat(read.births()).isEmpty();
        assertThat(read.problems()).extracting(ImportProblem::line).containsExactly(2L, 3L);
        assertThat(Read.of(Offer.class, HEADER + "a,£23,705,\nb,£1,200.50,\n").births()).isEmpty();
    }

    @Test
    void aByteThatIsNotUtf8HasItsLineHoweverFarDownItIs() {
        for (int rows : new int[] {0, 30_000}) {
            byte[] file = (HEADER + "a,1,\r\n".repeat(rows) + "Zoë,1,\n").getBytes(ISO_8859_1);

            assertThat(Read.of(Offer.class, file, ReadOptions.NONE).problem()).startsWith("Line " + (rows + 2) + ":")
                    .contains("not UTF-8", "option charset");
            assertThat(Read.of(Offer.class, file, ReadOptions.NONE.withCharset(ISO_8859_1)).all().getLast().sku())
                    .isEqualTo("Zoë");
        }
        assertThat(Read.of(Offer.class, ("Offers\nGröße\n" + HEADER).getBytes(ISO_8859_1), ReadOptions.NONE).problem())
                .contains("not UTF-8");
    }

    @Test
    void noCharacterIsTakenForAWrongByte() {
        String sku = "\uD83C\uDFFF\uFFFD".repeat(20_000);

        assertThat(Read.of(Offer.class, HEADER + sku + ",1,\n").all()).map(Offer::sku).containsExactly(sku);
    }

    /** The record of an interrupted import holds the numbers of its rows, so no release may count them otherwise. */
    @ParameterizedTest
    @ValueSource(strings = {"# Offers", "{\"sku\":\"cut", "{\"sku\":\"a\",", "{'sku': 'a'}", "{}{}"})
    void eachLineOfJsonLinesIsOneRow(String bad) {
        Read<Offer> read = Read.of(Offer.class, bad + "\n\n" + JSON + bad + "\n" + ARRAY + "\n" + JSON);

        assertThat(read.problems()).extracting(ImportProblem::line).containsExactly(1L, 5L, 6L);
        assertThat(read.births()).hasSize(4);
    }

    @Test
    void anArrayOnOneLineIsReadAsItComes() throws IOException {
        String sku = "x".repeat(1000);
        RowReader<Offer> endless = RowReader.open(endless("[", "{\"sku\":\"" + sku + "\",\"unitPrice\":1},"),
                Offer.class, ReadOptions.NONE);

        for (int row = 1; row <= 2500; row++) {
            assertThat(endless.next())
                    .isEqualTo(new Row<>(row, new Offer(sku, BigDecimal.ONE, Optional.empty()), List.of()));
        }
    }

    @Test
    void columnsThatTheBirthLacksAreNamedUnlessTheyAreIgnored() {
        String file = ",Article,unitPrice,notes,colour\n0,a,1,x,red\n";
        ReadOptions options = ReadOptions.NONE.withRename("article", "sku").withIgnore("Notes");

        Read<Offer> read = Read.of(Offer.class, file, options);

        assertThat(read.all()).containsExactly(new Offer("a", BigDecimal.ONE, Optional.empty()));
        assertThat(read.unused()).containsExactly("colour", "(column 1)");
        assertThat(Read.of(Offer.class, CLEAN, ReadOptions.NONE.withRename("remark", "note")).problem())
                .contains("column remark: is named in the option rename");
        assertThatThrownBy(() -> Read.of(Offer.class, CLEAN, ReadOptions.NONE.withRename("sku", "code")))
                .hasMessageEndingWith("which Offer does not have; use one of sku, unitPrice, note");
    }

    @Test
    void aRecordHasColumnsOrIsJson() {
        Placed placed = new Placed(new Point(1, 2), Optional.empty());

        assertThat(Read.of(Placed.class, "position.x,Position Y,goal_x,goal_y\n1,2,,\n1,2,3,4").all())
                .containsExactly(placed, new Placed(new Point(1, 2), Optional.of(new Point(3, 4))));
        assertThat(Read.of(Placed.class, "position;goal\n{\"x\":1,\"y\":2};").all()).containsExactly(placed);
        Read<Placed> json = Read.of(Placed.class,
                "{\"position\":{\"y\":2,\"x\":1,\"z\":0}}\n{\"position.x\":1,\"position.y\":2,\"goal\":null}");
        assertThat(json.all()).containsExactly(placed, placed);
        assertThat(json.unused()).containsExactly("position.z");
        assertThat(Read.of(Placed.class, "position.x\n1").problem()).contains("column position.y: is missing");
        assertThat(Read.of(Placed.class, "position.x,position.y\n-1,2").problem()).isEqualTo("Line 2, column position:"
                + " the constructor of Point threw IllegalArgumentException: x is -1\\nand negative; correct the values");
        assertThat(Read.of(Placed.class, "position.x,position.y\na,b").problems()).hasSize(2);
        assertThat(Read.of(Tree.class, "{\"value\":1,\"children\":[{\"value\":2,\"children\":[]}]}").all())
                .containsExactly(new Tree(1, List.of(new Tree(2, List.of()))));
    }

    @Test
    void anExportThatASpreadsheetHasSavedAgainNeedsAWordOnItsApostrophes() {
        String file = "id,sku,unitPrice\r\n0.1.2.1,'=a,'1234567890123456.5\r\n0.1.3.1,'t Hart,1\r\n";

        assertThat(Read.of(Offer.class, file).problem()).contains("Line 2, column sku", "option dropApostrophes");
        assertThat(Read.of(Offer.class, file, ReadOptions.NONE.withDropApostrophes(true)).all()).map(Offer::sku)
                .containsExactly("=a", "'t Hart");
    }

    @Test
    void noProblemHasAHiddenValue() {
        List<Read<?>> reads = List.of(Read.of(Login.class, "name,pin\na,x4711"),
                Read.of(Login.class, "name,pin\na,4711"),
                Read.of(Login.class, "a,4711\nb,4711"), Read.of(Login.class, "name,4711\n"),
                Read.of(Login.class, "name,pin\na,4711,4711"), Read.of(Login.class, "name,pin\na,\"1\"4711"),
                Read.of(Login.class, "name,pin\na,4.4711E+17"), Read.of(Login.class, "{\"name\":\"a\",\"pin\":x4711}"),
                Read.of(Login.class, "{\"name\":\"a\",\"pin\":4711.5}"),
                Read.of(Account.class, "name;home.x;home.y;logins\na;-4711;1;"),
                Read.of(Account.class, "name;home;logins\na;{\"4711\":1};"),
                Read.of(Account.class, "name;home.x;home.y;logins\na;1;1;[{\"pin\":4711"),
                Read.of(Account.class, "name;home.x;home.y;logins\na;1;1;[{\"name\":\"a\",\"pin\":\"x4711\"}]"));

        assertThat(reads).allSatisfy(read -> {
            assertThat(read.problems()).isNotEmpty();
            assertThat(read.problems() + " " + read.unused()).doesNotContain("4711");
        });
    }

    @Test
    void hostileTextIsShortAndOnOneLine() {
        String hostile = "\"<img src=x>\u202E\u001B[2J\r\n" + "x".repeat(1_000_000) + "\"";

        Read<Offer> read = Read.of(Offer.class, "sku,unitPrice,\u202Ered\na," + hostile + ",\n");

        assertThat(read.problem()).contains("\"<img src=x>\\u202E\\u001B[2J\\r\\nxxx").hasSizeLessThan(200);
        assertThat(read.unused()).containsExactly("\\u202Ered");
    }

    /** Fails the test if a reader takes far more than a row may have. */
    private static InputStream endless(String start, String repeated) {
        return new SequenceInputStream(new ByteArrayInputStream(start.getBytes(UTF_8)), new InputStream() {

            private int count;

            @Override
            public int read() throws IOException {
                if (count == 3_000_000) {
                    throw new IOException("read too far");
                }
                return repeated.charAt(count++ % repeated.length());
            }
        });
    }

    @Test
    @Slow
    void aRowBeyondTheLimitsEndsTheReading() {
        assertThat(Stream.of(endless("", "x"), endless(HEADER, "x"), endless(HEADER + "\"", "x\n"),
                endless(HEADER, "\"" + "x\n".repeat(500) + "\","), endless("{\"sku\":\"", "x"),
                endless("[{\"sku\":[", "1,\n"))
                .map(file -> Read.of(Offer.class, file, ReadOptions.NONE).problems().getLast().cause()))
                .containsOnly("the row has more than 2,000,000 characters");
        assertThat(Read.of(Offer.class, endless(HEADER, ","), ReadOptions.NONE).problem()).contains("16,384 columns");
        assertThat(Read.of(Offer.class, "{\"sku\":" + "[".repeat(100_000) + "}\n").problem()).contains("100 levels");
        assertThat(Read.of(Chain.class, ("{\"" + "next.".repeat(50) + "next\":").repeat(90) + "{}" + "}".repeat(90))
                .problem()).contains("column next: is missing");
        assertThatThrownBy(
                () -> Read.of(Offer.class, endless(HEADER, "a,1," + "x".repeat(999) + "\n"), ReadOptions.NONE))
                .hasRootCauseMessage("read too far");
    }

    @Test
    @Slow
    void damagedFilesGiveProblemsAndNoOtherException() {
        Random random = new Random(1);
        String signs = "\",;\t\r\n{}[]:.-+eE0 \\'\0";
        String all = "whole,decimal,real,day,at,took,uuid,tags,map,pair.first\n1,2.5,1e3,1.2.2030,2030-01-01 12:00+01,"
                + "1 day 01:00:00,123e4567-e89b-12d3-a456-426614174000,\"{a,b}\",\"{\"\"1\"\":\"\"1 Jan 2030\"\"}\",7\n";
        int refused = 0;
        for (int i = 0; i < 3000; i++) {
            StringBuilder file = new StringBuilder(List.of(CLEAN, i % 2 == 0 ? JSON : ARRAY, all).get(i % 3));
            for (int edits = 0; edits < 3; edits++) {
                int at = random.nextInt(file.length());
                file.replace(at, at + random.nextInt(4), String.valueOf(signs.charAt(random.nextInt(signs.length()))));
            }
            Class<?> birth = i % 3 == 2 ? ValuesTests.All.class : Offer.class;
            refused += Read.of(birth, file.toString()).problems().isEmpty() ? 0 : 1;
        }
        assertThat(refused).isBetween(1500, 2999);
    }
}
