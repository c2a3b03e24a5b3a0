package io.kay.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/** Counts the statements that read a claim: those that commit, and those that only confirm. */
final class CountingSource {

    private CountingSource() {}

    static DataSource of(DataSource source, AtomicInteger statements) {
        return counting(DataSource.class, source, statements);
    }

    private static <T> T counting(Class<T> type, T target, AtomicInteger statements) {
        return type.cast(Proxy.newProxyInstance(CountingSource.class.getClassLoader(), new Class<?>[] {type},
                (_, method, values) -> {
                    if (method.getName().equals("prepareStatement") && values[0].toString().contains("kay_domain d")) {
                        statements.incrementAndGet();
                    }
                    try {
                        Object result = method.invoke(target, values);
                        return method.getName().equals("getConnection")
                                ? counting(Connection.class, (Connection) result, statements)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
