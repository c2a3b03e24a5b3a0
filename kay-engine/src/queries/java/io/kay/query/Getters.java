package io.kay.query;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Implements an interface of getters by values. Two results are equal if their values are. Immutable. */
record Getters(Class<?> type, Map<String, @Nullable Object> values) implements InvocationHandler {

    private static final String SPRING_VALUE = "org.springframework.beans.factory.annotation.Value";
    private static final Pattern BEAN_PREFIX = Pattern.compile("^(?:get|is)(\\p{Lu})");
    /** By interface, the default methods that were called. Each handle takes the proxy and an array of arguments. */
    private static final ClassValue<Map<Method, MethodHandle>> DEFAULT_METHODS = new ClassValue<>() {
        @Override
        protected Map<Method, MethodHandle> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    /** Whether a class is an interface of the application, and no collection or other type of the JDK. */
    static boolean isResult(Class<?> type) {
        return type.isInterface() && !type.getName().startsWith("java.");
    }

    /** Its abstract methods, by their names. */
    static List<Method> of(Class<?> type) {
        refuseExpressions(type);
        List<Method> getters = Stream.of(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .sorted(Comparator.comparing(Method::getName))
                .toList();
        for (Method getter : getters) {
            if (getter.getParameterCount() > 0) {
                throw new InvalidQueryException(type.getSimpleName() + "." + getter.getName()
                        + " has parameters, so it is no getter; make it a default method", null);
            }
        }
        return getters;
    }

    private static void refuseExpressions(Class<?> type) {
        Stream.of(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .flatMap(getter -> declarations(type, getter.getName()))
                .forEach(getter -> refuseExpression(type, getter.getName(), getter));
    }

    /** Spring also finds an annotation on a method that a getter overrides. */
    private static Stream<Method> declarations(Class<?> type, String getter) {
        return Stream.concat(
                Stream.of(type.getDeclaredMethods())
                        .filter(method -> method.getName().equals(getter) && method.getParameterCount() == 0),
                Stream.of(type.getInterfaces()).flatMap(parent -> declarations(parent, getter)));
    }

    /** Spring Data evaluates {@code @Value}. The expression may mask a value, so the field must not take its place. */
    static void refuseExpression(Class<?> result, String name, AnnotatedElement member) {
        if (hasExpression(member, new HashSet<>())) {
            throw new InvalidQueryException(result.getSimpleName() + "." + name
                    + " has @Value, which kay does not evaluate; remove it, and compute the value in the constructor"
                    + " of a record", null);
        }
    }

    private static boolean hasExpression(AnnotatedElement element, Set<Class<?>> seen) {
        return Stream.of(element.getAnnotations())
                .map(Annotation::annotationType)
                .anyMatch(type -> type.getName().equals(SPRING_VALUE) || (seen.add(type) && hasExpression(type, seen)));
    }

    static String field(Method getter) {
        return BEAN_PREFIX.matcher(getter.getName()).replaceFirst(prefix -> prefix.group(1).toLowerCase(Locale.ROOT));
    }

    Object instance() {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
    }

    /** {@code InvocationHandler.invokeDefault} would refuse an interface that is not public. */
    private static MethodHandle handleOf(Method method) throws IllegalAccessException {
        Class<?> declaring = method.getDeclaringClass();
        MethodHandle handle = DEFAULT_METHODS.get(declaring).get(method);
        if (handle == null) {
            Getters.class.getModule().addReads(declaring.getModule());
            handle = MethodHandles.privateLookupIn(declaring, MethodHandles.lookup())
                    .unreflectSpecial(method, declaring)
                    .asFixedArity()
                    .asSpreader(Object[].class, method.getParameterCount())
                    .asType(MethodType.methodType(Object.class, Object.class, Object[].class));
            DEFAULT_METHODS.get(declaring).put(method, handle);
        }
        return handle;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
        Object[] arguments = given == null ? new Object[0] : given;
        if (method.isDefault()) {
            return (Object) handleOf(method).invokeExact(proxy, arguments);
        }
        return switch (method.getName()) {
            case "equals" -> arguments[0] instanceof Proxy other && equals(Proxy.getInvocationHandler(other));
            case "hashCode" -> hashCode();
            case "toString" -> type.getSimpleName() + values;
            default -> values.get(method.getName());
        };
    }
}
