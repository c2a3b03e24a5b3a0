package io.kay.spring.boot.actuate.endpoint;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.ReactorHttpHandlerAdapter;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

import io.kay.city.RunningCity;
import io.kay.fixtures.Slow;

/** The same answers over WebFlux on Netty, which serves the application beside Tomcat. */
@Slow
class DataRoutesNettyTests extends DataRoutesWebFluxTests {

    private final List<DisposableServer> servers = new ArrayList<>();

    @Override
    EndpointClient clientOf(RunningCity running) {
        DisposableServer netty = HttpServer.create()
                .host("localhost")
                .handle(new ReactorHttpHandlerAdapter(running.context().getBean(HttpHandler.class)))
                .bindNow();
        servers.add(netty);
        return new EndpointClient(URI.create("http://localhost:" + netty.port() + "/actuator/kay/"));
    }

    @AfterAll
    void stopNetty() {
        servers.forEach(DisposableServer::disposeNow);
    }
}
