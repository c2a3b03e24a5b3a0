package io.kay.spring.boot.autoconfigure;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validator;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

import io.kay.Actors;
import io.kay.Id;
import io.kay.LimitExceededException;

/** Checks the arguments of a plain actor's method by Bean Validation, before its call is sent. Any thread. */
final class CallValidation implements Consumer<Object> {

    private final Validator validator;
    /** Validation wants an object of the class, and reads nothing of it. */
    private final Object reference;
    /** The methods with constraints, by the simple names of their records. */
    private final Map<String, Method> constrained = new HashMap<>();

    private CallValidation(Validator validator, Actors<?> actors) {
        this.validator = validator;
        this.reference = actors.of(Id.none());
        for (Method method : actors.type().getMethods()) {
            var constraints = validator.getConstraintsForClass(actors.type())
                    .getConstraintsForMethod(method.getName(), method.getParameterTypes());
            if (constraints != null && constraints.hasConstrainedParameters() && !method.isBridge()) {
                constrained.put(StringUtils.capitalize(method.getName()), method);
            }
        }
    }

    static Consumer<Object> of(Actors<?> actors, BeanFactory beans) {
        Validator validator = beans.getBeanProvider(Validator.class).getIfAvailable();
        return validator == null ? _ -> {} : new CallValidation(validator, actors);
    }

    @Override
    public void accept(Object message) {
        Method method = constrained.get(message.getClass().getSimpleName());
        if (method == null) {
            return;
        }
        RecordComponent[] components = message.getClass().getRecordComponents();
        // The record of a birth begins with the key.
        Object[] arguments =
                Arrays.stream(components, components.length - method.getParameterCount(), components.length)
                        .map(component -> {
                            ReflectionUtils.makeAccessible(component.getAccessor());
                            return ReflectionUtils.invokeMethod(component.getAccessor(), message);
                        })
                        .toArray();
        Set<ConstraintViolation<Object>> violations =
                validator.forExecutables().validateParameters(reference, method, arguments);
        if (!violations.isEmpty()) {
            throw new LimitExceededException(violations.stream()
                    .map(one -> one.getPropertyPath() + " " + one.getMessage())
                    .sorted()
                    .collect(Collectors.joining("; ")));
        }
    }
}
