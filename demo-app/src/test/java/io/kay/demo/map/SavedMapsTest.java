package io.kay.demo.map;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import com.google.protobuf.ByteString;
import crosby.binary.Osmformat.Info;
import crosby.binary.Osmformat.PrimitiveBlock;
import crosby.binary.Osmformat.PrimitiveGroup;
import crosby.binary.Osmformat.StringTable;
import crosby.binary.Osmformat.Way;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** One village as different tools save it: the same streets, or a refusal with the cause. */
class SavedMapsTest {

    /** On the equator, where a thousandth of a degree is 111 metres. */
    private static final String NODES = nodes("7.001", "7.002", "7.004");
    private static final String WAYS = road("id='1' version='2'", "Quay", 1, 2) + road("id='2'", "Allée", 2, 3);
    private static final String VILLAGE = "<osm>" + NODES + WAYS + "</osm>";

    @TempDir private Path folder;

    private static String nodes(String... longitudes) {
        StringBuilder nodes = new StringBuilder();
        for (int i = 0; i < longitudes.length; i++) {
            nodes.append("<node id='%s' version='2' lat='0' lon='%s'/>".formatted(i + 1, longitudes[i]));
        }
        return nodes.toString();
    }

    private static String road(String attributes, String name, int from, int to) {
        return "<way %s><nd ref='%s'/><nd ref='%s'/><tag k='highway' v='primary'/><tag k='name' v='%s'/></way>"
                .formatted(attributes, from, to, name);
    }

    private static byte[] osm(String elements) {
        return ("<osm>" + elements + "</osm>").getBytes(UTF_8);
    }

    private static byte[] with(String elements) {
        return osm(NODES + WAYS + elements);
    }

    private static byte[] bzip2(String... streams) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (String stream : streams) {
            try (OutputStream out = new BZip2CompressorOutputStream(bytes, 1)) {
                out.write(stream.getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    /** The last entry has the content. Names are not in UTF-8, as on Windows. */
    private static byte[] zip(byte[] content, String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes, ISO_8859_1)) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (String name : names) {
                out.putNextEntry(new ZipEntry(name));
            }
            out.write(content);
        }
        return bytes.toByteArray();
    }

    private List<String> streets(byte[] file) throws IOException {
        return OsmReader.read(Files.write(folder.resolve("map"), file))
                .streets()
                .stream()
                .map(street -> street.name() + " " + Math.round(street.shape().length()))
                .toList();
    }

    static Stream<Arguments> readable() throws IOException {
        String gone = road("id='3' version='1'", "Gone", 1, 3);
        String moved = "<node id='1' version='1' lat='1' lon='1'/>";
        return Stream.of(argumentSet("bzip2", bzip2(VILLAGE)),
                argumentSet("pbzip2", bzip2(VILLAGE.substring(0, 99), VILLAGE.substring(99))),
                argumentSet("zip of one file", zip(with(""), "export")),
                argumentSet("zip of a folder", zip(with(""), "ä/", "ä/README", "__MACOSX/ä/._a.osm", "ä/a.OSM")),
                argumentSet("bzip2 in zip", zip(bzip2(VILLAGE), "README", "a.osm.bz2")),
                argumentSet("UTF-16", VILLAGE.getBytes(UTF_16)),
                argumentSet("many escapes", with("<note a='&quot;&amp;'/>".repeat(60_000))),
                argumentSet("deleted in JOSM", with(road("id='3' action='delete'", "Gone", 1, 3))),
                argumentSet("deleted far away", with(road("id='3' action='delete'", "Gone", 1, 4)
                        + "<node id='4' lat='80' lon='7'/>")),
                argumentSet("deleted later", with(gone + "<way id='3' version='2' visible='false'/>")),
                argumentSet("no road any more, newest first", with("<way id='3' version='2'/>" + gone)),
                argumentSet("deleted node", with("<node id='4' version='1' lat='0' lon='7'/>"
                        + "<node id='4' version='2' visible='false'/>" + road("id='3'", "Gone", 1, 4))),
                argumentSet("renamed", osm(NODES + road("id='1' version='1'", "Old", 1, 2) + WAYS)),
                argumentSet("moved node", osm(moved + NODES + moved + WAYS)),
                argumentSet("merged extracts", with(NODES + WAYS)),
                argumentSet("out skel after out body", with("<way id='2'><nd ref='2'/><nd ref='3'/></way>")),
                argumentSet("out geom", osm(WAYS.replaceAll("ref='([12])'", "$0 lat='0' lon='7.00$1'")
                        .replace("ref='3'", "ref='3' lat='0' lon='7.004'"))),
                argumentSet("harmless remark", with("<remark>runtime remark: Timeout is 180.</remark>")),
                argumentSet("prime meridian", osm(nodes("-0.002", "-0.001", "0.001") + WAYS)),
                argumentSet("antimeridian", osm(nodes("179.998", "179.999", "-179.999") + WAYS)),
                argumentSet("cut at the antimeridian", osm(nodes("179.999", "180", "-180", "-179.998")
                        + road("id='1'", "Quay", 1, 2) + road("id='2'", "Allée", 3, 4))));
    }

    @ParameterizedTest
    @MethodSource("readable")
    void theStreetsAreTheSame(byte[] file) throws IOException {
        assertThat(streets(file)).containsExactly("Quay 111", "Allée 222");
    }

    static Stream<Arguments> unusable() throws IOException {
        byte[] damaged = new String(zip(with(""), "a.osm"), ISO_8859_1).replace("Quay", "Quai").getBytes(ISO_8859_1);
        return Stream.of(refusal("reported \"runtime error: no RAM\"", with("<remark>runtime error: no RAM</remark>")),
                refusal("is incomplete", with("<error>Connection lost</error>")),
                refusal("is a diff", osm("<action><old>" + NODES + WAYS + "</old></action>")),
                refusal("the nodes of its ways are missing", osm(WAYS)),
                refusal("without the ids of their nodes", osm("<way id='1'><nd lat='0' lon='7'/></way>")),
                refusal("without a way back", osm(NODES + WAYS.replace("primary", "motorway"))),
                refusal("has way 2 twice", with(road("id='2'", "Other", 2, 3))),
                refusal("has node 1 twice", with(nodes("8"))),
                refusal("several maps, [a.osm, b.pbf]", zip(with(""), "a.osm", "b.pbf")),
                refusal("it has [a.shp, a.dbf]", zip(new byte[1], "a.shp", "a.dbf")),
                refusal("the checksum of a.osm is wrong", damaged),
                refusal("is packed twice", zip(zip(with(""), "a.osm"), "a.zip")),
                refusal("save it as UTF-8", VILLAGE.getBytes(ISO_8859_1)),
                refusal("is JSON", "{\"elements\": []}".getBytes(UTF_8)),
                refusal("is packed by xz", HexFormat.of().parseHex("fd377a585a00")),
                refusal("is o5m", HexFormat.of().parseHex("ffe0046f356d32")));
    }

    private static Arguments refusal(String cause, byte[] file) {
        return argumentSet(cause, cause, file);
    }

    @ParameterizedTest
    @MethodSource("unusable")
    void aRefusalNamesTheCause(String cause, byte[] file) {
        assertThatExceptionOfType(MapFileException.class).isThrownBy(() -> streets(file)).withMessageContaining(cause);
    }

    @Test
    void aPackedFileThatWasCutOffIsRefused() throws IOException {
        for (byte[] whole : List.of(bzip2(VILLAGE), zip(with(""), "a.osm"))) {
            for (int length = whole.length - 1; length > 0; length -= 7) {
                aRefusalNamesTheCause("truncated", Arrays.copyOf(whole, length));
            }
        }
    }

    @Test
    void waysOfPbfMayHaveVersionsAndPositions() throws IOException {
        Way.Builder way = Way.newBuilder().setId(1).addKeys(1).addVals(2);
        way.addAllRefs(List.of(1L, 1L)).addAllLat(List.of(0L, 0L)).addAllLon(List.of(50_000L, 10_000L));
        PrimitiveGroup.Builder ways = PrimitiveGroup.newBuilder().addWays(way);
        ways.addWays(way.addRefs(1).addLat(0).addLon(20_000).setInfo(Info.newBuilder().setVersion(2)));
        StringTable.Builder strings = StringTable.newBuilder()
                .addAllS(Stream.of("", "highway", "primary").map(ByteString::copyFromUtf8).toList());
        PbfBuilder pbf = new PbfBuilder().header()
                .data(PrimitiveBlock.newBuilder().setStringtable(strings).addPrimitivegroup(ways));

        assertThat(streets(pbf.bytes())).containsExactly(" 334");
    }

    @ParameterizedTest
    @CsvSource({"motorcar=no,false", "motorcar=yes motor_vehicle=no,true", "motorcar=private motor_vehicle=yes,false",
            "motor_vehicle=yes vehicle=no,true", "motor_vehicle=no vehicle=yes,false", "vehicle=no access=yes,false",
            "vehicle=destination access=private,true", "access=no bicycle=yes,false",
            "motorcar=unknown access=no,false",
            "motor_vehicle=agricultural;forestry access=no,false", "vehicle=delivery;destination access=no,true"})
    void theMostSpecificAccessTagDecides(String tags, boolean open) throws IOException {
        String elements = tags.replaceAll("(\\w+)=(\\S+)", "<tag k='$1' v='$2'/>");
        String bypass = road("id='3'", "Bypass", 1, 3).replace("</way>", elements + "</way>");

        assertThat(streets(with(bypass)).contains("Bypass 334")).isEqualTo(open);
    }
}
