package io.kay.web;

import org.springframework.context.annotation.Bean;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;

import io.kay.fixtures.Slow;
import io.kay.till.Till;

@Slow
class IdempotencyKeyWebFluxTests extends IdempotencyKeyTests {

    @Override
    String webApplicationType() {
        return "reactive";
    }

    @Override
    Class<?> routes() {
        return ReactiveRoutes.class;
    }

    static class ReactiveRoutes {

        @Bean
        RouterFunction<ServerResponse> route() {
            return RouterFunctions.route()
                    .POST("/routed", request -> request.bodyToMono(Till.Ring.class)
                            .flatMap(ring -> ServerResponse.ok().bodyValue(ring.toString())))
                    .build();
        }
    }
}
