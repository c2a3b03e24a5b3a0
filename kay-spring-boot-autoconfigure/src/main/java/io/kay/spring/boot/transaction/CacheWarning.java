package io.kay.spring.boot.transaction;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.util.ClassUtils;

/** Stands before Spring's interceptor for caches, and warns once of each method that fills one in a transaction. Any thread. */
final class CacheWarning implements MethodInterceptor {

    private static final Log logger = LogFactory.getLog(CacheWarning.class);

    private final CacheInterceptor caching;
    private final Set<Method> met = ConcurrentHashMap.newKeySet();

    CacheWarning(CacheInterceptor caching) {
        this.caching = caching;
    }

    @Override
    @SuppressWarnings("NullAway") // the interface lacks the annotation, but a method may return null
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        Synchronizations run = Synchronizations.current();
        Object bean = invocation.getThis();
        if (run != null && !run.hasEnded() && bean != null && met.add(invocation.getMethod())) {
            warn(invocation.getMethod(), AopProxyUtils.ultimateTargetClass(bean), run);
        }
        return caching.invoke(invocation);
    }

    private void warn(Method method, Class<?> type, Synchronizations run) {
        CacheOperationSource source = caching.getCacheOperationSource();
        Collection<CacheOperation> all = source == null ? null : source.getCacheOperations(method, type);
        if (all != null && !all.stream().allMatch(CacheEvictOperation.class::isInstance)) {
            logger.warn(ClassUtils.getQualifiedMethodName(method, type) + " uses a cache within the transaction of "
                    + run.origin() + ". The cache keeps the result of a run that is undone, so a repetition skips the"
                    + " method's calls. Call it before or after the transaction. If one method has both annotations,"
                    + " write @EnableCaching(order = 0)");
        }
    }
}
