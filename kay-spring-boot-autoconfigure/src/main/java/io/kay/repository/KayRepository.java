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
 * <pre>{@code
 * public interface Products extends KayRepository<Product, String> {
 *     record Offer(String sku, long price) {} // the fields to read
 *
 *     List<Offer> findTop20ByOrderByPriceDesc();
 *
 *     long countByStockLessThan(int stock);
 * }
 * }</pre>
 *
 * <p>It does not extend Spring Data's {@code Repository}, as JPA or JDBC would then take it for one of theirs.
 *
 * <p>JPA and JDBC repositories in the same packages therefore need no change. Spring Data REST and repository fragments
 * do not apply. A {@code CrudRepository} of an actor type gets a warning, and cannot be injected.
 *
 * <h2>Derived methods</h2>
 *
 * <p>A method that cannot be derived fails the start, with a message that says what would be right. So does one with
 * {@code @Query}. For anything else, write a default method that builds on {@link #query()}.
 * <ul>
 * <li>The keywords are those of Spring Data, except {@code Distinct}, {@code Regex}, {@code Near}, {@code Within} and
 *     the predicate {@code Exists}. No order ignores case.
 * <li>Parts of a field are named as in {@code PositionX}, {@code TagsContaining}, {@code TagsSize},
 *     {@code LinesProduct} and {@code StockKey}.
 * <li>Parameters are values, a {@code Pageable}, a {@code ScrollPosition}, a {@code Sort}, a {@code Limit}, and a
 *     {@code Class} for the projection. To leave the class out of an inherited method, declare it anew, as in
 *     {@code List<Offer> findAllById(Iterable<String> skus)}.
 * <li>{@code Like} takes a pattern with {@code %} and {@code _}. {@code Containing}, {@code StartingWith} and
 *     {@code EndingWith} take their argument literally.
 * <li>For a nullable field, an alarm or an id, a null argument of {@code Is} or {@code Not} means {@code IsNull}
 *     or {@code IsNotNull}, and {@code Not} and {@code NotIn} leave out instances without a value, as in JPA.
 *     {@code IsNull} of any other field gets a warning.
 * <li>An element is a record, a class, an interface of getters, an {@code Id} or a {@code Row}, but never the
 *     actor class.
 * <li>A result is one element, or an {@code Optional}, {@code List}, {@code Set}, {@code Page}, {@code Slice},
 *     {@code Window}, {@code Stream} or {@code CompletableFuture}. For {@code Mono} and {@code Flux}, extend
 *     {@link ReactiveKayRepository}.
 * <li>A method for one element throws if several match, unless its name has {@code First} or {@code Top}. Pages lie
 *     within the limit of {@code Top}.
 * </ul>
 *
 * <p>A controller can take a {@code Pageable} or a {@code Sort}, in MVC and WebFlux. An unknown field then gets status
 * 400 with the nearest name, and so does a {@code @Hidden} one. The properties {@code spring.data.web.*} need the dependency
 * {@code org.springframework.boot:spring-boot-data-commons}.
 *
 * <h2>Windows</h2>
 *
 * <p>A method that takes a {@code ScrollPosition} returns a {@code Window}, also in a {@code CompletableFuture} or a
 * {@code Mono}. {@code Top} or a {@code Limit} gives its size. The order comes from the method's name and from a
 * {@code Sort}, with ties in the order of ids, and its keys must be in the projection only if a position becomes a
 * token. Beside a position, a {@code Pageable} gives only the size and the order.
 * <ul>
 * <li>{@code ScrollPosition.keyset()} gives the first rows, and {@code window.positionAt(i)} the rows after row
 *     {@code i}.
 * <li>A keyset position that is turned {@code backward()} gives the rows before it, or the last rows if it is the
 *     initial position. They are in the query's order. {@code hasNext()} says whether more lie before them, and their
 *     positions lead on backward.
 * <li>{@code ScrollPosition.forward(Map.of("placed", time, "id", Id.none()))} gives the rows from that time on. The map
 *     needs each sort key and the id.
 * <li>{@code ScrollPosition.offset()}, or a {@code Pageable} in place of a position, skips a number of rows. As with a
 *     {@code Page}, rows may then repeat or be missed. Such a position has no token.
 * </ul>
 *
 * <p>Unlike in JPA, the keys of a position have an enum constant as its name, and have more entries that begin
 * with {@code #}. One of them identifies the order.
 *
 * <p>In the test kit, {@code join()} runs the steps that a query needs, and
 * {@code KayRepositories.create(kit.system(), Products.class)} makes a repository.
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
     * {@return the instance with an id, also if the type has a key}
     *
     * @param <R> the projection
     * @param id an {@code Id<A>}. The parameter is wider, as calls would otherwise be ambiguous where {@code K} is an id
     * @param projection a record or an interface
     */
    <R> Optional<R> findById(Record id, Class<R> projection);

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
