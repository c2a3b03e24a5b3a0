package org.example.streams;

import static org.springframework.http.MediaType.APPLICATION_NDJSON_VALUE;
import static org.springframework.http.MediaType.TEXT_EVENT_STREAM;
import static org.springframework.http.MediaType.TEXT_EVENT_STREAM_VALUE;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.web.error.ErrorAttributeOptions;
import org.springframework.boot.webmvc.error.DefaultErrorAttributes;
import org.springframework.boot.webmvc.error.ErrorAttributes;
import org.springframework.context.annotation.Bean;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.WebRequest;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.failure.Refusal;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.sse.EventStreams;

/** An application that streams its rooms in each way that a controller can. */
@SpringBootApplication(proxyBeanMethods = false)
public class Rooms {

    /** Counts the lines that controllers have passed on. */
    static final AtomicInteger PASSED = new AtomicInteger();

    /** Counts the error pages of Spring MVC. */
    static final AtomicInteger ERROR_PAGES = new AtomicInteger();

    public record Line(int number, String text) {}

    @ActorType
    public static class Room {

        @Refusal(status = 403)
        public record Private() {}

        private World world;
        @Key private String name;
        private List<Line> lines = new ArrayList<>();
        private int entered;

        public List<Line> enter(int seen) {
            if (name.equals("private")) {
                throw new RefusedException(new Private());
            }
            entered++;
            return lines.stream().filter(line -> line.number() > seen).toList();
        }

        public void say(String text) {
            lines.add(new Line(lines.size() + 1, text));
            world.emit(lines.getLast());
        }

        public void flood(int times, String text) {
            for (int i = 0; i < times; i++) {
                world.emit(new Line(0, text));
            }
        }

        public int entered() {
            return entered;
        }

        public Fate close() {
            return Fate.DIE;
        }
    }

    /** No heartbeat comes to the aid of a header. */
    @Bean
    EventStreams streams() {
        return new EventStreams(Duration.ofDays(1));
    }

    @Bean
    ErrorAttributes countedErrorPages() {
        return new DefaultErrorAttributes() {

            @Override
            public Map<String, Object> getErrorAttributes(WebRequest request, ErrorAttributeOptions options) {
                ERROR_PAGES.incrementAndGet();
                return super.getErrorAttributes(request, options);
            }
        };
    }

    @RestController
    record Controller(Actors<Room> rooms, ReactiveActorSystem reactive, EventStreams streams) {

        private Flux<Line> lines(String name, int seen) {
            return reactive.subscribe(rooms.key(name), Line.class, room -> room.enter(seen))
                    .doOnNext(_ -> PASSED.incrementAndGet());
        }

        @GetMapping("/events/{name}")
        Flux<ServerSentEvent<Line>> events(@PathVariable String name,
                @RequestHeader(name = "Last-Event-ID", defaultValue = "0") int seen) {
            return streams.of(lines(name, seen), Line::number);
        }

        @GetMapping(path = "/bare/{name}", produces = TEXT_EVENT_STREAM_VALUE)
        Flux<Line> bare(@PathVariable String name) {
            return Flux.just(name).flatMap(same -> lines(same, 0));
        }

        @GetMapping("/later/{name}")
        CompletableFuture<ResponseEntity<Flux<Line>>> later(@PathVariable String name) {
            return rooms.find(name)
                    .thenApply(_ -> ResponseEntity.ok().contentType(TEXT_EVENT_STREAM).body(lines(name, 0)));
        }

        @GetMapping(path = "/ndjson/{name}", produces = APPLICATION_NDJSON_VALUE)
        Flux<Line> ndjson(@PathVariable String name) {
            return lines(name, 0);
        }

        @GetMapping(path = "/flow/{name}", produces = TEXT_EVENT_STREAM_VALUE)
        Flow.Publisher<Line> flow(@PathVariable String name) {
            return JdkFlowAdapter.publisherToFlowPublisher(lines(name, 0));
        }

        @GetMapping("/texts/{name}")
        Flux<ServerSentEvent<String>> texts(@PathVariable String name) {
            return streams.of(lines(name, 0).map(Line::text), text -> "no. " + text.length(), _ -> "word");
        }

        @GetMapping(path = "/bare-texts/{name}", produces = TEXT_EVENT_STREAM_VALUE)
        Flux<String> bareTexts(@PathVariable String name) {
            return lines(name, 0).map(Line::text);
        }

        @GetMapping("/first/{name}")
        Flux<ServerSentEvent<Line>> first(@PathVariable String name) {
            return streams.of(lines(name, 0).take(1), Line::number);
        }

        @GetMapping("/watch/{name}")
        Flux<ServerSentEvent<Integer>> watch(@PathVariable String name) {
            return streams.of(
                    reactive.watchAnswers(rooms.key(name), rooms.question(Room::entered), Duration.ofMillis(10)));
        }

        @GetMapping(path = "/foreign", produces = TEXT_EVENT_STREAM_VALUE)
        Flux<String> foreign() {
            return Flux.just(" one", "two\r");
        }

        @GetMapping(path = "/bytes", produces = TEXT_EVENT_STREAM_VALUE)
        Flux<byte[]> bytes() {
            return Flux.just("raw".getBytes(StandardCharsets.UTF_8));
        }

        @GetMapping(path = "/broken", produces = TEXT_EVENT_STREAM_VALUE)
        Flux<String> broken() {
            return Flux.just("one").concatWith(Mono.error(new IOException("The source has failed")));
        }

        @GetMapping("/list")
        Flux<Line> list() {
            return Flux.just(new Line(1, "one"));
        }
    }
}
