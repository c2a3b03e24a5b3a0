package io.kay.internal.processor.check.declaration;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.read.HiddenMarks;
import io.kay.internal.processor.source.Annotations;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Places;

/**
 * Refuses annotations and interfaces that only have an effect on a bean. The instances of an actor type are rows: no
 * proxy surrounds them, and no container calls them.
 */
public record BeanAnnotationCheck(Mirrors mirrors, Findings findings) implements Check<TypeElement> {

    private static final String SPRING = "org.springframework.";
    private static final String VALUE = SPRING + "beans.factory.annotation.Value";
    private static final String VALIDATED = SPRING + "validation.annotation.Validated";
    private static final String VALID = "jakarta.validation.Valid";

    /** What follows if an annotation is ignored. */
    private enum Harm {
        /** Anybody may call. There is no waiver. */
        UNGUARDED,
        /** Work is left undone. A member that beans inherit too may have the waiver. */
        UNDONE,
        /** No result changes. */
        NONE
    }

    /**
     * What to do instead of some annotations or interfaces.
     *
     * @param names of classes, or of packages with a dot at the end; {@code jakarta} also stands for {@code javax}
     */
    private record Kind(Harm harm, String instead, List<String> names) {

        Kind(Harm harm, String instead, String... names) {
            this(harm, instead, List.of(names));
        }

        boolean covers(String name) {
            String modern = name.startsWith("javax.") ? "jakarta" + name.substring("javax".length()) : name;
            return names.stream().anyMatch(each -> each.endsWith(".") ? modern.startsWith(each) : modern.equals(each));
        }
    }

    private static final Kind INJECTION = new Kind(Harm.UNDONE, "take the value as a parameter of the constructor",
            SPRING + "beans.factory.annotation.Autowired", VALUE, SPRING + "beans.factory.annotation.Lookup",
            SPRING + "beans.factory.Aware", "jakarta.inject.Inject", "jakarta.annotation.Resource",
            "jakarta.persistence.PersistenceContext", "jakarta.persistence.PersistenceUnit",
            SPRING + "boot.context.properties.ConfigurationProperties");

    /** An annotation may be composed of several. The first that fits counts, so the most harmful ones come first. */
    private static final List<Kind> KINDS = List.of(
            new Kind(Harm.UNGUARDED, "nobody is checked here, so move it to the method of the controller or bean that"
                    + " calls the actor; for pages write @FromBrowser(authority = \"ROLE_ADMIN\")",
                    SPRING + "security.access.prepost.", SPRING + "security.access.annotation.Secured",
                    SPRING + "security.authorization.method.", "jakarta.annotation.security.RolesAllowed",
                    "jakarta.annotation.security.DenyAll", "org.apache.shiro.authz.annotation."),
            new Kind(Harm.UNGUARDED, "the caller chooses this value, so move it to the parameter of the controller;"
                    + " for pages write @Caller", SPRING + "security.core.annotation.AuthenticationPrincipal",
                    SPRING + "security.core.annotation.CurrentSecurityContext"),
            new Kind(Harm.UNDONE, "listen in a bean, and call the actor from there",
                    SPRING + "context.event.EventListener", SPRING + "context.ApplicationListener",
                    SPRING + "messaging.handler.annotation.MessageMapping", SPRING + "kafka.annotation.",
                    SPRING + "amqp.rabbit.annotation.", SPRING + "amqp.client.annotation.",
                    SPRING + "jms.annotation.", SPRING + "pulsar.annotation.",
                    SPRING + "integration.annotation.", "io.awspring.cloud.sqs.annotation.SqsListener"),
            new Kind(Harm.UNDONE, "declare private Alarm tick and write @OnAlarm(value = \"tick\", every = \"1m\"), or"
                    + " call the actor from a @Scheduled method of a bean", SPRING + "scheduling.annotation.Scheduled",
                    "net.javacrumbs.shedlock.spring.annotation.SchedulerLock"),
            new Kind(Harm.UNDONE, "remove it, as a handler is one transaction with all actors that it calls; move work"
                    + " on a database to a @Transactional method of a bean, and call that in World.offload",
                    SPRING + "transaction.annotation.Transactional", "jakarta.transaction.Transactional",
                    "jakarta.ejb.TransactionAttribute"),
            new Kind(Harm.UNDONE, "the cache keeps its old value, so move it to the method of the bean that calls the"
                    + " actor", SPRING + "cache.annotation.CacheEvict", SPRING + "cache.annotation.CachePut",
                    SPRING + "cache.annotation.Caching", "jakarta.cache.annotation.CachePut",
                    "jakarta.cache.annotation.CacheRemove", "jakarta.cache.annotation.CacheRemoveAll"),
            new Kind(Harm.UNDONE, "put it on a method of a bean, and call that in World.offload; or try again by"
                    + " World.sendAfter", SPRING + "retry.annotation.", SPRING + "resilience.annotation.",
                    "io.github.resilience4j."),
            new Kind(Harm.UNDONE, "give an instance its first state in a method such as @Spawn public void open(), and"
                    + " prepare what all share in a bean", "jakarta.annotation.PostConstruct",
                    SPRING + "beans.factory.InitializingBean", SPRING + "beans.factory.SmartInitializingSingleton",
                    SPRING + "boot.CommandLineRunner", SPRING + "boot.ApplicationRunner"),
            new Kind(Harm.UNDONE, "clean up in the handler that returns Fate.DIE, or keep an AutoCloseable in an"
                    + " External; close what all share in a bean", "jakarta.annotation.PreDestroy",
                    SPRING + "beans.factory.DisposableBean", SPRING + "context.Lifecycle"),
            INJECTION,
            new Kind(Harm.UNDONE, "kay validates the arguments of a plain class's public methods, without groups;"
                    + " write @jakarta.validation.Valid on such a parameter, or throw a RefusedException in the"
                    + " handler", VALIDATED, VALID),
            new Kind(Harm.UNDONE, "map the request in a @RestController, and call the actor from there",
                    SPRING + "web.bind.annotation.", SPRING + "graphql.data.method.annotation.",
                    SPRING + "stereotype.Controller"),
            new Kind(Harm.UNDONE, "declare the bean in a @Configuration class", SPRING + "context.annotation.Bean",
                    SPRING + "beans.factory.FactoryBean", SPRING + "beans.factory.config.BeanPostProcessor"),
            new Kind(Harm.NONE, "run the work in World.offload, or send a message",
                    SPRING + "scheduling.annotation.Async"),
            new Kind(Harm.NONE, "keep the value in the state, or cache it in a bean that you call in World.offload",
                    SPRING + "cache.annotation.", "jakarta.cache.annotation."),
            new Kind(Harm.NONE, "record it by a MeterRegistry or ObservationRegistry that the constructor takes",
                    "io.micrometer.core.annotation.Timed", "io.micrometer.core.annotation.Counted",
                    "io.micrometer.observation.annotation.Observed", "io.micrometer.tracing.annotation."),
            new Kind(Harm.NONE, "remove it; kay finds actor types itself, and beans reach them by ActorSystem or"
                    + " Actors", SPRING + "stereotype.Component", SPRING + "context.annotation.Scope",
                    "jakarta.inject.Named", "jakarta.inject.Singleton"));

    /** Looks at an actor type or trait, at all that it inherits, and at the records that it handles. */
    @Override
    public void check(TypeElement type) {
        Members members = new Members(mirrors, type);
        for (TypeElement declaring : mirrors.hierarchy(type)) {
            if (name(declaring).startsWith(SPRING)) {
                checkCallback(declaring, members);
            } else {
                declarations(declaring).forEach(declaration -> checkAnnotations(declaration, members));
            }
        }
        for (ExecutableElement handler : members.handlers()) {
            members.signature(handler)
                    .getParameterTypes()
                    .stream()
                    .limit(1)
                    .map(mirrors.types()::asElement)
                    .filter(TypeElement.class::isInstance)
                    .flatMap(message -> declarations((TypeElement) message))
                    .forEach(declaration -> checkGuards(declaration, type));
        }
    }

    /** The constructor gets its arguments as that of a bean does, and a class inside may be a bean. */
    private static Stream<Element> declarations(TypeElement type) {
        List<? extends Element> members = type.getEnclosedElements();
        List<ExecutableElement> methods = ElementFilter.methodsIn(members)
                .stream()
                .filter(method -> !HiddenMarks.isAccessor(method))
                .toList();
        return Stream
                .of(Stream.of(type), ElementFilter.fieldsIn(members).stream(), methods.stream(),
                        methods.stream().flatMap(method -> method.getParameters().stream()))
                .flatMap(some -> some);
    }

    private void checkAnnotations(Element annotated, Members members) {
        Annotations.on(annotated)
                .forEach(annotation -> kind(annotation)
                        .filter(kind -> !holdsAnyway(annotation, kind, annotated, members.type()))
                        .filter(kind -> kind.harm == Harm.UNGUARDED || !isWaivedByOverride(annotated, members))
                        .ifPresent(kind -> report(annotated, members.type(), display(annotation), kind)));
    }

    /** A message may be the body of a request too, so Spring may read its other annotations. */
    private void checkGuards(Element ofMessage, TypeElement actor) {
        Annotations.on(ofMessage)
                .forEach(annotation -> kind(annotation).filter(kind -> kind.harm == Harm.UNGUARDED)
                        .ifPresent(kind -> report(ofMessage, actor, display(annotation), kind)));
    }

    /** Whether kay does by itself what an annotation asks for, or Spring would not do it either. */
    private boolean holdsAnyway(AnnotationMirror annotation, Kind kind, Element annotated, TypeElement actor) {
        String name = name(mirrors.element(annotation.getAnnotationType()));
        if (name.equals(VALID)) {
            return !(annotated.getEnclosingElement() instanceof ExecutableElement method
                    && new Places(mirrors).takesRecord(method));
        } else if (name.equals(VALIDATED)) {
            return annotated.getKind() != ElementKind.PARAMETER && annotation.getElementValues().isEmpty()
                    && (mirrors.isPlain(actor) || !mirrors.has(actor, Names.ACTOR_TYPE));
        }
        return kind.equals(INJECTION) && isGivenToConstructor(annotated, annotation);
    }

    /** Lombok copies {@code @Value} from a final field to the parameter of the constructor, where it has its effect. */
    private boolean isGivenToConstructor(Element field, AnnotationMirror annotation) {
        boolean isSetting = name(mirrors.element(annotation.getAnnotationType())).equals(VALUE);
        return field.getKind() == ElementKind.FIELD && field.getModifiers().contains(Modifier.FINAL)
                && Members.eligibleConstructors(Members.declaring(field))
                        .stream()
                        .flatMap(constructor -> constructor.getParameters().stream())
                        .filter(parameter -> mirrors.types().isSameType(parameter.asType(), field.asType()))
                        .anyMatch(parameter -> !isSetting || parameter.getAnnotationMirrors()
                                .stream()
                                .anyMatch(other -> other.toString().equals(annotation.toString())));
    }

    /** The method of a library cannot get the waiver, but one that overrides it can. */
    private boolean isWaivedByOverride(Element annotated, Members members) {
        Element member = annotated.getKind() == ElementKind.PARAMETER ? annotated.getEnclosingElement() : annotated;
        return member instanceof ExecutableElement above && members.all()
                .stream()
                .anyMatch(method -> mirrors.elements().overrides(method, above, members.type())
                        && findings.waives(method));
    }

    /** Reports an interface of Spring at the first method that implements one of its own. */
    private void checkCallback(TypeElement callback, Members members) {
        Set<String> names = new HashSet<>();
        mirrors.hierarchy(callback).forEach(each -> names.add(name(each)));
        List<ExecutableElement> expected = ElementFilter.methodsIn(callback.getEnclosedElements());
        List<ExecutableElement> own = members.all()
                .stream()
                .filter(method -> !name(Members.declaring(method)).startsWith(SPRING))
                .filter(method -> expected.stream()
                        .anyMatch(above -> mirrors.elements().overrides(method, above, members.type())))
                .toList();
        kind(names).ifPresent(kind -> own.stream()
                .findFirst()
                .ifPresent(method -> report(method, members.type(), "implementing " + callback.getSimpleName(), kind)));
    }

    private Optional<Kind> kind(AnnotationMirror annotation) {
        Set<String> names = new HashSet<>();
        Annotations.composition(mirrors.element(annotation.getAnnotationType()), names);
        return kind(names);
    }

    private static Optional<Kind> kind(Set<String> names) {
        return KINDS.stream().filter(kind -> names.stream().anyMatch(kind::covers)).findFirst();
    }

    private void report(Element where, TypeElement actor, String what, Kind kind) {
        String text = Places.path(where) + ": " + what + " has no effect, because instances of an actor type are not"
                + " beans; " + kind.instead;
        if (kind.harm == Harm.NONE) {
            findings.advise(where, actor, text);
        } else if (kind.harm == Harm.UNGUARDED) {
            findings.forbid(where, actor, text);
        } else if (where instanceof TypeElement) {
            findings.forbid(where, actor,
                    text + (where.equals(actor) ? "" : ". If beans inherit it too, move it to their classes"));
        } else {
            findings.refuse(where, actor, text);
        }
    }

    private static String display(AnnotationMirror annotation) {
        return "@" + annotation.getAnnotationType().asElement().getSimpleName();
    }

    private static String name(TypeElement type) {
        return type.getQualifiedName().toString();
    }
}
