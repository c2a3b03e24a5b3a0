package io.kay.spring.boot.autoconfigure;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.time.Clock;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.Path;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.ValidatorFactory;
import jakarta.validation.executable.ExecutableValidator;
import jakarta.validation.metadata.BeanDescriptor;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.BridgeMethodResolver;
import org.springframework.util.ReflectionUtils;
import org.springframework.validation.beanvalidation.SpringValidatorAdapter;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.LimitExceededException;
import io.kay.extension.HandlerMethods;
import io.kay.guard.ActorClasses;
import io.kay.plain.UncheckedConstraints;
import io.kay.query.QuerySource;

/**
 * Checks the arguments of one method of a plain actor by Bean Validation, before its call is sent. Any thread.
 *
 * @param reference validation wants an object of the class, and reads nothing of it
 * @param arguments the accessors of the call's record
 */
record CallValidation(ExecutableValidator validator, Object reference, Method method, List<Method> arguments)
        implements Consumer<Object> {

    private static final Log logger = LogFactory.getLog(CallValidation.class);

    /** The checks of the methods with constraints, by the records of their calls. */
    static Map<Class<?>, Consumer<Object>> of(ActorSystem system, BeanFactory beans) {
        Map<Class<?>, Consumer<Object>> checks = new HashMap<>();
        for (Actors<?> actors : system.types()) {
            if (ActorClasses.withAccessors(actors.type()) == actors.type()) {
                continue;
            }
            try {
                validator(beans).ifPresentOrElse(
                        validator -> add(withTimeOfTest(validator, actors, beans), actors, checks),
                        () -> UncheckedConstraints.warn(actors.type(), "Add spring-boot-starter-validation"));
            } catch (ValidationException e) {
                logger.warn("Constraints on the parameters of " + actors.name() + " have no effect. " + e.getMessage());
            }
        }
        return checks;
    }

    /** Without Boot's starter no validator is primary. The application's own comes before that of Spring MVC. */
    private static Optional<Validator> validator(BeanFactory beans) {
        ObjectProvider<Validator> all = beans.getBeanProvider(Validator.class);
        return Optional.ofNullable(all.getIfUnique())
                .filter(CallValidation::hasProvider)
                .or(() -> all.orderedStream().filter(CallValidation::hasProvider).findFirst());
    }

    /** Spring MVC has a validator also if only the API is on the class path. That one throws at each use. */
    private static boolean hasProvider(Validator validator) {
        return !(validator instanceof SpringValidatorAdapter adapter) || adapter.supports(Object.class);
    }

    /** In a simulation, {@code @Future} must agree with {@code world.now()}. */
    private static Validator withTimeOfTest(Validator validator, Actors<?> actors, BeanFactory beans) {
        if (beans.getBeanProvider(SimulatedSystem.class).getIfAvailable() != null
                && validator instanceof ValidatorFactory factory && actors instanceof QuerySource.Provider system) {
            ZoneId zone = factory.getClockProvider().getClock().getZone();
            return factory.usingContext()
                    .clockProvider(() -> Clock.fixed(system.querySource().now(), zone))
                    .getValidator();
        }
        return validator;
    }

    private static void add(Validator validator, Actors<?> actors, Map<Class<?>, Consumer<Object>> checks) {
        BeanDescriptor constraints = validator.getConstraintsForClass(actors.type());
        for (Method visible : actors.type().getMethods()) {
            // A public method of a superclass that is not public shows only as a bridge.
            Method method = BridgeMethodResolver.findBridgedMethod(visible);
            // hasConstrainedParameters would overlook List<@Positive Long>.
            if (method.getParameterCount() == 0 || Modifier.isStatic(method.getModifiers())
                    || constraints.getConstraintsForMethod(method.getName(), method.getParameterTypes()) == null) {
                continue;
            }
            for (Class<?> call : ActorClasses.withAccessors(actors.type()).getDeclaredClasses()) {
                if (call.isRecord() && HandlerMethods.handles(method, call)) {
                    checks.put(call, new CallValidation(validator.forExecutables(), actors.of(Id.none()), method,
                            arguments(call, method)));
                }
            }
        }
    }

    /** The record of a birth begins with the key, which is no argument. */
    private static List<Method> arguments(Class<?> call, Method method) {
        List<Method> all = Stream.of(call.getRecordComponents()).map(RecordComponent::getAccessor).toList();
        all.forEach(ReflectionUtils::makeAccessible);
        return all.subList(all.size() - method.getParameterCount(), all.size());
    }

    @Override
    public void accept(Object message) {
        Set<ConstraintViolation<Object>> violations = validator.validateParameters(reference, method,
                arguments.stream().map(accessor -> ReflectionUtils.invokeMethod(accessor, message)).toArray());
        if (!violations.isEmpty()) {
            throw new LimitExceededException.Violation(violations.stream()
                    .map(one -> withoutKeys(one.getPropertyPath()) + " " + one.getMessage())
                    .sorted()
                    .collect(Collectors.joining("; ")));
        }
    }

    /** The key of a map is a value of the caller, and must stay out of logs. */
    private static String withoutKeys(Path path) {
        String text = path.toString();
        for (Path.Node node : path) {
            text = node.getKey() == null ? text : text.replace("[" + node.getKey() + "]", "[*]");
        }
        return text;
    }
}
