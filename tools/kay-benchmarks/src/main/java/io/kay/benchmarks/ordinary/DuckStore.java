package io.kay.benchmarks.ordinary;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

import io.kay.benchmarks.ordinary.Product.Listing;
import io.kay.benchmarks.ordinary.Product.State;

/** DuckDB in memory and in this process, with a thread for each core. It takes part only in the queries. */
final class DuckStore implements Store {

    private static final String LISTINGS = "select serial, name, stock, state from product";
    private static final List<State> STATES = List.of(State.values());

    private final Connection connection = DriverManager.getConnection("jdbc:duckdb:");

    DuckStore(int count) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("create table product as select " + Product.SQL + " from range(" + count + ") r(i)");
        }
    }

    @Override
    public LongSupplier run(Operation operation, int run) throws SQLException {
        return switch (operation) {
            case COUNT -> count("stock < " + LOW_STOCK + " and state = " + State.LISTED.code());
            case TEXT_COUNT -> count("name = '" + WANTED + "'");
            case THREE_GROUPS -> sum("select state, count(*) from product group by state",
                    row -> Digests.of(row.getLong(1), row.getLong(2)));
            case MANY_GROUPS -> sum(
                    "select shelf, count(*), sum(stock)::bigint, min(stock), max(stock) from product group by shelf",
                    row -> Digests.of(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5)));
            case TOP -> Digests.inOrder(list(LISTINGS + " order by price desc limit " + TOP));
            case RECORDS -> Digests.inAnyOrder(list(LISTINGS));
            case STREAM -> sum(LISTINGS, row -> listing(row).digest());
            default -> throw new IllegalArgumentException(operation + " is no query");
        };
    }

    private interface RowDigest {

        long of(ResultSet row) throws SQLException;
    }

    private LongSupplier count(String condition) throws SQLException {
        return sum("select count(*) from product where " + condition, row -> row.getLong(1));
    }

    private LongSupplier sum(String sql, RowDigest digest) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
            long sum = 0;
            while (rows.next()) {
                sum += digest.of(rows);
            }
            return Digests.known(sum);
        }
    }

    private List<Listing> list(String sql) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
            List<Listing> listings = new ArrayList<>();
            while (rows.next()) {
                listings.add(listing(rows));
            }
            return listings;
        }
    }

    private static Listing listing(ResultSet row) throws SQLException {
        return new Listing(row.getLong(1), row.getString(2), row.getInt(3), STATES.get(row.getInt(4)));
    }
}
