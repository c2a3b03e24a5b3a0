package org.example.holders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import jakarta.validation.constraints.Min;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.format.support.DefaultFormattingConversionService;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.concurrent.DelegatingSecurityContextCallable;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

import io.kay.ActorSystem;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;

/** A bean that the compiler cannot follow fails where it reads what only the caller's thread has. */
@Slow
@Promise(page = "docs/authorization.md", value = "A handler's bean cannot read its caller's user")
class CallerHoldersTests {

    @ActorType
    public static class Counter {

        private final UnaryOperator<String> library;
        @Key private String name;

        Counter(UnaryOperator<String> library) { this.library = library; }

        public String read(String what) { return library.apply(what); }
    }

    @ActorType
    public static class Lenient {

        private final UnaryOperator<String> library;
        @Key private String name;

        Lenient(UnaryOperator<String> library) { this.library = library; }

        public String read(String what) { return library.apply(what); }

        @SuppressWarnings("kay:thread-value") // it is right without the values
        public String readIfThere(String what) { return library.apply(what); }
    }

    record Order(@Min(1) int count) {}

    static class Library implements UnaryOperator<String> {

        @Override
        public String apply(String what) {
            try {
                return String.valueOf(read(what));
            } catch (Exception e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
        }

        private static Object read(String what) throws Exception {
            return switch (what) {
                case "user" -> SecurityContextHolder.getContext().getAuthentication();
                case "locale" -> LocaleContextHolder.getLocale();
                case "time zone" -> LocaleContextHolder.getTimeZone();
                case "request" -> RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes given
                        ? given.getRequest().getHeader("Tenant")
                        : "none";
                case "converts" -> new DefaultFormattingConversionService().convert("2030-01-02", LocalDate.class);
                case "validates" -> {
                    try (var validator = new LocalValidatorFactoryBean()) {
                        validator.afterPropertiesSet();
                        yield validator.validate(new Order(0)).size();
                    }
                }
                case "signs in" -> new DelegatingSecurityContextCallable<>(
                        () -> SecurityContextHolder.getContext().getAuthentication().getName(),
                        new SecurityContextImpl(new TestingAuthenticationToken("service", ""))).call();
                default -> {
                    SecurityContext passed = SecurityContextHolder.getContext();
                    yield CompletableFuture.supplyAsync(passed::getAuthentication, task -> new Thread(task).start())
                            .join();
                }
            };
        }
    }

    @Test
    void aReadFailsUnlessItIsHarmlessOrWaived() {
        new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withBean(Library.class)
                .withPropertyValues("kay.packages=org.example.holders", "kay.ask.timeout=1m")
                .run(context -> {
                    ActorSystem system = context.getBean(ActorSystem.class);
                    Counter counter = system.actors(Counter.class).of("a");
                    Lenient lenient = system.actors(Lenient.class).of("a");

                    for (String value : new String[] {"user", "locale", "time zone", "request"}) {
                        assertThatThrownBy(() -> counter.read(value))
                                .hasStackTraceContaining("the caller's " + value + "; read that in the caller");
                    }
                    assertThatThrownBy(() -> lenient.read("user")).hasStackTraceContaining("the caller's user");

                    assertThat(counter.read("converts")).isEqualTo("2030-01-02");
                    assertThat(counter.read("validates")).isEqualTo("1");
                    assertThat(counter.read("passes on")).isEqualTo("null");
                    assertThat(counter.read("signs in")).isEqualTo("service");
                    assertThat(lenient.readIfThere("user")).isEqualTo("null");
                    assertThat(lenient.readIfThere("locale")).isEqualTo(Locale.getDefault().toString());
                    assertThat(lenient.readIfThere("request")).isEqualTo("none");
                });
    }
}
