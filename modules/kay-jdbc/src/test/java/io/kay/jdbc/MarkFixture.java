package io.kay.jdbc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Searches the tables and the cache for values that begin with a mark, such as {@code <title>}. */
abstract class MarkFixture extends StoreFixture {

    private static final Pattern MARK = Pattern.compile("<([a-z]{3,})>");

    private static void search(String bytes, Set<String> found) {
        MARK.matcher(bytes.replace("\0", "")).results().forEach(mark -> found.add(mark.group(1)));
    }

    /** Reads every column of bytes in the schema, and unpacks the pieces. */
    Set<String> inTables() {
        Set<String> found = new TreeSet<>();
        List<String> columns =
                sql("select column_name || ', ''hex'') from ' || table_name from information_schema.columns"
                        + " where data_type = 'bytea' and table_schema = '" + schema + "'");
        assertThat(columns).hasSizeGreaterThan(3);
        for (String column : columns) {
            for (String hex : sql("select encode(" + column)) {
                search(new String(HexFormat.of().parseHex(hex), ISO_8859_1), found);
            }
        }
        for (String hex : sql("select encode(body, 'hex') from kay_piece")) {
            search(ISO_8859_1.decode(new Pieces().unpack(Body.open(HexFormat.of().parseHex(hex), "A piece")))
                    .toString(),
                    found);
        }
        return found;
    }

    static Set<String> inFiles(Path tree) throws IOException {
        Set<String> found = new TreeSet<>();
        for (Path file : files(tree)) {
            search(Files.readString(file, ISO_8859_1), found);
        }
        return found;
    }
}
