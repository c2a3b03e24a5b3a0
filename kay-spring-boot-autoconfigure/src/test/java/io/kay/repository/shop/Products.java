package io.kay.repository.shop;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.Sort;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.repository.KayRepository;
import io.kay.repository.shop.Product.Size;
import io.kay.repository.shop.Product.State;

interface Products extends KayRepository<Product, String> {

    record Offer(String sku, BigDecimal price) {}

    record Details(Id<Product> id, State state, Size size, long sizeWidth, Set<String> tags, int tagsSize,
            KeyAddress<Product> successor) {}

    interface Priced {
        BigDecimal getPrice();
    }

    List<Offer> findTop2ByOrderByPriceDesc();

    int countByState(State state);

    boolean existsByDivTrueAndSize_Width(int width);

    Stream<Offer> streamBySkuInIgnoreCase(Set<String> skus);

    CompletableFuture<List<Offer>> findAllByTagsContaining(String tag, Sort sort, Limit limit);

    Offer findBySuccessor(KeyAddress<Product> successor);

    Id<Product> getByState(State state);

    Optional<Details> findById(Id<Product> id);

    Optional<Offer> findBySku(String sku);

    Page<Offer> findAll(Pageable pageable);

    Slice<Offer> findFirst2By(Pageable pageable);

    default Map<State, Long> byState() {
        return query().countBy(Product__Fields.STATE).join();
    }
}
