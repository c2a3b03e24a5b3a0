package io.kay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import io.kay.fixtures.Slow;

/**
 * Actors and generated code are to run where there is no JVM. So everything that they reach uses only those members of
 * the JDK that {@code portable-core.txt} lists, and no library. A class is reached as a whole, whatever is called of it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class PortableCoreTest {

    /** The types of these packages are in the core, unless only code outside handlers uses them. */
    private static final Set<String> PACKAGES = Set.of("io.kay", "io.kay.annotation", "io.kay.internal.row",
            "io.kay.internal.message", "io.kay.internal.dispatch", "io.kay.failure", "io.kay.message",
            "io.kay.dispatch");

    /** Only code outside handlers uses these types, so nothing in the core may lead to them. */
    private static final Set<String> OUTSIDE = Set.of("io.kay.ActorSystem", "io.kay.Actors", "io.kay.AnswerPage",
            "io.kay.DeadLetter", "io.kay.InboxFullException", "io.kay.InspectionException", "io.kay.Instance",
            "io.kay.JournalException",
            "io.kay.PanicListener", "io.kay.ResumeAction", "io.kay.SendInterruptedException",
            "io.kay.SlowCall", "io.kay.Snapshot", "io.kay.SnapshotException", "io.kay.DirectoryInUseException",
            "io.kay.SnapshotSettings",
            "io.kay.internal.dispatch.ActorTypeDefinitions", "io.kay.internal.dispatch.RefusalCodecs",
            "io.kay.internal.dispatch.ClassDescription", "io.kay.internal.dispatch.DefinitionCheck",
            "io.kay.dispatch.StaleDefinitionException", "io.kay.dispatch.MissingDefinitionException",
            "io.kay.internal.row.KeyFormat", "io.kay.internal.row.RequestTable", "io.kay.internal.row.InstanceBytes",
            "io.kay.internal.row.ValuePieces", "io.kay.internal.row.ElementChanges",
            "io.kay.internal.row.StoredElements");

    /** Another runtime has a class in its place that checks nothing, so nothing is reached through it. */
    private static final String ASSERTIONS = "io.kay.internal.row.StateInvariants";

    private static final Pattern GENERATED = Pattern.compile(".*__(ActorType|Codec)(\\$\\w+)?\\.class");

    private final Map<String, JavaClass> engine = new HashMap<>();
    /** The classes of the core, each with the one that led to it. A class where the search began led to itself. */
    private final Map<String, String> core = new HashMap<>();
    private final Deque<JavaClass> toFollow = new ArrayDeque<>();
    /** What the core uses of the JDK, each with a class that uses it. */
    private final SortedMap<Use, String> uses = new TreeMap<>();

    /**
     * A use of a type, or of a member of it.
     *
     * @param type name of the type
     * @param member name of the member, empty for the type itself
     * @param parameters the parameter types in parentheses, empty for a field or a type
     */
    private record Use(String type, String member, String parameters) implements Comparable<Use> {

        static Use of(JavaClass type) {
            return new Use(type.getName(), "", "");
        }

        static Use of(JavaClass owner, AccessTarget target) {
            String parameters = target instanceof CodeUnitAccessTarget unit ? unit.getRawParameterTypes()
                    .stream()
                    .map(JavaClass::getSimpleName)
                    .collect(Collectors.joining(", ", "(", ")")) : "";
            return new Use(owner.getName(), target.getName().equals("<init>") ? "new" : target.getName(), parameters);
        }

        /** The lines of the list that allow this use: one for all methods of a name, or one for this method. */
        List<String> lines() {
            return List.of((type + " " + member).strip(), (type + " " + member + parameters).strip());
        }

        @Override
        public int compareTo(Use other) {
            return toString().compareTo(other.toString());
        }

        @Override
        public String toString() {
            return lines().getLast();
        }
    }

    PortableCoreTest() {
        new ClassFileImporter().importUrl(placeOf(Actor.class)).forEach(type -> engine.put(type.getName(), type));
        engine.values()
                .stream()
                .filter(type -> PACKAGES.contains(type.getPackageName()) && !OUTSIDE.contains(topLevel(type.getName())))
                .sorted((one, other) -> one.getName().compareTo(other.getName()))
                .forEach(type -> reach(type, type));
        new ClassFileImporter().withImportOption(location -> location.matches(GENERATED))
                .importUrl(placeOf(PortableCoreTest.class))
                .forEach(type -> reach(type, type));
        while (!toFollow.isEmpty()) {
            follow(toFollow.remove());
        }
    }

    private static URL placeOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private static String topLevel(String name) {
        return name.replaceFirst("\\$.*", "");
    }

    private void reach(JavaClass type, JavaClass from) {
        if (!type.getName().equals(ASSERTIONS) && core.putIfAbsent(type.getName(), from.getName()) == null) {
            toFollow.add(type);
        }
    }

    /** Generated code also names types that the author of the actor chose, so of it only used members count. */
    private boolean isGenerated(JavaClass type) {
        return !engine.containsKey(type.getName());
    }

    private void follow(JavaClass type) {
        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
            JavaClass target = dependency.getTargetClass().getBaseComponentType();
            if (engine.containsKey(target.getName())) {
                reach(engine.get(target.getName()), type);
            } else if (isForeign(target) && !isGenerated(type)) {
                uses.putIfAbsent(Use.of(target), type.getName());
            }
        }
        for (JavaAccess<?> access : type.getAccessesFromSelf()) {
            JavaClass owner = ownerOf(access.getTarget());
            if (isForeign(owner)) {
                uses.putIfAbsent(Use.of(owner), type.getName());
                uses.putIfAbsent(Use.of(owner, access.getTarget()), type.getName());
            }
        }
    }

    /** The type that the code names, or, for an inherited member of a type of this project, the one that declares it. */
    private static JavaClass ownerOf(AccessTarget target) {
        JavaClass named = target.getOwner().getBaseComponentType();
        return isForeign(named) ? named : target.resolveMember().map(JavaMember::getOwner).orElse(named);
    }

    /** Annotations for nullness are not there at run time. */
    private static boolean isForeign(JavaClass type) {
        return !type.isPrimitive() && !type.getName().startsWith("io.kay.")
                && !type.getName().startsWith("org.jspecify.annotations.");
    }

    /** How the search came to a class: from where it began to the class itself. */
    private String path(String name) {
        String from = Objects.requireNonNull(core.get(name));
        return from.equals(name) ? name : path(from) + " -> " + name;
    }

    /** The lines of the list, members with their type before them. */
    private static List<String> listed() throws IOException, URISyntaxException {
        Path file = Path.of(
                Objects.requireNonNull(PortableCoreTest.class.getResource("/portable-core.txt")).toURI());
        List<String> listed = new ArrayList<>();
        String type = "";
        for (String line : Files.readAllLines(file)) {
            String text = line.replaceFirst("#.*", "").stripTrailing();
            if (text.startsWith(" ")) {
                listed.add(type + " " + text.strip());
            } else if (!text.isEmpty()) {
                type = text;
                listed.add(type);
            }
        }
        return listed;
    }

    @Test
    void whatActorsAndGeneratedCodeReachUsesOnlyWhatIsListedOfTheJdk() throws IOException, URISyntaxException {
        List<String> listed = listed();
        assertThat(uses.entrySet()
                .stream()
                .filter(use -> use.getKey().lines().stream().noneMatch(listed::contains))
                .map(use -> use.getKey() + " is used by " + path(use.getValue())))
                .as("Actors reach code that needs more of a JVM than portable-core.txt lists. Do without it, or move the"
                        + " code to a class that they do not reach. Add a line only for what every runtime has, with the"
                        + " reason")
                .isEmpty();
    }

    @Test
    void eachLineOfTheListIsUsed() throws IOException, URISyntaxException {
        Set<String> needed = uses.keySet().stream().flatMap(use -> use.lines().stream()).collect(Collectors.toSet());
        List<String> listed = listed();
        assertThat(listed).doesNotHaveDuplicates();
        assertThat(listed.stream().filter(line -> !needed.contains(line)))
                .as("portable-core.txt lists what nobody uses any longer. Remove these lines")
                .isEmpty();
    }

    @Test
    void nothingThatActorsReachLeadsToWhatOnlyCodeOutsideUses() {
        assertThat(core.keySet().stream().filter(name -> OUTSIDE.contains(topLevel(name))).map(this::path))
                .as("Actors reach a type that only code outside handlers uses. Cut one of the steps")
                .isEmpty();
        assertThat(engine.keySet()).containsAll(OUTSIDE);
    }

    @Test
    void generatedCodeIsInTheCore() {
        assertThat(core.keySet()).anyMatch(name -> name.endsWith("__ActorType"))
                .anyMatch(name -> name.endsWith("__Codec"));
    }
}
