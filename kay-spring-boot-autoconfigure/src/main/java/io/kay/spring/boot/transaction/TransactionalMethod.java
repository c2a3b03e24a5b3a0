package io.kay.spring.boot.transaction;

import java.lang.reflect.Method;
import java.security.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ClassUtils;

import io.kay.annotation.RequestId;
import io.kay.internal.dispatch.plain.KeptValues;
import io.kay.internal.dispatch.plain.LambdaRequest;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;
import io.kay.upgrade.Backfill;

/**
 * A transactional method.
 *
 * @param name its class and name, under which its requests are stored
 * @param request null if no parameter has {@link RequestId}
 */
record TransactionalMethod(String name, TransactionAttribute attribute, @Nullable Request request) {

    private static final Set<Class<?>> ID_TYPES = Set.of(String.class, UUID.class, long.class, Long.class);

    /** @param names the present name of the method, and then its former ones */
    record Request(int parameter, Duration keep, ValueType answer, List<Optional<Backfill>> backfills,
            List<String> names) {}

    /** Throws for a method that cannot work as a transaction of kay. */
    static TransactionalMethod of(Method called, Class<?> type, TransactionAttribute attribute,
            ConfigurableListableBeanFactory beans) {
        Method method = AopUtils.getMostSpecificMethod(called, type);
        String name = ClassUtils.getQualifiedMethodName(method, ClassUtils.getUserClass(type));
        KayTransactionManager.requireIsolation(attribute, name);
        Class<?> result = method.getReturnType();
        if (KayTransactionManager.needsTransaction(attribute) && isReactive(method)) {
            throw refusal(name, "returns a " + result.getSimpleName() + ", which would run after the commit. Return the"
                    + " value, and call the method in Mono.fromCallable on Schedulers.boundedElastic()");
        }
        List<MethodParameter> ids = BeanClasses.requestIds(method);
        if (ids.isEmpty()) {
            return new TransactionalMethod(name, attribute, null);
        } else if (ids.size() > 1 || !ID_TYPES.contains(ids.getFirst().getParameterType())) {
            throw refusal(name, "its @RequestId is not one UUID, String or long; mark one such parameter");
        } else if (attribute.isReadOnly() || !KayTransactionManager.needsTransaction(attribute)) {
            throw refusal(name, "cannot store its @RequestId; remove readOnly and the propagation, or the @RequestId");
        }
        Request request = request(name, method, type, ids.getFirst(),
                FormerOperations.of(method, ClassUtils.getUserClass(type), beans));
        return new TransactionalMethod(name, attribute, request);
    }

    static boolean isReactive(Method method) {
        return !CompletionStage.class.isAssignableFrom(method.getReturnType())
                && ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType()) != null;
    }

    private static Request request(String name, Method method, Class<?> type, MethodParameter id,
            List<String> former) {
        for (Class<?> parameter : method.getParameterTypes()) {
            if (!Principal.class.isAssignableFrom(parameter)
                    && parameter.getName()
                            .matches("(jakarta|org\\.springframework|java\\.(io|util\\.function))\\..*")) {
                throw refusal(name, "its " + parameter.getSimpleName() + " cannot be compared with that of a repeated"
                        + " request; pass only the values that the method needs");
            }
        }
        ValueType answer = ValueTypes.ofResult(method, type);
        KeptValues.requireKeepable(answer, "The answer of " + name);
        String keep = Objects.requireNonNull(id.getParameterAnnotation(RequestId.class)).keep();
        if (!keep.matches("[1-9]\\d*(ms|s|m|h|d)|P.+")) {
            throw refusal(name, "its @RequestId has keep = \"" + keep + "\"; write a time such as \"30m\" or \"7d\"");
        }
        return new Request(id.getParameterIndex(), DurationStyle.detectAndParse(keep), answer,
                Stream.of(method.getParameters())
                        .map(parameter -> Optional.ofNullable(parameter.getAnnotation(Backfill.class)))
                        .toList(),
                Stream.concat(Stream.of(name), former.stream()).toList());
    }

    static IllegalStateException refusal(String name, String problem) {
        return new IllegalStateException(name + " is a transaction of kay, but " + problem);
    }

    /** Runs the method within its transaction, unless its request is known. */
    @Nullable
    Object once(@Nullable Object[] arguments, RequestNames stored, Supplier<@Nullable Object> method) {
        if (request == null) {
            return method.get();
        }
        List<@Nullable Object> content = new ArrayList<>();
        for (int i = 0; i < arguments.length; i++) {
            Object value = arguments[i] instanceof Principal user ? user.getName() : arguments[i];
            Backfill backfill = request.backfills.get(i).orElse(null);
            if (i != request.parameter) {
                content.add(backfill == null ? value : new KeptValues.Backfilled(value, backfill));
            }
        }
        Object id = arguments[request.parameter];
        LambdaRequest whole = new LambdaRequest(name, request.names.subList(1, request.names.size()),
                id == null ? "" : id, request.keep, content, request.answer);
        OpenTransaction open = Objects.requireNonNull(OpenTransaction.current());
        stored.list(request.names, request.keep, open.now());
        return open.once(whole, method);
    }
}
