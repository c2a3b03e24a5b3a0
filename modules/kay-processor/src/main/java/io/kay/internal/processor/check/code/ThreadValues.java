package io.kay.internal.processor.check.code;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;

import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;

/**
 * Recognizes the holders of values that belong to a thread, such as the user or the tenant. A handler runs on kay's
 * thread, where they are empty. The test kit runs it on the test's thread, so a test may not show that.
 */
final class ThreadValues {

    private static final Set<String> TYPES = Set.of("java.lang.ThreadLocal", "java.lang.ScopedValue");
    private static final Set<String> READS = Set.of("get", "orElse", "isBound");
    private static final String OF_SPRING = "org\\.springframework\\..*ContextHolder\\.";
    private static final Pattern SPRING_READS = Pattern.compile(OF_SPRING + "(get|current)\\w+");
    private static final Pattern SPRING_SETS = Pattern.compile(OF_SPRING + "set\\w+");

    private ThreadValues() {}

    /** kay binds its own on its threads. */
    static boolean isHolder(Mirrors mirrors, VariableElement field) {
        return field.getKind().isField() && field.asType().getKind() == TypeKind.DECLARED
                && !Members.declaring(field).getQualifiedName().toString().startsWith("io.kay.")
                && mirrors.hierarchy(mirrors.element(field.asType()))
                        .stream()
                        .anyMatch(type -> TYPES.contains(type.getQualifiedName().toString()));
    }

    /** @param method what is called on a holder; empty if it is passed on */
    static boolean reads(String method) {
        return READS.contains(method);
    }

    static boolean sets(String method) {
        return method.isEmpty() || method.equals("set");
    }

    /** Judges a library's method by {@linkplain LibraryCode#reach all that it invokes}. */
    static boolean reads(Set<String> reach) {
        return !sets(reach) && (reach.stream().anyMatch(SPRING_READS.asMatchPredicate())
                || reach.contains("java.lang.ThreadLocal.get"));
    }

    /** The classes among all that a library's method invokes whose names show that they hold such a value. */
    static Stream<String> holders(Set<String> reach) {
        return reach.stream()
                .map(method -> method.substring(0, Math.max(0, method.lastIndexOf('.'))))
                .filter(type -> type.matches(".*(Context|Holder)\\w*"));
    }

    static boolean sets(Set<String> reach) {
        return reach.stream().anyMatch(SPRING_SETS.asMatchPredicate()) || reach.contains("java.lang.ThreadLocal.set");
    }
}
