package io.kay.spring.boot.transaction;

import java.lang.reflect.Method;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds only the transactional methods that are kay's whatever they use: those that name it, and where the application
 * has no other manager, those that name none. {@link ManagerChoice} decides on the others. Any thread.
 */
final class KaysAttributes implements TransactionAttributeSource {

    private final TransactionAttributeSource all;
    private final Supplier<Boolean> isDefault;

    KaysAttributes(TransactionAttributeSource all, ConfigurableListableBeanFactory beans) {
        this(all, SingletonSupplier.of(() -> Stream
                .of(TransactionManager.class, TransactionManagementConfigurer.class)
                .flatMap(type -> Stream
                        .of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false)))
                .allMatch(BeanClasses.MANAGER::equals)));
    }

    private KaysAttributes(TransactionAttributeSource all, Supplier<Boolean> isDefault) {
        this.all = all;
        this.isDefault = isDefault;
    }

    static KaysAttributes ofAnnotations(ConfigurableListableBeanFactory beans) {
        return new KaysAttributes(annotations(beans), beans);
    }

    /** Also finds the methods that name no manager where the application has another one. */
    static KaysAttributes andPlain(ConfigurableListableBeanFactory beans) {
        return new KaysAttributes(annotations(beans), () -> true);
    }

    static TransactionAttributeSource annotations(ConfigurableListableBeanFactory beans) {
        var all = new AnnotationTransactionAttributeSource(false);
        all.setEmbeddedValueResolver(beans::resolveEmbeddedValue);
        return all;
    }

    /** Whether a method is transactional, but not kay's. */
    boolean isOfAnother(Method method, Class<?> type) {
        return all.hasTransactionAttribute(method, type) && !hasTransactionAttribute(method, type);
    }

    @Override
    public boolean isCandidateClass(Class<?> type) {
        return all.isCandidateClass(type);
    }

    @Override
    public @Nullable TransactionAttribute getTransactionAttribute(Method method, @Nullable Class<?> type) {
        TransactionAttribute attribute = all.getTransactionAttribute(method, type);
        if (attribute == null) {
            return null;
        }
        String manager = attribute.getQualifier();
        boolean isKays = StringUtils.hasText(manager) ? BeanClasses.namesKay(manager)
                : isDefault.get() && !isListener(method);
        return isKays ? attribute : null;
    }

    /** A listener's plain annotation promises that SQL takes effect once, also in a test slice that lacks the database. */
    static boolean isListener(Method method) {
        return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).isPresent("io.kay.events.KayListener");
    }
}
