package io.kay.spring.boot.transaction;

import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.kay.annotation.ActorType;
import io.kay.annotation.RequestId;
import io.kay.internal.guard.ActorClasses;

/** Tells how the application's beans use transactions, without creating them. It does not need spring-tx. */
public final class BeanClasses {

    /** The name of the bean that has the qualifier {@code kay}. */
    public static final String MANAGER = "kayTransactionManager";
    static final String QUALIFIER = "kay";

    private static final Pattern LIBRARY =
            Pattern.compile("(java|org\\.springframework|io\\.micrometer|io\\.kay|tools\\.jackson)\\.");

    private BeanClasses() {}

    static List<Class<?>> of(ConfigurableListableBeanFactory beans) {
        Set<Class<?>> types = new LinkedHashSet<>();
        for (String name : beans.getBeanDefinitionNames()) {
            Class<?> type = typeOf(name, beans);
            if (type != null && !LIBRARY.matcher(type.getName()).lookingAt()) {
                types.add(ClassUtils.getUserClass(type));
            }
        }
        return List.copyOf(types);
    }

    /** The definition comes first, as the bean itself may by now be a proxy of its interfaces. */
    private static @Nullable Class<?> typeOf(String name, ConfigurableListableBeanFactory beans) {
        try {
            BeanDefinition definition = beans.getMergedBeanDefinition(name);
            Class<?> type = definition.getResolvableType().resolve();
            return type != null || definition.isAbstract() ? type : beans.getType(name, false);
        } catch (BeansException _) { // Spring tolerates a lazy bean whose class is absent
            return null;
        }
    }

    static List<Method> methods(Class<?> type) {
        try {
            return List.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS));
        } catch (IllegalStateException _) { // a method names a class that is absent, so Spring makes no proxy either
            return List.of();
        }
    }

    static boolean namesKay(@Nullable String qualifier) {
        return QUALIFIER.equals(qualifier) || MANAGER.equals(qualifier);
    }

    /** Whether a method, or else the class that declares it, has {@code @Transactional("kay")}. */
    public static boolean isTransactionOfKay(Method method) {
        return Stream.of(method, method.getDeclaringClass())
                .map(element -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY)
                        .get("org.springframework.transaction.annotation.Transactional"))
                .filter(MergedAnnotation::isPresent)
                .limit(1)
                .anyMatch(annotation -> namesKay(annotation.getString("value")));
    }

    static List<MethodParameter> requestIds(Method method) {
        return Stream.of(new AnnotatedMethod(method).getMethodParameters())
                .filter(parameter -> parameter.hasParameterAnnotation(RequestId.class))
                .toList();
    }

    /** A bean may also be a reference to an actor, whose handlers keep their requests themselves. */
    static Stream<Method> withRequestIds(Class<?> type) {
        return methods(type).stream()
                .filter(method -> !requestIds(method).isEmpty()
                        && !MergedAnnotations.from(type, SearchStrategy.SUPERCLASS).isPresent(ActorType.class));
    }

    /** Whether a bean gives a request id to a whole method or lambda. */
    public static boolean useRequestIds(ConfigurableListableBeanFactory beans) {
        return of(beans).stream()
                .anyMatch(type -> namesRequest(type) || withRequestIds(type).findAny().isPresent());
    }

    private static boolean namesRequest(@Nullable Class<?> type) {
        if (type == null || type.getClassLoader() == null) {
            return false;
        }
        return ActorClasses.file(type).filter(BeanClasses::namesRequest).isPresent()
                || namesRequest(type.getSuperclass());
    }

    private static boolean namesRequest(ClassModel file) {
        for (PoolEntry entry : file.constantPool()) {
            if (entry instanceof MemberRefEntry member && member.name().equalsString("request")
                    && member.owner().name().equalsString("io/kay/transaction/Transactions")) {
                return true;
            }
        }
        return false;
    }
}
