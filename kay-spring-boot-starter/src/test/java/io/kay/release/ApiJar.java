package io.kay.release;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodTransform;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** What users can name, in one jar without code. One for all modules, as a class may move from one to another. */
final class ApiJar {

    private static final ClassFile FILES = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
    private static final ClassTransform WITHOUT_CODE =
            ClassTransform.transformingMethods(MethodTransform.dropping(CodeModel.class::isInstance));

    private ApiJar() {}

    /** The packages whose classes are public only for other packages of kay. */
    static List<String> internalPackages() {
        return Pom.jars()
                .stream()
                .flatMap(pom -> Stream.of(pom.property("javadoc.internal.packages").split(":")))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Writes the public classes of this build, but for those of internal packages. */
    static Path write(Path jar) throws IOException {
        List<String> internal = internalPackages();
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Path file : classFiles()) {
                ClassModel type = FILES.parse(file);
                if (type.flags().has(AccessFlag.PUBLIC)
                        && !internal.contains(type.thisClass().asSymbol().packageName())) {
                    ZipEntry entry = new ZipEntry(type.thisClass().asInternalName() + ".class");
                    entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
                    zip.putNextEntry(entry);
                    zip.write(FILES.transformClass(type, WITHOUT_CODE));
                }
            }
        }
        return jar;
    }

    private static List<Path> classFiles() throws IOException {
        Stream.Builder<Path> found = Stream.builder();
        for (Pom pom : Pom.jars()) {
            if (!pom.packages().isEmpty()) {
                try (Stream<Path> files = Files.walk(pom.target().resolve("classes"))) {
                    files.filter(file -> file.toString().endsWith(".class")).forEach(found);
                }
            }
        }
        return found.build().sorted().toList();
    }
}
