package io.kay.spring.boot.transaction;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.spring.boot.transaction.SqlText.Setting;

/**
 * What one run has set on its connection, such as a tenant, a role or a schema. The run has no connection between two
 * reads, so these changes are made again on the next. The run's thread only.
 */
final class ConnectionSettings {

    /** Beyond so many changes, making them again before each read costs more than keeping the connection. */
    private static final int MOST_TO_REPEAT = 16;

    private final List<Change> changes = new ArrayList<>(0);
    private boolean lasting;
    private boolean computed;
    private boolean allConstant = true;

    /** A call of a method of JDBC. */
    record Call(Method method, List<@Nullable Object> arguments) {

        Call(Method method, @Nullable Object @Nullable [] arguments) {
            this(method, arguments == null ? List.of() : Arrays.asList(arguments));
        }

        @Nullable
        Object on(Object target) throws SQLException {
            try {
                return method.invoke(target, arguments.toArray());
            } catch (InvocationTargetException e) {
                throw KayTransactionManager.unchecked(e.getTargetException());
            } catch (IllegalAccessException e) {
                throw new SQLException(e);
            }
        }
    }

    /** A call on the connection, and if that makes a statement, the calls that bind and execute it. */
    record Change(Call onConnection, List<Call> onStatement) {}

    /** What decides the value that a change sets. */
    enum Value {
        /** Its text and its parameters. */
        CONSTANT,
        /** A function of the application, which is trusted to set the same again. */
        FUNCTION,
        /** An expression, which may have another result later. */
        COMPUTED
    }

    void add(Change change, Setting setting, Value value) {
        allConstant &= value == Value.CONSTANT;
        if (allConstant) { // an aspect may name the tenant before each read
            changes.remove(change);
        }
        changes.add(change);
        lasting |= setting == Setting.SESSION;
        computed |= value == Value.COMPUTED;
    }

    boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Whether a connection would still have one of them after a commit. */
    boolean outlastCommit() {
        return lasting;
    }

    /** Whether the run should rather keep the connection that has them. */
    boolean areHardToRepeat() {
        return computed || changes.size() > MOST_TO_REPEAT;
    }

    void repeatOn(Connection connection) throws SQLException {
        for (Change change : changes) {
            if (change.onConnection.on(connection) instanceof Statement statement) {
                try (statement) {
                    for (Call call : change.onStatement) {
                        var _ = call.on(statement);
                    }
                }
            }
        }
    }

    /** Leaves a connection as the commit of a database's transaction with these settings would. */
    void commitOn(Connection connection) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        try {
            repeatOn(connection);
            connection.commit();
        } finally {
            connection.setAutoCommit(autoCommit);
        }
    }
}
