package io.kay.events.runtime;

import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.kay.internal.row.redact.HiddenValues;

/**
 * An annotated method of a bean.
 *
 * @param type the bean's class, not that of its proxy
 */
public record BeanMethod<A extends Annotation>(ConfigurableListableBeanFactory beans, String bean, Class<?> type,
        Method method, A annotation) {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /** Finds them without creating a bean, as these may need the system that is being built. The order is stable. */
    public static <A extends Annotation> List<BeanMethod<A>> find(ConfigurableListableBeanFactory beans,
            Class<A> annotation) {
        List<BeanMethod<A>> found = new ArrayList<>();
        for (String bean : beans.getBeanNamesForType(Object.class, true, false)) {
            Class<?> known = ScopedProxyUtils.isScopedTarget(bean) ? null : targetClass(beans, bean);
            if (known != null) {
                found.addAll(of(beans, bean, known, annotation));
            }
        }
        found.sort(Comparator.comparing((BeanMethod<A> one) -> one.bean).thenComparing(one -> one.method.toString()));
        return found;
    }

    /** Those of one bean, as far as a class shows them. */
    static <A extends Annotation> List<BeanMethod<A>> of(ConfigurableListableBeanFactory beans, String bean,
            Class<?> known, Class<A> annotation) {
        List<BeanMethod<A>> found = new ArrayList<>();
        if (AnnotationUtils.isCandidateClass(known, annotation)) {
            Class<?> type = ClassUtils.getUserClass(known);
            MethodIntrospector.MetadataLookup<A> lookup =
                    method -> AnnotatedElementUtils.findMergedAnnotation(method, annotation);
            try {
                MethodIntrospector.selectMethods(type, lookup)
                        .forEach((method, on) -> found.add(new BeanMethod<>(beans, bean, type, method, on)));
            } catch (IllegalStateException _) {
                // Some beans of libraries have methods that name classes which are not on the class path.
            }
        }
        return found;
    }

    private static @Nullable Class<?> targetClass(ConfigurableListableBeanFactory beans, String bean) {
        String scoped = ScopedProxyUtils.getTargetBeanName(bean);
        if (beans.containsBeanDefinition(scoped)) { // The proxy of a scope does not tell its type before it is made.
            return beans.getType(scoped, false);
        }
        return beans.containsSingleton(bean) ? AutoProxyUtils.determineTargetClass(beans, bean)
                : beans.getType(bean, false);
    }

    /** Before a bean is made, only its declared type is known, and that may be wider than its class. */
    void requireAmong(List<BeanMethod<A>> known) {
        if (known.stream().noneMatch(other -> other.bean.equals(bean) && other.annotation.equals(annotation))) {
            throw new SetupException(
                    "@" + annotation.annotationType().getSimpleName() + " on " + this
                            + " would never be called, as the declared type of the bean " + bean + " does not show it.",
                    wayToShow());
        }
    }

    private String wayToShow() {
        if (BeanFactoryUtils.isFactoryDereference(bean)) {
            return "Move the method from the FactoryBean to a @Component.";
        }
        boolean isProduct = beans.isFactoryBean(bean) && !beans.containsBean(ScopedProxyUtils.getTargetBeanName(bean));
        return "Declare " + type.getSimpleName()
                + (isProduct ? " as the type argument and the object type of its FactoryBean."
                        : " as the return type of its @Bean method.");
    }

    /** Refuses the start unless calls reach the bean. Creates the bean if it is lazy, as only then its proxy is known. */
    void checkProxy() {
        if (!beans.isSingleton(bean)) {
            return;
        }
        Object target = beans.getBean(bean);
        String subject = "@" + annotation.annotationType().getSimpleName() + " on " + this;
        if (AopUtils.isCglibProxy(target) && Modifier.isFinal(method.getModifiers())) {
            throw new SetupException(subject + " is final, so the proxy of its bean cannot pass calls on.",
                    "Remove the word final.");
        }
        try {
            AopUtils.selectInvocableMethod(method, target.getClass());
        } catch (IllegalStateException _) {
            throw new SetupException(subject + " cannot be called through the proxy of its bean.",
                    "Do not make it private. "
                            + "With spring.aop.proxy-target-class=false, declare it in an interface of the bean.");
        }
    }

    /** Refuses the start unless a name, which is stored and stands in routes and meters, is a plain one. */
    public String checkedName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new SetupException(
                    "@" + annotation.annotationType().getSimpleName() + " on " + this + " has the name \"" + name
                            + "\".",
                    "Give it a name of 1 to 64 letters, digits, dots, hyphens and underscores, such as \"revenue\".");
        }
        return name;
    }

    /** Calls it through the bean's proxy, and throws what it throws. */
    public @Nullable Object invoke(@Nullable Object... arguments) throws Exception {
        Object target = beans.getBean(bean);
        Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
        ReflectionUtils.makeAccessible(invocable);
        try {
            return invocable.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            HiddenValues hidden = new HiddenValues();
            for (Object argument : arguments) {
                if (argument instanceof List<?> events) {
                    events.forEach(hidden::addRecord);
                } else {
                    hidden.addRecord(argument);
                }
            }
            hidden.blankIn(e.getTargetException());
            ReflectionUtils.rethrowException(e.getTargetException());
            throw e;
        }
    }

    @Override
    public String toString() {
        return type.getSimpleName() + "." + method.getName();
    }
}
