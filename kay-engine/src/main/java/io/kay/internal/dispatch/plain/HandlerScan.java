package io.kay.internal.dispatch.plain;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.kay.Fate;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.guard.ActorClasses;
import io.kay.sim.SeededRandom;

/**
 * What the class files say about the handlers of one actor type, with or without accessors. A handler is scanned when a broadcast or
 * the inspector first needs that. Each answer is a clause for users, and is empty if the scan has found nothing. Any thread.
 */
public final class HandlerScan {

    private static final Set<String> CALLS = Set.of("of", "existing", "call");
    private static final ClassValue<HandlerScan> OF_ACTORS = new ClassValue<>() {
        @Override
        protected HandlerScan computeValue(Class<?> type) {
            return new HandlerScan(type);
        }
    };

    private final Class<?> actor;
    private final Map<Class<?>, Optional<String>> copies = new ConcurrentHashMap<>();
    private final Map<Class<?>, Optional<String>> calls = new ConcurrentHashMap<>();

    private HandlerScan(Class<?> actor) {
        this.actor = actor;
    }

    /** Why each instance needs its own copy of a broadcast. */
    public static Optional<String> whyCopied(ActorTypeDefinition<?> type, int handler) {
        if (!type.handled().get(handler).carriesArrays()) {
            return Optional.empty();
        }
        HandlerScan scan = OF_ACTORS.get(type.type());
        return scan.copies.computeIfAbsent(type.handled().get(handler).type(), message -> {
            Agents agents = Agents.present();
            return agents.whyCodeIsHidden()
                    .or(() -> run(
                            () -> new ArgumentScan(new MethodFinder(scan.actor, agents::code))
                                    .requireOnlyReads(message)));
        });
    }

    /** Why a handler may call another instance. */
    public static Optional<String> whyCalling(ActorTypeDefinition<?> type, int handler) {
        HandlerScan scan = OF_ACTORS.get(type.type());
        return scan.calls.computeIfAbsent(type.handled().get(handler).type(),
                message -> run(() -> new CallScan(new MethodFinder(scan.actor)).requireNoCall(message)));
    }

    /** Why a handler may change one of some fields, or end its instance. Empty only if it provably does neither. */
    public static Optional<String> whyChanging(ActorTypeDefinition<?> type, int handler, List<String> fields) {
        Class<?> message = type.handled().get(handler).type();
        List<Method> methods = Arrays.stream(type.type().getMethods())
                .filter(method -> method.getName().equalsIgnoreCase(message.getSimpleName()))
                .toList();
        if (methods.isEmpty() || !new MethodFinder(type.type()).isCall(message)) {
            return Optional.of("its message is a record");
        }
        return methods.stream().flatMap(method -> whyChanging(type.type(), method, fields).stream()).findFirst();
    }

    private static Optional<String> whyChanging(Class<?> actor, Method method, List<String> fields) {
        if (method.getReturnType().isAssignableFrom(Fate.class)) {
            return Optional.of(method.getName() + " may end its instance");
        }
        return ClassScan.of(actor).whyChanging(method.getName(), fields);
    }

    /** Why a public method of a plain class gets all fields, and not only those that it uses. */
    public static Optional<String> whyAllFields(ActorTypeDefinition<?> type, int handler) {
        return methodOf(type, handler).flatMap(method -> ClassScan.of(type.type()).whyAllFields(method));
    }

    /** A field of a plain class that a public method reads, and whose value must then be compared with the stored one. */
    public static Optional<String> comparedField(ActorTypeDefinition<?> type, int handler) {
        return methodOf(type, handler).flatMap(method -> ActorClasses.fields(type.type())
                .stream()
                .filter(field -> isCompared(field.getType()))
                .map(Field::getName)
                .filter(field -> ClassScan.of(type.type()).reads(method, field))
                .findFirst());
    }

    private static boolean isCompared(Class<?> value) {
        return value.isArray() || (value != SeededRandom.class && !KnownCode.isImmutable(value)
                && !KnownCode.isOfJdk(value) && !ActorClasses.fields(value).isEmpty());
    }

    private static Optional<String> methodOf(ActorTypeDefinition<?> type, int handler) {
        Class<?> message = type.handled().get(handler).type();
        return !new MethodFinder(type.type()).isCall(message) ? Optional.empty()
                : Arrays.stream(type.type().getMethods())
                        .map(Method::getName)
                        .filter(message.getSimpleName()::equalsIgnoreCase)
                        .findFirst();
    }

    /** Whether the method of a {@code World} with this name and descriptor calls another instance. */
    public static boolean isCall(String name, String descriptor) {
        return CALLS.contains(name) || (name.equals("create") && !descriptor.endsWith(")Lio/kay/Id;"));
    }

    private static Optional<String> run(Runnable scan) {
        try {
            scan.run();
            return Optional.empty();
        } catch (MethodFinder.Finding finding) {
            return Optional.ofNullable(finding.getMessage());
        } catch (RuntimeException | LinkageError | StackOverflowError e) { // such as a class that is missing
            return Optional.of("kay cannot follow its code (" + e + ")");
        }
    }
}
