package io.kay.processor;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/**
 * Warns of annotations and interfaces that only have an effect on a bean. The instances of an actor type are rows: no proxy
 * surrounds them, and no container calls them.
 */
record BeanAnnotationCheck(Mirrors mirrors, Findings findings) {

    private static final String SPRING = "org.springframework.";

    /**
     * What to do instead of some annotations or interfaces.
     *
     * @param names of classes, or of packages with a dot at the end; {@code jakarta} also stands for {@code javax}
     */
    private record Advice(String instead, List<String> names) {

        Advice(String instead, String... names) {
            this(instead, List.of(names));
        }

        boolean covers(String name) {
            String modern = name.replaceFirst("^javax\\.", "jakarta.");
            return names.stream().anyMatch(each -> each.endsWith(".") ? modern.startsWith(each) : modern.equals(each));
        }
    }

    /** The first that fits counts: a listener may be composed of {@code @Async} and {@code @Transactional} as well. */
    private static final List<Advice> ADVICE = List.of(
            new Advice("listen in a bean, and send the actor a message from there",
                    SPRING + "context.event.EventListener", SPRING + "context.ApplicationListener",
                    SPRING + "messaging.handler.annotation.MessageMapping", SPRING + "kafka.annotation.",
                    SPRING + "amqp.rabbit.annotation.", SPRING + "jms.annotation.", SPRING + "pulsar.annotation.",
                    SPRING + "integration.annotation.", "io.awspring.cloud.sqs.annotation.SqsListener"),
            new Advice("use an Alarm with @OnAlarm(every = ...) or World.sendEvery, or send a message from a @Scheduled"
                    + " method of a bean", SPRING + "scheduling.annotation.Scheduled",
                    "net.javacrumbs.shedlock.spring.annotation.SchedulerLock"),
            new Advice("move the work on the database to a @Transactional method of a bean, and call that in"
                    + " World.offload", SPRING + "transaction.annotation.Transactional",
                    "jakarta.transaction.Transactional", "jakarta.ejb.TransactionAttribute"),
            new Advice("run the work in World.offload, or send a message", SPRING + "scheduling.annotation.Async"),
            new Advice("keep the value in the state, or cache it in a bean that you call in World.offload",
                    SPRING + "cache.annotation.", "jakarta.cache.annotation."),
            new Advice("nobody is checked here, so secure the controller or bean that sends the message; for pages use"
                    + " @FromBrowser(authority = ...)", SPRING + "security.access.prepost.",
                    SPRING + "security.access.annotation.Secured", SPRING + "security.authorization.method.",
                    "jakarta.annotation.security.RolesAllowed", "jakarta.annotation.security.DenyAll"),
            new Advice("put it on a method of a bean, and call that in World.offload; or try again by World.sendAfter",
                    SPRING + "retry.annotation.", SPRING + "resilience.annotation.", "io.github.resilience4j."),
            new Advice("give an instance its first state in a @Spawn handler, and prepare what all share in a bean",
                    "jakarta.annotation.PostConstruct", SPRING + "beans.factory.InitializingBean",
                    SPRING + "beans.factory.SmartInitializingSingleton", SPRING + "boot.CommandLineRunner",
                    SPRING + "boot.ApplicationRunner"),
            new Advice("clean up in the handler that returns Fate.DIE, or keep an AutoCloseable in an External; close"
                    + " what all share in a bean", "jakarta.annotation.PreDestroy",
                    SPRING + "beans.factory.DisposableBean", SPRING + "context.Lifecycle"),
            new Advice("take the value as a parameter of the constructor",
                    SPRING + "beans.factory.annotation.Autowired", SPRING + "beans.factory.annotation.Value",
                    SPRING + "beans.factory.annotation.Lookup", SPRING + "beans.factory.Aware", "jakarta.inject.Inject",
                    "jakarta.annotation.Resource", "jakarta.persistence.PersistenceContext",
                    SPRING + "boot.context.properties.ConfigurationProperties"),
            new Advice("validate the message where it is sent, or throw a RefusedException in the handler",
                    SPRING + "validation.annotation.Validated", "jakarta.validation.Valid"),
            new Advice("record it by a MeterRegistry or ObservationRegistry that the constructor takes",
                    "io.micrometer.core.annotation.Timed", "io.micrometer.core.annotation.Counted",
                    "io.micrometer.observation.annotation.Observed", "io.micrometer.tracing.annotation."),
            new Advice("map the request in a controller, and send or ask from there", SPRING + "web.bind.annotation.",
                    SPRING + "stereotype.Controller"),
            new Advice("declare the bean in a @Configuration class", SPRING + "context.annotation.Bean"),
            new Advice("remove it; kay finds actor types itself, and beans reach them by ActorSystem or Actors",
                    SPRING + "stereotype.Component", SPRING + "context.annotation.Scope", "jakarta.inject.Named",
                    "jakarta.inject.Singleton"));

    /** Looks at an actor type or trait and at all that it inherits. */
    void check(TypeElement type) {
        for (TypeElement declaring : mirrors.hierarchy(type)) {
            if (name(declaring).startsWith(SPRING)) {
                continue;
            }
            annotations(declaring, type, Names.display(declaring));
            declaring.getInterfaces().forEach(each -> callback(each, declaring, type));
            for (Element member : declaring.getEnclosedElements()) {
                // The constructor gets its arguments as that of a bean does, and a class inside may be a bean.
                if (member.getKind() == ElementKind.METHOD || member.getKind() == ElementKind.FIELD) {
                    member(member, type, Names.display(declaring) + "." + member.getSimpleName());
                }
            }
        }
    }

    private void member(Element member, TypeElement actor, String path) {
        annotations(member, actor, path);
        if (member instanceof ExecutableElement method) {
            method.getParameters().forEach(parameter -> annotations(parameter, actor, path));
        }
    }

    private void annotations(Element annotated, TypeElement actor, String path) {
        for (AnnotationMirror annotation : annotated.getAnnotationMirrors()
                .stream()
                .flatMap(BeanAnnotationCheck::repeated)
                .toList()) {
            TypeElement type = mirrors.element(annotation.getAnnotationType());
            if (name(type).equals("jakarta.validation.Valid") && isArgumentOfCall(annotated)) {
                continue;
            }
            Set<String> names = new HashSet<>();
            composition(type, names);
            advice(names).ifPresent(advice -> warn(annotated, actor, path, "@" + type.getSimpleName(), advice));
        }
    }

    /** The arguments of a plain class's public methods are validated, unlike the records that handlers receive. */
    private boolean isArgumentOfCall(Element annotated) {
        return annotated.getEnclosingElement() instanceof ExecutableElement method
                && method.getModifiers().contains(Modifier.PUBLIC) && !mirrors.has(method, Names.RECEIVE)
                && method.getEnclosingElement() instanceof TypeElement owner
                && (mirrors.isPlain(owner) || !mirrors.variableFields(owner).isEmpty());
    }

    /** The annotations in a container of repeated ones, else the annotation itself. */
    static Stream<AnnotationMirror> repeated(AnnotationMirror annotation) {
        List<AnnotationMirror> inside = annotation.getElementValues()
                .entrySet()
                .stream()
                .filter(entry -> entry.getKey().getSimpleName().contentEquals("value"))
                .flatMap(entry -> entry.getValue().getValue() instanceof List<?> values ? values.stream() : Stream.of())
                .map(value -> ((AnnotationValue) value).getValue())
                .filter(AnnotationMirror.class::isInstance)
                .map(AnnotationMirror.class::cast)
                .toList();
        return inside.isEmpty() ? Stream.of(annotation) : inside.stream();
    }

    /** Spring takes an annotation for all that it is annotated with, at any depth. */
    static void composition(TypeElement annotation, Set<String> names) {
        if (names.add(name(annotation))) {
            annotation.getAnnotationMirrors()
                    .stream()
                    .flatMap(BeanAnnotationCheck::repeated)
                    .forEach(meta -> composition((TypeElement) meta.getAnnotationType().asElement(), names));
        }
    }

    /** An interface of the user's is left to its own turn in the hierarchy. */
    private void callback(TypeMirror implemented, TypeElement declaring, TypeElement actor) {
        if (implemented instanceof DeclaredType && name(mirrors.element(implemented)).startsWith(SPRING)) {
            TypeElement type = mirrors.element(implemented);
            Set<String> names = new HashSet<>();
            mirrors.hierarchy(type).forEach(each -> names.add(name(each)));
            advice(names).ifPresent(advice -> warn(declaring, actor, Names.display(declaring),
                    "implementing " + type.getSimpleName(), advice));
        }
    }

    private static Optional<Advice> advice(Set<String> names) {
        return ADVICE.stream().filter(advice -> names.stream().anyMatch(advice::covers)).findFirst();
    }

    private void warn(Element where, TypeElement actor, String path, String what, Advice advice) {
        findings.advise(where, actor, path + ": " + what + " has no effect, because instances of an actor type are not"
                + " beans; " + advice.instead);
    }

    private static String name(TypeElement type) {
        return type.getQualifiedName().toString();
    }
}
