package io.kay.web;

import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.http.HttpStatus;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.failure.Refusal;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.row.redact.HiddenValues;

/**
 * Finds the refusals that a controller's method can lead to. It follows calls and lambdas through the class files of the application,
 * and messages to their handlers. It does not find the implementations of an interface. One search.
 */
final class RefusalSearch {

    private static final Pattern LIBRARY =
            Pattern.compile("(javax?|jdk|jakarta|reactor|tools\\.jackson|org\\.springframework|org\\.slf4j)\\..*");
    private static final int MOST_METHODS = 2000;

    /** The titles of the refusals, by their status. */
    final SortedMap<Integer, Set<String>> found = new TreeMap<>();

    private final List<Class<?>> actorTypes;
    private final Set<Target> seen = new HashSet<>();
    private final Deque<Target> open = new ArrayDeque<>();

    private record Target(Class<?> owner, String name, String descriptor) {}

    RefusalSearch(Method controller, List<Class<?>> actorTypes) {
        this.actorTypes = actorTypes;
        add(controller);
        Stream.of(controller.getParameterTypes()).forEach(this::addHandlersOf);
        while (!open.isEmpty() && seen.size() < MOST_METHODS) {
            read(open.remove());
        }
    }

    /** Whether the method reaches a handler at all. */
    boolean reachesActor() {
        return seen.stream().anyMatch(target -> actorTypes.stream().anyMatch(target.owner::isAssignableFrom));
    }

    private void add(Method method) {
        add(new Target(method.getDeclaringClass(), method.getName(),
                MethodType.methodType(method.getReturnType(), method.getParameterTypes()).descriptorString()));
    }

    private void add(Target target) {
        if (!LIBRARY.matcher(target.owner.getName()).matches() && seen.add(target)) {
            open.add(target);
        }
    }

    private void addHandlersOf(Class<?> message) {
        if (Stream.of(Question.class, Spawning.class, KeyedSpawning.class)
                .anyMatch(kind -> kind.isAssignableFrom(message))) {
            actorTypes.forEach(type -> ReflectionUtils.doWithMethods(type, this::add,
                    method -> List.of(method.getParameterTypes()).contains(message)));
        }
    }

    private void read(Target target) {
        ActorClasses.file(target.owner)
                .stream()
                .flatMap(file -> file.methods().stream())
                .filter(method -> method.methodName().equalsString(target.name)
                        && method.methodType().equalsString(target.descriptor))
                .findFirst()
                .ifPresentOrElse(
                        method -> method.code()
                                .ifPresent(code -> code.forEach(element -> follow(element, target.owner))),
                        () -> Stream
                                .concat(Stream.ofNullable(target.owner.getSuperclass()),
                                        Stream.of(target.owner.getInterfaces()))
                                .forEach(above -> add(new Target(above, target.name, target.descriptor))));
    }

    private void follow(CodeElement element, Class<?> caller) {
        if (element instanceof InvokeInstruction call) {
            follow(call.owner().asSymbol(), call.name().stringValue(), call.type().stringValue(), caller);
        } else if (element instanceof InvokeDynamicInstruction lambda) {
            for (Object argument : lambda.bootstrapArgs()) {
                if (argument instanceof DirectMethodHandleDesc body) {
                    follow(body.owner(), body.methodName(), body.lookupDescriptor(), caller);
                }
            }
        }
    }

    private void follow(ClassDesc owner, String name, String descriptor, Class<?> caller) {
        String className = (owner.packageName().isEmpty() ? "" : owner.packageName() + ".") + owner.displayName();
        if (!ClassUtils.isPresent(className, caller.getClassLoader())) {
            return;
        }
        Class<?> type = ClassUtils.resolveClassName(className, caller.getClassLoader());
        if (name.equals("<init>")) {
            created(type, descriptor);
        }
        if (!Objects.equals(type.getProtectionDomain().getCodeSource(),
                Id.class.getProtectionDomain().getCodeSource())) {
            add(new Target(type, name, descriptor));
        }
    }

    private void created(Class<?> type, String constructor) {
        Refusal refusal = type.getAnnotation(Refusal.class);
        if (refusal != null) {
            found.computeIfAbsent(refusal.status(), _ -> new TreeSet<>()).add(HiddenValues.titleOf(type));
        } else if (type == RefusedException.class && constructor.startsWith("(" + String.class.descriptorString())) {
            found.computeIfAbsent(HttpStatus.UNPROCESSABLE_CONTENT.value(), _ -> new TreeSet<>()).add("Refused");
        }
        addHandlersOf(type);
    }
}
