package com.example.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.ContextConfiguration;

import io.kay.Actors;
import io.kay.fixtures.Promise;
import io.kay.query.Query;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

/** Crashes and tasks in one kit. */
@KayTest(properties = {"kay.test.commits=true", "kay.packages=com.example.tasks", "attempts=100"})
@ContextConfiguration(classes = {Provider.class, TaskSliceTests.Subscriptions.class})
@Promise(page = "docs/testing.md", value = "Tests of users can crash the system")
class CrashSliceTests {

    @Autowired ActorTestKit kay;
    @Autowired Provider provider;
    @Autowired Actors<Order> orders;
    @Autowired ApplicationContext context;

    @Test
    void aCrashAfterTheChargeRepeatsTheCallWithItsKey() {
        Apps.pay(context, "a");
        while (provider.calls.isEmpty()) {
            assertThat(kay.step()).isTrue();
        }

        kay.crash();
        kay.advance(Duration.ofHours(1));

        assertThat(provider.calls).containsExactly("a", "a");
        assertThat(provider.charges).hasSize(1);
        assertThat(Apps.heard(context)).containsExactly("charged a");
    }

    @Test
    void crashesAtAnyStepChargeEachInvoiceOnceAlsoWhileATaskWaitsForTheSystem() {
        List<String> invoices = IntStream.range(0, 10).mapToObj(String::valueOf).toList();
        provider.reaction = task -> {
            var _ = Apps.heard(context);
            return new Order.Charged(task.invoice());
        };
        Apps.pay(context, invoices.toArray(String[]::new));

        kay.faults().crash(0.03);
        kay.advance(Duration.ofHours(12));
        kay.faults().crash(0);

        assertThat(provider.calls).hasSizeGreaterThan(invoices.size());
        assertThat(provider.charges.values()).containsExactlyInAnyOrderElementsOf(invoices);
        assertThat(Apps.heard(context)).hasSameSizeAs(invoices)
                .doesNotHaveDuplicates()
                .allMatch(one -> one.startsWith("charged"));
    }

    @Test
    void beansAndSchedulesGoOnWithTheRestartedSystem() {
        kay.crash();
        kay.advance(Duration.ofHours(25));
        kay.crash();

        assertThat(orders.count()).isOne();
        assertThat(Query.from(orders).count().join()).isOne();
        assertThat(Apps.heard(context)).containsExactly("charged renewal");
        kay.faults().crash(1); // the context must close all the same
    }
}
