package io.kay.benchmarks.transactions;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import io.kay.Actors;
import io.kay.benchmarks.kay.KayApplication;
import io.kay.query.Query;

@EnableAutoConfiguration
final class KayBank implements Bank {

    private static final int OPENED_AT_ONCE = 100_000;

    private final Actors<Account> accounts;

    KayBank(Actors<Account> accounts) {
        this.accounts = accounts;
    }

    static Bank start(String url, String directory, int domains) {
        return KayApplication.start(KayBank.class, url, directory, domains, "kay.ask.timeout=2m")
                .getBean(KayBank.class);
    }

    private static Account.Code code(int account) {
        return new Account.Code(account % BRANCHES, account);
    }

    @Override
    public void open(int count) {
        for (int first = 0; first < count; first += OPENED_AT_ONCE) {
            IntStream.range(first, Math.min(count, first + OPENED_AT_ONCE))
                    .mapToObj(account -> accounts.run(code(account), opened -> opened.book(FIRST_BALANCE)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    @Override
    public void transfer(int from, int to) {
        accounts.existing(code(from)).transfer(code(to), 1);
    }

    @Override
    public void rewrite(int account) {
        accounts.existing(code(account)).book(0);
    }

    @Override
    public long[] balances(int count) {
        return IntStream.range(0, count)
                .mapToObj(account -> accounts.ask(code(account), Account::balance))
                .toList()
                .stream()
                .mapToLong(CompletableFuture::join)
                .toArray();
    }

    @Override
    public long sum() {
        return Objects.requireNonNull(Query.from(accounts).summary(Account__Fields.BALANCE).join().sum())
                .longValueExact();
    }
}
