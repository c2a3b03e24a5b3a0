package io.kay.repository;

import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.data.repository.NoRepositoryBean;

import io.kay.query.Query;

/**
 * Reads the instances of an actor type. An interface that extends it becomes a bean, whose methods are derived from
 * their names, such as {@code List<Offer> findTop20ByOrderByPriceDesc()}. They block, so they are not for handlers.
 *
 * <p>It does not extend Spring Data's {@code Repository}, as JPA or JDBC would then take it for one of theirs.
 *
 * @param <A> the actor type
 * @param <K> the class of its key, or {@code Id<A>}
 */
@NoRepositoryBean
public interface KayRepository<A, K> {

    /** {@return the query for all instances} Default methods can build on it. */
    Query<A> query();

    /** {@return the number of instances on all machines} */
    long count();

    /**
     * {@return whether an instance is alive}
     *
     * @param key its key or id
     */
    boolean existsById(K key);

    /**
     * {@return one instance}
     *
     * @param <R> the projection
     * @param key its key or id
     * @param projection a record or an interface
     */
    <R> Optional<R> findById(K key, Class<R> projection);

    /**
     * {@return the instances with some keys, each once, in no particular order} Keys that nobody has are left out.
     *
     * @param <R> the projection
     * @param keys keys or ids
     * @param projection a record or an interface
     */
    default <R> List<R> findAllById(Iterable<K> keys, Class<R> projection) {
        return StreamSupport.stream(keys.spliterator(), false)
                .distinct()
                .flatMap(key -> findById(key, projection).stream())
                .toList();
    }

    /**
     * {@return all instances}
     *
     * @param <R> the projection
     * @param sort their order
     * @param projection a record or an interface
     */
    <R> List<R> findAll(Sort sort, Class<R> projection);

    /**
     * {@return a page of all instances}
     *
     * @param <R> the projection
     * @param pageable which one
     * @param projection a record or an interface
     */
    <R> Page<R> findAll(Pageable pageable, Class<R> projection);
}
