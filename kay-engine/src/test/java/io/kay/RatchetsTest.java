package io.kay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

/** Cycles of imports may only shrink. A commit that lowers a figure lowers it in {@code ratchets.properties} too. */
@Slow
class RatchetsTest {

    private static final Path ROOT = Path.of("..");

    private static final JavaClasses ENGINE =
            new ClassFileImporter().importPath(ROOT.resolve("kay-engine/target/classes"));
    private static final JavaClasses PROCESSOR =
            new ClassFileImporter().importPath(ROOT.resolve("modules/kay-processor/target/classes"));

    private final Properties allowed = new Properties();

    RatchetsTest() throws IOException {
        try (InputStream in = Objects.requireNonNull(RatchetsTest.class.getResourceAsStream("/ratchets.properties"))) {
            allowed.load(in);
        }
    }

    private void holds(String name, List<String> counted) {
        assertThat(counted).as("%s: ratchets.properties says at most %s", name, allowed.getProperty(name))
                .hasSizeLessThanOrEqualTo(Integer.parseInt(allowed.getProperty(name)));
    }

    @Test
    void packagesThatAllNeedEachOther() {
        holds("engine.packages", List.copyOf(Knots.largestOf(Knots.packagesOf(ENGINE))));
    }

    @Test
    void classesThatAllNeedEachOtherInTheEngine() {
        holds("engine.knot", List.copyOf(Knots.largestOf(Knots.namesOf(ENGINE))));
    }

    @Test
    void classesThatAllNeedEachOtherInTheProcessor() {
        holds("processor.knot", List.copyOf(Knots.largestOf(Knots.namesOf(PROCESSOR))));
    }

    @Test
    void packagesThatAllNeedEachOtherInTheProcessor() {
        holds("processor.packages", List.copyOf(Knots.largestOf(Knots.packagesOf(PROCESSOR))));
    }
}
