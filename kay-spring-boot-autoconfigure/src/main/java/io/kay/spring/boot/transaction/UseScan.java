package io.kay.spring.boot.transaction;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

import io.kay.annotation.ActorType;
import io.kay.internal.guard.ActorClasses;
import io.kay.spring.boot.transaction.Uses.Kind;

/**
 * Reads from bytecode whether a bean's method uses actors, and what else it uses. It follows the application's own code
 * by declared types, and not by objects as the scan for {@link Repetitions} does. So it needs neither beans nor
 * arguments, and finds the same among the mocks of a test. What it overlooks is refused when it runs, by
 * {@link ForeignTransactions} or by the {@link StandIns}. It serves one method, on one thread.
 */
final class UseScan {

    private static final int MOST_METHODS = 1000;
    private static final int DEEPEST = 50;
    private static final Uses UNKNOWN = Uses.of(Kind.UNKNOWN);

    private final Class<?> bean;
    private final List<Class<?>> beanClasses;
    private final TransactionAttributeSource attributes;
    private final LibraryUses libraries;
    private final Map<Class<?>, Optional<ClassModel>> files;
    private final Map<Run, Uses> known = new HashMap<>();
    private int depth;

    /** The method that an instruction names. */
    private record Call(Class<?> owner, String name, MethodTypeDesc type, boolean virtual) {

        boolean names(MethodModel method) {
            return method.methodName().equalsString(name) && method.methodTypeSymbol().equals(type);
        }
    }

    /** @param lambdas what the lambdas among its arguments use, by their interfaces */
    private record Run(Class<?> receiver, Call call, Map<ClassDesc, Uses> lambdas) {}

    private record Code(Class<?> owner, List<CodeElement> steps) {}

    /** @param files the class files that earlier scans have read */
    UseScan(Class<?> bean, List<Class<?>> beanClasses, TransactionAttributeSource attributes, LibraryUses libraries,
            Map<Class<?>, Optional<ClassModel>> files) {
        this.files = files;
        this.bean = bean;
        this.beanClasses = beanClasses;
        this.attributes = attributes;
        this.libraries = libraries;
    }

    Uses of(Method method) {
        Uses uses = follow(new Run(bean, new Call(bean, method.getName(), typeOf(method), true), Map.of()));
        return Stream.of(method.getParameterTypes())
                .anyMatch(type -> type.isAnnotationPresent(FunctionalInterface.class))
                        ? uses.and(UNKNOWN)
                        : uses;
    }

    private static MethodTypeDesc typeOf(Method method) {
        return MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .describeConstable()
                .orElseThrow();
    }

    private Uses follow(Run run) {
        Uses uses = known.putIfAbsent(run, Uses.NOTHING); // a recursion adds nothing
        if (uses != null) {
            return uses;
        }
        depth++;
        try {
            uses = known.size() > MOST_METHODS || depth > DEEPEST ? UNKNOWN
                    : codeOf(run.receiver, run.call).map(code -> read(run, code)).orElse(UNKNOWN);
        } catch (TypeNotPresentException | LinkageError _) { // the code names a class that is absent
            uses = UNKNOWN;
        }
        depth--;
        known.put(run, uses);
        return uses;
    }

    private Optional<Code> codeOf(Class<?> receiver, Call call) {
        return ActorClasses.hierarchy(receiver)
                .flatMap(type -> files.computeIfAbsent(type, ActorClasses::file)
                        .stream()
                        .flatMap(file -> file.methods().stream())
                        .filter(call::names)
                        .flatMap(method -> method.code().stream())
                        .map(code -> new Code(type, code.elementList())))
                .findFirst();
    }

    private Uses read(Run run, Code code) {
        Uses inherited = libraries.of(code.owner, run.call.name);
        if (inherited != null) {
            return inherited;
        }
        Map<ClassDesc, Uses> lambdas = new HashMap<>(run.lambdas);
        Uses all = Uses.NOTHING;
        boolean always = true;
        for (CodeElement step : code.steps) {
            Uses uses = switch (step) {
                case InvokeInstruction call -> call(run.receiver, callOf(call), lambdas);
                case InvokeDynamicInstruction site when site.bootstrapArgs().size() > 2
                        && site.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                        && site.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target -> {
                    Uses body = call(run.receiver, callOf(target), lambdas).withCallsAtMost(0);
                    lambdas.put(site.typeSymbol().returnType(), body);
                    yield body.perhaps();
                }
                case FieldInstruction field when field.opcode() == Opcode.PUTFIELD
                        && LibraryUses.isEntity(load(field.owner().asSymbol())) ->
                    Uses.of(Kind.STORE);
                case NewObjectInstruction made when load(made.className().asSymbol()).isAnonymousClass() -> UNKNOWN;
                default -> Uses.NOTHING;
            };
            all = all.and(always ? uses : uses.withCallsAtMost(0));
            always &= !(step instanceof BranchInstruction || step instanceof ReturnInstruction
                    || step instanceof TableSwitchInstruction || step instanceof LookupSwitchInstruction);
        }
        return all;
    }

    private Call callOf(InvokeInstruction call) {
        return new Call(load(call.owner().asSymbol()), call.name().stringValue(), call.typeSymbol(),
                call.opcode() == Opcode.INVOKEVIRTUAL || call.opcode() == Opcode.INVOKEINTERFACE);
    }

    private Call callOf(DirectMethodHandleDesc target) {
        return new Call(load(target.owner()), target.methodName(),
                MethodTypeDesc.ofDescriptor(target.lookupDescriptor()), target.kind().name().endsWith("VIRTUAL"));
    }

    private Uses call(Class<?> self, Call call, Map<ClassDesc, Uses> lambdas) {
        Class<?> owner = call.owner;
        Map<ClassDesc, Uses> handed = new HashMap<>(lambdas);
        Uses lambda = owner.describeConstable().map(handed::get).orElse(null);
        if (lambda != null && call.virtual) {
            return lambda;
        } else if (owner.isAnnotationPresent(ActorType.class) && call.virtual) {
            return new Uses(Set.of(Kind.ACTORS, Kind.ACTORS_SOMEWHERE),
                    changes(owner, call, new HashSet<>()) ? owner.getSimpleName() + "." + call.name : null, null, 1);
        }
        if (!call.name.startsWith("lambda$")) {
            handed.keySet().retainAll(call.type.parameterList());
        }
        Uses library = libraries.of(owner, call.name);
        if (library != null) {
            return LibraryUses.runsLambdasAtOnce(owner) ? handed.values().stream().reduce(library, Uses::and) : library;
        } else if (!isOfApplication(owner)) {
            return UNKNOWN;
        } else if (!call.virtual || (!owner.isInterface() && owner.isAssignableFrom(self))) {
            return follow(new Run(call.virtual ? self : owner, call, handed));
        }
        List<Uses> each = receivers(owner).map(type -> through(new Run(type, call, handed))).toList();
        return each.size() == 1 ? each.getFirst() : each.stream().reduce(Uses::and).orElse(UNKNOWN).perhaps();
    }

    private Stream<Class<?>> receivers(Class<?> type) {
        if (type.isSealed() && Modifier.isAbstract(type.getModifiers())) {
            return Stream.of(type.getPermittedSubclasses()).flatMap(this::receivers);
        }
        List<Class<?>> beans = beanClasses.stream().filter(type::isAssignableFrom).toList();
        return beans.isEmpty() ? Stream.of(type) : beans.stream();
    }

    /** Follows a call to another object, whose proxy may take it out of the transaction. */
    private Uses through(Run run) {
        Method method = ActorClasses.methods(run.receiver)
                .filter(each -> each.getName().equals(run.call.name) && typeOf(each).equals(run.call.type))
                .findFirst()
                .orElse(null);
        if (method == null || AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(run.receiver, Async.class)) {
            return UNKNOWN;
        }
        TransactionAttribute attribute = attributes.getTransactionAttribute(method, run.receiver);
        if (attribute == null) {
            return follow(run);
        }
        return switch (attribute.getPropagationBehavior()) {
            case TransactionDefinition.PROPAGATION_REQUIRES_NEW, TransactionDefinition.PROPAGATION_NOT_SUPPORTED,
                    TransactionDefinition.PROPAGATION_NEVER ->
                Uses.of(Kind.OUTSIDE);
            default -> follow(run).withCallsAtMost(1);
        };
    }

    /** Whether a handler plainly changes its instance. A collection that the handler makes itself may be an answer. */
    private boolean changes(Class<?> actor, Call handler, Set<Call> seen) {
        List<CodeElement> steps =
                seen.add(handler) ? codeOf(actor, handler).map(Code::steps).orElse(List.of()) : List.of();
        boolean makesCollection = steps.stream()
                .anyMatch(step -> step instanceof NewObjectInstruction made
                        && made.className().asInternalName().startsWith("java/util/"));
        return steps.stream().anyMatch(step -> switch (step) {
            case FieldInstruction field ->
                field.opcode() == Opcode.PUTFIELD && load(field.owner().asSymbol()).isAssignableFrom(actor);
            case InvokeInstruction instruction -> {
                Call call = callOf(instruction);
                yield call.owner == actor ? call.virtual && changes(actor, call, seen)
                        : LibraryUses.changesInstance(call.owner, call.name, makesCollection);
            }
            default -> false;
        });
    }

    /** The other modules of an application have jars of their own, but their packages begin alike. */
    private boolean isOfApplication(Class<?> type) {
        return vendor(type).equals(vendor(bean)) || Objects.equals(type.getProtectionDomain().getCodeSource(),
                bean.getProtectionDomain().getCodeSource());
    }

    private static List<String> vendor(Class<?> type) {
        return Stream.of(type.getPackageName().split("\\.", -1)).limit(2).toList();
    }

    private Class<?> load(ClassDesc type) {
        return MethodType.fromMethodDescriptorString("()" + type.descriptorString(), bean.getClassLoader())
                .returnType();
    }
}
