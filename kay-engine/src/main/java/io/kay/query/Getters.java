package io.kay.query;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Implements an interface of getters by values. Two results are equal if their values are. Immutable. */
record Getters(Class<?> type, Map<String, @Nullable Object> values) implements InvocationHandler {

    private static final Pattern BEAN_PREFIX = Pattern.compile("^(?:get|is)(\\p{Lu})");

    /** Whether a class is an interface of the application, and no collection or other type of the JDK. */
    static boolean isResult(Class<?> type) {
        return type.isInterface() && !type.getName().startsWith("java.");
    }

    /** Its abstract methods, by their names. */
    static List<Method> of(Class<?> type) {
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

    static String field(Method getter) {
        return BEAN_PREFIX.matcher(getter.getName()).replaceFirst(prefix -> prefix.group(1).toLowerCase(Locale.ROOT));
    }

    Object instance() {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
        Object[] arguments = given == null ? new Object[0] : given;
        if (method.isDefault()) { // InvocationHandler.invokeDefault would refuse an interface that is not public
            Class<?> declaring = method.getDeclaringClass();
            Getters.class.getModule().addReads(declaring.getModule());
            return MethodHandles.privateLookupIn(declaring, MethodHandles.lookup())
                    .unreflectSpecial(method, declaring)
                    .bindTo(proxy)
                    .invokeWithArguments(arguments);
        }
        return switch (method.getName()) {
            case "equals" -> arguments[0] instanceof Proxy other && equals(Proxy.getInvocationHandler(other));
            case "hashCode" -> hashCode();
            case "toString" -> type.getSimpleName() + values;
            default -> values.get(method.getName());
        };
    }
}
