package io.kay.spring.boot.transaction;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.util.ClassUtils;

import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.engine.SystemTransactions;
import io.kay.internal.transaction.lambda.OperationList;

/**
 * Keeps the {@link OperationList}, and refuses the start if it has a name that no method has. A repeated request would
 * take effect again after such a rename. Lambdas choose their names as they run, so they are not listed. Any thread.
 */
final class RequestNames implements SmartLifecycle {

    private static final String DISCARD = "kay.snapshot.discard-fields";
    private static final Duration WAIT_AT_START = Duration.ofSeconds(5);
    /** A method is listed this fraction of its {@code keep} ahead, so that few requests have to write the list. */
    private static final int AHEAD = 24;

    private final Supplier<SystemTransactions> transactions;
    private final ConfigurableListableBeanFactory beans;
    private final Set<String> discarded;
    private final boolean onCopy;
    /** What this process has stored in the list. */
    private final Map<List<String>, Instant> listed = new ConcurrentHashMap<>();
    /** Volatile: once any thread has checked the list, a newer version on other pods may add its methods. */
    private volatile boolean checked;
    private volatile boolean running;

    /** Tells the refusal from a failure to reach the list. */
    private static final class Forgotten extends IllegalStateException {

        private static final long serialVersionUID = 1L;

        Forgotten(String message) {
            super(message);
        }
    }

    RequestNames(Supplier<SystemTransactions> transactions, ConfigurableListableBeanFactory beans,
            Environment environment) {
        this.transactions = transactions;
        this.beans = beans;
        this.discarded = Binder.get(environment).bind(DISCARD, Bindable.setOf(String.class)).orElseGet(Set::of);
        this.onCopy = Binder.get(environment).bind("kay.read-only", Boolean.class).orElse(false);
    }

    /** Precedes each request of a method. The list is committed first, so that no request is stored without it. */
    void list(List<String> names, Duration keep, Instant now) {
        Instant needed = now.plus(keep);
        if (needed.isAfter(listed.getOrDefault(names, Instant.MIN))) {
            Instant until = needed.plus(keep.dividedBy(AHEAD));
            Instant roundedUp = Instant.ofEpochSecond(until.getEpochSecond() + 1);
            update(new OpenTransaction.Options(false, null),
                    methods -> methods.merge(names, roundedUp, (one, other) -> one.isAfter(other) ? one : other));
            listed.put(names, until);
        }
    }

    private void update(OpenTransaction.Options options, Consumer<Map<List<String>, Instant>> change) {
        checked = OpenTransaction.within(null, () -> transactions.get().execute(options, () -> {
            OpenTransaction own = Objects.requireNonNull(OpenTransaction.current());
            Map<List<String>, Instant> methods = OperationList.read(own);
            Map<List<String>, Instant> before = Map.copyOf(methods);
            if (!checked) {
                requireKnown(methods);
            }
            change.accept(methods);
            if (!methods.equals(before)) {
                OperationList.write(own, methods);
            }
            return true;
        }));
    }

    /** Removes the methods that are gone and discarded, and throws if another one is gone. */
    private void requireKnown(Map<List<String>, Instant> methods) {
        if (methods.isEmpty()) {
            return;
        }
        List<Class<?>> types = BeanClasses.of(beans);
        Set<String> known = new HashSet<>();
        types.forEach(
                type -> BeanClasses.withRequestIds(type).forEach(method -> known.addAll(namesOf(method, type))));
        List<List<String>> gone = methods.keySet()
                .stream()
                .filter(names -> names.stream().noneMatch(name -> known.contains(name) || isIdle(name, types)))
                .toList();
        List<String> refused = gone.stream()
                .map(List::getFirst)
                .filter(name -> !isDiscarded(name))
                .distinct()
                .sorted()
                .toList();
        if (!refused.isEmpty()) {
            Instant until = gone.stream().map(methods::get).max(Instant::compareTo).orElseThrow();
            throw new Forgotten("kay remembers requests of " + String.join(" and ", refused) + " until " + until
                    + ", but no method with a @RequestId has that name, so a repeated request would take effect again."
                    + " If you have renamed or moved the method or its class, write @Formerly(\"" + refused.getFirst()
                    + "\") on the method. If no client repeats those requests, start with " + DISCARD + "="
                    + Stream.concat(discarded.stream(), refused.stream()).collect(Collectors.joining(",")));
        }
        gone.forEach(methods::remove);
    }

    private List<String> namesOf(Method method, Class<?> type) {
        return Stream.concat(Stream.of(ClassUtils.getQualifiedMethodName(method, type)),
                FormerOperations.of(method, type, beans).stream()).toList();
    }

    /**
     * Whether the method still exists, although this process knows no such bean: it may belong to another profile, or be
     * a lazy one that is declared by its interface. A subclass that has taken its place stores under its own name.
     */
    private boolean isIdle(String name, List<Class<?>> types) {
        int dot = name.lastIndexOf('.');
        try {
            Class<?> owner = ClassUtils.forName(name.substring(0, dot), beans.getBeanClassLoader());
            return types.stream().noneMatch(owner::isAssignableFrom)
                    && BeanClasses.withRequestIds(owner)
                            .anyMatch(method -> method.getName().equals(name.substring(dot + 1)));
        } catch (ClassNotFoundException | LinkageError _) {
            return false;
        }
    }

    /** As for a field, the setting may leave out the package and the outer classes. */
    private boolean isDiscarded(String name) {
        String whole = "." + name.replace('$', '.');
        return discarded.stream()
                .map(written -> written.strip().replace('$', '.'))
                .anyMatch(written -> written.contains(".") && whole.endsWith("." + written));
    }

    @Override
    public void start() {
        running = true;
        if (onCopy || !BeanClasses.useRequestIds(beans)) {
            return;
        }
        try {
            update(new OpenTransaction.Options(discarded.isEmpty(), WAIT_AT_START), _ -> {});
        } catch (Forgotten refusal) {
            throw refusal;
        } catch (RuntimeException unreachable) { // as when the pod that has the list is down
            LogFactory.getLog(RequestNames.class)
                    .debug("The names of stored requests will be checked before the first request", unreachable);
        }
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    /** After the system, and before the executors and the web server. */
    @Override
    public int getPhase() {
        return ExecutorConfigurationSupport.DEFAULT_PHASE - 512;
    }
}
