package org.example.teller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.BeanFactoryCacheOperationSourceAdvisor;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.transaction.KayTransactionAutoConfiguration;
import io.kay.transaction.Transactions;

/** A cache fails between the end of a transaction's code and its commit. */
@Slow
@ExtendWith(OutputCaptureExtension.class)
@Promise(page = "docs/reference/transactions.md#caches", value = "A cache never fails a call that has committed")
class CacheOutageTests {

    private static final Flaky FLAKY = new Flaky();
    private static final Cache AWARE = new TransactionAwareCacheDecorator(FLAKY);
    private static final Cache HEALTHY = new ConcurrentMapCache("healthy");
    private static final Handler HANDLER = new Handler();
    private static ConfigurableApplicationContext context;
    private static Cache resolved;

    private final Transactions kay = context.getBean(Transactions.class);
    private final Prices prices = context.getBean(Prices.class);
    private final UUID key = UUID.randomUUID();

    static class Flaky extends ConcurrentMapCache {

        /** The names of the operations that fail. */
        String failing = "";

        Flaky() { super("flaky"); }

        private void check(String operation) {
            if (failing.contains(operation)) {
                throw new IllegalStateException("The cache is down");
            }
        }

        @Override
        public void put(Object key, Object value) {
            check("put");
            super.put(key, value);
        }

        @Override
        public void evict(Object key) {
            check("evict");
            super.evict(key);
        }

        @Override
        public void clear() {
            check("clear");
            super.clear();
        }
    }

    static class Handler implements CacheErrorHandler {

        final List<String> heard = new ArrayList<>();
        boolean throwsAgain;

        private void hear(String failure, RuntimeException e) {
            heard.add(failure);
            if (throwsAgain) {
                throw e;
            }
        }

        @Override
        public void handleCacheGetError(RuntimeException e, Cache cache, Object key) { hear("get", e); }

        @Override
        public void handleCachePutError(RuntimeException e, Cache cache, Object key, Object value) {
            hear("put " + value, e);
        }

        @Override
        public void handleCacheEvictError(RuntimeException e, Cache cache, Object key) { hear("evict", e); }

        @Override
        public void handleCacheClearError(RuntimeException e, Cache cache) { hear("clear " + cache.getName(), e); }
    }

    static class Prices {

        @CachePut(cacheNames = {"flaky", "healthy"}, key = "#p0")
        long put(UUID key, long cents) { return cents; }

        @CacheEvict("flaky")
        void evict(UUID key) {}

        @CacheEvict(cacheNames = "flaky", allEntries = true)
        void clear() {}
    }

    @EnableCaching
    @ImportAutoConfiguration({KayAutoConfiguration.class, KayTransactionAutoConfiguration.class})
    @Import(Prices.class)
    static class Application implements CachingConfigurer {

        @Override
        public CacheErrorHandler errorHandler() { return HANDLER; }

        @Override
        public CacheManager cacheManager() {
            return new SimpleCacheManager() {
                @Override
                public Cache getCache(String name) { return name.equals("flaky") ? resolved : HEALTHY; }
            };
        }
    }

    @BeforeAll
    static void start() {
        context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
                .run("--kay.failures.policy=undo", "--kay.ask.timeout=2m");
    }

    @AfterAll
    static void stop() { context.close(); }

    @BeforeEach
    void reset() {
        resolved = FLAKY;
        FLAKY.failing = "";
        HANDLER.heard.clear();
        HANDLER.throwsAgain = false;
    }

    private String changeAllAndFail() {
        prices.clear();
        prices.evict(UUID.randomUUID());
        prices.put(key, 7);
        FLAKY.failing = "put, evict, clear";
        return "paid";
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theHandlerGetsEachFailureAndTheCallerItsResult(boolean awareOfTransactions, CapturedOutput log) {
        resolved = awareOfTransactions ? AWARE : FLAKY;

        assertThat(kay.get(this::changeAllAndFail)).isEqualTo("paid");

        assertThat(HANDLER.heard).containsExactlyInAnyOrder("clear flaky", "evict", "put 7");
        assertThat(HEALTHY.get(key, Long.class)).isEqualTo(7);
        assertThat(log).doesNotContain("The cache flaky has failed");
    }

    @Test
    void whatTheHandlerThrowsAfterTheCommitIsOnlyLogged(CapturedOutput log) {
        HANDLER.throwsAgain = true;

        assertThat(kay.get(this::changeAllAndFail)).isEqualTo("paid");

        assertThat(HEALTHY.get(key, Long.class)).isEqualTo(7);
        assertThat(log).contains("The cache flaky has failed after the commit", "The cache is down");
        assertThatThrownBy(() -> kay.run(() -> prices.evict(key))).hasMessage("The cache is down");
    }

    @Test
    void aValueThatCouldNotBeReplacedIsEvicted() {
        prices.put(key, 1);
        HANDLER.throwsAgain = true;
        FLAKY.failing = "put";

        kay.run(() -> prices.put(key, 2));

        assertThat(FLAKY.get(key)).isNull();
    }

    @Test
    void aCacheThatWaitsForTheCommitByItselfFailsNoCallEither(CapturedOutput log) {
        FLAKY.failing = "put";

        kay.run(() -> {
            AWARE.put(key, 1L);
            new TransactionAwareCacheDecorator(HEALTHY).put(key, 1L);
        });

        assertThat(HEALTHY.get(key, Long.class)).isEqualTo(1);
        assertThat(log).contains("A cache has failed after the commit");
    }

    @SuppressWarnings("serial")
    static class OwnInterceptor extends CacheInterceptor {}

    @Test
    void anInterceptorOfTheApplicationIsNotPassedBy() {
        var own = new OwnInterceptor();
        own.setCacheOperationSource(new AnnotationCacheOperationSource(false));
        own.setCacheManager(new ConcurrentMapCacheManager());
        own.afterSingletonsInstantiated();
        var advisor = new BeanFactoryCacheOperationSourceAdvisor();
        advisor.setCacheOperationSource(own.getCacheOperationSource());
        advisor.setAdvice(own);
        var proxies = new ProxyFactory(new Prices());
        proxies.addAdvisor((Advisor) context.getBeanFactory().initializeBean(advisor, "ownAdvisor"));
        Prices intercepted = (Prices) proxies.getProxy();

        assertThat(intercepted.put(key, 1)).isOne();
        assertThatThrownBy(() -> kay.run(() -> intercepted.put(key, 2))).hasMessageContainingAll("OwnInterceptor",
                "CacheErrorHandler");
    }
}
