package io.kay.events.runtime;

import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.task.TaskDecorator;
import org.springframework.util.function.SingletonSupplier;

import io.kay.ActorSystem;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.events.stored.EventJson;
import io.kay.inspect.Inspector;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.inspect.MemoryView;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.spring.boot.autoconfigure.KayProperties;

/**
 * The application, as the actors of this module see it. They are made before the system, and the application's beans
 * after it, so everything is looked up late. Any thread.
 */
public final class EventsRuntime
        implements SmartInitializingSingleton, ApplicationListener<ApplicationContextEvent>, Ordered {

    private final ApplicationContext context;
    private final Supplier<Inspector> inspector;
    private final EventJson json = new EventJson();
    private final LogLimit logLimit = new LogLimit();
    private final List<Runnable> lateChecks = new CopyOnWriteArrayList<>();
    private volatile RunningCalls observer = new RunningCalls(Observer.NONE, new Decorators(List.of()));
    private volatile boolean running;
    /** Whether a system was built with this module's actor types. */
    private volatile boolean added;
    /** One of those that need these types, as the subject of a sentence. */
    private volatile @Nullable String someUser;

    public EventsRuntime(ApplicationContext context) {
        this.context = context;
        this.inspector = SingletonSupplier.of(() -> context.getBean(Engine.class).inspector())::obtain;
    }

    @Override
    public void afterSingletonsInstantiated() {
        lateChecks.forEach(Runnable::run);
        if (someUser != null && context.getBeanProvider(Engine.class).getIfUnique() != null && !added) {
            throw new SetupException(someUser + " would never work, as the application's own ActorSystem bean lacks"
                    + " the actor types of kay-events.",
                    "Let kay make that bean, and adjust the system by an ActorSystemBuilderCustomizer.");
        }
        observer = new RunningCalls(context.getBeanProvider(Observer.class).getIfAvailable(() -> Observer.NONE),
                new Decorators(context.getBeanProvider(TaskDecorator.class).orderedStream().toList()));

    }

    /** Jobs begin when all beans have started, and end while all of them, and kay, still serve. */
    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        if (!event.getApplicationContext().equals(context)) {
            return;
        }
        if (event instanceof ContextRefreshedEvent) {
            running = !isReadOnly();
        } else if (event instanceof ContextClosedEvent) {
            running = false;
            context.getBeanProvider(KayProperties.class)
                    .ifAvailable(kay -> observer.end(kay.shutdown().drainTimeout()));
            logLimit.flush();
        }
    }

    /** Before Spring's executors, which take no more work once they have heard of the close. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    /**
     * Whether the application's methods may be called. Once it closes, work waits for an alarm instead: a system does not
     * stop before it is idle, which it would not be until its whole backlog is done.
     */
    public boolean isRunning() {
        return running;
    }

    /** The beans' methods with an annotation. A bean that turns out to have more fails the start, or its creation. */
    public <A extends Annotation> List<BeanMethod<A>> methods(ConfigurableListableBeanFactory beans,
            Class<A> annotation) {
        List<BeanMethod<A>> known = BeanMethod.find(beans, annotation);
        lateChecks.add(() -> BeanMethod.find(beans, annotation).forEach(method -> method.requireAmong(known)));
        lateChecks.add(() -> beans.getBeanProvider(MadeBeans.class)
                .ifAvailable(made -> made.checkEach(bean -> BeanMethod.of(beans, bean.name(), bean.type(), annotation)
                        .forEach(method -> method.requireAmong(known)))));
        lateChecks.add(() -> known.forEach(BeanMethod::checkProxy));
        return known;
    }

    public Host host() {
        return Host.of(context.getEnvironment());
    }

    /**
     * Refuses the start of an application without commits, or whose system was built without this module.
     *
     * @param user what needs them, as the subject of a sentence
     */
    public void requireCommits(String user) {
        if (!OnCommits.holdsIn(context.getEnvironment())) {
            throw new SetupException(user + " needs commits, or a crash would lose some work and repeat other.",
                    "Set kay.commits.enabled=true, and kay.snapshot.directory or a store in PostgreSQL.");
        }
        someUser = user;
    }

    /**
     * Adds an actor type of this module, with the arguments of its constructor. With commits each one is added, used or
     * not, so that what still waits is kept when its last listener or task is removed.
     */
    public void add(ActorSystemBuilder builder, Class<?> type, Object... arguments) {
        if (OnCommits.holdsIn(context.getEnvironment())) {
            added = true;
            builder.actorType(ActorTypeDefinitions.of(type), new Dependencies() {
                @Override
                public <T> T get(int index, Class<T> parameter) {
                    return parameter.cast(arguments[index]);
                }
            });
        }
    }

    /** Not while the system is built. It is not observed, or each scrape would show as a request and begin a trace. */
    public ActorSystem system() {
        Engine engine = context.getBeanProvider(Engine.class).getIfUnique();
        return engine != null ? engine : context.getBean(ActorSystem.class);
    }

    /**
     * The name of this system's rows in the application's tables. A test with a state of its own has another name, or it
     * would take the positions and the messages of the developer's system.
     */
    public String nameOfRows(String usual) {
        return context.getEnvironment().getProperty("io.kay.spring.boot.test.TestState", usual);
    }

    /** That of this process. Not while the system is built. */
    public MemoryView memory() {
        return inspector.get().memory();
    }

    /** Whether new work fails in this process if it needs more memory. */
    public boolean isMemoryFull() {
        Engine engine = running ? context.getBeanProvider(Engine.class).getIfUnique() : null;
        return engine != null && engine.inspector().memory().full();
    }

    /** Spring Boot takes it from the jar's manifest, unless the property is set. Empty if there is none. */
    public String applicationVersion() {
        return context.getEnvironment().getProperty("spring.application.version", "");
    }

    public EventJson json() {
        return json;
    }

    public Observer observer() {
        return observer;
    }

    public JobLog log(Class<?> logger, Duration period) {
        return new JobLog(logger, period, logLimit);
    }

    /** Whether the application shows a copy of its state, so that nothing of this module may run or write. */
    public boolean isReadOnly() {
        return context.getEnvironment().getProperty("kay.read-only", Boolean.class, false);
    }
}
