package io.kay.spring.boot.transaction;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

import io.kay.annotation.Formerly;

/**
 * The names under which earlier versions have stored the requests of a method, by the {@link Formerly} of that method and
 * of its class.
 *
 * @param names each a binary name of a class, a dot, and the name of a method
 * @param ignored a sentence for each name that does not count
 */
record FormerOperations(List<String> names, List<String> ignored) {

    private static final Pattern NAME =
            Pattern.compile("\\p{javaJavaIdentifierPart}+(\\.\\p{javaJavaIdentifierPart}+)*");

    static FormerOperations of(Method method, Class<?> type, ConfigurableListableBeanFactory beans) {
        List<String> ignored = new ArrayList<>();
        List<String> classes = namesOf(type, ignored);
        Set<String> names = new LinkedHashSet<>();
        classes.forEach(owner -> names.add(owner + "." + method.getName()));
        for (String written : written(method, ignored)) {
            int dot = written.lastIndexOf('.');
            (dot < 0 ? classes : resolve(written.substring(0, dot), type))
                    .forEach(owner -> names.add(owner + "." + written.substring(dot + 1)));
        }
        names.remove(ClassUtils.getQualifiedMethodName(method, type));
        for (String used : names.isEmpty() ? List.<String>of() : inUse(beans)) {
            if (names.remove(used)) {
                ignored.add(used + " still exists, and keeps its own request ids. Remove or rename it");
            }
        }
        return new FormerOperations(List.copyOf(names), List.copyOf(ignored));
    }

    /** The present name and the former ones. A nested class is renamed with the class around it. */
    private static List<String> namesOf(Class<?> type, List<String> ignored) {
        List<String> names = new ArrayList<>(List.of(type.getName()));
        written(type, ignored).forEach(written -> names.addAll(resolve(written, type)));
        if (type.isMemberClass()) {
            namesOf(type.getDeclaringClass(), ignored).forEach(outer -> names.add(outer + "$" + type.getSimpleName()));
        }
        return names;
    }

    private static List<String> written(AnnotatedElement element, List<String> ignored) {
        Formerly formerly = element instanceof Method
                ? AnnotatedElementUtils.findMergedAnnotation(element, Formerly.class)
                : element.getDeclaredAnnotation(Formerly.class);
        List<String> names = new ArrayList<>();
        for (String name : formerly == null ? new String[0] : formerly.value()) {
            if (NAME.matcher(name).matches()) {
                names.add(name);
            } else {
                ignored.add("\"" + name + "\" is no name. Write it like pay, Payments or com.example.Payments.pay");
            }
        }
        return names;
    }

    /**
     * The classes that a name may have meant, as for a message class. They are gone, so only the case of a letter tells a
     * package from a class. A name without a package is relative to each scope around the present class.
     */
    private static List<String> resolve(String written, Class<?> present) {
        String binary = "";
        boolean inClass = false;
        for (String part : written.split("\\.", -1)) {
            binary = binary.isEmpty() ? part : binary + (inClass ? "$" : ".") + part;
            inClass |= Character.isUpperCase(part.codePointAt(0));
        }
        if (binary.contains(".")) {
            return List.of(binary);
        }
        List<String> names = new ArrayList<>();
        for (Class<?> outer = present.getDeclaringClass(); outer != null; outer = outer.getDeclaringClass()) {
            names.add(outer.getName() + "$" + binary);
        }
        names.add(present.getPackageName().isEmpty() ? binary : present.getPackageName() + "." + binary);
        return names;
    }

    private static List<String> inUse(ConfigurableListableBeanFactory beans) {
        return BeanClasses.of(beans).stream().flatMap(FormerOperations::operationsOf).toList();
    }

    private static Stream<String> operationsOf(Class<?> type) {
        return BeanClasses.methods(type)
                .stream()
                .filter(method -> !BeanClasses.requestIds(method).isEmpty() && BeanClasses.isTransactionOfKay(method))
                .map(method -> ClassUtils.getQualifiedMethodName(method, type));
    }
}
