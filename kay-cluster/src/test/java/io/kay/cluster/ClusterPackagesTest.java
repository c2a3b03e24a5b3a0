package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

/** The packages of the cluster form layers, so there is no cycle between them. */
class ClusterPackagesTest {

    private static final String ROOT = "io.kay.cluster";
    /** From the lowest to the highest. */
    private static final List<String> LAYERS =
            Stream.of(".transport", ".table", "", ".jgroups", ".consensus", ".rehearsal", ".hosting")
                    .map(ROOT::concat)
                    .toList();
    private static final Pattern USE = Pattern.compile("(?m)^ +(\\S+) +-> (\\S+)");

    @Test
    void eachPackageUsesOnlyLowerOnes() {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        assertThat(ToolProvider.findFirst("jdeps").orElseThrow().run(out, out, "target/classes")).as("%s", text)
                .isZero();
        List<MatchResult> uses = USE.matcher(text.toString()).results().toList();

        assertThat(uses).map(use -> use.group(1)).hasSameElementsAs(LAYERS);
        assertThat(uses).filteredOn(use -> LAYERS.indexOf(use.group(2)) > LAYERS.indexOf(use.group(1)))
                .map(MatchResult::group)
                .isEmpty();
    }
}
