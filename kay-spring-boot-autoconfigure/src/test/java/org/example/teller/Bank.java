package org.example.teller;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportResource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.city.SharedApplications;
import io.kay.internal.engine.SystemTransactions;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayRepositoriesAutoConfiguration;
import io.kay.spring.boot.transaction.KayTransactionAutoConfiguration;
import io.kay.transaction.Transactions;

/** An application with a {@link Teller}, which the tests share. */
record Bank(ConfigurableApplicationContext context, AtomicInteger intercepted) {

    /** What the application has beside kay. */
    enum Sql {
        NONE, JDBC, JPA
    }

    enum Way {
        ANNOTATION("org.example.teller.Teller.run"), LAMBDA("a lambda of Transactions");

        final String origin;

        Way(String origin) { this.origin = origin; }
    }

    @Configuration(proxyBeanMethods = false)
    @AutoConfigurationPackage
    @EnableCaching(order = 0)
    @ImportAutoConfiguration({KayAutoConfiguration.class, KayTransactionAutoConfiguration.class,
            KayRepositoriesAutoConfiguration.class,
            DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class})
    @Import({Teller.class, Injected.class, Balances.class, ConcurrentMapCacheManager.class, Branch.class})
    static class Application {}

    @ImportAutoConfiguration(DataSourceAutoConfiguration.class)
    static class Database {}

    @ImportAutoConfiguration(DataSourceAutoConfiguration.class)
    @ImportResource("classpath:org/example/teller/jpa.xml")
    static class Jpa {}

    record Injected(@Qualifier("kay") PlatformTransactionManager kays, Optional<PlatformTransactionManager> usual,
            Optional<TransactionTemplate> template) {}

    static class Balances {

        @Cacheable(cacheNames = "balances", key = "#p0")
        long balance(UUID key, Account account) { return account.balance(); }

        @Cacheable(cacheNames = "balances", key = "#p0", sync = true)
        long balanceOnce(UUID key, Account account) { return account.balance(); }

        @CachePut(cacheNames = "balances", key = "#p0")
        long book(UUID key, Account account, long cents) { return account.book(cents); }

        @CacheEvict(cacheNames = "balances", key = "#p0")
        void forget(UUID key) {}
    }

    /** Gives the application as if no test had used it. */
    static Bank with(Sql sql) {
        Bank bank = SharedApplications.of(Bank.class, sql, properties -> start(sql, properties));
        bank.transactions().repeatEach(false);
        bank.teller().heard().clear();
        bank.intercepted.set(0);
        return bank;
    }

    private static Bank start(Sql sql, String[] properties) {
        var context = new SpringApplicationBuilder(Application.class, switch (sql) {
            case NONE -> Application.class;
            case JDBC -> Database.class;
            case JPA -> Jpa.class;
        }).web(WebApplicationType.NONE)
                .properties(properties)
                .run("--kay.failures.policy=undo", "--kay.ask.timeout=2m");
        Bank bank = new Bank(context, new AtomicInteger());
        var inner = new NameMatchMethodPointcutAdvisor((MethodInterceptor) invocation -> {
            bank.intercepted.incrementAndGet();
            return invocation.proceed();
        });
        inner.setMappedName("intercepted");
        ((Advised) bank.teller()).addAdvisor(inner);
        var own = new NameMatchMethodPointcutAdvisor(new Branch.Auditing(context.getBean(Branch.Mailer.class)));
        own.setMappedName("mailsInAnInterceptor");
        ((Advised) context.getBean(Branch.class)).addAdvisor(own);
        return bank;
    }

    Teller teller() { return context.getBean(Teller.class); }

    SystemTransactions transactions() { return (SystemTransactions) context.getBean(Transactions.class); }

    Actors<Account> accounts() { return context.getBean(ActorSystem.class).actors(Account.class); }

    void run(Way way, Runnable work) {
        if (way == Way.ANNOTATION) {
            teller().run(work);
        } else {
            transactions().run(work);
        }
    }
}
