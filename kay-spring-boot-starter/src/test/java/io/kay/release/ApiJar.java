package io.kay.release;

import java.io.IOException;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** What users can name, in one jar without code. One for all modules, as a class may move from one to another. */
final class ApiJar {

    private static final ClassFile FILES = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
    private static final ClassTransform WITHOUT_CODE =
            ClassTransform.transformingMethods(MethodTransform.dropping(CodeModel.class::isInstance));

    private ApiJar() {}

    /** Writes all public classes of this build: what a release has offered must stay, even if it is marked later. */
    static Path write(Path jar) throws IOException {
        return write(jar, PublicTypes.all(), WITHOUT_CODE);
    }

    /** Writes what a release of this build promises to keep. */
    static Path writeOffered(Path jar) throws IOException {
        return write(jar, PublicTypes.offered(), ClassTransform.dropping(ApiJar::isLeftOut).andThen(WITHOUT_CODE));
    }

    /** An abstract method that was left out would later look like a new one, which breaks subclasses. */
    private static boolean isLeftOut(ClassElement member) {
        return switch (member) {
            case FieldModel field -> PublicTypes.isMarked(field);
            case MethodModel method -> PublicTypes.isMarked(method) && !method.flags().has(AccessFlag.ABSTRACT);
            default -> false;
        };
    }

    private static Path write(Path jar, List<ClassModel> types, ClassTransform transform) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (ClassModel type : types) {
                ZipEntry entry = new ZipEntry(type.thisClass().asInternalName() + ".class");
                entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
                zip.putNextEntry(entry);
                zip.write(FILES.transformClass(type, transform));
            }
        }
        return jar;
    }
}
