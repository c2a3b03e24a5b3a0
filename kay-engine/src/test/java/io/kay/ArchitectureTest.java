package io.kay;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import io.kay.fixtures.Checkout;
import io.kay.fixtures.Slow;

/**
 * What the division into packages is for. The table in {@code docs/design.md} names them all, each below those that it
 * uses, so there is no cycle. The other rules say what a package must not know, and why. That the core knows no other
 * floor is held by the compiler.
 */
@Slow
class ArchitectureTest {

    private static final Path DESIGN = Path.of("../docs/design.md");
    private static final Pattern LINE = Pattern.compile("^\\| `(io\\.kay[\\w.]*)` \\|", Pattern.MULTILINE);
    private static final String ROOT = "io.kay";
    private static final String MESSAGE_PATH = "route door panic timer reply turn turn.request turn.failure turn.run"
            + " turn.world worker door.outside link.endpoint link.guest";
    private static final String FILES = "storage.file storage.former";
    private static final String COMMIT_LOG = "io\\.kay\\.internal\\.storage\\.file\\."
            + "(CommitFile|CommitFormat|CommitLog|CommitLogCopy|CommitLogReader|CommitSink|LogSize"
            + "|RemoteLog).*";

    private static final JavaClasses CLASSES = new ClassFileImporter().importPath("target/classes");

    private static List<String> table() throws IOException {
        return LINE.matcher(Files.readString(DESIGN)).results().map(line -> line.group(1)).toList();
    }

    private static Map<String, SortedSet<String>> used() {
        Map<String, SortedSet<String>> used = new TreeMap<>();
        for (JavaClass type : CLASSES) {
            SortedSet<String> ofPackage = used.computeIfAbsent(type.getPackageName(), _ -> new TreeSet<>());
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                String target = dependency.getTargetClass().getBaseComponentType().getPackageName();
                if (target.startsWith(ROOT) && !target.equals(type.getPackageName())) {
                    ofPackage.add(target);
                }
            }
        }
        return used;
    }

    @Test
    void theTableNamesEachPackage() throws IOException {
        assertThat(table()).containsExactlyInAnyOrderElementsOf(used().keySet());
    }

    @Test
    void eachPackageLiesInTheFolderThatItsHeadingNamesAndInNoOther() throws IOException {
        Map<String, Set<String>> folders = new TreeMap<>();
        for (Path folder : Checkout.sourceFolders(Path.of(""))) {
            try (Stream<Path> files = Files.walk(folder.resolve("io"))) {
                files.filter(Files::isRegularFile)
                        .map(file -> folder.relativize(file.getParent()).toString().replace(File.separatorChar, '.'))
                        .forEach(name -> folders.computeIfAbsent(name, _ -> new TreeSet<>())
                                .add(folder.getName(1).toString()));
            }
        }
        Map<String, Set<String>> stated = new TreeMap<>();
        for (String section : Files.readString(DESIGN).split("\n### `", -1)) {
            LINE.matcher(section)
                    .results()
                    .forEach(line -> stated.put(line.group(1), Set.of(section.substring(0, section.indexOf('`')))));
        }

        assertThat(folders).isEqualTo(stated);
    }

    /** The engine is put together in one place; everything else gets the parts that it uses. */
    @Test
    void onlyThePackageThatAssemblesTheEngineNamesIt() {
        noClasses().that()
                .resideOutsideOfPackage("io.kay.engine")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("io\\.kay\\.engine\\.(Engine|Assembly)")
                .check(CLASSES);
    }

    @Test
    void eachPackageUsesOnlyThoseAboveIt() throws IOException {
        List<String> table = table();
        used().forEach((name, used) -> assertThat(table.subList(0, table.indexOf(name))).as(name).containsAll(used));
    }

    private static String[] packages(String names) {
        return Arrays.stream(names.split(" ")).map(name -> ROOT + ".internal." + name).toArray(String[]::new);
    }

    private static void mustNotKnow(String these, String those, String reason) {
        assertThat(used()).containsKeys(packages(these)).containsKeys(packages(those)); // a rename must not void a rule
        noClasses().that()
                .resideInAnyPackage(packages(these))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(packages(those))
                .because(reason)
                .check(CLASSES);
    }

    @Test
    void theFilesKnowNoRunningSystem() {
        mustNotKnow(FILES, MESSAGE_PATH + " lifecycle", "a start, a dry run and an export read them without one");
    }

    @Test
    void theJournalAndTheCommitLogDoNotKnowEachOther() {
        mustNotKnow("storage.former", "commit", "the journal is finished, and commits go on changing");
        mustNotKnow("commit storage.file", "storage.former storage.former.replay", "all that they share is LogFile");
        noClasses().that()
                .resideInAPackage("io.kay.internal.storage.former")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(COMMIT_LOG)
                .check(CLASSES);
    }

    @Test
    void onlyTheStartReadsFormerFormats() {
        noClasses().that()
                .resideOutsideOfPackages("io.kay.internal.storage.former..", "io.kay.internal.storage.start")
                .and()
                .haveNameNotMatching(
                        ".*\\.(Restore|Drain|RecordedTimes|ForwardingSection|StuckSetup|Committer)(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.kay.internal.storage.former..")
                .because("nothing that runs may have to fit them; the exceptions use them while a system starts")
                .check(CLASSES);
    }

    @Test
    void theProtocolOfLinksKnowsNoRunningSystem() {
        mustNotKnow("link link.stream", MESSAGE_PATH, "a search visits each of its states without one");
    }

    @Test
    void onlyHandlerRunBeginsAndEndsACall() {
        Map.of("UndoableCall", "begin end undoKeeping", "TransactionHooks", "returned threw", "CallProbe",
                "before after",
                "GuardedDeaths", "check", "FailureRedaction", "apply", "Watches", "describe")
                .forEach((owner, steps) -> assertThat(steps.split(" ", -1)).allSatisfy(
                        step -> assertThat(callersOf("io.kay.internal.turn." + owner, step)).as("callers of %s.%s",
                                owner, step)
                                .containsOnly("HandlerRun")));
    }

    private static List<String> callersOf(String owner, String method) {
        return CLASSES.stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(call -> call.getName().equals(method) && call.getTargetOwner().isAssignableTo(owner)
                        && !call.getOriginOwner().equals(call.getTargetOwner()))
                .map(call -> call.getOriginOwner().getSimpleName())
                .toList();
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
