package org.example.subscribed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.observation.ObservedActorSystem;
import io.kay.plain.Calls;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayObservationAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayReactiveAutoConfiguration;
import io.kay.spring.boot.autoconfigure.metrics.KayMetricsAutoConfiguration;
import io.kay.subscription.SubscriptionLostException;

/** Subscriptions through the beans of an application, with their properties and meters. */
@Slow
@Timeout(300)
@Promise(page = "docs/testing.md#subscribe",
        value = "A wrapper of the system is not bypassed by a subscription or a step")
class SubscriptionBeansTests {

    public record Count(int value) {}

    @ActorType
    public static class Counter {

        private World world;
        @Key private String name;
        private int value;

        public void raise() { world.emit(new Count(++value)); }

        public List<Count> next() { return List.of(new Count(++value)); }

        public int value() { return value; }
    }

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class, KayReactiveAutoConfiguration.class,
                    KayObservationAutoConfiguration.class, MetricsAutoConfiguration.class,
                    KayMetricsAutoConfiguration.class))
            .withBean(SimpleMeterRegistry.class)
            .withBean(ObservationRegistry.class, ObservationRegistry::create)
            .withPropertyValues("kay.packages=org.example.subscribed", "kay.failures.policy=undo",
                    "kay.ask.timeout=1m");

    private static Actors<Counter> counters(ApplicationContext context) {
        return context.getBean(ActorSystem.class).actors(Counter.class);
    }

    private static Flux<Count> counts(ApplicationContext context, ReactiveActorSystem reactive) {
        return reactive.subscribe(counters(context).key("a"), Count.class, Counter::next);
    }

    private static double meter(ApplicationContext context, String name, String... tags) {
        return context.getBean(MeterRegistry.class)
                .get("kay.subscriptions." + name)
                .tags(tags)
                .meter()
                .measure()
                .iterator()
                .next()
                .getValue();
    }

    @Test
    void theObservedSystemDeliversValuesWithinTheLimitsAndMetersCountThem() {
        runner.withPropertyValues("kay.subscriptions.limit=1", "kay.subscriptions.buffer=2").run(context -> {
            assertThat(context.getBean(ActorSystem.class)).isInstanceOf(ObservedActorSystem.class);
            Flux<Count> counts = counts(context, context.getBean(ReactiveActorSystem.class));
            Counter counter = counters(context).of("a");

            StepVerifier.create(counts, 2)
                    .expectNext(new Count(1))
                    .then(counter::raise)
                    .expectNext(new Count(2))
                    .then(() -> {
                        assertThat(meter(context, "open")).isOne();
                        assertThatThrownBy(counts::blockFirst).isInstanceOf(SubscriptionLostException.class);
                        counter.raise();
                        counter.raise();
                        counter.raise();
                    })
                    .verifyErrorMatches(failure -> failure instanceof SubscriptionLostException lost
                            && lost.reason() == SubscriptionLostException.Reason.TOO_SLOW);

            await().untilAsserted(() -> assertThat(meter(context, "open")).isZero());
            assertThat(meter(context, "delivered")).isEqualTo(2);
            assertThat(meter(context, "lost", "reason", "too-many")).isOne();
            assertThat(meter(context, "lost", "reason", "too-slow")).isOne();
            assertThat(meter(context, "lost", "reason", "interrupted")).isZero();
        });
    }

    @Test
    void anAdviceAroundTheSystemCanDenySubscriptionsAndSteps() {
        runner.run(context -> {
            ActorSystem system = context.getBean(ActorSystem.class);
            assertThat(counts(context, advised(system, "ask")).blockFirst()).isEqualTo(new Count(1));

            assertThatThrownBy(() -> counts(context, advised(system, "subscribe")).blockFirst())
                    .isInstanceOf(SecurityException.class);
            assertThatThrownBy(() -> step(system, advised(system, "step"))).isInstanceOf(SecurityException.class);
            assertThat(counters(context).of("a").value()).isOne();
        });
    }

    /** Such a class guards the methods that it was written for, so newer ones must not reach the system behind it. */
    @Test
    void aDecoratorThatKnowsNoSubscriptionsIsNotPassedBy() {
        runner.run(context -> {
            ActorSystem system = context.getBean(ActorSystem.class);
            ReactiveActorSystem decorated = new ReactiveActorSystem(
                    (ActorSystem) Proxy.newProxyInstance(getClass().getClassLoader(),
                            new Class<?>[] {ActorSystem.class},
                            (proxy, method, arguments) -> method.isDefault()
                                    ? InvocationHandler.invokeDefault(proxy, method, arguments)
                                    : method.invoke(system, arguments)));
            counters(context).of("a").raise();

            assertThatThrownBy(() -> counts(context, decorated).blockFirst())
                    .hasMessageContaining("has no subscriptions");
            assertThat(counters(context).of("a").value()).isOne();
        });
    }

    private static ReactiveActorSystem advised(ActorSystem system, String denied) {
        ProxyFactory proxy = new ProxyFactory(system);
        proxy.addAdvice((MethodInterceptor) call -> {
            if (call.getMethod().getName().equals(denied)) {
                throw new SecurityException(denied);
            }
            return call.proceed();
        });
        return new ReactiveActorSystem((ActorSystem) proxy.getProxy());
    }

    private static void step(ActorSystem system, ReactiveActorSystem through) {
        through.step(system.all(Counter.class), Calls.message(Counter.class, Counter::raise)).block();
    }
}
