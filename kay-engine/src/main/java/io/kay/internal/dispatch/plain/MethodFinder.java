package io.kay.internal.dispatch.plain;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.ActorClasses;

/** Finds the bytecode of a handler and of the methods that it calls. It serves one scan, on one thread. */
final class MethodFinder {

    private static final int MOST_METHODS = 500;

    final Class<?> actor;
    private final Function<Class<?>, Optional<ClassModel>> code;
    private final Map<Class<?>, List<MethodModel>> files = new HashMap<>();
    private int entered;

    /** Ends a scan. Its message is a clause for users that says what was found, such as "Wolf.eat changes it". */
    static final class Finding extends RuntimeException {
        private static final long serialVersionUID = 1;

        Finding(String clause) {
            super(clause, null, false, false);
        }
    }

    /** A method with the class that declares it. */
    record Found(Class<?> owner, MethodModel model) {

        boolean is(AccessFlag flag) {
            return model.flags().has(flag);
        }

        /** Its name in the source; for a lambda, that of the method around it. */
        String shown() {
            return owner.getSimpleName() + "."
                    + model.methodName().stringValue().replaceAll("^lambda\\$|\\$\\d+$", "");
        }
    }

    /** Finds them in the class files. */
    MethodFinder(Class<?> actor) {
        this(actor, ActorClasses::file);
    }

    MethodFinder(Class<?> actor, Function<Class<?>, Optional<ClassModel>> code) {
        this.actor = actor;
        this.code = code;
    }

    /** Whether a message is the record that the processor has made of a public method. */
    boolean isCall(Class<?> message) {
        Class<?> generated = ActorClasses.withAccessors(actor);
        return generated != actor && generated == message.getEnclosingClass();
    }

    /** All methods that may be the handler of a message. */
    List<Found> handlers(Class<?> message) {
        List<Found> found = isCall(message)
                ? all(actor, method -> method.methodName().stringValue().equalsIgnoreCase(message.getSimpleName()))
                : all(actor, method -> method.methodType().stringValue().startsWith("(" + message.descriptorString()));
        found.removeIf(method -> method.is(AccessFlag.STATIC) || method.is(AccessFlag.ABSTRACT));
        if (found.isEmpty()) {
            throw new Finding("kay does not find its code");
        }
        return found;
    }

    /**
     * The code that a call may run; empty if that is unknown, as for a method that an unknown class may override.
     *
     * @param receiver the class of the object that is called; null if only its declared type is known
     */
    List<Found> targets(Callee callee, @Nullable Class<?> receiver) {
        Class<?> owner = load(callee.owner());
        List<Found> found = owner.isArray() ? List.of() : named(owner, callee);
        if (callee.kind() == Callee.Kind.VIRTUAL && !found.isEmpty() && !Modifier.isFinal(owner.getModifiers())
                && !found.getFirst().is(AccessFlag.FINAL) && !found.getFirst().is(AccessFlag.PRIVATE)) {
            found = receiver == null ? List.of() : named(receiver, callee);
        }
        return found.isEmpty() || found.getFirst().is(AccessFlag.ABSTRACT) ? List.of()
                : found.stream().filter(method -> !method.is(AccessFlag.ABSTRACT)).toList();
    }

    /** Counts a method that the scan enters, so that it ends soon also in a large library. */
    void enter(Found method) {
        if (++entered > MOST_METHODS) {
            throw new Finding("it goes through more methods than kay follows");
        } else if (method.is(AccessFlag.NATIVE)) {
            throw new Finding(method.shown() + " is native");
        }
    }

    /** The methods of a class and its supertypes that a call may mean. The one that it names comes first. */
    private List<Found> named(Class<?> type, Callee callee) {
        List<Found> found = all(type, method -> method.methodName().equalsString(callee.name())
                && method.methodTypeSymbol().equals(callee.type()));
        return callee.kind() == Callee.Kind.CONSTRUCTOR && !found.isEmpty() ? List.of(found.getFirst()) : found;
    }

    private List<Found> all(Class<?> type, Predicate<MethodModel> wanted) {
        Set<Class<?>> types = new LinkedHashSet<>();
        addSupertypes(type, types);
        List<Found> found = new ArrayList<>();
        for (Class<?> owner : types) {
            methods(owner).stream().filter(wanted).forEach(method -> found.add(new Found(owner, method)));
        }
        return found;
    }

    private static void addSupertypes(Class<?> type, Set<Class<?>> types) {
        if (types.add(type)) {
            if (type.getSuperclass() != null) {
                addSupertypes(type.getSuperclass(), types);
            }
            Arrays.stream(type.getInterfaces()).forEach(each -> addSupertypes(each, types));
        }
    }

    List<MethodModel> methods(Class<?> type) {
        return files.computeIfAbsent(type, _ -> code.apply(type)
                .map(ClassModel::methods)
                .orElseThrow(() -> new Finding("kay cannot read the class file of " + type.getSimpleName())));
    }

    Class<?> load(ClassDesc type) {
        return MethodType.fromMethodDescriptorString("()" + type.descriptorString(), actor.getClassLoader())
                .returnType();
    }
}
