package io.kay.repository.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Profile;
import org.springframework.dao.IncorrectResultSizeDataAccessException;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.Sort;
import org.springframework.data.repository.NoRepositoryBean;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.fixtures.Slow;
import io.kay.query.InvalidQueryException;
import io.kay.repository.InvalidRepositoryException;
import io.kay.repository.KayRepositories;
import io.kay.repository.KayRepository;
import io.kay.repository.ReactiveKayRepository;
import io.kay.repository.shop.Product.Size;
import io.kay.repository.shop.Product.State;
import io.kay.repository.shop.Products.Details;
import io.kay.repository.shop.Products.Offer;
import io.kay.repository.shop.Products.Priced;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayRepositoriesAutoConfiguration;
import io.kay.test.ActorTestKit;

class RepositoriesTests {

    private static final Offer PEAR = new Offer("pear", new BigDecimal("0.30"));
    private static final Offer FIG = new Offer("fig", new BigDecimal("1.5"));
    private static final Offer PLUM = new Offer("plum", new BigDecimal("2"));
    private static final Sort CHEAPEST = Sort.by("price");

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(KayAutoConfiguration.class, KayRepositoriesAutoConfiguration.class))
            .withUserConfiguration(Shop.class);

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Product.class).machines(3).inOrder();
    private final Products products = KayRepositories.create(kit.system(), Products.class);

    @AutoConfigurationPackage
    static class Shop {}

    interface ReactiveProducts extends ReactiveKayRepository<Product, String> {

        Flux<Offer> findByState(State state);

        Mono<Offer> findFirstByOrderByPriceDesc();
    }

    @BeforeEach
    void stock() {
        Product.stock(kit.system());
    }

    @Test
    void methodsAreDerivedFromTheirNames() {
        assertThat(products.findTop2ByOrderByPriceDesc()).containsExactly(PLUM, FIG);
        assertThat(products.countByState(State.LISTED)).isEqualTo(2);
        assertThat(products.count()).isEqualTo(3);
        assertThat(products.existsByDivTrueAndSize_Width(3)).isTrue();
        assertThat(products.existsByDivTrueAndSize_Width(4)).isFalse();
        assertThat(products.streamBySkuInIgnoreCase(Set.of("FIG", "p%"))).containsExactly(FIG);
        assertThat(products.findAllByTagsContaining("p", CHEAPEST, Limit.of(1)).join()).containsExactly(PEAR);
        assertThat(products.findBySuccessor(new KeyAddress<>(Product.class, "fig2"))).isEqualTo(FIG);
        assertThat(products.byState()).containsExactly(Map.entry(State.DRAFT, 1L), Map.entry(State.LISTED, 2L));
    }

    @Test
    void anInstanceIsFoundByKeyOrIdAsAnyProjection() {
        Id<Product> id = products.getByState(State.DRAFT);

        assertThat(products.findById(id)).contains(new Details(id, State.DRAFT, new Size(3), 3, Set.of("f"), 1,
                new KeyAddress<>(Product.class, "fig2")));
        assertThat(products.findById("fig", Priced.class).map(Priced::getPrice)).contains(FIG.price());
        assertThat(products.findBySku("pear")).contains(PEAR);
        assertThat(products.findBySku("longer than any key")).isEmpty();
        assertThat(products.existsById("kiwi")).isFalse();
        assertThatThrownBy(() -> products.getByState(State.LISTED))
                .isInstanceOf(IncorrectResultSizeDataAccessException.class)
                .hasMessageContaining("2 instances of Product");
    }

    @Test
    void pagesKnowWhatFollows() {
        Page<Offer> last = products.findAll(PageRequest.of(1, 2, CHEAPEST));
        Slice<Offer> limited = products.findFirst2By(PageRequest.of(1, 1, CHEAPEST));

        assertThat(last).containsExactly(PLUM);
        assertThat(last.getTotalElements()).isEqualTo(3);
        assertThat(products.findAll(PageRequest.of(Integer.MAX_VALUE, 2)).getTotalPages()).isEqualTo(2);
        assertThat(products.findAll(Pageable.unpaged(Sort.by("sizeWidth", "sku")))).containsExactly(FIG, PEAR, PLUM);
        assertThat(limited).containsExactly(FIG);
        assertThat(limited.hasNext()).isFalse();
        assertThat(products.findFirst2By(limited.previousPageable()).hasNext()).isTrue();
        assertThatThrownBy(() -> products.findAll(Sort.by("prize"), Offer.class))
                .isInstanceOf(InvalidQueryException.class);
    }

    @Test
    void reactiveMethodsRunForEachSubscription() {
        runner.run(context -> {
            ReactiveProducts reactive = context.getBean(ReactiveProducts.class);
            Mono<Offer> dearest = reactive.findFirstByOrderByPriceDesc();
            Flux<Offer> listed = reactive.findByState(State.LISTED);
            assertThat(dearest.block()).isNull();
            assertThat(listed.collectList().block()).isEmpty();

            Product.stock(context.getBean(ActorSystem.class));

            assertThat(dearest.block()).isEqualTo(PLUM);
            assertThat(listed.limitRate(1).collectList().block()).containsExactlyInAnyOrder(PEAR, PLUM);
            assertThat(reactive.findAll(CHEAPEST, Offer.class).collectList().block()).containsExactly(PEAR, FIG, PLUM);
            assertThat(reactive.findById("fig", Offer.class).block()).isEqualTo(FIG);
            assertThat(reactive.findAllById(List.of("fig", "kiwi", "pear"), Offer.class).collectList().block())
                    .containsExactlyInAnyOrder(FIG, PEAR);
            assertThat(reactive.count().block()).isEqualTo(3);
        });
    }

    @Test
    @Slow
    void springDataJdbcKeepsItsRepositoriesAndTakesNoneOfKay() {
        runner.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
                DataSourceTransactionManagerAutoConfiguration.class, JdbcTemplateAutoConfiguration.class,
                DataJdbcRepositoriesAutoConfiguration.class)).run(context -> {
                    assertThat(context).hasSingleBean(Invoices.class);
                    assertThat(context.getBean("products", Products.class).count()).isZero();
                });
    }

    @Profile("wrong")
    interface Misspelt extends KayRepository<Product, String> {
        List<Offer> findByPrizeLessThan(BigDecimal price);
    }

    @Test
    void aWrongMethodFailsTheStart() {
        runner.withPropertyValues("spring.profiles.active=wrong")
                .run(context -> assertThat(context).getFailure()
                        .hasMessageContainingAll("Misspelt.findByPrizeLessThan", "Product has no field 'prize'",
                                "sku, price"));
    }

    @NoRepositoryBean
    interface WrongParameter extends KayRepository<Product, String> {
        List<Offer> findByPrice(String price);
    }

    @NoRepositoryBean
    interface MissingParameter extends KayRepository<Product, String> {
        List<Offer> findByPriceBetween(BigDecimal price);
    }

    @NoRepositoryBean
    interface WrongKeyword extends KayRepository<Product, String> {
        List<Offer> findByPriceTrue();
    }

    @NoRepositoryBean
    interface WrongResult extends KayRepository<Product, String> {
        List<Product> findAll();
    }

    @NoRepositoryBean
    interface WrongProjection extends KayRepository<Product, String> {
        record Rounded(double price) {}

        List<Rounded> findAll();
    }

    @NoRepositoryBean
    interface WrongKey extends KayRepository<Product, Long> {}

    @NoRepositoryBean
    interface Writing extends KayRepository<Product, String> {
        void deleteByState(State state);
    }

    @Test
    void eachMistakeSaysWhatWouldBeRight() {
        Map.of(WrongParameter.class, "declare it as BigDecimal", MissingParameter.class, "declare the 2",
                WrongKeyword.class, "price is compared with a wrong value", WrongResult.class, "cannot return Product",
                WrongProjection.class, "Product.price cannot be read as double", WrongKey.class, "use String, the key",
                Writing.class, "send a message")
                .forEach((wrong, advice) -> assertThatThrownBy(() -> KayRepositories.create(kit.system(), wrong))
                        .isInstanceOf(InvalidRepositoryException.class)
                        .hasMessageContainingAll(wrong.getSimpleName(), advice));
    }
}
