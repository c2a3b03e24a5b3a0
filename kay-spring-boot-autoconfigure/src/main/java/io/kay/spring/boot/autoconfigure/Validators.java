package io.kay.spring.boot.autoconfigure;

import java.lang.annotation.ElementType;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import jakarta.validation.Path;
import jakarta.validation.TraversableResolver;
import jakarta.validation.Validation;
import jakarta.validation.Validator;
import jakarta.validation.ValidatorContext;
import jakarta.validation.ValidatorFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.validation.beanvalidation.SpringValidatorAdapter;

/**
 * The validator of an application, and its variants. Any thread.
 *
 * @param factory null if the application has only a validator
 * @param time that of a simulation, in which {@code @Future} must agree with {@code world.now()}; otherwise null
 */
record Validators(Validator given, @Nullable ValidatorFactory factory, @Nullable Supplier<Instant> time) {

    /** It takes a while to build, and holds nothing that must be closed. */
    private static final SingletonSupplier<ValidatorFactory> DEFAULT =
            SingletonSupplier.of(Validation::buildDefaultValidatorFactory);

    /** Without Boot's starter no validator is primary. The application's own comes before that of Spring MVC. */
    static Optional<Validators> of(BeanFactory beans, @Nullable Supplier<Instant> time) {
        ObjectProvider<Validator> all = beans.getBeanProvider(Validator.class);
        return Optional.ofNullable(all.getIfUnique())
                .filter(Validators::hasProvider)
                .or(() -> all.orderedStream().filter(Validators::hasProvider).findFirst())
                .map(bean -> new Validators(bean, bean instanceof ValidatorFactory factory ? factory : null, time));
    }

    /** Spring MVC has a validator also if only the API is on the class path. That one throws at each use. */
    private static boolean hasProvider(Validator validator) {
        return !(validator instanceof SpringValidatorAdapter adapter) || adapter.supports(Object.class);
    }

    /** Those of the provider on the class path, which JPA takes too if it is given none. Throws if there is none. */
    static Validators byDefault(@Nullable Supplier<Instant> time) {
        ValidatorFactory factory = DEFAULT.obtain();
        return new Validators(factory.getValidator(), factory, time);
    }

    Validator ofAll() {
        return factory == null || time == null ? given : context(factory).getValidator();
    }

    /** A validator that passes over some fields of a class. */
    Validator skipping(Class<?> type, Set<String> fields) {
        return factory == null || fields.isEmpty() ? ofAll()
                : context(factory).traversableResolver(new Skipping(factory.getTraversableResolver(), type, fields))
                        .getValidator();
    }

    private ValidatorContext context(ValidatorFactory source) {
        Supplier<Instant> now = time;
        ZoneId zone = source.getClockProvider().getClock().getZone();
        return now == null ? source.usingContext()
                : source.usingContext().clockProvider(() -> Clock.fixed(now.get(), zone));
    }

    private record Skipping(TraversableResolver usual, Class<?> type, Set<String> fields)
            implements TraversableResolver {

        @Override
        public boolean isReachable(Object owner, Path.Node property, Class<?> root, Path path, ElementType kind) {
            // A constraint on the elements comes with the kind TYPE_USE.
            return !(kind != ElementType.METHOD && type.isInstance(owner) && fields.contains(property.getName()))
                    && usual.isReachable(owner, property, root, path, kind);
        }

        @Override
        public boolean isCascadable(Object owner, Path.Node property, Class<?> root, Path path, ElementType kind) {
            return usual.isCascadable(owner, property, root, path, kind);
        }
    }
}
