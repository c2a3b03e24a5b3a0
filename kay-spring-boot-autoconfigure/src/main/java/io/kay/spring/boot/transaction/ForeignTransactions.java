package io.kay.spring.boot.transaction;

import static org.springframework.transaction.support.TransactionSynchronizationManager.getCurrentTransactionName;
import static org.springframework.transaction.support.TransactionSynchronizationManager.getResourceMap;
import static org.springframework.transaction.support.TransactionSynchronizationManager.getSynchronizations;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isActualTransactionActive;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isSynchronizationActive;
import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Field;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.ResourceHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.util.ReflectionUtils;

import io.kay.internal.dispatch.plain.OutsideCalls;
import io.kay.internal.guard.ActorClasses;

/**
 * Lets a transaction of another manager only read actors, as its rollback could not undo a change. It may do so once, as
 * two reads would see two moments. Most managers mark their thread in Spring's {@code TransactionSynchronizationManager}.
 * Those of brokers do not, so kay notes their methods and templates itself. Any thread.
 */
final class ForeignTransactions implements SmartInitializingSingleton, OutsideCalls.Rule {

    static final String TO_CHANGE = "To change an actor together with SQL, use TransactionalSender. Or do it after the"
            + " commit, in a @TransactionalEventListener; or by itself, in a method with"
            + " @Transactional(propagation = NOT_SUPPORTED)";
    static final String TO_READ = "To read several actors at one moment, read them all in one lambda of"
            + " Transactions.read, or in one method with @Transactional(value = \"kay\", readOnly = true)";

    private static final String AFTER_COMMIT = "invokeAfterCommit";
    private static final String TEMPLATE = "org.springframework.transaction.support.TransactionTemplate";
    private static final String UNNAMED = "a TransactionTemplate";
    private static final Set<String> AROUND_TRANSACTIONS =
            Set.of("org.springframework.transaction.interceptor.TransactionAspectSupport", TEMPLATE);
    private static final ThreadLocal<@Nullable Open> OPEN = new ThreadLocal<>();
    private static final ClassValue<Boolean> RESOURCELESS = new ClassValue<>() {

        @Override
        protected Boolean computeValue(Class<?> type) {
            return ActorClasses.hierarchy(type)
                    .anyMatch(each -> each.getName()
                            .matches("org\\.springframework\\..*\\.ResourcelessTransactionManager"));
        }
    };

    /**
     * The innermost method or template of another manager that a thread runs.
     *
     * @param mark Spring's name for the thread's transaction when it began; another name means another transaction
     * @param marked whether Spring's marks tell when it is suspended
     * @param template what its manager has begun; null for a method
     */
    private record Open(String name, @Nullable String mark, boolean marked, AtomicBoolean hasRead,
            @Nullable TransactionExecution template, @Nullable Open outer) {

        static @Nullable Open current() {
            Open open = OPEN.get();
            return open != null && Objects.equals(open.mark, getCurrentTransactionName()) ? open : null;
        }
    }

    /** Its presence says that a transaction has read actors. Spring suspends and drops it with that transaction. */
    private enum HasRead implements TransactionSynchronization {
        MARK
    }

    @Override
    public void afterSingletonsInstantiated() {
        OutsideCalls.follow(this);
    }

    /** Runs the body of a method whose transaction the other manager has begun, joined or suspended. */
    static @Nullable Object run(TransactionalMethod method, MethodInvocation body) throws Throwable {
        int propagation = method.attribute().getPropagationBehavior();
        if (propagation == TransactionDefinition.PROPAGATION_SUPPORTS) {
            return body.proceed();
        }
        Open outer = OPEN.get();
        Open joined = propagation == TransactionDefinition.PROPAGATION_REQUIRES_NEW ? null : Open.current();
        OPEN.set(KayTransactionManager.needsTransaction(method.attribute())
                ? new Open(method.name(), getCurrentTransactionName(), isMarked(),
                        joined == null ? new AtomicBoolean() : joined.hasRead, null, outer)
                : null);
        try {
            return body.proceed();
        } finally {
            OPEN.set(outer);
        }
    }

    /**
     * Notes the transactions that the application itself begins with a manager that leaves no marks. Those of a listener
     * container promise nothing about actors, as it delivers the message again after a rollback.
     */
    static void watch(AbstractPlatformTransactionManager manager) {
        if (manager.getTransactionSynchronization() != AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER) {
            return;
        }
        InnerTransactions.addListener(manager, new TransactionExecutionListener() {

            @Override
            public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
                if (failure == null && isCalledByApplication(_ -> true)) {
                    OPEN.set(new Open(UNNAMED, getCurrentTransactionName(), false, new AtomicBoolean(), transaction,
                            OPEN.get()));
                }
            }

            @Override
            public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
                afterRollback(transaction, failure);
            }

            @Override
            public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
                Open open = OPEN.get();
                if (open != null && transaction.equals(open.template)) {
                    OPEN.set(open.outer);
                }
            }
        });
    }

    /** The messages of kay-events only report on a task. */
    @Override
    public @Nullable String whyOnlyReads(@Nullable Object message) {
        String name = current();
        if (name == null || (message != null && message.getClass().getName().startsWith("io.kay.events."))) {
            return null;
        }
        return "the transaction of " + name + " has another manager than kay's, and could not take that back. For one"
                + " transaction of actors, write @Transactional(\"kay\") there. " + TO_CHANGE;
    }

    /** A transaction that Spring has begun for a test, a message or a chunk of a batch may read as often as it likes. */
    @Override
    public void beforeRead() {
        String name = current();
        if (name == null) {
            return;
        }
        Open open = Open.current();
        if (open == null && !getSynchronizations().contains(HasRead.MARK)) {
            registerSynchronization(HasRead.MARK);
        } else if (open == null ? isCalledByApplication(TEMPLATE::equals) : open.hasRead.getAndSet(true)) {
            throw new IllegalStateException("kay is used a second time, but the transaction of " + name + " has"
                    + " another manager than kay's, so others may have changed actors in between. For one transaction of"
                    + " actors, write @Transactional(\"kay\") there. " + TO_READ + ". " + TO_CHANGE);
        }
    }

    /**
     * The name of the thread's transaction of another manager; null if it has none. That of a {@code @KayListener} does
     * not count: it is repeated until it succeeds, which its author knows.
     */
    static @Nullable String current() {
        Open open = Open.current();
        if (open != null && !open.marked) {
            return open.name;
        } else if (!isMarked()) {
            return null;
        }
        String name = Objects.requireNonNullElse(getCurrentTransactionName(), UNNAMED);
        return name.startsWith(Synchronizations.PREFIX) || isAfterCommit() ? null : name;
    }

    /** A transaction that has ended takes no synchronizations. */
    private static boolean isMarked() {
        return isActualTransactionActive() && isSynchronizationActive() && !protectsNothing();
    }

    /** Spring Batch's manager without a resource is seldom a bean, but it binds itself to the thread. */
    private static boolean protectsNothing() {
        var resources = getResourceMap();
        return resources.keySet().stream().anyMatch(key -> isResourceless(key.getClass()))
                && resources.values().stream().noneMatch(ForeignTransactions::hasTransaction);
    }

    static boolean isResourceless(Class<?> manager) {
        return RESOURCELESS.get(manager);
    }

    /** A mere read binds a connection or a session too. Only a field that is not public tells the two apart. */
    private static boolean hasTransaction(Object resource) {
        Field active = ReflectionUtils.findField(resource.getClass(), "transactionActive");
        return resource instanceof ResourceHolder && (active == null || !active.trySetAccessible()
                || Boolean.TRUE.equals(ReflectionUtils.getField(active, resource)));
    }

    /** Spring marks a transaction as active while it calls {@code afterCommit}, which may also begin another one. */
    private static boolean isAfterCommit() {
        return StackWalker.getInstance()
                .walk(frames -> frames.takeWhile(frame -> !AROUND_TRANSACTIONS.contains(frame.getClassName()))
                        .anyMatch(frame -> frame.getMethodName().equals(AFTER_COMMIT)));
    }

    /** Whether code other than Spring's has called the transactional code that is nearest to a class on the stack. */
    private static boolean isCalledByApplication(Predicate<String> from) {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackFrame::getClassName)
                        .dropWhile(from.negate())
                        .dropWhile(name -> name.startsWith("org.springframework.transaction.")
                                || name.startsWith("java.util.")
                                || name.startsWith(ForeignTransactions.class.getPackageName() + "."))
                        .limit(1)
                        .anyMatch(name -> !name.startsWith("org.springframework.")));
    }
}
