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
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ClassUtils;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.annotation.ActorType;

/** Refuses the start if a {@code @Transactional("kay")} or a {@code @RequestId} of a bean cannot work. */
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
                    requireNoRequestId(name, method, type, "Move it to the method that other beans call");
                    continue;
                }
                TransactionalMethod kays = TransactionalMethod.of(method, type, attributes, beans).orElse(null);
                if (kays != null) {
                    warn(kays, method);
                } else {
                    requireNoRequestId(name, method, type, "Write @Transactional(\"kay\") on the method");
                    TransactionAttribute other = attributes.getTransactionAttribute(method, type);
                    warn(name, method, !hasOtherManager && other != null && !other.isReadOnly() && holdsActors(type));
                }
            }
        }
    }

    /** A bean may be declared by an interface, whose class has the transaction, or be a reference to an actor. */
    private static void requireNoRequestId(String name, Method method, Class<?> type, String wayOut) {
        if (!BeanClasses.requestIds(method).isEmpty() && !Modifier.isAbstract(type.getModifiers())
                && !MergedAnnotations.from(type, SearchStrategy.SUPERCLASS).isPresent(ActorType.class)) {
            throw new IllegalStateException("The @RequestId of " + name + " would have no effect without a transaction"
                    + " of kay, so a repeated request would run again. " + wayOut + ". If the method only passes the id"
                    + " on to a handler, remove the annotation");
        }
    }

    private static void warn(TransactionalMethod kays, Method method) {
        for (Class<?> parameter : method.getParameterTypes()) {
            if (KayTransactionManager.needsTransaction(kays.attribute()) && (Inputs.usedUpAs(parameter) != null
                    || parameter.getName().matches("jakarta\\.servlet\\..*(Request|Response)"))) {
                logger.warn(kays.name() + " runs again after a conflict, but its " + parameter.getSimpleName() + " can"
                        + " be read or written only once. Do that outside the transaction, and pass the values");
            }
        }
    }

    private static void warn(String name, Method method, boolean seemsToCoverActors) {
        if (seemsToCoverActors && !MergedAnnotations.from(method).isPresent("io.kay.events.KayListener")) {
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
