package io.kay.spring.boot.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.autoconfigure.OverrideAutoConfiguration;
import org.springframework.boot.test.context.PropertyMapping;
import org.springframework.boot.test.context.filter.annotation.TypeExcludeFilters;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.core.annotation.AliasFor;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * A test of only the actor types of an application. It applies kay's auto-configuration. Of the components, it loads
 * only those with a method that is annotated {@code @KayListener}, {@code @KayTask} or {@code @KaySchedule}. Provide beans
 * that these or actors need with {@code @MockitoBean} or {@code @Import}. The test drives the actor system of the
 * context through an injectable {@link io.kay.test.ActorTestKit}.
 *
 * <pre>{@code
 * @KayTest
 * class WalletTests {
 *     @Autowired Actors<Wallet> wallets;
 *
 *     @Test
 *     void aDepositRaisesTheBalance() {
 *         wallets.of("ann").deposit(500);
 *
 *         assertThat(wallets.of("ann").balance()).isEqualTo(500);
 *     }
 * }
 * }</pre>
 *
 * <p>Each test method has its own context, so each starts without instances and at the first step. If JUnit runs
 * tests in parallel, classes run side by side, and the methods of one class take turns.
 *
 * <p>It uses no snapshots or commits of the application. Each call of a listener, task or schedule is a step
 * on the test's thread, in an order that the seed decides. {@code run()} delivers what was published, and
 * {@code advance} lets the time pass for retries and schedules.
 * <ul>
 * <li>A method that throws fails the test with its stack trace. Call {@code allowFailures()} to test retries.
 * <li>The tasks of a component that a filter leaves out are not carried out.
 * <li>A method may ask the system and {@code join()} the answer. Other steps run meanwhile, but no time passes.
 * <li>There is no database, and a {@code @Transactional} listener is called like any other. Test its writes with
 *     {@code @SpringBootTest}.
 * <li>The {@code concurrency} of a task has no effect.
 * <li>{@code trace()} shows events and the results of tasks.
 * </ul>
 *
 * <p>With the property {@code kay.test.commits=true}, the system has {@linkplain io.kay.test.ActorTestKitBuilder#commits()
 * commits on a simulated disk}, and the test can crash it. Only the system restarts: beans stay, and lead to the new one.
 * Any listener may then get an event again, also a {@code @Transactional} one.
 *
 * <p>{@code kay.test.saved-state=classpath:release-1.zip} implies commits, and begins each method with a
 * {@linkplain io.kay.test.ActorTestKit#saveState saved state}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@BootstrapWith(KayTestContextBootstrapper.class)
@ExtendWith(SpringExtension.class)
@OverrideAutoConfiguration(enabled = false)
@TypeExcludeFilters(KayTypeExcludeFilter.class)
@ImportAutoConfiguration
@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
@ResourceLock(providers = ContextPerClass.Locks.class)
public @interface KayTest {

    /**
     * {@return the seed of every order that is not guaranteed} Defaults to the property {@code kay.test.seed}, else 0.
     */
    @PropertyMapping(value = KayTestAutoConfiguration.SEED_PROPERTY, skip = PropertyMapping.Skip.ON_DEFAULT_VALUE)
    long seed() default 0;

    /** {@return properties in the form {@code key=value}, added to the environment before anything else} */
    String[] properties() default {};

    /** {@return whether the components with listeners, tasks and schedules are loaded without an include filter} */
    boolean useDefaultFilters() default true;

    /** {@return the components to include} */
    Filter[] includeFilters() default {};

    /** {@return the components to exclude} */
    Filter[] excludeFilters() default {};

    /** {@return the auto-configurations to exclude} */
    @AliasFor(annotation = ImportAutoConfiguration.class, attribute = "exclude")
    Class<?>[] excludeAutoConfiguration() default {};
}
