package io.kay.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.ClassUtils;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;

/**
 * A program that was written or compiled against a release still compiles and links, as japicmp judges it.
 * {@code -Dkay.api.record=<release>} adds what this build offers to what later builds are compared with.
 */
@FromTier(Tier.CI)
class ReleasedApiTest {

    private static final Path RELEASED = Path.of("src/test/released");
    private static final String LAST_RELEASE = "97edbc40";

    /** The types that the release under comparison has offered. */
    private final Set<String> offered = new HashSet<>();
    private final List<String> breaks = new ArrayList<>();

    @Test
    void nothingThatWasReleasedIsGoneOrChanged(@TempDir Path directory) throws IOException {
        String name = System.getProperty("kay.api.record");
        Path now = ApiJar.write(directory.resolve("now.jar"));
        if (name != null) {
            ApiJar.writeOffered(RELEASED.resolve(name + ".jar"));
        }
        List<Path> releases;
        try (Stream<Path> files = Files.list(RELEASED)) {
            releases = files.toList();
        }

        assertThat(releases).isNotEmpty();
        for (Path release : releases) {
            List<JApiClass> types =
                    compare(release, now).stream().filter(type -> type.getOldClass().isPresent()).toList();
            offered.clear();
            types.forEach(type -> offered.add(type.getFullyQualifiedName()));
            types.forEach(this::check);
            assertThat(breaks).as("Changes that break programs of %s. Keep the old form, and deprecate it",
                    release.getFileName()).isEmpty();
        }
    }

    /** japicmp accepts a new component if the old constructor stays, but a record pattern would not compile. */
    @Test
    void noRecordOfTheLastReleaseHasOtherComponents() throws IOException {
        Map<String, List<String>> released = new TreeMap<>();
        try (ZipFile jar = new ZipFile(RELEASED.resolve(LAST_RELEASE + ".jar").toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                addComponents(ClassFile.of().parse(jar.getInputStream(entry).readAllBytes()), released);
            }
        }
        Map<String, List<String>> now = new TreeMap<>();
        PublicTypes.all().forEach(type -> addComponents(type, now));

        assertThat(released).containsKey("io/kay/SnapshotSettings")
                .allSatisfy((name, components) -> assertThat(now.get(name)).as(name).isEqualTo(components));
    }

    private static void addComponents(ClassModel type, Map<String, List<String>> to) {
        type.findAttribute(Attributes.record())
                .ifPresent(record -> to.put(type.thisClass().asInternalName(),
                        record.components().stream().map(component -> component.name().stringValue()).toList()));
    }

    private static List<JApiClass> compare(Path release, Path now) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true); // those of optional libraries
        return new JarArchiveComparator(options).compare(new JApiCmpArchive(release.toFile(), "released"),
                new JApiCmpArchive(now.toFile(), "now"));
    }

    private void check(JApiClass type) {
        String name = type.getFullyQualifiedName();
        note(name, type);
        note(name, type.getSuperclass());
        type.getInterfaces()
                .stream()
                .filter(parent -> !isInternal(parent.getFullyQualifiedName()))
                .forEach(parent -> note(name + " as " + parent.getFullyQualifiedName(), parent));
        type.getFields().forEach(field -> note(name + "." + field.getName(), field));
        type.getMethods()
                .stream()
                .filter(method -> isForUsers(method) && !isNewElementWithDefault(method))
                .forEach(method -> note(name + "." + method.getName() + "()", method));
        if (!name.matches(".*Properties(\\$.*)?")) { // Spring calls these, and each new property changes one
            type.getConstructors().stream().filter(this::isForUsers).forEach(made -> note("new " + name + "()", made));
        }
    }

    /** japicmp takes such an element of an annotation for an abstract method, but each use of it stays valid. */
    private static boolean isNewElementWithDefault(JApiMethod method) {
        return method.getOldMethod().isEmpty() && method.getNewMethod()
                .filter(added -> added.getMethodInfo2().getAttribute("AnnotationDefault") != null)
                .isPresent();
    }

    private boolean isForUsers(JApiBehavior member) {
        return member.getParameters().stream().noneMatch(parameter -> isInternal(parameter.getType()))
                && !(member instanceof JApiMethod method && isInternal(method.getReturnType().getOldReturnType()));
    }

    private boolean isInternal(String type) {
        return type.startsWith("io.kay.") && !offered.contains(type.replace("[]", ""));
    }

    /**
     * japicmp overlooks that an interface can give a default to a method of its new superinterface. It also takes all
     * methods of an internal superinterface for new if that has moved to another package.
     */
    private boolean needsNoNewMethod(JApiClass type) {
        List<String> needed = Stream.of(type.getOldClass().orElseThrow().getDeclaredMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(method -> method.getName() + method.getSignature())
                .toList();
        return Stream.of(ClassUtils.resolveClassName(type.getFullyQualifiedName(), null).getMethods())
                .filter(method -> !isInternal(method.getDeclaringClass().getName()))
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(method -> method.getName()
                        + MethodType.methodType(method.getReturnType(), method.getParameterTypes()).descriptorString())
                .allMatch(needed::contains);
    }

    private void note(String name, JApiCompatibility element) {
        for (JApiCompatibilityChange change : element.getCompatibilityChanges()) {
            if (change.getType() == JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE
                    && element instanceof JApiClass type && needsNoNewMethod(type)) {
                continue;
            }
            if (!change.isBinaryCompatible() || !change.isSourceCompatible()) {
                breaks.add(name + ": " + change.getType());
            }
        }
    }
}
