package com.example.importer;

import static com.example.importer.Kind.csv;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

import io.kay.fixtures.Slow;
import io.kay.imports.ImportLimits;
import io.kay.imports.Imports;
import io.kay.imports.KayImportAutoConfiguration;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

@KayTest(properties = "kay.import.max-size=1MB")
@Slow
class ImportSliceTests {

    @Configuration(proxyBeanMethods = false)
    @AutoConfigurationPackage
    static class Application {}

    @Autowired ActorTestKit kay;
    @Autowired Imports imports;

    @RepeatedTest(2) // each test has a new system
    void theSliceImportsWithItsProperties() {
        for (Kind kind : Kind.values()) {
            assertThat(imports.of(kind.birth).from(csv(5))).hasToString("5 rows: 5 born, 0 existed, 0 failed");
            assertThat(kay.count(kind.type)).isEqualTo(5);
        }
        assertThat(imports.births()).containsExactly(Item.Offer.class, Visit.Begin.class, Visit.Shorter.class);
        assertThat(imports.limits()).isEqualTo(
                new ImportLimits(1 << 20, ImportLimits.DEFAULT.maxRows(), ImportLimits.DEFAULT.maxProblems()));
    }

    @Test
    void aLimitOfZeroFailsTheStart() {
        new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayImportAutoConfiguration.class))
                .withPropertyValues("kay.import.max-rows=0")
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .hasMessageContaining("kay.import.max-rows"));
    }
}
