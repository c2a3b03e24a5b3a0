package io.kay.city;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.ResumeAction;

/** The city as a web application on a port of its own. */
public final class RunningCity implements AutoCloseable {

    /** Else a client that leaves can break the next request; see "Streams" in docs/reference/endpoint.md. */
    public static final String WEBFLUX_ON_TOMCAT = "server.tomcat.processor-cache=0";

    private static final JsonMapper mapper = JsonMapper.builder().build();
    /** All applications of a process share one logging system, which does not allow two of them to set it up at once. */
    private static final ReentrantLock loggingSetup = new ReentrantLock();

    private final ConfigurableApplicationContext context;

    public RunningCity(Class<?>[] sources, String... properties) {
        Class<?>[] all = Stream.concat(Stream.of(Application.class), Stream.of(sources)).toArray(Class<?>[]::new);
        SpringApplicationBuilder builder = new SpringApplicationBuilder(all)
                .properties("server.port=0", "management.endpoints.web.exposure.include=*", "kay.workers=2",
                        "kay.ask.timeout=1m", "management.endpoint.kay.timeout=60s") // for busy machines
                .properties(properties)
                .initializers(_ -> loggingSetup.unlock());
        if (List.of(properties).contains("spring.main.web-application-type=reactive")) {
            builder.properties(WEBFLUX_ON_TOMCAT);
        }
        loggingSetup.lock();
        try {
            context = builder.run();
        } finally {
            if (loggingSetup.isHeldByCurrentThread()) { // the start failed early
                loggingSetup.unlock();
            }
        }
    }

    public RunningCity(String... properties) {
        this(new Class<?>[0], properties);
    }

    /** One that panics and has a single partition. Closing it only removes its cars and panics; its counters go on. */
    public static RunningCity shared(String webApplicationType, String... properties) {
        List<String> settings = Stream.concat(Stream.of(properties),
                Stream.of("kay.partitions=1", "kay.failures.policy=panic",
                        "spring.main.web-application-type=" + webApplicationType))
                .toList();
        return SharedApplications.of(RunningCity.class, settings,
                own -> new RunningCity(Stream.concat(settings.stream(), Stream.of(own)).toArray(String[]::new)));
    }

    public ConfigurableApplicationContext context() {
        return context;
    }

    public ActorSystem system() {
        return context.getBean(ActorSystem.class);
    }

    public Actors<Car> cars() {
        return system().actors(Car.class);
    }

    public URI uri(String path) {
        return URI.create("http://localhost:" + context.getEnvironment().getProperty("local.server.port") + path);
    }

    /** Over a connection of its own: a server may close one after an error. */
    public HttpResponse<String> get(String path) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(uri(path)).build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    /** The response to a body of JSON posted. */
    public HttpResponse<String> post(String path, String json) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(uri(path))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(json))
                    .build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    /** What is found at a path. */
    public JsonNode json(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = get(path);
        if (response.statusCode() != 200) {
            throw new AssertionError(path + ": " + response.statusCode() + " " + response.body());
        }
        return mapper.readTree(response.body());
    }

    @Override
    public void close() {
        if (SharedApplications.has(this)) {
            system().resume(_ -> true, ResumeAction.KILL_INSTANCE).join();
            system().send(cars().all(), new Crash());
            assertThat(system().collect(cars().all(), new Where(), Collectors.counting()).join()).isZero();
        } else {
            context.close();
        }
    }

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration(
            excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration") // no city has one
    @AutoConfigurationPackage
    static class Application {}
}
