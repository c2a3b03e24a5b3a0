package io.kay.spring.boot.transaction;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ClassUtils;

import io.kay.ActorSystem;
import io.kay.Actors;

/** Refuses the start if a {@code @Transactional("kay")} cannot work, and warns of annotations that have no effect. */
record AnnotationCheck(ConfigurableListableBeanFactory beans) implements SmartInitializingSingleton {

    private static final Log logger = LogFactory.getLog(AnnotationCheck.class);

    @Override
    public void afterSingletonsInstantiated() {
        var attributes = new AnnotationTransactionAttributeSource(false);
        attributes.setEmbeddedValueResolver(beans::resolveEmbeddedValue);
        boolean hasOtherManager = beans.getBeanNamesForType(TransactionManager.class, true, false).length > 1;
        for (Class<?> type : BeanClasses.of(beans)) {
            for (Method method : BeanClasses.methods(type)) {
                String name = ClassUtils.getQualifiedMethodName(method, type);
                if ((method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) != 0) {
                    if (AnnotatedElementUtils.hasAnnotation(method, Transactional.class)
                            && BeanClasses.isTransactionOfKay(method)) {
                        throw TransactionalMethod.refusal(name, "is private or static, so no proxy sees its calls."
                                + " Annotate the method that other beans call, or use the bean Transactions");
                    }
                    continue;
                }
                TransactionalMethod kays = TransactionalMethod.of(method, type, attributes, beans).orElse(null);
                if (kays != null) {
                    warn(kays, method);
                } else {
                    TransactionAttribute other = attributes.getTransactionAttribute(method, type);
                    warn(name, method, !hasOtherManager && other != null && !other.isReadOnly() && holdsActors(type));
                }
            }
        }
    }

    private static void warn(TransactionalMethod kays, Method method) {
        TransactionalMethod.Request request = kays.request();
        if (request != null) {
            request.former()
                    .ignored()
                    .forEach(why -> logger.warn("A @Formerly of " + kays.name() + " has no effect, as " + why));
        }
        for (Class<?> parameter : method.getParameterTypes()) {
            if (KayTransactionManager.needsTransaction(kays.attribute()) && (Inputs.usedUpAs(parameter) != null
                    || parameter.getName().matches("jakarta\\.servlet\\..*(Request|Response)"))) {
                logger.warn(kays.name() + " runs again after a conflict, but its " + parameter.getSimpleName() + " can"
                        + " be read or written only once. Do that outside the transaction, and pass the values");
            }
        }
    }

    private static void warn(String name, Method method, boolean seemsToCoverActors) {
        if (!BeanClasses.requestIds(method).isEmpty()) {
            logger.warn(
                    "The @RequestId of " + name + " has no effect; annotate the method with @Transactional(\"kay\")");
        } else if (seemsToCoverActors && !MergedAnnotations.from(method).isPresent("io.kay.events.KayListener")) {
            logger.warn("The @Transactional of " + name + " does not cover actors, with or without a DataSource. To"
                    + " make one transaction of its calls, write @Transactional(\"kay\")");
        }
    }

    private static boolean holdsActors(@Nullable Class<?> type) {
        return type != null && (holdsActors(type.getSuperclass()) || Stream.of(type.getDeclaredFields())
                .anyMatch(field -> field.getType() == Actors.class
                        || ActorSystem.class.isAssignableFrom(field.getType())));
    }
}
