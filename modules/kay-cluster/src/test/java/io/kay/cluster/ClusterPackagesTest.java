package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

/**
 * The packages of the cluster form layers, so that the table's rules can be read and tested without sockets, Raft or
 * directories. Two entry points for users put a real machine together, and so reach into higher layers.
 */
class ClusterPackagesTest {

    private static final String ROOT = "io.kay.cluster";
    /** From the lowest to the highest. */
    private static final List<String> LAYERS =
            Stream.of(".transport", ".table", "", ".jgroups", ".former", ".consensus", ".rehearsal", ".hosting")
                    .map(ROOT::concat)
                    .toList();
    private static final List<Use> USES = uses();

    /** One class names another. */
    private record Use(String from, String to) {

        boolean leadsUp() {
            return LAYERS.indexOf(packageOf(to)) > LAYERS.indexOf(packageOf(from));
        }
    }

    private static String packageOf(String type) {
        return type.substring(0, type.lastIndexOf('.'));
    }

    private static List<Use> uses() {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int status = ToolProvider.findFirst("jdeps")
                .orElseThrow()
                .run(out, out, "-verbose:class", "-filter:none", "target/classes");
        assertThat(status).as("%s", text).isZero();
        return Pattern.compile("(?m)^ +(\\S+) +-> (\\S+)")
                .matcher(text.toString())
                .results()
                .map(use -> new Use(use.group(1), use.group(2)))
                .toList();
    }

    @Test
    void eachPackageIsALayer() {
        assertThat(USES).map(use -> packageOf(use.from())).hasSameElementsAs(LAYERS);
    }

    @Test
    void onlyTheEntryPointsUseHigherLayers() {
        assertThat(USES).filteredOn(Use::leadsUp)
                .filteredOn(use -> !use.from().equals(ClusteredSystem.class.getName()))
                .as("a member names only the consensus that it has by default")
                .containsExactly(new Use(ClusterMember.class.getName(), ROOT + ".consensus.NetworkConsensus"));
    }

    /** Else a lower layer would reach the higher ones through it. */
    @Test
    void onlyApplicationsUseTheClusteredSystem() {
        assertThat(USES).filteredOn(use -> use.to().equals(ClusteredSystem.class.getName()))
                .allMatch(use -> use.from().equals(use.to()));
    }
}
