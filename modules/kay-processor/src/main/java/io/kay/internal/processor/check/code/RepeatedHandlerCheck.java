package io.kay.internal.processor.check.code;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeKind;

import com.sun.source.tree.MethodTree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;

/**
 * Finds what goes wrong with the calls of a handler that runs several times: one that differs from run to run, and a
 * retry that takes the end of a run for a failure. {@link RepeatedEffectCheck} looks at the handler's other effects.
 *
 * <p>A transaction whose calls differ begins anew, and fails the third time. So a clock gives no wrong result, and gets
 * only advice. But a random choice takes effect only if it comes up twice in a row, which skews the odds in silence.
 *
 * @param warnsOfValues false if the build has switched off the advice on clocks
 */
public record RepeatedHandlerCheck(Mirrors mirrors, SourceIndex source, ActorParts parts,
        AsynchronousCalls asynchronous,
        Findings findings, boolean warnsOfValues) implements Check<TreePath> {

    private static final Pattern CLOCK = Pattern.compile("java\\.time\\.InstantSource");
    private static final Pattern RANDOM = Pattern.compile("java\\.util\\.random\\.RandomGenerator");
    private static final Pattern RETRYING = Pattern.compile("org\\.springframework\\..*\\.RetryOperations");
    private static final Set<String> RETRY_MARKS = Set.of("Retryable", "Retry", "CircuitBreaker");

    @Override
    public void check(TreePath type) {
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
        if (flow.reachesCall(use)) {
            alternative(use).ifPresent(remedy -> {
                String text = repeats + ", and must make the same calls each time. But one depends on " + name + "; "
                        + remedy;
                if (UnrepeatableCallScanner.isRandom(method) || uses(use, RANDOM)) {
                    findings.refuse(use, handler, text);
                } else if (warnsOfValues) {
                    findings.advise(use, handler, text);
                }
            });
        }
        if (flow.enclosesCall(use)) {
            HandlerFlow.receiver(use)
                    .flatMap(this::shared)
                    .flatMap(field -> retry(field, method))
                    .ifPresent(retry -> findings.refuse(use, handler, repeats + ". " + retry + " takes the end of a run"
                            + " for a failure, and may hold up the worker; make the call outside " + name));
        }
    }

    /** What to use instead of an invocation whose result differs from run to run; empty for any other. */
    private Optional<String> alternative(TreePath use) {
        if (!(source.element(use) instanceof ExecutableElement method)
                || method.getSimpleName().contentEquals("getZone")) {
            return Optional.empty();
        }
        if (uses(use, CLOCK)) {
            return Optional.of("use World.now() instead of the Clock");
        } else if (uses(use, RANDOM)) {
            return Optional.of("seed a generator with bits of World.newUuid(), or take a secret as a parameter");
        }
        return UnrepeatableCallScanner.alternative(method);
    }

    /** Whether the receiver or an argument of an invocation is a bean of some type. */
    private boolean uses(TreePath invocation, Pattern type) {
        return Stream.concat(HandlerFlow.receiver(invocation).stream(), SourceIndex.arguments(invocation).stream())
                .flatMap(input -> shared(input).stream())
                .anyMatch(bean -> isA(bean, type));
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

    private Optional<String> retry(Element bean, ExecutableElement method) {
        return isA(bean, RETRYING) ? Optional.of(mirrors.element(bean.asType()).getSimpleName().toString())
                : Stream.<Element>of(method, Members.declaring(method))
                        .flatMap(marked -> marked.getAnnotationMirrors().stream())
                        .map(mark -> mark.getAnnotationType().asElement().getSimpleName().toString())
                        .filter(RETRY_MARKS::contains)
                        .findFirst()
                        .map(mark -> "@" + mark);
    }

    private boolean isA(Element field, Pattern names) {
        return new SharedEffects(mirrors, source).isA(field.asType(), names);
    }
}
