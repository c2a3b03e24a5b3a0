package io.kay.spring.boot.autoconfigure;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.util.ClassUtils;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.plain.CallChecks;
import io.kay.internal.dispatch.plain.UncheckedConstraints;
import io.kay.internal.guard.ActorClasses;
import io.kay.query.QuerySource;

/** Keeps the {@link CallChecks} of an application for as long as its context lives. */
final class ApplicationChecks implements SmartInitializingSingleton, DisposableBean {

    private final CallChecks checks;

    ApplicationChecks(BeanFactory beans) {
        // The validator is looked up late, as it may need beans that need actors.
        this.checks = new CallChecks(() -> {
            ActorSystem system = beans.getBeanProvider(ActorSystem.class).getIfUnique();
            List<Actors<?>> all = system == null ? List.of() : List.copyOf(system.types());
            List<ActorTypeDefinition<?>> plain = all.stream()
                    .filter(each -> ActorClasses.withAccessors(each.type()) != each.type())
                    .<ActorTypeDefinition<?>>map(each -> ActorTypeDefinitions.of(each.type()))
                    .toList();
            return rules(plain, beans, timeOfTest(all, beans));
        });
    }

    private static @Nullable Supplier<Instant> timeOfTest(List<Actors<?>> all, BeanFactory beans) {
        return !all.isEmpty() && beans.getBeanProvider(SimulatedSystem.class).getIfAvailable() != null
                && all.getFirst() instanceof QuerySource.Provider system ? () -> system.querySource().now() : null;
    }

    /** Throws if the types have constraints that nothing can check. */
    static CallChecks.Rules rules(Collection<? extends ActorTypeDefinition<?>> types, @Nullable BeanFactory beans,
            @Nullable Supplier<Instant> time) {
        if (ClassUtils.isPresent("jakarta.validation.Validator", ApplicationChecks.class.getClassLoader())) {
            return CallValidation.of(types, beans, time);
        }
        UncheckedConstraints.refuse(types, UncheckedConstraints.NO_VALIDATOR);
        return CallChecks.Rules.ofArguments(Map.of());
    }

    static CallChecks of(BeanFactory beans) {
        return beans.getBean(ApplicationChecks.class).checks;
    }

    /** Reads the constraints before the workers start, so that none of them has to. */
    @Override
    public void afterSingletonsInstantiated() {
        if (!checks.isEmpty()) {
            checks.open();
        }
    }

    @Override
    public void destroy() {
        checks.close();
    }
}
