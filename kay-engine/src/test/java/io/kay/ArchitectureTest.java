package io.kay;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

/**
 * The packages are those of the table in {@code docs/design.md}: each uses exactly the packages that its line names, and
 * these stand above it. So there is no cycle between packages, and the table is the picture of the engine.
 */
class ArchitectureTest {

    private static final Path DESIGN = Path.of("../docs/design.md");
    private static final Pattern LINE =
            Pattern.compile("^\\| `(io\\.kay[\\w.]*)` \\| [^|]+ \\| ([^|]*) \\|$", Pattern.MULTILINE);
    private static final Pattern NAME = Pattern.compile("[\\w.]+");
    /** In the table, for the package of that name itself. */
    private static final String ROOT = "io.kay";
    /** Each package may use it, so no line names it. */
    private static final String MARKS = "io.kay.api";

    private static final JavaClasses CLASSES = new ClassFileImporter().importPath("target/classes");

    /** By package, in the order of the table, the packages that it uses. */
    private static SequencedMap<String, SortedSet<String>> table() throws IOException {
        SequencedMap<String, SortedSet<String>> table = new LinkedHashMap<>();
        Matcher lines = LINE.matcher(Files.readString(DESIGN));
        while (lines.find()) {
            SortedSet<String> used = new TreeSet<>();
            NAME.matcher(lines.group(2))
                    .results()
                    .forEach(name -> used.add(name.group().equals(ROOT) ? ROOT : ROOT + "." + name.group()));
            table.put(lines.group(1), used);
        }
        return table;
    }

    private static Map<String, SortedSet<String>> used() {
        Map<String, SortedSet<String>> used = new TreeMap<>();
        for (JavaClass type : CLASSES) {
            SortedSet<String> ofPackage = used.computeIfAbsent(type.getPackageName(), _ -> new TreeSet<>());
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                String target = dependency.getTargetClass().getBaseComponentType().getPackageName();
                if (target.startsWith(ROOT) && !target.equals(type.getPackageName()) && !target.equals(MARKS)) {
                    ofPackage.add(target);
                }
            }
        }
        return used;
    }

    @Test
    void eachPackageUsesThoseThatTheTableNames() throws IOException {
        assertThat(used()).containsExactlyInAnyOrderEntriesOf(table());
    }

    /** The engine is put together in one place; everything else gets the parts that it uses. */
    @Test
    void onlyThePackageThatAssemblesTheEngineNamesIt() {
        noClasses().that()
                .resideOutsideOfPackages("io.kay.engine", "io.kay.run") // the second has its deprecated name
                .should()
                .dependOnClassesThat()
                .haveNameMatching("io\\.kay\\.engine\\.(Engine|Assembly)")
                .check(CLASSES);
    }

    @Test
    void eachPackageUsesOnlyThoseAboveIt() throws IOException {
        List<String> above = new ArrayList<>();
        table().forEach((name, used) -> {
            assertThat(above).as(name).containsAll(used);
            above.add(name);
        });
    }

    @Test
    void theEngineHasNoSocketCode() {
        noClasses().should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "javax\\.net\\..*|java\\.(net|nio)\\..*(Socket|SocketChannel|DatagramChannel|Selector)")
                .because("the transport belongs to kay-cluster")
                .check(CLASSES);
    }

    @Test
    void onlyTheReactivePackageNeedsReactor() {
        noClasses().that()
                .resideOutsideOfPackage("io.kay.reactive")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("reactor..", "org.reactivestreams..")
                .because("reactor-core is an optional dependency")
                .check(CLASSES);
    }
}
