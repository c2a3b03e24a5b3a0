package io.kay.demo.map;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The formats in which maps are handed out, known by their first bytes. Some are known only to be refused by name. */
enum OsmFormat {

    PBF("PBF", "....\n\tOSMHeader"),
    GZIP("gzip", "\\x1f\\x8b"),
    BZIP2("bzip2", "BZh"),
    ZIP("zip", "PK(\\x03\\x04|\\x05\\x06)"),
    XZ("xz", "\\xfd7zXZ"),
    ZSTANDARD("Zstandard", "\\x28\\xb5\\x2f\\xfd"),
    SEVEN_ZIP("7z", "7z\\xbc\\xaf"),
    RAR("RAR", "Rar!"),
    TAR("tar", ".{257}ustar *\\x00"),
    JSON("JSON", "(\\xef\\xbb\\xbf)?[\\s\\x1e]*[{\\[]"),
    O5M("o5m", "\\xff\\xe0\\x04o5"),
    OPL("OPL", "[nw]-?\\d+ [vT]"),
    SHAPEFILE("a shapefile", "\\x00\\x00\\x27\\x0a"),
    SQLITE("an SQLite database, such as a GeoPackage", "SQLite format 3"),
    /** Everything else: the parser knows the encodings of XML, and says what is wrong. */
    XML("XML", "");

    private static final int SIGNATURE_BYTES = 512;

    private final String label;
    private final Pattern signature;

    OsmFormat(String label, String signature) {
        this.label = label;
        this.signature = Pattern.compile(signature, Pattern.DOTALL);
    }

    /** The format of what follows in a stream, which stays where it is. */
    static OsmFormat of(BufferedInputStream in) throws IOException {
        in.mark(SIGNATURE_BYTES);
        String beginning = new String(in.readNBytes(SIGNATURE_BYTES), StandardCharsets.ISO_8859_1);
        in.reset();
        return Stream.of(values())
                .filter(each -> each.signature.matcher(beginning).lookingAt())
                .findFirst()
                .orElse(XML);
    }

    String label() {
        return label;
    }
}
