package io.kay.benchmarks.transactions;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import com.zaxxer.hikari.HikariDataSource;

/** A transaction of two updates. They go as one batch, in the order of their keys, so there are two round trips and no deadlock. */
final class JdbcBank implements Bank {

    private final HikariDataSource pool = new HikariDataSource();

    JdbcBank(String url) {
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(Integer.getInteger("benchmark.connections", 16));
        pool.setAutoCommit(false);
    }

    @Override
    public void open(int accounts) throws SQLException {
        try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
            // Each page has room for the new versions of its rows, so that an update leaves the index alone.
            statement.execute(
                    """
                            create table account (number integer primary key, balance bigint not null check (balance >= 0)) with (fillfactor = 70);
                            insert into account select i, %d from generate_series(0, %d) i;
                            analyze account"""
                            .formatted(FIRST_BALANCE, accounts - 1));
            connection.commit();
        }
    }

    @Override
    public void transfer(int from, int to) throws SQLException {
        try (Connection connection = pool.getConnection(); PreparedStatement update =
                connection.prepareStatement("update account set balance = balance + ? where number = ?")) {
            for (int account : new int[] {Math.min(from, to), Math.max(from, to)}) {
                update.setLong(1, account == from ? -1 : 1);
                update.setInt(2, account);
                update.addBatch();
            }
            update.executeBatch();
            connection.commit();
        }
    }

    @Override
    public void rewrite(int account) throws SQLException {
        try (Connection connection = pool.getConnection(); PreparedStatement update =
                connection.prepareStatement("update account set balance = balance where number = ?")) {
            update.setInt(1, account);
            update.executeUpdate();
            connection.commit();
        }
    }

    @Override
    public long[] balances(int accounts) throws SQLException {
        long[] balances = new long[accounts];
        try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select number, balance from account")) {
            while (rows.next()) {
                balances[rows.getInt(1)] = rows.getLong(2);
            }
        }
        return balances;
    }

    @Override
    public long sum() throws SQLException {
        try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select sum(balance) from account")) {
            return row.next() ? row.getLong(1) : 0;
        }
    }
}
