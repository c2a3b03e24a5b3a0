package io.kay.repository;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.ResolvableType;
import org.springframework.data.projection.DefaultMethodInvokingMethodInterceptor;
import org.springframework.data.repository.CrudRepository;
import org.springframework.util.ReflectionUtils;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.row.redact.HiddenFields;
import io.kay.query.Query;
import io.kay.stale.StaleReads;

/** Makes repositories. Spring Boot calls it for each one that it finds; so can a test, with the test kit's system. */
public final class KayRepositories {

    private KayRepositories() {}

    /**
     * {@return the implementation of a repository, for any thread}
     *
     * @param <R> the repository
     * @param system has its actor type
     * @param repository an interface that extends {@link KayRepository} or {@link ReactiveKayRepository}
     * @throws InvalidRepositoryException if one of its methods cannot be derived
     */
    public static <R> R create(ActorSystem system, Class<R> repository) {
        Class<?> base = KayRepository.class.isAssignableFrom(repository) ? KayRepository.class
                : ReactiveKayRepository.class;
        Class<?> type = ResolvableType.forClass(repository).as(base).resolveGeneric(0);
        if (type == null) {
            throw new InvalidRepositoryException(repository.getName(), new IllegalArgumentException("It names no actor"
                    + " type; extend KayRepository<Product, String>, or mark it @NoRepositoryBean"));
        }
        if (CrudRepository.class.isAssignableFrom(repository)) {
            throw new InvalidRepositoryException(repository.getName(), new IllegalArgumentException("It extends"
                    + " CrudRepository, but only messages change instances; extend " + base.getSimpleName()
                    + " alone"));
        }
        return create(system.actors(type), repository);
    }

    @SuppressWarnings("NullAway") // an interceptor may return null, which the checker does not see in every build
    private static <A, R> R create(Actors<A> actors, Class<R> repository) {
        Query<A> all = Query.from(actors);
        MethodNames names = new MethodNames(all.schema(), ActorTypeDefinitions.of(actors.type()).key(),
                HiddenFields.of(actors.type()));
        Map<Method, Function<Object[], @Nullable Object>> methods = new HashMap<>();
        for (Method method : repository.getMethods()) {
            try {
                if (method.getName().equals("query") && method.getParameterCount() == 0) {
                    Query<A> query = all.mayBeStale(staleness(method, repository));
                    methods.put(method, _ -> query);
                } else if (Modifier.isAbstract(method.getModifiers()) || isOwn(method)) {
                    DerivedQuery<A> query = new DerivedQuery<>(actors, names, method, repository);
                    methods.put(method,
                            new RepositoryMethod<>(query,
                                    ResolvableType.forMethodReturnType(method, repository))::call);
                }
            } catch (IllegalArgumentException e) {
                throw new InvalidRepositoryException(repository.getName() + "." + method.getName(), e);
            }
        }
        ProxyFactory proxy = new ProxyFactory(repository, (MethodInterceptor) call -> {
            Function<Object[], @Nullable Object> derived = methods.get(call.getMethod());
            if (derived != null) {
                return derived.apply(call.getArguments());
            }
            return ReflectionUtils.isToStringMethod(call.getMethod()) ? repository.getName() : call.proceed();
        });
        proxy.addAdvice(new DefaultMethodInvokingMethodInterceptor());
        return repository.cast(proxy.getProxy(repository.getClassLoader()));
    }

    /** What a method declares, or else its repository. */
    static Duration staleness(Method method, Class<?> repository) {
        return StaleReads.declaredBy(method).or(() -> StaleReads.declaredBy(repository)).orElse(Duration.ZERO);
    }

    /** The default methods of kay's interfaces serve other implementations; derived, they take one query. */
    private static boolean isOwn(Method method) {
        return method.getDeclaringClass() == KayRepository.class
                || method.getDeclaringClass() == ReactiveKayRepository.class;
    }
}
