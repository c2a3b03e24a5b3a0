package io.kay.internal.row.form;

import java.lang.classfile.Annotation;
import java.lang.classfile.TypeAnnotation;
import java.lang.classfile.attribute.RuntimeInvisibleAnnotationsAttribute;
import java.lang.classfile.attribute.RuntimeInvisibleTypeAnnotationsAttribute;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.classfile.attribute.RuntimeVisibleTypeAnnotationsAttribute;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.kay.internal.guard.ActorClasses;

/** Finds {@code @Nullable} of any package on loaded classes, as the processor's {@code Nullness} does in sources. */
final class NullMarks {

    private static final Pattern NAME = Pattern.compile("(.*[.$])?(Nullable|CheckForNull|MayBeNull)");

    private NullMarks() {}

    static boolean isOn(AnnotatedElement element) {
        return Arrays.stream(element.getAnnotations())
                .anyMatch(mark -> NAME.matcher(mark.annotationType().getName()).matches());
    }

    /**
     * The marked places in the type of a field: the empty text for the field itself, and then a digit for each step
     * into a type argument or an array. Only the class file has the marks that are not retained for reflection, or
     * whose own class is absent at run time.
     */
    static Set<String> places(Field field) {
        Set<String> places = new HashSet<>(isOn(field) ? Set.of("") : Set.of());
        ActorClasses.file(field.getDeclaringClass())
                .stream()
                .flatMap(file -> file.fields().stream())
                .filter(each -> each.fieldName().equalsString(field.getName()))
                .flatMap(each -> each.attributes().stream())
                .forEach(attribute -> places.addAll(switch (attribute) {
                    case RuntimeVisibleAnnotationsAttribute marks -> onDeclaration(marks.annotations());
                    case RuntimeInvisibleAnnotationsAttribute marks -> onDeclaration(marks.annotations());
                    case RuntimeVisibleTypeAnnotationsAttribute marks -> inType(marks.annotations());
                    case RuntimeInvisibleTypeAnnotationsAttribute marks -> inType(marks.annotations());
                    default -> List.<String>of();
                }));
        return places;
    }

    private static List<String> onDeclaration(List<Annotation> marks) {
        return marks.stream().filter(NullMarks::isMark).map(_ -> "").toList();
    }

    private static List<String> inType(List<TypeAnnotation> marks) {
        return marks.stream()
                .filter(mark -> isMark(mark.annotation()))
                .map(mark -> mark.targetPath()
                        .stream()
                        .map(step -> String.valueOf(step.typeArgumentIndex()))
                        .collect(Collectors.joining()))
                .toList();
    }

    private static boolean isMark(Annotation annotation) {
        return NAME.matcher(annotation.classSymbol().displayName()).matches();
    }
}
