package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.city.Build;
import io.kay.city.City;
import io.kay.city.HowLong;
import io.kay.city.Road;

/** The first release has stored ids with numbers that are also those of pages. */
class DomainNumberTests {

    private final ApplicationContextRunner city = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
            .withUserConfiguration(City.class);

    @ParameterizedTest
    @ValueSource(ints = {7, 9000, 16_382})
    void theDomainIsTheFirstPartOfIds(int domain) {
        city.withPropertyValues("kay.domain=" + domain).run(context -> {
            ActorSystem system = context.getBean(ActorSystem.class);
            Id<Road> road = system.spawn(new Build(500));

            assertThat(Id.domain(road.bits())).isEqualTo(domain);
            assertThat(system.ask(road, new HowLong()).join()).isEqualTo(500);
        });
    }

    @ParameterizedTest
    @CsvSource({"9000,kay.cluster.enabled=true,A cluster has only the numbers up to 8191",
            "9000,kay.browser.enabled=true,a system with pages needs the numbers from 8192",
            "16383,kay.name=town,must be 0 to 16382", "-1,kay.name=town,must be 0 to 16382",
            "7,kay.machine=7,kay.machine"})
    void refusesADomainThatCannotBe(int domain, String other, String reason) {
        city.withConfiguration(AutoConfigurations.of(KayBrowserAutoConfiguration.class))
                .withPropertyValues("kay.domain=" + domain, other)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(reason));
    }
}
