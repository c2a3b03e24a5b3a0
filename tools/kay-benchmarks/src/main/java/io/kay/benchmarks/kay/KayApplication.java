package io.kay.benchmarks.kay;

import java.util.stream.Stream;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import io.kay.benchmarks.harness.Libraries;
import io.kay.fixtures.FreePorts;

/** Starts kay as its guides recommend: in Spring Boot, with commits in PostgreSQL and the policy {@code undo}. */
public final class KayApplication {

    private KayApplication() {}

    /** The application finds the actor types in the package of its class. With several domains it is a pod. */
    public static ConfigurableApplicationContext start(Class<?> source, String url, String directory, int domains,
            String... properties) {
        SpringApplicationBuilder application = new SpringApplicationBuilder(source).web(WebApplicationType.NONE)
                .properties("spring.main.banner-mode=off", "spring.application.name=benchmark",
                        "spring.datasource.url=" + url,
                        Libraries.WITHOUT + "=io.kay.events.," + Libraries.MODULITH, "kay.storage=jdbc")
                .properties(properties);
        if (Stream.of(properties).noneMatch(property -> property.startsWith("kay.storage=file:"))) {
            application.properties("kay.store.cache=" + directory + "/cache");
        }
        if (domains > 1) {
            application.properties("kay.cluster.enabled=true", "kay.cluster.domains=" + domains,
                    "kay.cluster.machine=pod-" + ProcessHandle.current().pid(), "kay.cluster.host=127.0.0.1",
                    "kay.cluster.port=" + FreePorts.two(), "kay.cluster.insecure=true");
        }
        return application.run();
    }
}
