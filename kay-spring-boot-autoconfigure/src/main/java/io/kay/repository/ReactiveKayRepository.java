package io.kay.repository;

import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.data.repository.NoRepositoryBean;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.kay.query.Query;

/**
 * A {@link KayRepository} over Reactor. Each subscription runs the query, and nothing blocks.
 *
 * @param <A> the actor type
 * @param <K> the class of its key, or {@code Id<A>}
 */
@NoRepositoryBean
public interface ReactiveKayRepository<A, K> {

    /** {@return the query for all instances} Default methods can build on it. */
    Query<A> query();

    /** {@return the number of instances on all machines} */
    Mono<Long> count();

    /**
     * {@return whether an instance is alive}
     *
     * @param key its key or id
     */
    Mono<Boolean> existsById(K key);

    /**
     * {@return one instance, or none}
     *
     * @param <R> the projection
     * @param key its key or id
     * @param projection a record or an interface
     */
    <R> Mono<R> findById(K key, Class<R> projection);

    /**
     * {@return the instance with an id, also if the type has a key}
     *
     * @param <R> the projection
     * @param id an {@code Id<A>}. The parameter is wider, as calls would otherwise be ambiguous where {@code K} is an id
     * @param projection a record or an interface
     */
    <R> Mono<R> findById(Record id, Class<R> projection);

    /**
     * {@return the instances with some keys, each once, in no particular order} Keys that nobody has are left out.
     *
     * @param <R> the projection
     * @param keys keys or ids
     * @param projection a record or an interface
     */
    default <R> Flux<R> findAllById(Iterable<K> keys, Class<R> projection) {
        return Flux.fromIterable(keys).distinct().concatMap(key -> findById(key, projection));
    }

    /**
     * {@return all instances, read page by page as they are requested}
     *
     * @param <R> the projection
     * @param sort their order
     * @param projection a record or an interface
     */
    <R> Flux<R> findAll(Sort sort, Class<R> projection);

    /**
     * {@return a page of all instances}
     *
     * @param <R> the projection
     * @param pageable which one
     * @param projection a record or an interface
     */
    <R> Mono<Page<R>> findAll(Pageable pageable, Class<R> projection);
}
