package io.kay.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/**
 * No class needs an optional library outside its guard. The test begins at the classes that Spring finds in each jar,
 * and follows their references. A guard on the way, such as {@code @ConditionalOnClass}, allows its library for all that
 * lies behind it. {@code optional-dependencies.yml} has the libraries, and the guards that bytecode does not show.
 */
@Slow
@Promise(page = "docs/set-ups.md", value = "No class needs an optional library that its set-up does not name")
class OptionalDependenciesTest {

    private final Map<String, Map<String, List<String>>> rules =
            new Yaml().load(Files.readString(Path.of("src/test/resources/optional-dependencies.yml")));
    private final Map<String, ClassNeeds> classes = new HashMap<>();
    private final Map<String, Optional<String>> libraries = new HashMap<>();
    private final Queue<Visit> open = new ArrayDeque<>();

    private record Visit(String type, Set<String> present, String path) {}

    OptionalDependenciesTest() throws IOException {}

    @Test
    void eachUseOfAnOptionalLibraryLiesBehindAGuard() throws IOException {
        for (Pom pom : Pom.jars()) {
            read(pom);
        }
        Map<String, String> unguarded = new TreeMap<>();
        Map<String, List<Set<String>>> seen = new HashMap<>();
        for (Visit visit = open.poll(); visit != null; visit = open.poll()) {
            ClassNeeds type = classes.get(visit.type);
            Set<String> present = new HashSet<>(visit.present);
            Stream.concat(type.conditions().stream().flatMap(name -> libraryOf(name).stream()),
                    rule("guarded", simple(type.name())).stream()).forEach(library -> add(library, present));
            List<Set<String>> before = seen.computeIfAbsent(type.name(), _ -> new ArrayList<>());
            if (before.stream().anyMatch(present::containsAll)) {
                continue;
            }
            before.add(present);
            String path = visit.path + " > " + simple(type.name());
            for (String used : type.used()) {
                String library = libraryOf(used).orElse("the unlisted " + used);
                if (present.contains(library) && classes.containsKey(used)) {
                    open.add(new Visit(used, present, path));
                } else if (!present.contains(library) && !rule("partly", type.name()).contains(library)) {
                    unguarded.putIfAbsent(type.name() + " needs " + library, path + " > " + simple(used) + "\n");
                }
            }
        }

        assertThat(unguarded).isEmpty();
        assertThat(seen).containsKeys("io.kay.jdbc.ServerHistory", "io.kay.engine.Engine", "io.kay.events.lane.Lane");
        assertThat(seen.keySet().stream().map(OptionalDependenciesTest::simple))
                .containsAll(rules.get("guarded").keySet());
    }

    @Test
    void aClassThatUsesALibraryOnlyInSomeCallsLinksWithoutIt() throws IOException {
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        for (var partly : rules.get("partly").entrySet()) {
            try (var without = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
                @Override
                protected Class<?> findClass(String name) throws ClassNotFoundException {
                    if (libraryOf(name).filter(partly.getValue()::contains).isPresent()) {
                        throw new ClassNotFoundException(name);
                    }
                    return super.findClass(name);
                }
            }) {
                assertThatCode(() -> Class.forName(partly.getKey(), true, without)).as("%s", partly)
                        .doesNotThrowAnyException();
            }
        }
    }

    private void read(Pom pom) throws IOException {
        Set<String> present = new HashSet<>(Set.of("always"));
        add(pom.artifact(), present);
        try (Stream<Path> files = Files.walk(pom.target().resolve("classes"))) {
            for (Path file : files.toList()) {
                if (file.toString().endsWith(".class")) {
                    ClassNeeds type = ClassNeeds.of(file);
                    classes.put(type.name(), type);
                } else if (file.toString().matches(".*\\.(imports|factories)") && Files.isRegularFile(file)) {
                    Pattern.compile("io\\.kay\\.[\\w.]+")
                            .matcher(Files.readString(file))
                            .results()
                            .map(MatchResult::group)
                            .forEach(name -> open.add(new Visit(name, present, pom.artifact())));
                }
            }
        }
    }

    private void add(String library, Set<String> present) {
        if (present.add(library)) {
            rule("brings", library).forEach(brought -> add(brought, present));
        }
    }

    private List<String> rule(String section, String key) {
        return rules.get(section).getOrDefault(key, List.of());
    }

    /** The longest package that matches decides. */
    private Optional<String> libraryOf(String type) {
        return libraries.computeIfAbsent(type.replace("org.springframework.", "~"), name -> rules.get("packages")
                .entrySet()
                .stream()
                .flatMap(library -> library.getValue().stream().map(start -> Map.entry(start, library.getKey())))
                .filter(entry -> name.startsWith(entry.getKey() + "."))
                .max(Comparator.comparingInt(entry -> entry.getKey().length()))
                .map(Map.Entry::getValue));
    }

    private static String simple(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }
}
