package io.kay.spring.boot.browser;

import java.net.URI;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.ReactorHttpHandlerAdapter;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebSession;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.city.SharedApplications;
import io.kay.inspect.Inspector;

/** A web application with one board. A header says who is signed in, as {@code name} or {@code name:authority}. */
final class BoardApplication implements AutoCloseable {

    static final String USER = "X-User";
    static final String SIGN_IN = "/in";
    static final String SIGN_OUT = "/out";
    static final String NEW_ID = "/new-id";
    static final String EXPIRE = "/expire";

    final ConfigurableApplicationContext context;
    final Id<Board> board;
    private final @Nullable DisposableServer netty;

    BoardApplication(String... properties) {
        this(Server.MVC, properties);
    }

    BoardApplication(Server server, String... properties) {
        this(server, List.of(), properties);
    }

    BoardApplication(Server server, List<Class<?>> beans, String... properties) {
        context = new SpringApplicationBuilder(Application.class).sources(beans.toArray(Class<?>[]::new))
                .properties("server.port=0", "kay.workers=2", "kay.browser.enabled=true",
                        "kay.browser.require-authentication=false", "kay.browser.grace=100ms",
                        "kay.browser.new-pages-per-minute=1000000",
                        "kay.ask.timeout=1m", "kay.browser.hello-timeout=1m") // for busy machines
                .properties(server == Server.MVC ? new String[0] : new String[] {RunningCity.WEBFLUX_ON_TOMCAT})
                .properties(properties)
                .web(server == Server.MVC ? WebApplicationType.SERVLET : WebApplicationType.REACTIVE)
                .run();
        board = system().spawn(new Board.Open());
        netty = server == Server.WEBFLUX_ON_NETTY ? startNetty() : null;
    }

    /** One with the usual settings, for tests that bring their own board. Closing it does nothing. */
    static BoardApplication shared(Server server) {
        return SharedApplications.of(BoardApplication.class, server, own -> new BoardApplication(server, own));
    }

    /** A second web server for the same application. */
    private DisposableServer startNetty() {
        return HttpServer.create()
                .host("localhost")
                .handle(new ReactorHttpHandlerAdapter(context.getBean(HttpHandler.class)))
                .bindNow();
    }

    ActorSystem system() {
        return context.getBean(ActorSystem.class);
    }

    /** The calls that have thrown, and were undone. */
    long failures() {
        Inspector inspector = context.getBean(Inspector.class);
        return inspector.system().types().stream().mapToLong(type -> inspector.failures(type.name())).sum();
    }

    URI address() {
        Object port = netty == null ? context.getEnvironment().getProperty("local.server.port") : netty.port();
        return URI.create("ws://localhost:" + port + "/kay/browser");
    }

    /** A page with watchers. */
    TestPage page() {
        return TestPage.greeted(address(), Map.of(), Watcher.class);
    }

    /** A page of a user. */
    TestPage page(String user, Class<?>... hosted) {
        return TestPage.greeted(address(), Map.of(USER, user), hosted);
    }

    @Override
    public void close() {
        if (SharedApplications.has(this)) {
            return;
        }
        context.close();
        if (netty != null) {
            netty.disposeNow();
        }
    }

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration(excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
    @AutoConfigurationPackage
    static class Application {

        /** One path begins a session, and another one ends it. */
        @Bean
        Filter user() {
            return (request, response, chain) -> {
                HttpServletRequest asked = (HttpServletRequest) request;
                switch (asked.getRequestURI()) {
                    case SIGN_IN -> asked.getSession();
                    case SIGN_OUT -> asked.getSession().invalidate();
                    case NEW_ID -> asked.changeSessionId();
                    case EXPIRE -> asked.getSession().setMaxInactiveInterval(1);
                    default -> chain.doFilter(new SignedIn(asked), response);
                }
            };
        }

        /** The same for WebFlux. */
        @Bean
        WebFilter reactiveUser() {
            return (exchange, chain) -> {
                String user = exchange.getRequest().getHeaders().getFirst(USER);
                Mono<WebSession> session = exchange.getSession();
                return switch (exchange.getRequest().getPath().value()) {
                    case SIGN_IN -> session.doOnNext(WebSession::start).then();
                    case SIGN_OUT -> session.flatMap(WebSession::invalidate);
                    case NEW_ID -> session.flatMap(WebSession::changeSessionId);
                    case EXPIRE -> session.doOnNext(idle -> idle.setMaxIdleTime(Duration.ofSeconds(1))).then();
                    default -> chain.filter(user == null ? exchange
                            : exchange.mutate().principal(Mono.just(principal(user))).build());
                };
            };
        }
    }

    private static Principal principal(String user) {
        List<String> parts = List.of(user.split(":"));
        return parts.size() == 1 ? new TestingAuthenticationToken(user, "", List.of())
                : new TestingAuthenticationToken(parts.getFirst(), "", parts.getLast());
    }

    private static final class SignedIn extends HttpServletRequestWrapper {

        SignedIn(HttpServletRequest request) {
            super(request);
        }

        @Override
        public @Nullable Principal getUserPrincipal() {
            String user = getHeader(USER);
            return user == null ? null : principal(user);
        }
    }
}
