package io.kay.spring.boot.transaction;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.InvalidIsolationLevelException;
import org.springframework.transaction.NestedTransactionNotSupportedException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.TransactionSuspensionNotSupportedException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.CallbackPreferringPlatformTransactionManager;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.util.function.SingletonSupplier;

import io.kay.ActorSystem;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.engine.SystemTransactions;
import io.kay.transaction.Transactions;

/**
 * Runs Spring's transactional code as a lambda of {@link Transactions}. A conflict repeats that code, so this manager
 * must be handed all of it, and cannot begin and commit in separate calls. Any thread that may wait.
 */
final class KayTransactionManager implements CallbackPreferringPlatformTransactionManager {

    final Repetitions repetitions;
    private final Supplier<SystemTransactions> transactions;

    KayTransactionManager(Supplier<ActorSystem> system, Repetitions repetitions) {
        this.repetitions = repetitions;
        this.transactions = SingletonSupplier.of(() -> (SystemTransactions) Transactions.of(system.get()));
    }

    SystemTransactions transactions() {
        return transactions.get();
    }

    /** Rolls back a transaction whose caller gets a result all the same. */
    private static final class Undo extends RuntimeException {

        private static final long serialVersionUID = 1L;
        private final transient @Nullable Object result;

        Undo(@Nullable Object result) {
            super("setRollbackOnly was called", null, false, false);
            this.result = result;
        }
    }

    /** What the caller gets after a commit. By the rollback rules, that may be an exception. */
    private record Outcome(@Nullable Object result, @Nullable Throwable thrown) {}

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the result is that of the callback
    public <T extends @Nullable Object> T execute(@Nullable TransactionDefinition given,
            TransactionCallback<T> callback) {
        if (given instanceof TransactionAttribute) { // Spring's own interceptor cannot repeat a method
            throw new IllegalTransactionStateException("A transaction of kay needs the proxies of"
                    + " @EnableTransactionManagement, and beside another manager @Transactional(\"kay\"). With AspectJ or"
                    + " an interceptor of your own, use the bean Transactions");
        }
        TransactionDefinition definition = given == null ? TransactionDefinition.withDefaults() : given;
        String name = Objects.requireNonNullElse(definition.getName(), "TransactionTemplate");
        requireIsolation(definition, name);
        return (T) run(definition, name, () -> repetitions.ofCallback(name, callback), callback::doInTransaction);
    }

    static void requireIsolation(TransactionDefinition definition, String name) {
        if (definition.getIsolationLevel() > TransactionDefinition.ISOLATION_READ_COMMITTED) {
            throw new InvalidIsolationLevelException(name + " asks for an isolation above READ_COMMITTED, which kay's"
                    + " queries over many instances do not have. Remove it: calls are always serializable, so call the"
                    + " instance that guards your rule before you query");
        }
    }

    /** Runs code as its definition says. Whatever that throws passes unchanged, even if it is checked. */
    @Nullable
    Object run(TransactionDefinition definition, String name, Supplier<Inputs> given,
            Function<Scope, @Nullable Object> code) {
        boolean outermost = OpenTransaction.current() == null;
        requirePropagation(definition, name, outermost);
        if (outermost && !needsTransaction(definition)) {
            return code.apply(new Scope(name, null, false));
        }
        Inputs inputs = outermost ? given.get() : Inputs.NESTED;
        var options = new OpenTransaction.Options(definition.isReadOnly(),
                definition.getTimeout() < 0 ? null : Duration.ofSeconds(definition.getTimeout()), null,
                !inputs.expectsRepetition());
        boolean byItself = definition.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW;
        Outcome outcome;
        try {
            outcome = transactions.get()
                    .execute(byItself ? options : options.asAllowed(), () -> attempt(name, outermost, inputs, code));
        } catch (Undo undo) {
            return undo.result;
        }
        if (outcome.thrown != null) {
            throw unchecked(outcome.thrown);
        }
        return outcome.result;
    }

    private static Outcome attempt(String name, boolean outermost, Inputs inputs,
            Function<Scope, @Nullable Object> code) {
        OpenTransaction open = Objects.requireNonNull(OpenTransaction.current());
        Scope scope = new Scope(name, open, outermost);
        Outcome outcome;
        try {
            outcome = new Outcome(Synchronizations.of(open, name, inputs).bound(() -> code.apply(scope)), null);
        } catch (Throwable thrown) { // any of them: the rollback rules have decided
            if (!scope.commitsDespiteException || scope.isLocalRollbackOnly()) {
                throw thrown;
            }
            outcome = new Outcome(null, thrown);
        }
        if (scope.isLocalRollbackOnly()) {
            throw new Undo(outcome.result);
        } else if (outermost && open.isRollbackOnly()) {
            throw new UnexpectedRollbackException(name
                    + " is rolled back, as a transactional method or lambda within it"
                    + " has thrown or asked for that. Let the exception pass, or name it in noRollbackFor there");
        }
        return outcome;
    }

    static boolean needsTransaction(TransactionDefinition definition) {
        return switch (definition.getPropagationBehavior()) {
            case TransactionDefinition.PROPAGATION_SUPPORTS, TransactionDefinition.PROPAGATION_NOT_SUPPORTED,
                    TransactionDefinition.PROPAGATION_NEVER ->
                false;
            default -> true;
        };
    }

    private static void requirePropagation(TransactionDefinition definition, String name, boolean outermost) {
        int propagation = definition.getPropagationBehavior();
        if (outermost) {
            if (propagation == TransactionDefinition.PROPAGATION_MANDATORY) {
                throw new IllegalTransactionStateException(name + " has the propagation MANDATORY, but no transaction"
                        + " of kay is open; call it from a method with @Transactional(\"kay\")");
            }
            return;
        }
        switch (propagation) {
            case TransactionDefinition.PROPAGATION_NEVER -> throw new IllegalTransactionStateException(
                    name + " has the propagation NEVER, but a transaction of kay is open; call it before or after");
            case TransactionDefinition.PROPAGATION_NESTED -> throw new NestedTransactionNotSupportedException(name
                    + " has the propagation NESTED, but kay has no savepoints. Make its calls in one handler, whose"
                    + " refusal undoes only these");
            case TransactionDefinition.PROPAGATION_REQUIRES_NEW -> throw cannotSuspend(name, "REQUIRES_NEW");
            case TransactionDefinition.PROPAGATION_NOT_SUPPORTED -> throw cannotSuspend(name, "NOT_SUPPORTED");
            default -> {}
        }
    }

    private static RuntimeException cannotSuspend(String name, String propagation) {
        return new TransactionSuspensionNotSupportedException(name + " has the propagation " + propagation
                + ", but would be repeated with the open transaction of kay, and could wait for its locks. Call it"
                + " before or after, as from a @TransactionalEventListener");
    }

    /** Lets a method's checked exception pass through the engine's lambdas. */
    @SuppressWarnings("unchecked")
    static <T extends Throwable> RuntimeException unchecked(Throwable thrown) throws T {
        throw (T) thrown;
    }

    @Override
    public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
        throw onlyAsAWhole();
    }

    @Override
    public void commit(TransactionStatus status) {
        throw onlyAsAWhole();
    }

    @Override
    public void rollback(TransactionStatus status) {
        throw onlyAsAWhole();
    }

    private static RuntimeException onlyAsAWhole() {
        return new IllegalTransactionStateException("A transaction of kay may be repeated, so it cannot be begun and"
                + " ended separately. Use @Transactional(\"kay\") on a bean, or a TransactionTemplate. On a test, remove"
                + " @Transactional: @KayTest gives each test a new system");
    }
}
