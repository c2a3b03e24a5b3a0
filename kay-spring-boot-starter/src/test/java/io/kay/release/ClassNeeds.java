package io.kay.release;

import java.io.IOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.NameAndTypeEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the bytecode of a class says of other classes.
 *
 * @param used those that the JVM or Spring may load for it; the verifier does so even for code that never runs
 * @param conditions those without which Spring leaves this class alone
 */
record ClassNeeds(String name, Set<String> used, Set<String> conditions) {

    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([^;]+);");

    static ClassNeeds of(Path file) throws IOException {
        ClassModel model = ClassFile.of().parse(file);
        var needs =
                new ClassNeeds(model.thisClass().asInternalName().replace('/', '.'), new TreeSet<>(), new TreeSet<>());
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof ClassEntry type) {
                needs.use(type.asSymbol().descriptorString());
            } else if (entry instanceof NameAndTypeEntry member) {
                needs.use(member.type().stringValue());
            }
        }
        model.fields().forEach(field -> needs.use(field.fieldType().stringValue()));
        model.methods().forEach(method -> needs.use(method.methodType().stringValue()));
        model.findAttribute(Attributes.runtimeVisibleAnnotations())
                .ifPresent(all -> all.annotations().forEach(needs::read));
        // A class lists the anonymous classes of its nested ones, although only those use them.
        needs.used.removeIf(
                used -> used.startsWith(needs.name) && used.substring(needs.name.length()).matches("\\$.+\\$\\d+"));
        return needs;
    }

    private void use(String descriptor) {
        namesIn(descriptor).forEach(used::add);
    }

    private void read(Annotation annotation) {
        List<String> values = annotation.elements().stream().flatMap(element -> texts(element.value())).toList();
        switch (annotation.classSymbol().displayName()) {
            case "Import", "EnableConfigurationProperties" -> used.addAll(values);
            case "ConditionalOnClass", "ConditionalOnBean", "ConditionalOnSingleCandidate" -> conditions.addAll(values);
            case "ConditionalOnWebApplication" -> conditions.add(values.contains("SERVLET") ? "jakarta.servlet.Servlet"
                    : values.contains("REACTIVE") ? "org.springframework.web.reactive.HandlerResult"
                            : "org.springframework.http.HttpStatus");
            default -> {}
        }
    }

    private static Stream<String> texts(AnnotationValue value) {
        return switch (value) {
            case AnnotationValue.OfArray array -> array.values().stream().flatMap(ClassNeeds::texts);
            case AnnotationValue.OfClass type -> namesIn(type.className().stringValue());
            case AnnotationValue.OfString text -> Stream.of(text.stringValue());
            case AnnotationValue.OfEnum constant -> Stream.of(constant.constantName().stringValue());
            default -> Stream.empty();
        };
    }

    private static Stream<String> namesIn(String descriptor) {
        return IN_DESCRIPTOR.matcher(descriptor).results().map(found -> found.group(1).replace('/', '.'));
    }
}
