package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class KayBrowserPropertiesTests {

    private final ApplicationContextRunner runner = new ApplicationContextRunner().withUserConfiguration(Bound.class);

    @EnableConfigurationProperties(KayBrowserProperties.class)
    static class Bound {}

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            path; kay/browser
            path; /kay/*
            allowed-origins; *
            allowed-origins; app.example.com
            allowed-origins; https://app.example.com/page
            pages; 0
            pages; 8001
            pages-per-principal; 0
            pages-per-address; 0
            new-pages-per-minute; 0
            queue-limit; 1KB
            memory; 1MB
            messages-per-second; 0
            bytes-per-second; 1KB
            asks; 0
            hello-timeout; 0s
            ping; 2h
            grace; 2m
            max-age; -1s
            """)
    void refusesWhatIsOutOfRange(String property, String value) {
        runner.withPropertyValues("kay.browser." + property + "=" + value)
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .hasMessageContaining(property)
                        .hasMessageContaining("must"));
    }
}
