package io.kay.spring.boot.transaction;

import java.io.InputStream;
import java.io.Reader;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.util.ClassUtils;

import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.spring.boot.transaction.ConnectionSettings.Call;
import io.kay.spring.boot.transaction.ConnectionSettings.Change;
import io.kay.spring.boot.transaction.ConnectionSettings.Value;
import io.kay.spring.boot.transaction.SqlText.Setting;

/**
 * The connection that Spring's JDBC and Hibernate get within kay's transaction. It runs only queries and settings. A real
 * one is taken for each use, so that no run holds one while it waits for an actor or for an inner transaction. Its
 * {@link ConnectionSettings} make those look like one. The run's thread only.
 */
final class ReadingConnection implements ConnectionHandle {

    /** Where the real connections come from. */
    interface Source {

        Connection take() throws SQLException;

        default void giveBack(Connection connection) throws SQLException {
            connection.close();
        }

        /** Whether the connection was in use before the run, whose rollback must then leave that use alone. */
        default boolean isBorrowed() {
            return false;
        }
    }

    private static final Method EXECUTE_PREPARED = ClassUtils.getMethod(PreparedStatement.class, "execute");
    private static final Method EXECUTE = ClassUtils.getMethod(Statement.class, "execute", String.class);

    final ConnectionSettings settings = new ConnectionSettings();
    final ReadOnlyUse use;
    final Connection proxy = (Connection) Proxy.newProxyInstance(Connection.class.getClassLoader(),
            new Class<?>[] {Connection.class}, this::onConnection);

    private final String origin;
    private final boolean inOuterTransaction;
    private final List<ReadingStatement> open = new ArrayList<>(1);
    private Source source;
    private @Nullable String skippedHook;
    private @Nullable Connection taken;
    private boolean takenHasSettings;
    private boolean usedBySpring;
    private int bindings;
    private OpenTransaction.@Nullable End end;

    /** @param inOuterTransaction whether a database's transaction around kay's has the connection, and keeps its effects */
    ReadingConnection(Source source, boolean inOuterTransaction, String origin) {
        this.source = source;
        this.inOuterTransaction = inOuterTransaction;
        this.origin = origin;
        this.use = new ReadOnlyUse(origin);
    }

    /** Precedes the first use. */
    void takeFrom(Source other) {
        source = other;
    }

    /** Refuses all reads, as they would lack what one of the {@link BeginHooks} sets. */
    void skips(String hook) {
        skippedHook = hook;
    }

    @Override
    public Connection getConnection() {
        usedBySpring = true;
        return proxy;
    }

    @Override
    public void releaseConnection(Connection used) {
        usedBySpring = false;
        releaseIfIdle();
    }

    /** Notes that code of the run begins. The result ends it, and the outermost returns the real connection. */
    Runnable bind() {
        bindings++;
        return () -> {
            if (--bindings == 0) {
                release();
            }
        };
    }

    /** From now on statements pass unchecked, as those of the callbacks of a database's transaction do. */
    void ended(OpenTransaction.End how) {
        release();
        end = how;
    }

    boolean hasEnded() {
        return end != null;
    }

    /** Whether the run has committed, and later reads would in Spring find its settings on its connection. */
    boolean leavesSettings() {
        return end == OpenTransaction.End.COMMITTED && settings.outlastCommit();
    }

    /** Whether code of the run executes, and does not use the real connection. */
    boolean isBetweenReads() {
        return bindings > 0 && taken == null;
    }

    void releaseIfIdle() {
        if (!usedBySpring && open.isEmpty() && !(end == null ? settings.areHardToRepeat() : leavesSettings())) {
            release();
        }
    }

    void release() {
        Connection connection = taken;
        taken = null;
        takenHasSettings = false;
        usedBySpring = false;
        open.clear();
        if (connection != null && !inOuterTransaction) {
            use.end();
            try {
                source.giveBack(connection);
            } catch (SQLException _) {
                // The connection is broken, and its pool drops it.
            }
        }
    }

    private Connection real() {
        if (skippedHook != null && isWithinRun()) {
            throw new IllegalTransactionStateException("SQL is used in " + origin + ", but kay's transaction does not"
                    + " run " + skippedHook + ", so a read would lack the tenant or whatever else that sets. Read in a"
                    + " method with @Transactional(propagation = REQUIRES_NEW, readOnly = true), or move that code into"
                    + " getConnection of a DelegatingDataSource");
        }
        try {
            if (taken == null) {
                taken = source.take();
            }
            return taken;
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("Failed to obtain JDBC Connection", e);
        }
    }

    /** While the run waits, the test kit runs listeners on its thread. They are no part of it, and may write. */
    private boolean isWithinRun() {
        return end == null && OpenTransaction.current() != null;
    }

    /** Gives the real connection the settings of the run, within a transaction that will be rolled back. */
    private void prepare(boolean readOnly) throws SQLException {
        if (isWithinRun() && !inOuterTransaction && (readOnly || !settings.isEmpty())) {
            use.begin(real(), readOnly, source.isBorrowed());
            if (!takenHasSettings) {
                settings.repeatOn(real());
            }
            takenHasSettings = true;
        } else if (leavesSettings() && !takenHasSettings) {
            settings.commitOn(real());
            takenHasSettings = true;
        }
    }

    /** What a statement sets, and how. */
    private record Effect(Setting setting, Value value) {

        static final Effect NONE = new Effect(Setting.NONE, Value.CONSTANT);
    }

    /** Precedes each text of SQL, and throws if the run must not execute it. */
    private Effect admit(String sql) throws SQLException {
        if (isWithinRun()) {
            var _ = SqlText.requireQuery(sql, origin);
        }
        if (!isWithinRun() || inOuterTransaction || SqlText.onlyDraws(sql)) {
            prepare(false);
            return Effect.NONE;
        }
        Setting own = SqlText.ofStatement(sql, origin);
        prepare(true);
        Set<String> functions = SqlText.functionsOfStatement(sql);
        // Other databases do not show their functions alike. A query without a table may be there for an effect.
        Setting called = use.isPostgres() ? SqlFunctions.setBy(functions, real(), origin)
                : functions.isEmpty() || SqlText.readsTable(sql) ? Setting.NONE : Setting.TRANSACTION;
        return new Effect(own.or(called),
                own == Setting.NONE ? Value.FUNCTION : SqlText.computesValue(sql) ? Value.COMPUTED : Value.CONSTANT);
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private @Nullable Object onConnection(Object self, Method method, Object @Nullable [] arguments) throws Throwable {
        Call call = new Call(method, arguments);
        try {
            return switch (method.getName()) {
                case "equals" -> self == call.arguments().getFirst();
                case "hashCode" -> System.identityHashCode(self);
                case "toString" -> "the connection of " + origin;
                case "close" -> {
                    releaseConnection(proxy);
                    yield null;
                }
                case "isClosed" -> taken != null && taken.isClosed();
                case "getWarnings", "clearWarnings" -> taken == null ? null : call.on(taken);
                case "createStatement", "prepareStatement", "prepareCall" -> statement(call);
                case "getSchema", "getCatalog", "getClientInfo", "setSchema", "setCatalog", "setClientInfo" ->
                    property(call);
                default -> call.on(real());
            };
        } catch (SQLException e) {
            throw use.explain(e);
        }
    }

    private @Nullable Object property(Call call) throws SQLException {
        try {
            prepare(true);
            Object result = call.on(real());
            if (call.method().getName().startsWith("set") && isWithinRun() && !inOuterTransaction) {
                settings.add(new Change(call, List.of()), Setting.SESSION, Value.CONSTANT);
            }
            return result;
        } finally {
            releaseIfIdle();
        }
    }

    private Object statement(Call creation) throws SQLException {
        try {
            String sql = sqlOf(creation);
            Effect effect = sql != null ? admit(sql) : Effect.NONE;
            var statement = new ReadingStatement(creation, Objects.requireNonNull(creation.on(real())), effect);
            open.add(statement);
            return Proxy.newProxyInstance(Statement.class.getClassLoader(),
                    new Class<?>[] {creation.method().getReturnType()}, statement);
        } finally {
            releaseIfIdle();
        }
    }

    private static @Nullable String sqlOf(Call call) {
        return !call.arguments().isEmpty() && call.arguments().getFirst() instanceof String sql ? sql : null;
    }

    /** Checks the texts that a statement is given, and notes each execution that sets something. */
    private final class ReadingStatement implements InvocationHandler {

        private final Call creation;
        private final Object target;
        private final Effect prepared;
        private final List<Call> parameters = new ArrayList<>(0);

        ReadingStatement(Call creation, Object target, Effect prepared) {
            this.creation = creation;
            this.target = target;
            this.prepared = prepared;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
        public @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments) throws Throwable {
            Call call = new Call(method, arguments);
            String name = method.getName();
            try {
                if (name.equals("equals")) {
                    return self == call.arguments().getFirst();
                } else if (name.startsWith("execute") || name.equals("addBatch")) {
                    return execute(call);
                } else if (prepared.setting != Setting.NONE && method.getDeclaringClass() != Statement.class
                        && (name.startsWith("set") || name.startsWith("register"))) {
                    noteParameter(call);
                }
                return call.on(target);
            } catch (SQLException e) {
                throw use.explain(e);
            } finally {
                if (name.equals("close") && open.remove(this)) {
                    releaseIfIdle();
                }
            }
        }

        private void noteParameter(Call call) {
            if (call.arguments().stream().anyMatch(value -> value instanceof InputStream || value instanceof Reader)) {
                throw new IllegalTransactionStateException("A SQL statement that may change a setting has a stream as a"
                        + " parameter, but " + origin + " has kay's transaction, which executes it again before each"
                        + " later read. Pass a String or a byte[]");
            }
            parameters.add(call);
        }

        private @Nullable Object execute(Call call) throws SQLException {
            String sql = sqlOf(call);
            Effect effect = sql != null ? admit(sql) : prepared;
            Object result = call.on(target);
            if (effect.setting != Setting.NONE && !call.method().getName().matches("execute.*Batch")) {
                List<Call> calls = new ArrayList<>(parameters);
                calls.add(sql != null ? new Call(EXECUTE, List.of(sql)) : new Call(EXECUTE_PREPARED, List.of()));
                settings.add(new Change(creation, calls), effect.setting, effect.value);
            }
            return result;
        }
    }
}
