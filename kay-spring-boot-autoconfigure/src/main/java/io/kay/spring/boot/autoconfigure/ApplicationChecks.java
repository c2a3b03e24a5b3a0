package io.kay.spring.boot.autoconfigure;

import java.util.Map;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.util.ClassUtils;

import io.kay.ActorSystem;
import io.kay.plain.CallChecks;

/** Keeps the {@link CallChecks} of an application for as long as its context lives. */
final class ApplicationChecks implements SmartInitializingSingleton, DisposableBean {

    private static final Log logger = LogFactory.getLog(ApplicationChecks.class);

    private final CallChecks checks;
    private final boolean journal;

    ApplicationChecks(BeanFactory beans, boolean journal) {
        this.journal = journal;
        // The validator is looked up late, as it may need beans that need actors.
        this.checks = new CallChecks(() -> {
            ActorSystem system = ClassUtils.isPresent("jakarta.validation.Validator", getClass().getClassLoader())
                    ? beans.getBeanProvider(ActorSystem.class).getIfUnique()
                    : null;
            return system == null ? Map.of() : CallValidation.of(system, beans);
        });
    }

    static CallChecks of(BeanFactory beans) {
        return beans.getBean(ApplicationChecks.class).checks;
    }

    /** Reads the constraints before the workers start, so that none of them has to. */
    @Override
    public void afterSingletonsInstantiated() {
        if (checks.isEmpty()) {
            return;
        }
        checks.open();
        if (journal) {
            logger.warn("With kay.journal.enabled, calls by World and Calls are not checked by Bean Validation, as a"
                    + " replay could come to another result. Use kay.commits.enabled instead");
        }
    }

    @Override
    public void destroy() {
        checks.close();
    }
}
