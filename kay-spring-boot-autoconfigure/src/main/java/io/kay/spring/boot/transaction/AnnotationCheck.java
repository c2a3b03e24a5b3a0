package io.kay.spring.boot.transaction;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.ClassUtils;

/** Refuses the start if a transactional method or a {@code @RequestId} of a bean cannot work. */
record AnnotationCheck(ConfigurableListableBeanFactory beans) implements SmartInitializingSingleton {

    private static final Log logger = LogFactory.getLog(AnnotationCheck.class);

    @Override
    public void afterSingletonsInstantiated() {
        var choice = new ManagerChoice(KaysAttributes.annotations(beans), beans);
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
                ManagerChoice.Plan plan = choice.of(method, type);
                if (plan != null && (plan.owner() == ManagerChoice.Owner.KAY || plan.method().request() != null)) {
                    warn(plan.method(), method);
                } else {
                    requireNoRequestId(name, method, type, "Write @Transactional(\"kay\") on the method");
                }
            }
        }
    }

    /** A bean may be declared by an interface, whose class has the transaction. */
    private static void requireNoRequestId(String name, Method method, Class<?> type, String wayOut) {
        if (!BeanClasses.requestIds(method).isEmpty() && !Modifier.isAbstract(type.getModifiers())
                && BeanClasses.withRequestIds(type).anyMatch(method::equals)) {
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
}
