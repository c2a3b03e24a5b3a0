package io.kay.spring.boot.autoconfigure;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.validation.Path;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.executable.ExecutableValidator;
import jakarta.validation.metadata.BeanDescriptor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.BridgeMethodResolver;
import org.springframework.util.ReflectionUtils;

import io.kay.hidden.Hidden;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.plain.CallChecks;
import io.kay.internal.dispatch.plain.PlainDefinition;
import io.kay.internal.dispatch.plain.UncheckedConstraints;
import io.kay.internal.extension.HandlerMethods;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.guard.ReachedTypes;
import io.kay.internal.row.form.ValueClass;

/** Checks the arguments, the results and the state of one plain actor class by Bean Validation. Any thread. */
final class CallValidation {

    private final Validators validators;
    private final Class<?> type;
    private final PlainDefinition definition;

    private CallValidation(Validators validators, Class<?> type, PlainDefinition definition) {
        this.validators = validators;
        this.type = type;
        this.definition = definition;
    }

    /**
     * The checks of some types, by the validator among the beans or else by the default one.
     *
     * @param time null for the validator's own clock
     * @throws IllegalStateException if they have constraints that cannot be checked
     */
    static CallChecks.Rules of(Collection<? extends ActorTypeDefinition<?>> types, @Nullable BeanFactory beans,
            @Nullable Supplier<Instant> time) {
        CallChecks.Rules rules = new CallChecks.Rules(new HashMap<>(), new HashMap<>(), new HashMap<>());
        if (types.stream().noneMatch(PlainDefinition.class::isInstance)) {
            return rules;
        }
        Optional.ofNullable(beans)
                .flatMap(all -> Validators.of(all, time))
                .or(() -> byDefault(types, time))
                .ifPresent(validators -> types.forEach(each -> {
                    if (each instanceof PlainDefinition plain) {
                        new CallValidation(validators, each.type(), plain).addTo(rules);
                    }
                }));
        return rules;
    }

    private static Optional<Validators> byDefault(Collection<? extends ActorTypeDefinition<?>> types,
            @Nullable Supplier<Instant> time) {
        try {
            return UncheckedConstraints.of(types).isEmpty() ? Optional.empty()
                    : Optional.of(Validators.byDefault(time));
        } catch (ValidationException e) {
            UncheckedConstraints.refuse(types, UncheckedConstraints.NO_VALIDATOR + ". " + e.getMessage());
            throw e;
        }
    }

    private void addTo(CallChecks.Rules rules) {
        Validator validator = validators.ofAll();
        BeanDescriptor constraints;
        try {
            constraints = validator.getConstraintsForClass(type);
        } catch (ValidationException e) {
            throw new IllegalStateException(
                    "The constraints of " + type.getSimpleName() + " cannot be checked. " + e.getMessage(), e);
        }
        if (definition.validatesAfterCalls()) {
            rules.states().put(type, ofState());
        }
        for (Method visible : type.getMethods()) {
            // A public method of a superclass that is not public shows only as a bridge.
            Method method = BridgeMethodResolver.findBridgedMethod(visible);
            // hasConstrainedParameters would overlook List<@Positive Long>.
            if (Modifier.isStatic(method.getModifiers())
                    || constraints.getConstraintsForMethod(method.getName(), method.getParameterTypes()) == null) {
                continue;
            }
            for (Class<?> call : ActorClasses.withAccessors(type).getDeclaredClasses()) {
                if (call.isRecord() && HandlerMethods.handles(method, call)) {
                    if (method.getParameterCount() > 0) {
                        rules.arguments().put(call, ofArguments(validator.forExecutables(), method, call));
                    }
                    rules.results().put(call, ofResult(validator.forExecutables(), method, call));
                }
            }
        }
    }

    private Consumer<Object> ofArguments(ExecutableValidator validator, Method method, Class<?> call) {
        // Validation wants an object of the class, and reads nothing of it.
        Object reference = BeanUtils.instantiateClass(ValueClass.bareConstructor(definition.referenceClass()));
        List<Method> all = Stream.of(call.getRecordComponents()).map(RecordComponent::getAccessor).toList();
        all.forEach(ReflectionUtils::makeAccessible);
        // The record of a birth begins with the key, which is no argument.
        List<Method> arguments = all.subList(all.size() - method.getParameterCount(), all.size());
        boolean mayHide = HiddenComponents.mayHide(call);
        return message -> Violations.requireNone(validator.validateParameters(reference, method,
                arguments.stream().map(accessor -> ReflectionUtils.invokeMethod(accessor, message)).toArray()), "",
                _ -> mayHide);
    }

    /** A result may be any argument or field. */
    private BiConsumer<Object, @Nullable Object> ofResult(ExecutableValidator validator, Method method, Class<?> call) {
        boolean mayHide = HiddenComponents.mayHide(call) || !hidingFields().isEmpty()
                || method.isAnnotationPresent(Hidden.class) || hides(method.getGenericReturnType());
        return (instance, result) -> Violations.requireNone(validator.validateReturnValue(instance, method, result), "",
                _ -> mayHide);
    }

    private BiConsumer<Object, Set<String>> ofState() {
        Map<Set<String>, Validator> bySkipped = new ConcurrentHashMap<>();
        Set<String> hiding = hidingFields();
        Set<String> shown = new HashSet<>(definition.fieldNames());
        shown.removeAll(hiding);
        // A getter, and a constraint of the class, may show any field.
        return (instance, unchanged) -> Violations.requireNone(
                bySkipped.computeIfAbsent(unchanged, fields -> validators.skipping(type, fields)).validate(instance),
                type.getSimpleName(), path -> !hiding.isEmpty() && !shown.contains(firstName(path)));
    }

    private static String firstName(Path path) {
        return path.iterator().hasNext() ? String.valueOf(path.iterator().next().getName()) : "";
    }

    /** The names of the fields and accessors that are hidden, or have a hidden part. */
    private Set<String> hidingFields() {
        Set<String> names = new HashSet<>();
        HiddenComponents.partsOf(type)
                .stream()
                .filter(HiddenComponents.Part::isHidden)
                .forEach(field -> names.add(field.name()));
        for (Method accessor : ActorClasses.withAccessors(type).getDeclaredMethods()) {
            if (Modifier.isAbstract(accessor.getModifiers())
                    && (accessor.isAnnotationPresent(Hidden.class) || hides(accessor.getGenericReturnType()))) {
                names.add(accessor.getName());
            }
        }
        return names;
    }

    private boolean hides(Type value) {
        return new ReachedTypes(value, List.of(type)).isMarked();
    }
}
