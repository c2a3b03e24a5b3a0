package io.kay.spring.boot.transaction;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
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
 */
final class FormerOperations {

    private static final Pattern NAME =
            Pattern.compile("\\p{javaJavaIdentifierPart}+(\\.\\p{javaJavaIdentifierPart}+)*");

    private FormerOperations() {}

    /** Returns each as the binary name of a class, a dot, and the name of a method. Throws if one has no effect. */
    static List<String> of(Method method, Class<?> type, ConfigurableListableBeanFactory beans) {
        String present = ClassUtils.getQualifiedMethodName(method, type);
        List<String> classes = namesOf(type, present);
        Set<String> names = new LinkedHashSet<>();
        classes.forEach(owner -> names.add(owner + "." + method.getName()));
        for (String written : written(method, present)) {
            int dot = written.lastIndexOf('.');
            (dot < 0 ? classes : resolve(written.substring(0, dot), type))
                    .forEach(owner -> names.add(owner + "." + written.substring(dot + 1)));
        }
        names.remove(present);
        for (String used : names.isEmpty() ? List.<String>of() : inUse(beans)) {
            if (names.contains(used)) {
                throw withoutEffect(present,
                        used + " still exists, and keeps its own request ids. Remove that method, or"
                                + " let @Formerly name only the methods that are gone");
            }
        }
        return List.copyOf(names);
    }

    private static IllegalStateException withoutEffect(String present, String reason) {
        return new IllegalStateException("A @Formerly of " + present + " would have no effect, as " + reason);
    }

    /** The present name and the former ones. A nested class is renamed with the class around it. */
    private static List<String> namesOf(Class<?> type, String present) {
        List<String> names = new ArrayList<>(List.of(type.getName()));
        written(type, present).forEach(written -> names.addAll(resolve(written, type)));
        if (type.isMemberClass()) {
            namesOf(type.getDeclaringClass(), present).forEach(outer -> names.add(outer + "$" + type.getSimpleName()));
        }
        return names;
    }

    private static List<String> written(AnnotatedElement element, String present) {
        Formerly formerly = element instanceof Method
                ? AnnotatedElementUtils.findMergedAnnotation(element, Formerly.class)
                : element.getDeclaredAnnotation(Formerly.class);
        List<String> names = new ArrayList<>();
        for (String name : formerly == null ? new String[0] : formerly.value()) {
            if (NAME.matcher(name).matches()) {
                names.add(name);
            } else {
                throw withoutEffect(present,
                        "\"" + name + "\" is no name. Write it like pay, Payments or com.example.Payments.pay");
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
        return Collections.unmodifiableList(names);
    }

    private static List<String> inUse(ConfigurableListableBeanFactory beans) {
        return BeanClasses.of(beans).stream().flatMap(FormerOperations::operationsOf).toList();
    }

    private static Stream<String> operationsOf(Class<?> type) {
        return BeanClasses.withRequestIds(type).map(method -> ClassUtils.getQualifiedMethodName(method, type));
    }
}
