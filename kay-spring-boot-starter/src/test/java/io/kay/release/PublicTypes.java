package io.kay.release;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.kay.api.Internal;

/** The public types of all published modules, and which of them their package or {@link Internal} keeps from users. */
final class PublicTypes {

    private static final String PACKAGE_INFO = "/package-info";
    /** By names such as {@code io/kay/Id}. */
    private static final SortedMap<String, ClassModel> CLASSES = read();

    private PublicTypes() {}

    static List<ClassModel> all() {
        return CLASSES.values().stream().filter(type -> type.flags().has(AccessFlag.PUBLIC)).toList();
    }

    static List<ClassModel> offered() {
        return all().stream().filter(type -> isOffered(type.thisClass().asInternalName())).toList();
    }

    static boolean isOffered(String name) {
        String folder = name.substring(0, name.lastIndexOf('/'));
        boolean excepted = !name.startsWith("io/kay/internal/") && !isMarked(CLASSES.get(folder + PACKAGE_INFO));
        for (String around = name; !around.isEmpty(); around = enclosing(around)) {
            ClassModel type = CLASSES.get(around);
            if (!type.flags().has(AccessFlag.PUBLIC) || isMarked(type)) {
                return false;
            }
            excepted |= exceptions(folder).anyMatch(around::equals);
        }
        return excepted;
    }

    /** The types that the marks of all packages except. */
    static Stream<String> exceptions() {
        return CLASSES.keySet()
                .stream()
                .filter(name -> name.endsWith(PACKAGE_INFO))
                .flatMap(name -> exceptions(name.replace(PACKAGE_INFO, "")));
    }

    static boolean isMarked(AttributedElement element) {
        return mark(element).isPresent();
    }

    private static Stream<String> exceptions(String folder) {
        return mark(CLASSES.get(folder + PACKAGE_INFO)).stream()
                .flatMap(mark -> mark.elements().stream())
                .flatMap(except -> ((AnnotationValue.OfArray) except.value()).values().stream())
                .map(name -> folder + "/" + ((AnnotationValue.OfString) name).stringValue().replace('.', '$'));
    }

    private static Optional<Annotation> mark(AttributedElement element) {
        return Stream.ofNullable(element)
                .flatMap(found -> found.findAttribute(Attributes.runtimeInvisibleAnnotations()).stream())
                .flatMap(attribute -> attribute.annotations().stream())
                .filter(annotation -> annotation.className().equalsString(Internal.class.descriptorString()))
                .findAny();
    }

    private static String enclosing(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('$')));
    }

    private static SortedMap<String, ClassModel> read() {
        SortedMap<String, ClassModel> classes = new TreeMap<>();
        for (Pom pom : Pom.jars()) {
            if (!pom.packages().isEmpty()) {
                try (Stream<Path> files = Files.walk(pom.target().resolve("classes"))) {
                    for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
                        ClassModel type = ClassFile.of().parse(file);
                        classes.put(type.thisClass().asInternalName(), type);
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
        return classes;
    }
}
