package io.kay.badges;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.InputStreamResource;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.web.ByKey;

@RestController
class BadgeController {

    static final KeyAddress<Badge> ANN = new KeyAddress<>(Badge.class, "ann");

    record Order(KeyAddress<Badge> badge) {}

    record OrderById(Id<Badge> badge) {}

    record Unrelated(String name) {}

    private final ActorSystem system;

    BadgeController(ActorSystem system) {
        this.system = system;
    }

    @PostMapping("/issue")
    CompletableFuture<Id<Badge>> issue(@RequestBody Badge.Issue issue) {
        return system.trySpawn(issue);
    }

    @PostMapping("/rename")
    void rename(@RequestBody Badge.Rename rename) {
        system.send(ANN, rename);
    }

    @PostMapping("/rename/{code}")
    void renameTo(@PathVariable String code, @RequestParam String name) {
        system.send(new KeyAddress<>(Badge.class, code), new Badge.Rename(name));
    }

    @PostMapping("/unrelated")
    void unrelated(@RequestBody Unrelated body) {
        system.send(ANN, new Badge.Rename(body.name()));
    }

    @PostMapping("/shout")
    CompletableFuture<String> shout(@RequestBody Badge.Shout shout) {
        return system.ask(ANN, shout);
    }

    @PostMapping("/annotate")
    void annotate(@RequestBody Badge.Annotate annotate) {
        system.send(ANN, annotate);
    }

    @PostMapping("/print")
    void print(@RequestBody List<Badge.Print> prints) {
        prints.forEach(print -> system.send(ANN, print));
    }

    @PostMapping("/charge")
    void charge(@RequestParam BigDecimal amount) {
        system.send(ANN, new Badge.Charge(amount));
    }

    @PostMapping("/revoke/{code}")
    void revoke(@ByKey Id<Badge> code) {
        system.send(code, new Badge.Revoke());
    }

    @PostMapping("/order")
    CompletableFuture<String> order(@RequestBody Order order) {
        return system.ask(order.badge(), new Badge.Name());
    }

    @PostMapping("/form")
    Order form(@ModelAttribute Order order) {
        return order;
    }

    @PostMapping("/form-by-id")
    OrderById formById(@ModelAttribute OrderById order) {
        return order;
    }

    @PostMapping("/stream")
    long stream(@RequestBody InputStreamResource body) throws IOException {
        return body.getInputStream().transferTo(OutputStream.nullOutputStream());
    }

    @Bean
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    RouterFunction<?> servletRoutes() {
        return RouterFunctions.route().POST("/route/{code}", request -> {
            system.send(new KeyAddress<>(Badge.class, request.pathVariable("code")), request.body(Badge.Rename.class));
            return ServerResponse.ok().body("sent");
        }).build();
    }

    @Bean
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    org.springframework.web.reactive.function.server.RouterFunction<?> reactiveRoutes() {
        return org.springframework.web.reactive.function.server.RouterFunctions.route()
                .POST("/route/{code}", request -> request.bodyToMono(Badge.Rename.class).flatMap(rename -> {
                    system.send(new KeyAddress<>(Badge.class, request.pathVariable("code")), rename);
                    return org.springframework.web.reactive.function.server.ServerResponse.ok().bodyValue("sent");
                }))
                .build();
    }
}
