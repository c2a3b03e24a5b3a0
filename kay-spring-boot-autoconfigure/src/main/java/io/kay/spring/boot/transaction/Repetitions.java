package io.kay.spring.boot.transaction;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

import io.kay.internal.dispatch.plain.EffectScan;
import io.kay.internal.dispatch.plain.EffectScan.Call;
import io.kay.internal.dispatch.plain.EffectScan.Verdict;

/**
 * Spring never runs transactional code twice. So kay does that after a conflict only if nobody can tell, or if the
 * method allows it. Otherwise the caller gets what it would get after a deadlock in a database. Any thread.
 */
final class Repetitions {

    /** The label of {@code @Transactional} that allows it. */
    static final String LABEL = "retryable";

    private static final Method CALLBACK =
            ClassUtils.getMethod(TransactionCallback.class, "doInTransaction", TransactionStatus.class);

    private final SpringBeans beans;
    private final Map<Key, Verdict> verdicts = new ConcurrentReferenceHashMap<>();
    /** The methods and the classes of callbacks whose last conflict has ended with a repetition. */
    private final Set<Object> repeated = ConcurrentHashMap.newKeySet();

    /** A method of one bean, with the classes in its arguments. */
    private record Key(Object bean, Method method, Set<Class<?>> data) {

        @Override
        @SuppressWarnings("ReferenceEquality") // equal beans may hold different ones
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && key.bean == bean && key.method.equals(method) && key.data.equals(data);
        }

        @Override
        public int hashCode() {
            return Objects.hash(System.identityHashCode(bean), method, data);
        }
    }

    Repetitions(SpringBeans beans) {
        this.beans = beans;
    }

    Inputs ofMethod(TransactionalMethod method, Class<?> type, ProxyMethodInvocation invocation) {
        Inputs arguments = Inputs.ofMethod(method.name(), invocation.getMethod(), type, invocation.getArguments());
        return method.attribute().getLabels().contains(LABEL) ? arguments
                : guarded(arguments, method.name(), invocation.getMethod(), () -> scan(type, invocation),
                        "write label = \"" + LABEL + "\" in its @Transactional");
    }

    Inputs ofCallback(String name, TransactionCallback<?> callback) {
        return guarded(Inputs.ofLambda(callback), name, callback.getClass(),
                () -> EffectScan.of(Inputs.classOfCode(callback), new Call(callback, CALLBACK), List::of,
                        Collections.singletonList(null), Set.of(), beans),
                "use the bean Transactions");
    }

    private Inputs guarded(Inputs inputs, String name, Object code, Supplier<Verdict> scan, String allow) {
        return new Inputs() {

            @Override
            public void requireRepeatable() {
                inputs.requireRepeatable();
                String effect = scan.get().effect();
                if (effect != null) {
                    repeated.remove(code);
                    throw new ConcurrencyFailureException(name + " is rolled back after a conflict, and is not run"
                            + " again, as that might repeat an effect: " + effect + ". Publish an event, and do that in"
                            + " a @TransactionalEventListener or a @KayListener. If a second run does no harm, "
                            + allow);
                }
                repeated.add(code);
            }

            @Override
            public boolean expectsRepetition() {
                return repeated.contains(code);
            }
        };
    }

    /** A verdict is kept only if all arguments are data, as any other may bring code and objects of its own. */
    private Verdict scan(Class<?> type, ProxyMethodInvocation invocation) {
        Set<Class<?>> data = new HashSet<>();
        List<@Nullable Object> objects = new ArrayList<>();
        for (Object argument : invocation.getArguments()) {
            Set<Class<?>> classes = Inputs.classesOfData(argument, type);
            objects.add(classes == null ? argument : null);
            data.addAll(classes == null ? Set.of() : classes);
        }
        Key key = new Key(Objects.requireNonNull(invocation.getThis()), invocation.getMethod(), data);
        boolean onlyData = objects.stream().allMatch(Objects::isNull);
        Verdict verdict = onlyData ? verdicts.get(key) : null;
        if (verdict == null || !verdict.holds()) {
            verdict = EffectScan.of(type, new Call(key.bean, key.method),
                    () -> beans.innerInterceptors(invocation.getProxy(), key.method), objects, data, beans);
            if (onlyData) {
                verdicts.put(key, verdict);
            }
        }
        return verdict;
    }
}
