package io.kay.benchmarks.transactions;

import java.sql.SQLException;

/** One side of the comparison. Any thread. */
interface Bank {

    long FIRST_BALANCE = 1_000_000_000;
    /** Accounts with the same remainder belong to one branch. */
    int BRANCHES = 64;

    void open(int accounts) throws SQLException;

    /** Moves one cent, and returns when that is durable. */
    void transfer(int from, int to) throws SQLException;

    /** Writes one balance without changing it, and returns when that is durable. */
    void rewrite(int account) throws SQLException;

    long[] balances(int accounts) throws SQLException;

    /** Of all balances, by one query. */
    long sum() throws SQLException;
}
