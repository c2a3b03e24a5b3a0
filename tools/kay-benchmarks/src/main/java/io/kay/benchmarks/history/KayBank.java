package io.kay.benchmarks.history;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;

import io.kay.Actors;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.benchmarks.harness.Libraries;
import io.kay.events.history.KeepHistory;

/** The accounts as actors, with commits in PostgreSQL. */
@EnableAutoConfiguration
final class KayBank implements Bank {

    private final Actors<Unrecorded> without;
    private final Actors<Recorded> with;

    @ActorType
    static class Unrecorded {

        @SuppressWarnings("UnusedVariable") @Key private int number;
        private long balance;

        public void open() {}

        public long deposit(int cents) {
            balance += cents;
            return balance;
        }
    }

    @ActorType
    @KeepHistory("1d")
    static class Recorded {

        @SuppressWarnings("UnusedVariable") @Key private int number;
        private long balance;

        public void open() {}

        public long deposit(int cents) {
            balance += cents;
            return balance;
        }
    }

    KayBank(Actors<Unrecorded> without, Actors<Recorded> with) {
        this.without = without;
        this.with = with;
    }

    static Bank start(String url, String directory) {
        return new SpringApplicationBuilder(KayBank.class).web(WebApplicationType.NONE)
                .properties("spring.main.banner-mode=off", "spring.datasource.url=" + url,
                        Libraries.WITHOUT + "=" + Libraries.MODULITH,
                        "kay.storage=jdbc", "kay.store.cache=" + directory + "/cache", "kay.ask.timeout=2m")
                .run()
                .getBean(Bank.class);
    }

    @Override
    public void open(int account) {
        without.of(account).open();
        with.of(account).open();
    }

    @Override
    public void deposit(int account, boolean recorded) {
        var _ = recorded ? with.of(account).deposit(1) : without.of(account).deposit(1);
    }
}
