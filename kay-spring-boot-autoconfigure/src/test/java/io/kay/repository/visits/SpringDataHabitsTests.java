package io.kay.repository.visits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.Mockito;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Profile;
import org.springframework.data.domain.Sort;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.CrudRepository;
import org.springframework.data.repository.ListCrudRepository;
import org.springframework.data.repository.NoRepositoryBean;

import io.kay.Id;
import io.kay.fixtures.Slow;
import io.kay.repository.InvalidRepositoryException;
import io.kay.repository.KayRepositories;
import io.kay.repository.KayRepository;
import io.kay.repository.visits.Visits.Named;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayRepositoriesAutoConfiguration;
import io.kay.test.ActorTestKit;

@Slow
class SpringDataHabitsTests {

    private static final Instant FIRST = Instant.parse("2200-01-31T00:00:00Z");

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Visit.class).machines(2).inOrder();
    private final Visits visits = KayRepositories.create(kit.system(), Visits.class);

    @BeforeEach
    void fill() {
        Visit.four(kit.system());
    }

    private static List<String> names(List<Named> found) {
        return found.stream().map(Named::name).sorted().toList();
    }

    @NoRepositoryBean
    interface ByIds extends KayRepository<Visit, Id<Visit>> {}

    @Test
    void findAllByIdFindsEachInstanceOnce() {
        List<String> many = Stream.concat(IntStream.range(0, 600).mapToObj(i -> "n" + i), Stream.of("last")).toList();
        List<Id<Visit>> ids = visits.query().ids().join();

        assertThat(names(visits.findAllById(List.of("longer than any key", "last", "first", "nobody", "last"))))
                .containsExactly("first", "last");
        assertThat(names(visits.findAllById(many, Named.class))).containsExactly("last");
        assertThat(visits.findAllById(List.of())).isEmpty();
        assertThat(visits.countByIdIn(Set.of("first", "nobody"))).isOne();
        assertThat(KayRepositories.create(kit.system(), ByIds.class).findAllById(ids.subList(0, 3), Named.class))
                .hasSize(3);
    }

    @Test
    void onlyTheArgumentOfANullableFieldMayBeNullWhereverItStands() {
        Sort byName = Sort.by("name").descending();

        assertThat(visits.findByNameBetweenAndDue(byName, "a", "z", null)).map(Named::name)
                .containsExactly("before", "af%er");
        assertThat(visits.findByNameBetweenAndDue(byName, "b", "z", null)).map(Named::name).containsExactly("before");
        assertThatThrownBy(() -> visits.findByNameBetweenAndDue(byName, "a", null, FIRST))
                .hasMessageStartingWith("An argument of findByNameBetweenAndDue is null");
        assertThatThrownBy(() -> visits.findByNameBetweenAndDue(null, "a", "z", FIRST))
                .hasMessageStartingWith("An argument of findByNameBetweenAndDue is null");
    }

    @Test
    void nullIsNeitherEqualNorUnequalToAValue() {
        assertThat(names(visits.findByDueNot(FIRST))).containsExactly("last");
        assertThat(names(visits.findByDueNotIn(List.of(FIRST)))).containsExactly("last");
        assertThat(names(visits.findByDue(null))).containsExactly("af%er", "before");
        assertThat(names(visits.findByDueNot(null))).containsExactly("first", "last");
        assertThatThrownBy(() -> visits.countByNameContaining(null)).hasMessageContaining("is null");
    }

    @Test
    void onlyLikeTakesAPattern() {
        assertThat(visits.countByNameContaining("%")).isOne();
        assertThat(visits.countByNameContaining("\\")).isZero();
        assertThat(visits.countByNameLike("%st")).isEqualTo(2);
        assertThatThrownBy(() -> visits.countByNameLike("%\\")).hasMessageContaining("ends with a backslash");
    }

    @Test
    void anUnderscoreMeansTheComponent() {
        assertThat(visits.countByAddress_City("nested")).isEqualTo(4);
        assertThat(visits.countByAddressCity("flat")).isEqualTo(4);
    }

    @NoRepositoryBean
    interface NeverNull extends KayRepository<Visit, String> {
        long countBySeenIsNotNull();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aMethodThatAsksForNullWhereThereIsNoneWorksWithAWarning(CapturedOutput output) {
        assertThat(KayRepositories.create(kit.system(), NeverNull.class).countBySeenIsNotNull()).isEqualTo(4);
        assertThat(output).contains("IsNotNull everything: seen is never null");
    }

    @NoRepositoryBean
    interface Annotated extends KayRepository<Visit, String> {
        @Query("select count(*) from visit where guests > :guests")
        long countByGuests(int guests);
    }

    @NoRepositoryBean
    interface Misspelt extends KayRepository<Visit, String> {
        long countByGeusts(int guests);
    }

    @NoRepositoryBean
    interface WrongKeys extends KayRepository<Visit, String> {
        List<Named> findAllById(Iterable<Long> keys);
    }

    @NoRepositoryBean
    interface Both extends KayRepository<Visit, String>, CrudRepository<Visit, String> {}

    @Test
    void whatKayCannotDoIsRefusedAtTheStart() {
        Map.of(Annotated.class, "no query of an annotation", Misspelt.class,
                "did you mean 'guests'?", WrongKeys.class, "use String, the key", Both.class, "KayRepository alone")
                .forEach((wrong, advice) -> assertThatThrownBy(() -> KayRepositories.create(kit.system(), wrong))
                        .isInstanceOf(InvalidRepositoryException.class)
                        .hasMessageContaining(advice));
    }

    @Profile("crud")
    interface CrudVisits extends ListCrudRepository<Visit, String> {}

    record Service(CrudVisits visits) {}

    @AutoConfigurationPackage
    static class Packages {}

    @Test
    void aCrudRepositoryOfActorsNamesKayRepository() {
        ApplicationContextRunner runner = new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(KayAutoConfiguration.class, KayRepositoriesAutoConfiguration.class))
                .withUserConfiguration(Packages.class)
                .withPropertyValues("spring.profiles.active=crud");

        runner.run(context -> assertThat(context).hasNotFailed());
        runner.withBean(Service.class)
                .run(context -> assertThat(context).getFailure()
                        .hasMessageContainingAll("CrudVisits", "KayRepository<Visit, String>"));
        runner.withBean(Service.class)
                .withBean(CrudVisits.class, () -> Mockito.mock(CrudVisits.class))
                .run(context -> assertThat(context).hasNotFailed());
    }
}
