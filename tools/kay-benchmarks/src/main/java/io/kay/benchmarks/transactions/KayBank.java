package io.kay.benchmarks.transactions;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import io.kay.Actors;
import io.kay.benchmarks.kay.KayApplication;

@EnableAutoConfiguration
final class KayBank implements Bank {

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
        IntStream.range(0, count)
                .mapToObj(account -> accounts.run(code(account), opened -> opened.book(0)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Override
    public void transfer(int from, int to) {
        accounts.existing(code(from)).transfer(code(to), 1);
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
}
