package com.example.soak;

import java.io.IOException;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.kay.bookings.autoconfigure.KayBookingsAutoConfiguration;
import io.kay.fixtures.CommandServer;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayClusterAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayStoreAutoConfiguration;

/** The application that the tests of this package run as processes. It names its auto-configurations to start fast. */
@Configuration(proxyBeanMethods = false)
@AutoConfigurationPackage
@ImportAutoConfiguration({KayAutoConfiguration.class, KayBookingsAutoConfiguration.class,
        KayClusterAutoConfiguration.class, KayStoreAutoConfiguration.class})
@Import(Api.class)
class BoxOffice {

    static void main(String[] arguments) throws IOException {
        ConfigurableApplicationContext context =
                new SpringApplicationBuilder(BoxOffice.class).web(WebApplicationType.NONE)
                        .bannerMode(Banner.Mode.OFF)
                        .properties("kay.commits.enabled=true")
                        .run(arguments);
        new CommandServer(context.getEnvironment().getRequiredProperty("soak.port", Integer.class),
                context.getBean(Api.class)::answer);
    }

    @Bean
    Trap trap(@Value("${soak.name}") String pod) {
        return new Trap(pod);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty("spring.datasource.url")
    @ImportAutoConfiguration(DataSourceAutoConfiguration.class)
    static class Database {}
}
