package com.example.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import com.example.listeners.PositionContract.Transactions;
import com.example.listeners.Till.Sold;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.ReactiveTransaction;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

import io.kay.ActorSystem;
import io.kay.events.EventId;
import io.kay.events.KayListener;
import io.kay.events.runtime.SetupException;
import io.kay.fixtures.Slow;

/** What refuses a start, and what does not. */
@Slow
class ListenerSetupTests {

    static class Twins {
        @KayListener("x")
        void one(Sold sold) {}

        @KayListener("x")
        void other(Sold sold) {}
    }

    static class BadName {
        @KayListener("a b")
        void on(Sold sold) {}
    }

    static class NoParameter {
        @KayListener("x")
        void on() {}
    }

    static class OneIdForMany {
        @KayListener("x")
        void on(List<Sold> sold, EventId id) {}
    }

    static class Anything {
        @KayListener("x")
        void on(Object event) {}
    }

    static class AnyOfAList {
        @KayListener("x")
        void on(List<Serializable> events) {}
    }

    static class ASet {
        @KayListener("x")
        void on(Set<Sold> events) {}
    }

    static class Unpublished {
        @KayListener("x")
        void on(Till.Close close) {}
    }

    static class Future {
        @KayListener("x")
        CompletableFuture<Sold> on(Sold sold) {
            return CompletableFuture.completedFuture(sold);
        }
    }

    @Async
    static class Asynchronous {
        @KayListener("x")
        void on(Sold sold) {}
    }

    static class Apart {
        @KayListener("x") @Transactional(propagation = Propagation.REQUIRES_NEW)
        void on(Sold sold) {}
    }

    static class Suspended {
        @KayListener("x") @jakarta.transaction.Transactional(jakarta.transaction.Transactional.TxType.NOT_SUPPORTED)
        void on(Sold sold) {}
    }

    @Transactional(readOnly = true)
    static class ReadOnly {
        @KayListener("x")
        void on(Sold sold) {}
    }

    static class NoManager {
        @KayListener("x") @Transactional("missing")
        void on(Sold sold) {}
    }

    static class Reactive {
        @KayListener("x") @Transactional("reactive")
        void on(Sold sold) {}
    }

    static class Final {
        @KayListener("x") @Transactional
        final void on(Sold sold) {}
    }

    static class Private {
        @KayListener("x") @Transactional
        private void on(Sold sold) {}
    }

    static class ReactiveManager implements ReactiveTransactionManager {

        @Override
        public Mono<ReactiveTransaction> getReactiveTransaction(TransactionDefinition definition) {
            return Mono.empty();
        }

        @Override
        public Mono<Void> commit(ReactiveTransaction transaction) {
            return Mono.empty();
        }

        @Override
        public Mono<Void> rollback(ReactiveTransaction transaction) {
            return Mono.empty();
        }
    }

    @TempDir Path directory;

    static Stream<Arguments> mistakes() {
        return Stream.of(arguments(Twins.class, "Two listeners have the name \"x\": Twins.one"),
                arguments(BadName.class, "has the name \"a b\""),
                arguments(NoParameter.class, "(NoParameter.on) has parameters that kay cannot fill"),
                arguments(OneIdForMany.class, "has parameters that kay cannot fill"),
                arguments(Anything.class, "takes java.lang.Object"),
                arguments(AnyOfAList.class, "takes java.util.List<java.io.Serializable>"),
                arguments(ASet.class, "takes java.util.Set<"), arguments(Unpublished.class, "no actor type publishes"),
                arguments(Future.class, "returns CompletableFuture"), arguments(Asynchronous.class, "is @Async"),
                arguments(Apart.class, "propagation REQUIRES_NEW"),
                arguments(Suspended.class, "propagation NOT_SUPPORTED"),
                arguments(ReadOnly.class, "read-only"), arguments(NoManager.class, "No bean named 'missing'"),
                arguments(Reactive.class, "ReactiveManager, which has no DataSource"),
                arguments(Final.class, "is final"),
                arguments(Private.class, "cannot be called through the proxy"));
    }

    private static void assertRefused(ApplicationContextRunner runner, String problem) {
        runner.run(context -> {
            assertThat(context).hasFailed();
            assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
                    .isInstanceOf(SetupException.class)
                    .hasMessageContaining(problem);
        });
    }

    private ApplicationContextRunner lazy() {
        return Shop.in(directory)
                .withUserConfiguration(Transactions.class)
                .withInitializer(context -> context
                        .addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeRefusesTheStartEvenIfBeansAreLazy(Class<?> bean, String problem) {
        assertRefused(lazy().withBean("reactive", ReactiveManager.class).withBean(bean), problem);
    }

    static class Hiding {

        @Bean
        Object mail(ActorSystem madeFirst) {
            return new ListenerTests.Mail();
        }
    }

    @Test
    void aListenerThatItsBeanMethodHidesRefusesTheStart() {
        assertRefused(Shop.in(directory).withUserConfiguration(Hiding.class), "Mail.on would never be called");
    }

    @Test
    void onlyAnApplicationWithListenersOrPublishersNeedsCommits() {
        ApplicationContextRunner without =
                Shop.in(directory).withPropertyValues("kay.commits.enabled=false", "kay.packages=com.example.none");
        without.run(context -> assertThat(context).hasNotFailed());
        assertRefused(without.withBean(ListenerTests.Mail.class), "The listener \"mail\" (Mail.on) needs commits");
    }

    @Test
    void aDurationOutOfRangeRefusesTheStart() {
        for (String property : List.of("kay.events.linger=-1ms", "kay.events.idle-transaction-timeout=30")) {
            Shop.in(directory)
                    .withPropertyValues(property)
                    .run(context -> assertThat(context).getFailure()
                            .rootCause()
                            .hasMessageContainingAll(property.split("=")[0], "must"));
        }
    }

    static class Chosen {

        @KayListener("x")
        @Transactional(transactionManager = "second", isolation = Isolation.SERIALIZABLE)
        void on(Sold sold) {
            assertThat(TransactionSynchronizationManager.getCurrentTransactionIsolationLevel())
                    .isEqualTo(Isolation.SERIALIZABLE.value());
        }
    }

    @Test
    void aLazyListenerGetsItsEventsInTheManagerAndIsolationThatItNames() {
        JdbcDataSource second = new JdbcDataSource();
        second.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        lazy().withBean("first", ReactiveManager.class)
                .withBean("second", JdbcTransactionManager.class, () -> new JdbcTransactionManager(second))
                .withBean(Chosen.class)
                .run(context -> {
                    new Shop(context).sell("a", 3);
                    new Shop(context).awaitDelivered("x");
                });
        assertThat(new JdbcTemplate(second).queryForObject("select event_number from kay_position", Long.class))
                .isEqualTo(3);
    }
}
