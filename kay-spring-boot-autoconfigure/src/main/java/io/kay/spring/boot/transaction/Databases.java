package io.kay.spring.boot.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Finds the data sources and transaction managers of all running applications, as Spring keeps its transactions by thread,
 * and not by application. Any thread.
 */
final class Databases implements SmartInitializingSingleton, DisposableBean {

    /** Ends each refusal of a write within kay's transaction. */
    static final String WAYS_OUT = "To tie the two together, publish an event, and write in a @Transactional"
            + " @KayListener; or begin with the database's transaction, and use TransactionalSender. To write by itself,"
            + " use a method with @Transactional(propagation = REQUIRES_NEW)";

    private static final List<Databases> RUNNING = new CopyOnWriteArrayList<>();

    private final ConfigurableListableBeanFactory beans;
    private final Map<Class<?>, String[]> names = new ConcurrentHashMap<>();

    Databases(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Makes no lazy bean, and leaves out the proxies of scoped ones, whose scope may be absent. */
    static <T> List<T> all(Class<T> type) {
        List<T> found = new ArrayList<>(0);
        for (Databases each : RUNNING) {
            for (String name : each.names.computeIfAbsent(type,
                    _ -> BeanFactoryUtils.beanNamesForTypeIncludingAncestors(each.beans, type, false, false))) {
                Object bean = each.beans.containsSingleton(name) || !each.beans.containsLocalBean(name)
                        ? each.beans.getBean(name)
                        : null;
                if (type.isInstance(bean) && !(bean instanceof ScopedObject)) {
                    found.add(type.cast(bean));
                }
            }
        }
        return found;
    }

    @Override
    public void afterSingletonsInstantiated() {
        RUNNING.add(this);
    }

    @Override
    public void destroy() {
        RUNNING.remove(this);
    }
}
