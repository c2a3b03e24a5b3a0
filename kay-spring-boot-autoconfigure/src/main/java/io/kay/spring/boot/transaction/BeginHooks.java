package io.kay.spring.boot.transaction;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;

import org.springframework.util.ClassUtils;

/**
 * Finds the code that an application runs at the begin of a database's transaction, where it may name a tenant or enable
 * a filter. kay's transaction begins none, so its reads would lack that.
 */
final class BeginHooks {

    private static final ClassValue<Optional<String>> OF_CLASS = new ClassValue<>() {
        @Override
        protected Optional<String> computeValue(Class<?> type) {
            return type.getName().startsWith("org.springframework.") || type.getSuperclass() == null ? Optional.empty()
                    : Arrays.stream(type.getDeclaredMethods())
                            .map(Method::getName)
                            .filter(name -> name.matches("doBegin|prepareTransactionalConnection|beginTransaction"))
                            .findAny()
                            .map(name -> type.getName() + "." + name)
                            .or(() -> get(type.getSuperclass()));
        }
    };

    private BeginHooks() {}

    /** The name of such a method of a transaction manager or a JPA dialect. */
    static Optional<String> of(Object bean) {
        return OF_CLASS.get(ClassUtils.getUserClass(bean));
    }
}
