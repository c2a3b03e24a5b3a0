package io.kay.town;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;

/** An application with the inspector, on a real server. */
record Town(ConfigurableApplicationContext context) implements AutoCloseable {

    static final String PANIC = "kay.failures.policy=panic";

    @EnableAutoConfiguration
    static class Application {}

    /** Starts one without Spring Security. */
    static Town start(String... properties) {
        return start(List.of(), properties);
    }

    /** Starts one, with Spring Security if a configuration for it is given. */
    static Town start(List<Class<?>> security, String... properties) {
        List<String> excluded = ImportCandidates.load(AutoConfiguration.class, null)
                .getCandidates()
                .stream()
                .filter(name -> security.isEmpty() && name.contains(".security.")
                        || name.contains("TomcatReactive")) // WebFlux runs on Netty
                .toList();
        return new Town(new SpringApplicationBuilder(Application.class).sources(security.toArray(Class<?>[]::new))
                .properties("spring.application.name=town", "spring.main.banner-mode=off", "logging.level.root=warn",
                        "server.address=127.0.0.1", "server.port=0", "server.shutdown=immediate", "kay.workers=2",
                        "kay.ask.timeout=60s", "spring.autoconfigure.exclude=" + String.join(",", excluded),
                        "management.endpoints.web.exposure.include=kay,kayui", "management.endpoint.kay.timeout=60s",
                        "management.endpoint.kay.show-values=always", "management.endpoint.kay.access=unrestricted")
                .properties(properties)
                .run());
    }

    /** An address on actuator's port. */
    String url(String path) {
        return "http://127.0.0.1:" + context.getEnvironment().getProperty("local.management.port") + path;
    }

    String page(String view) {
        return url("/actuator/kayui#/" + view);
    }

    ActorSystem system() {
        return context.getBean(ActorSystem.class);
    }

    Actors<Car> cars() {
        return actors(Car.class);
    }

    Actors<Garage> garages() {
        return actors(Garage.class);
    }

    private <T> T actors(Class<?> type) {
        return context.<T>getBeanProvider(ResolvableType.forClassWithGenerics(Actors.class, type)).getObject();
    }

    /** A car that is alive at the return. */
    Id<Car> car(int plate) {
        Id<Car> car = cars().spawn(new Car.Start(plate));
        system().ask(car, new Car.HowFast()).join();
        return car;
    }

    Id<Garage> garage(String name) {
        return garages().findOrSpawn(new Garage.Open(name)).join();
    }

    /** Puts a text into a key, a field, a dead letter, a timer, a panic and a message that waits behind it. */
    Id<Garage> spread(String text) {
        Id<Garage> garage = garage(text);
        Garage.Park park = new Garage.Park(cars().spawn(new Car.Start(0)), text);
        system().send(garage, park);
        system().ask(garages().key(text + " gone"), new Garage.ReadNote()).exceptionally(_ -> "dead").join();
        system().timer(text).sendAfter(Duration.ofHours(2), garage, park);
        system().send(garage, new Garage.Burn(text));
        await().until(() -> !system().panics().isEmpty());
        system().send(garage, park);
        return garage;
    }

    @Override
    public void close() {
        context.close();
    }
}
