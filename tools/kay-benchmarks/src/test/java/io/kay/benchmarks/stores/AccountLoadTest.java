package io.kay.benchmarks.stores;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.sql.Connection;
import java.sql.Statement;

import org.junit.jupiter.api.Test;

import io.kay.benchmarks.stores.AccountLoad.Operation;
import io.kay.fixtures.Slow;

@Slow
class AccountLoadTest {

    @Test
    void aBalanceThatDiffersFromTheAnswersIsFound() throws Exception {
        assumeThat(PostgresProgram.missing()).isEmpty();
        try (Site site = new Site();
                Accounts accounts = new PostgresAccounts(site.database.url());
                Connection connection = site.database.connection();
                Statement statement = connection.createStatement()) {
            AccountLoad load = new AccountLoad(accounts, 10);
            for (Operation operation : Operation.values()) {
                load.run(operation, 4, 1);
            }
            load.check();

            statement.execute("update account set balance = balance - 1 where number = 7");

            assertThatIllegalStateException().isThrownBy(load::check).withMessageStartingWith("Account 7 has ");
        }
    }
}
