package io.kay.processor;

import static io.kay.processor.CommentedFindings.annotations;
import static io.kay.processor.CommentedFindings.assertAsCommented;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;

/** What only works on a bean fails the build of an actor type, unless no result depends on it. */
@Promise(page = "docs/reference/api.md",
        value = "No annotation that works only on a bean is ignored in silence on an actor type")
class BeanAnnotationCheckTest {

    private static final String SPRING = "org.springframework.";
    private static final String IMPORTS = """
            import #beans.factory.*; import #beans.factory.annotation.*; import #cache.annotation.*; \
            import #context.*; import #scheduling.annotation.*; import #security.access.prepost.*; \
            import #transaction.annotation.*; import #validation.annotation.*; import jakarta.annotation.*; \
            import jakarta.annotation.security.*; import jakarta.validation.*;\s""".replace("#", SPRING);

    @TempDir private static Path temp;
    private static Path libraries = Path.of("compiled before all");

    @BeforeAll
    static void compileLibraries() {
        Map<String, String> files = annotations("String[] value() default {};", """
                #transaction.annotation.Transactional javax.transaction.Transactional #scheduling.annotation.Async
                #cache.annotation.Cacheable #cache.annotation.CacheEvict #context.event.EventListener
                #kafka.annotation.KafkaListener #resilience.annotation.Retryable jakarta.annotation.PostConstruct
                jakarta.annotation.PreDestroy #beans.factory.annotation.Autowired #beans.factory.annotation.Value
                jakarta.validation.Valid #validation.annotation.Validated io.micrometer.core.annotation.Timed
                #web.bind.annotation.GetMapping #context.annotation.Bean #stereotype.Component
                #security.access.prepost.PreAuthorize #security.access.prepost.PostAuthorize
                #security.access.prepost.PreFilter #security.access.prepost.PostFilter
                #security.access.annotation.Secured #security.core.annotation.AuthenticationPrincipal
                jakarta.annotation.security.RolesAllowed javax.annotation.security.DenyAll
                jakarta.annotation.security.PermitAll""".replace("#", SPRING).split("\\s", -1));
        files.put("org/springframework/scheduling/annotation/Scheduled.java", "package org.springframework.scheduling"
                + ".annotation; @java.lang.annotation.Repeatable(Scheduled.All.class) public @interface Scheduled {"
                + " @interface All { Scheduled[] value(); } }");
        files.put("org/springframework/beans/factory/InitializingBean.java", "package org.springframework.beans"
                + ".factory; public interface InitializingBean { void afterPropertiesSet(); }");
        files.put("org/springframework/context/Lifecycle.java",
                "package org.springframework.context; public interface Lifecycle { void start(); void stop(); }");
        files.put("org/springframework/context/SmartLifecycle.java", "package org.springframework.context; public"
                + " interface SmartLifecycle extends Lifecycle { default int getPhase() { return 0; } }");
        files.put("lib/Guarded.java", "package lib; public interface Guarded {"
                + " @jakarta.annotation.security.RolesAllowed void close(); }");
        files.put("lib/Base.java", """
                package lib;
                public class Base {
                    @jakarta.annotation.PostConstruct protected void warmUp() {}
                    @jakarta.annotation.PreDestroy @SuppressWarnings("kay") protected void coolDown() {}
                }""");
        Compiler.Outcome outcome = new Compiler(temp).compile(files);
        assertThat(outcome.all()).isEmpty();
        libraries = outcome.classes();
    }

    private static Compiler.Outcome compile(String source) {
        return assertAsCommented(new Compiler(temp).seeing(libraries), IMPORTS + source.replace("#", SPRING));
    }

    @Test
    void aSecurityAnnotationHasNoWaiverWhereverItStands() {
        Compiler.Outcome outcome = compile("""
                @Transactional @PreAuthorize @interface AdminOnly {}
                @RolesAllowed abstract class Base {}                           // ERROR Base: @RolesAllowed … controller
                interface Audited { @PostFilter void list(); }                 // ERROR Audited.list: @PostFilter
                @SuppressWarnings("kay") @ActorType
                class Car extends Base implements Audited, lib.Guarded {       // ERROR Guarded.close: @RolesAllowed
                    @SuppressWarnings("kay") @PreAuthorize public void a() {}  // ERROR Car.a … nobody is checked
                    @PostAuthorize public void b() {}                          // ERROR Car.b … nobody is checked
                    @PreFilter public void c() {}                              // ERROR Car.c … nobody is checked
                    @#security.access.annotation.Secured public void d() {}    // ERROR Car.d … nobody is checked
                    @javax.annotation.security.DenyAll public void e() {}      // ERROR Car.e … nobody is checked
                    @SuppressWarnings("kay") @AdminOnly public void f() {}     // ERROR Car.f: @AdminOnly … nobody
                    public void g(@#security.core.annotation.AuthenticationPrincipal String user) {} // ERROR @Caller
                    @PermitAll public void open() {}
                    @SuppressWarnings("kay") public void list() {}
                    @SuppressWarnings("kay") public void close() {}
                }
                @ActorType abstract class Bus implements Actor<Bus> {
                    @RolesAllowed record Scrap() implements Message<Bus> {}    // ERROR Bus.Scrap: @RolesAllowed
                    @PreAuthorize @Receive void scrap(Scrap scrap) {}          // ERROR Bus.scrap: @PreAuthorize
                }
                """);

        assertThat(outcome.errors()).noneMatch(error -> error.contains("@SuppressWarnings"));
    }

    @Test
    void workThatWouldNeverBeDoneIsAnErrorThatSaysWhatToDoInstead() {
        compile("""
                @Async @Transactional @interface Unit {} @Unit @interface UseCase {}
                @Transactional abstract class Base {}                // ERROR Base: @Transactional … their classes
                @ActorTrait interface Parked { @Scheduled @Scheduled default void charge() {} } // ERROR @OnAlarm
                @SuppressWarnings("kay") @ActorType abstract class Car extends Base implements Actor<Car>, Parked {
                    @UseCase void a() {}                             // ERROR @UseCase … ("kay:bean-annotation") on Car.a
                    @javax.transaction.Transactional void b() {}     // ERROR World.offload
                    @CacheEvict void c() {}                          // ERROR keeps its old value
                    @#context.event.EventListener void d() {}        // ERROR listen in a bean
                    @#kafka.annotation.KafkaListener void e() {}     // ERROR listen in a bean
                    @#resilience.annotation.Retryable void f() {}    // ERROR World.sendAfter
                    @PostConstruct void g() {}                       // ERROR @Spawn
                    @PreDestroy void h() {}                          // ERROR Fate.DIE
                    @Autowired void i(Runnable bean) {}              // ERROR constructor
                    @Value("limit") private final int limit = 3;     // ERROR Car.limit: @Value … constructor
                    @#web.bind.annotation.GetMapping void j() {}     // ERROR @RestController
                    @#context.annotation.Bean void k() {}            // ERROR @Configuration
                    record Go() implements Message<Car> {}
                    @Receive void go(@Valid Go go) {}                // ERROR Car.go(go): @Valid … RefusedException
                }
                @Validated("strict") @ActorType class Bus { private int seats; } // ERROR without groups
                @ActorType class Van extends lib.Base { private int seats; }     // ERROR Base.warmUp: @PostConstruct
                """);
    }

    @Test
    void aCallbackInterfaceIsAnErrorAtItsMethod() {
        compile("""
                @ActorType class Car implements InitializingBean, SmartLifecycle {
                    public void afterPropertiesSet() {} // ERROR InitializingBean … on Car.afterPropertiesSet
                    public void start() {}              // ERROR implementing Lifecycle
                    public void stop() {}
                }
                """);
    }

    @Test
    void whatChangesNoResultIsAdvice() {
        Compiler.Outcome outcome = compile("""
                @#stereotype.Component @ActorType class Car {                 // WARNING remove it
                    @Async public void a() {}                                 // WARNING World.offload
                    @Cacheable public void b() {}                             // WARNING in the state
                    @io.micrometer.core.annotation.Timed public void c() {}   // WARNING MeterRegistry
                }
                """);

        assertThat(outcome.success()).isTrue();
    }

    @Test
    void whatHoldsAnywayOrHasTheWaiverBuilds() {
        Compiler.Outcome outcome = compile("""
                @Validated @ActorType class Car extends lib.Base implements InitializingBean {
                    record Plate(String text) {}
                    @Value("limit") private final int limit;
                    @Autowired private final Runnable bean;
                    @Autowired Car(@Value("limit") int limit, Runnable bean) { this.limit = limit; this.bean = bean; }
                    public void register(@Valid Plate plate) {}
                    @Transactional @SuppressWarnings("kay") void woven() {}
                    @SuppressWarnings("kay") public void afterPropertiesSet() {}
                    @SuppressWarnings("kay") @Override protected void warmUp() {}
                    static class Ledger { @Transactional @PreAuthorize void book() {} }
                }
                """);

        assertThat(outcome.hasGenerated("p.Car__ActorType")).isTrue();
    }
}
