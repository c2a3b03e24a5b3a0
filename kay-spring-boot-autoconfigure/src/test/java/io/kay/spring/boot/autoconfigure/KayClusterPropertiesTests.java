package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.kay.cluster.ClusterSettings;

class KayClusterPropertiesTests {

    private final ApplicationContextRunner runner = new ApplicationContextRunner().withUserConfiguration(Bound.class);

    @EnableConfigurationProperties(KayClusterProperties.class)
    static class Bound {}

    @Test
    void defaultsAreThoseOfTheCluster() {
        runner.run(context -> {
            KayClusterProperties properties = context.getBean(KayClusterProperties.class);
            assertThat(properties.enabled()).isFalse();
            assertThat(properties.name()).isEqualTo(ClusterSettings.CLUSTER);
            assertThat(properties.joinTimeout()).isEqualTo(ClusterSettings.JOIN_TIMEOUT);
            assertThat(properties.detection()).isEqualTo(ClusterSettings.DETECTION);
            assertThat(properties.patience()).isEqualTo(ClusterSettings.PATIENCE);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            name; ' '
            machine; city 1
            machine; ''
            voters; a,b
            voters; a,a,b
            voters; a,b,c,d,e,f,g
            voters; a b
            host; ' '
            port; 0
            port; 65535
            discovery.seeds; city-0
            discovery.seeds; city-0:7401,city-1:x
            join-timeout; 0s
            join-timeout; 25h
            detection; 1999ms
            detection; 25h
            patience; -1s
            patience; 107000d
            snapshot-interval; -1s
            snapshot-interval; 25h
            recovery; cluster
            """)
    void refusesWhatIsOutOfRange(String property, String value) {
        runner.withPropertyValues("kay.cluster." + property + "=" + value)
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .hasMessageContaining(property)
                        .hasMessageContaining("must"));
    }

    @Test
    void machinesToDiscoverNeedVoters() {
        runner.withPropertyValues("kay.cluster.discovery.dns=city")
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .hasMessageContaining("voters")
                        .hasMessageContaining("must name the 1, 3 or 5 machines that decide"));
    }

    @Test
    void thereIsOneWayOfDiscovery() {
        runner.withPropertyValues("kay.cluster.voters=a", "kay.cluster.discovery.dns=city",
                "kay.cluster.discovery.jdbc=true")
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .hasMessageContaining("must be one of seeds, dns and jdbc"));
    }
}
