package io.kay.processor;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

import com.sun.source.tree.MethodTree;
import com.sun.source.util.TreePath;

/**
 * Warns of what goes wrong because a handler that calls runs several times: a call that differs from run to run, an
 * effect that kay cannot undo, and a retry that takes the end of a run for a failure.
 *
 * @param warnsOfValues false if the build has switched off the warnings of clocks and random numbers
 */
record RepeatedHandlerCheck(Mirrors mirrors, SourceIndex source, ActorParts parts, AsynchronousCalls asynchronous,
        Findings findings, boolean warnsOfValues) {

    private static final Pattern CLOCK = Pattern.compile("java\\.time\\.InstantSource");
    private static final Pattern RANDOM = Pattern.compile("java\\.util\\.random\\.RandomGenerator");
    /** The types through which an application reaches databases, brokers, servers and listeners. */
    private static final Pattern OUTSIDE = Pattern.compile("org\\.springframework\\.("
            + "(jdbc|r2dbc|data|kafka|amqp|jms|pulsar|messaging|web|transaction)\\..*(Operations|Template|Client)"
            + "|jdbc\\..*\\.SimpleJdbc\\w+|data\\.repository\\.Repository|mail\\.MailSender|cloud\\..*\\.StreamBridge"
            + "|context\\.ApplicationEventPublisher|messaging\\.MessageChannel)"
            + "|javax\\.sql\\.DataSource|java\\.net\\.http\\.HttpClient|jakarta\\.persistence\\.EntityManager"
            + "|org\\.jooq\\.DSLContext|org\\.apache\\.kafka\\.clients\\.producer\\.Producer");
    private static final Pattern RETRYING = Pattern.compile("org\\.springframework\\..*\\.RetryOperations");
    private static final Set<String> RETRY_MARKS = Set.of("Retryable", "Retry", "CircuitBreaker");

    void check(TreePath type) {
        Map<Element, TreePath> methods = new LinkedHashMap<>();
        SourceIndex.walk(type, path -> {
            if (path.getLeaf() instanceof MethodTree tree && tree.getBody() != null
                    && source.element(path) instanceof ExecutableElement method) {
                methods.put(method, path);
            }
        });
        methods.forEach((method, path) -> {
            if (parts.isHandler(method) || new HandlerScopedTypes(mirrors).isHandler(method)) {
                var flow = new HandlerFlow(source, methods, asynchronous, use -> alternative(use).isPresent(), path);
                flow.invocations().forEach(use -> check(method, flow, use));
            }
        });
    }

    private void check(Element handler, HandlerFlow flow, TreePath use) {
        if (!flow.makesCalls() || !(source.element(use) instanceof ExecutableElement method)) {
            return;
        }
        String repeats = Members.path(handler) + " calls another instance, so it runs several times";
        String name = UnrepeatableCallScanner.name(method);
        if (warnsOfValues && flow.reachesCall(use)) {
            alternative(use).ifPresent(remedy -> findings.advise(use, handler, repeats + ", and must make the same calls"
                    + " each time. But one depends on " + name + "; " + remedy));
        }
        Optional<Element> bean = HandlerFlow.receiver(use).flatMap(this::shared);
        bean.flatMap(field -> outside(field, method))
                .ifPresent(what -> findings.advise(use, handler, repeats + ", and each run uses " + what + ", which kay"
                        + " cannot undo; publish an event with World.publish, and use the bean in its @KayListener"));
        if (flow.enclosesCall(use)) {
            bean.flatMap(field -> retry(field, method))
                    .ifPresent(retry -> findings.advise(use, handler, repeats + ". " + retry + " takes the end of a run"
                            + " for a failure, and may hold up the worker; make the call outside " + name));
        }
    }

    /** What to use instead of an invocation whose result differs from run to run; empty for any other. */
    private Optional<String> alternative(TreePath use) {
        if (!(source.element(use) instanceof ExecutableElement method)
                || method.getSimpleName().contentEquals("getZone")) {
            return Optional.empty();
        }
        List<Element> beans = Stream.concat(HandlerFlow.receiver(use).stream(), SourceIndex.arguments(use).stream())
                .flatMap(input -> shared(input).stream())
                .toList();
        if (beans.stream().anyMatch(bean -> isA(bean, CLOCK))) {
            return Optional.of("use World.now() instead of the Clock");
        } else if (beans.stream().anyMatch(bean -> isA(bean, RANDOM))) {
            return Optional.of("seed a generator with bits of World.newUuid(), or take a secret as a parameter");
        }
        return UnrepeatableCallScanner.alternative(method);
    }

    /** The bean or static field that an expression names, perhaps through a local variable. */
    private Optional<Element> shared(TreePath expression) {
        return source.origins(expression)
                .stream()
                .flatMap(origin -> Stream.ofNullable(source.element(origin)))
                .filter(field -> HandlerFlow.isShared(field) && field.asType().getKind() == TypeKind.DECLARED)
                .filter(field -> !field.getSimpleName().toString().matches("this|super|class"))
                .findFirst();
    }

    /**
     * Describes a bean that reaches the outside. The code of the application's own beans is out of sight, so a method
     * counts if it returns nothing and its class holds such a bean.
     */
    private Optional<String> outside(Element bean, ExecutableElement method) {
        if (isA(bean, OUTSIDE)) {
            return Optional.of(describe(bean));
        }
        return mirrors.hierarchy(mirrors.element(bean.asType()))
                .stream()
                .flatMap(type -> ElementFilter.fieldsIn(type.getEnclosedElements()).stream())
                .filter(field -> method.getReturnType().getKind() == TypeKind.VOID && isA(field, OUTSIDE))
                .findFirst()
                .map(field -> describe(bean) + " with " + describe(field));
    }

    private Optional<String> retry(Element bean, ExecutableElement method) {
        return isA(bean, RETRYING) ? Optional.of(mirrors.element(bean.asType()).getSimpleName().toString())
                : Stream.<Element>of(method, Members.declaring(method))
                        .flatMap(marked -> marked.getAnnotationMirrors().stream())
                        .map(mark -> mark.getAnnotationType().asElement().getSimpleName().toString())
                        .filter(RETRY_MARKS::contains)
                        .findFirst()
                        .map(mark -> "@" + mark);
    }

    private String describe(Element field) {
        return "the " + mirrors.element(field.asType()).getSimpleName() + " " + field.getSimpleName();
    }

    private boolean isA(Element field, Pattern names) {
        return field.asType().getKind() == TypeKind.DECLARED && mirrors.hierarchy(mirrors.element(field.asType()))
                .stream()
                .anyMatch(type -> names.matcher(type.getQualifiedName()).matches());
    }
}
