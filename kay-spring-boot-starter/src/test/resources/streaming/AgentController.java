package com.example;

import com.example.Agent.Part;
import io.kay.Actors;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.sse.EventStreams;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.*;
import reactor.core.publisher.Flux;

@RestController
public record AgentController(Actors<Agent> agents, ReactiveActorSystem reactive, EventStreams streams) {

    @PostMapping("/agents/{name}")
    CompletableFuture<Void> ask(@PathVariable String name, @RequestBody String prompt) {
        return agents.run(name, agent -> agent.ask(prompt));
    }

    @DeleteMapping("/agents/{name}")
    CompletableFuture<Void> stop(@PathVariable String name) { return agents.run(name, Agent::stop); }

    @GetMapping("/agents/{name}")
    Flux<ServerSentEvent<Part>> get(@PathVariable String name, @RequestHeader("Last-Event-ID") Optional<Integer> seen) {
        return streams.of(reactive.subscribe(agents.key(name), Part.class, a -> a.since(seen.orElse(0))), Part::number);
    }
}
