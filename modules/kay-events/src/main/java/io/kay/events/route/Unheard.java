package io.kay.events.route;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;

import io.kay.events.KayListener;
import io.kay.events.runtime.BeanMethod;
import io.kay.events.runtime.SetupException;
import io.kay.spring.boot.autoconfigure.StartInTest;

/** Refuses a start with methods that look as if kay called them, as each event for them would be dropped for good. */
public record Unheard(ConfigurableApplicationContext context) {

    private static final Log logger = LogFactory.getLog(KayListener.class);

    public void check(Routes routes) {
        Map<Class<?>, Boolean> heard = routes.heard();
        List<String> mistakes = new ArrayList<>();
        for (BeanMethod<EventListener> method : BeanMethod.find(context.getBeanFactory(), EventListener.class)) {
            missedBy(method, heard).ifPresent(record -> mistakes.add(method + " has Spring's annotation for listeners,"
                    + " so it gets no " + record.getSimpleName() + " that an actor publishes. Annotate it with"
                    + " @KayListener"));
        }
        for (String name : new StrayClasses(context).find()) {
            String stray = "No bean has the class " + name + ", so its listeners, tasks and schedules are never called."
                    + " Add @Component, or declare the class as the return type of its @Bean method";
            // A test may leave beans out on purpose, and its class path has the listeners of all other tests.
            if (StartInTest.isOne(context.getEnvironment())) {
                logger.warn(stray);
            } else {
                mistakes.add(stray);
            }
        }
        if (!mistakes.isEmpty()) {
            throw new SetupException(
                    "kay would never call these methods:\n\n    - " + String.join(".\n    - ", mistakes) + ".",
                    "Correct each of them, or remove its annotation.");
        }
        heard.forEach((record, taken) -> {
            if (!taken) {
                logger.warn(
                        record.getName() + " is published, but no listener takes it, so each one is dropped. Annotate a"
                                + " method of a bean with @KayListener");
            }
        });
    }

    private Optional<Class<?>> missedBy(BeanMethod<EventListener> method, Map<Class<?>, Boolean> heard) {
        if (AnnotatedElementUtils.hasAnnotation(method.method(), KayListener.class)) {
            return Optional.empty();
        }
        Class<?>[] named = method.annotation().classes();
        return Stream.of(named.length > 0 ? named : method.method().getParameterTypes())
                .filter(taken -> !taken.getName().startsWith("java."))
                .flatMap(taken -> heard.keySet().stream().filter(taken::isAssignableFrom))
                .filter(record -> !isHandedToSpring(record))
                .findFirst();
    }

    /** Whether a listener of kay may publish a record again, as an event of Spring. */
    private boolean isHandedToSpring(Class<?> record) {
        return BeanMethod.find(context.getBeanFactory(), KayListener.class)
                .stream()
                .filter(listener -> Stream.of(listener.method().getParameterTypes())
                        .anyMatch(taken -> taken.isAssignableFrom(record) || taken == List.class))
                .flatMap(listener -> Stream.<Class<?>>iterate(listener.type(), Objects::nonNull, Class::getSuperclass))
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .anyMatch(field -> ApplicationEventPublisher.class.isAssignableFrom(field.getType()));
    }
}
