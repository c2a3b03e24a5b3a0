package io.kay.internal.guard;

import java.io.IOException;
import java.io.InputStream;
import java.lang.IllegalArgumentException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.security.CodeSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What kay reads of an application's classes at the start. */
public final class ActorClasses {

    private static final ClassValue<Class<?>> WITH_ACCESSORS = new ClassValue<>() {
        @Override
        protected Class<?> computeValue(Class<?> type) {
            try {
                Class<?> generated = Class.forName(type.getName() + StoredName.PLAIN, false, type.getClassLoader());
                // An earlier build may have left the generated class behind.
                return Modifier.isAbstract(type.getModifiers()) && fields(type).isEmpty() ? type : generated;
            } catch (ClassNotFoundException _) {
                return type;
            }
        }
    };

    private ActorClasses() {}

    /** The class that declares an actor type's state by accessors and its handlers by records: for a plain class, a generated one. */
    public static Class<?> withAccessors(Class<?> type) {
        return type.isRecord() ? type : WITH_ACCESSORS.get(type);
    }

    /** A class and all that it extends and implements, each before its own supertypes. An interface may repeat. */
    public static Stream<Class<?>> hierarchy(Class<?> type) {
        return Stream.concat(Stream.of(type),
                Stream.concat(Stream.<Class<?>>ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .flatMap(ActorClasses::hierarchy));
    }

    /** The methods that the types of a {@link #hierarchy} declare, in its order. */
    public static Stream<Method> methods(Class<?> type) {
        return hierarchy(type).flatMap(each -> Stream.of(each.getDeclaredMethods()));
    }

    /** The instance fields of a class and its superclasses that are not final. */
    public static List<Field> fields(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != null, Class::getSuperclass)
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.FINAL)) == 0
                        && !field.isSynthetic())
                .toList();
    }

    /** The constructor that Spring would choose: the only one, else one for injection, else that without parameters. */
    public static Constructor<?> constructor(Class<?> type) {
        List<Constructor<?>> all = List.of(type.getDeclaredConstructors());
        return all.stream()
                .filter(each -> all.size() == 1 || Arrays.stream(each.getAnnotations())
                        .anyMatch(mark -> mark.annotationType().getSimpleName().matches("Autowired|Inject")))
                .findFirst()
                .or(() -> all.stream().filter(each -> each.getParameterCount() == 0).findFirst())
                .orElseThrow(() -> new IllegalStateException(type.getName() + " has " + all.size()
                        + " constructors; annotate one with @Autowired, or add one without parameters"));
    }

    /** The file of a class; empty if there is none, or if it may not be the one from which the class was loaded. */
    public static Optional<ClassModel> file(Class<?> type) {
        String name = "/" + type.getName().replace('.', '/') + ".class";
        URL file = type.getResource(name);
        CodeSource source = type.getProtectionDomain().getCodeSource();
        if (type.getClassLoader() != null && (file == null || source == null || source.getLocation() == null
                || !file.toString().contains(source.getLocation().getPath()))) {
            return Optional.empty();
        }
        try (InputStream in = type.getResourceAsStream(name)) {
            return in == null ? Optional.empty() : Optional.of(ClassFile.of().parse(in.readAllBytes()));
        } catch (IOException | IllegalArgumentException _) { // such as a file that its loader decrypts
            return Optional.empty();
        }
    }
}
