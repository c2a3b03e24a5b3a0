package io.kay.internal.dispatch.plain;

import java.lang.classfile.Instruction;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Actors;
import io.kay.annotation.ActorType;
import io.kay.internal.dispatch.plain.KnownObjects.Made;
import io.kay.internal.dispatch.plain.KnownObjects.Shared;
import io.kay.internal.dispatch.plain.KnownObjects.Value;
import io.kay.internal.dispatch.plain.MethodFinder.Finding;
import io.kay.internal.dispatch.plain.MethodFinder.Found;
import io.kay.internal.guard.ActorClasses;

/**
 * Proves from bytecode that a method does nothing that would outlast the rollback of its transaction. It reads the
 * real objects in the fields, so it follows calls through interfaces too. A change of an object that was there before
 * the run is an effect, and so is whatever it cannot follow. It serves one scan, on the thread of the transaction.
 */
public final class EffectScan {

    private static final Value OTHER = KnownObjects.OTHER;
    private static final int MOST_RUNS = 20_000;

    /** What a framework knows of its beans. */
    public interface Beans {

        /** Whether a method of a library only computes, reads or observes. */
        boolean isHarmless(Class<?> owner, String method);

        /**
         * What runs in the place of a method, as behind a proxy; null if its own code does.
         *
         * @param argument the class of the first argument, if that is known
         * @throws RuntimeException made by {@link #effect}
         */
        @Nullable
        List<Call> behind(Object receiver, Method method, @Nullable Class<?> argument);
    }

    /** A method of an object. It gets the arguments of the call that it stands for, if it has the same parameters. */
    public record Call(Object receiver, Method method) {}

    /**
     * What a scan has found.
     *
     * @param effect a clause for users, such as "Mailer.send uses MailSender.send"; null if there is none
     */
    public record Verdict(@Nullable String effect, List<BooleanSupplier> premises) {

        /** Whether the fields that the scan has read still have their objects. */
        public boolean holds() {
            return premises.stream().allMatch(BooleanSupplier::getAsBoolean);
        }
    }

    private record Run(Found method, List<Value> arguments) {}

    private final Beans beans;
    private final MethodFinder finder;
    private final KnownObjects objects = new KnownObjects();
    private final Map<Run, Value> results = new HashMap<>();
    private final Set<Run> running = new HashSet<>();
    private final Set<Run> recursive = new HashSet<>();
    private final Set<Found> entered = new HashSet<>();
    private final Set<List<Object>> dispatching = new HashSet<>();
    /** The first call for which this pass knew no receiver. A later pass may know one. */
    private @Nullable Finding unresolved;

    private EffectScan(Beans beans, Class<?> application) {
        this.beans = beans;
        this.finder = new MethodFinder(application);
    }

    /**
     * Scans a call, and the interceptors around it.
     *
     * @param application a class of the application, whose loader finds all others
     * @param arguments null for each that is mere data
     * @param data the classes that such arguments consist of
     */
    public static Verdict of(Class<?> application, Call call, Supplier<List<Call>> around,
            List<@Nullable Object> arguments, Set<Class<?>> data, Beans beans) {
        EffectScan scan = new EffectScan(beans, application);
        data.forEach(scan.objects::made);
        String effect = null;
        try {
            scan.settle(call, around.get(), arguments);
        } catch (Finding finding) {
            effect = finding.getMessage();
        } catch (RuntimeException | LinkageError e) { // as for a missing class, or a list that another thread changes
            effect = "kay cannot follow its code (" + e + ")";
        }
        return new Verdict(effect, scan.objects.premises());
    }

    /** Ends a scan with a clause for users. */
    public static RuntimeException effect(String clause) {
        return new Finding(clause);
    }

    /** A call may reach an object that the scan meets only later. So it starts again until it meets no new one. */
    private void settle(Call call, List<Call> around, List<@Nullable Object> arguments) {
        List<Value> slots = new ArrayList<>();
        Class<?>[] types = call.method.getParameterTypes();
        for (int i = 0; i < types.length; i++) {
            slots.addAll(Collections.nCopies(TypeKind.from(types[i]).slotSize(), objects.valueOf(arguments.get(i))));
        }
        int known;
        do {
            known = objects.count();
            results.clear();
            unresolved = null;
            around.forEach(each -> objects.lose(stand(each, "an interceptor", null, List.of())));
            objects.lose(stand(call, "it", Callee.ofMethod(call.method), slots));
        } while (objects.count() > known);
        if (unresolved != null) {
            throw unresolved;
        }
    }

    /** Follows a call that stands for another one. */
    private Value stand(Call call, String caller, @Nullable Callee original, List<Value> arguments) {
        Callee callee = Callee.ofMethod(call.method);
        List<Value> slots = new ArrayList<>(List.of(new Shared(call.receiver)));
        if (original != null && original.type().parameterList().equals(callee.type().parameterList())) {
            slots.addAll(arguments);
        } else {
            arguments.forEach(objects::lose);
        }
        return call(caller, callee, padded(callee, slots));
    }

    private static List<Value> padded(Callee callee, List<Value> first) {
        int count = MethodFlow.slotsOf(callee.type()) + (callee.kind() == Callee.Kind.STATIC ? 0 : 1);
        return Stream.concat(first.stream(), Collections.nCopies(count - first.size(), OTHER).stream()).toList();
    }

    private Value call(String caller, Callee callee, List<Value> arguments) {
        Class<?> owner = finder.load(callee.owner());
        Value receiver = callee.hasReceiver() ? arguments.getFirst() : OTHER;
        if (KnownCode.joinsTransaction(owner) && callee.name().matches("subscribe|watch.*")) {
            throw new Finding(uses(caller, callee));
        } else if (KnownCode.joinsTransaction(owner) || beans.isHarmless(owner, callee.name())
                || receiver.equals(new Made(Actors.class))) {
            handOver(caller, callee, arguments);
            // A reference to an instance is as harmless as its source, whichever supertype the code calls it by.
            return owner == Actors.class && callee.name().matches("of|existing") ? new Made(Actors.class) : OTHER;
        } else if (callee.kind() != Callee.Kind.VIRTUAL) {
            return enter(caller, callee, owner, arguments);
        }
        return switch (receiver) {
            case Shared shared -> callShared(caller, callee, shared.object(), arguments);
            case Made made -> enter(caller, callee, made.type(), arguments);
            default -> callAny(caller, callee, owner, arguments);
        };
    }

    private Value callShared(String caller, Callee callee, Object receiver, List<Value> arguments) {
        Class<?> type = receiver.getClass();
        if (type.isArray() || (KnownCode.isOfJdk(type) && !Proxy.isProxyClass(type))) {
            return callJdk(caller, callee, arguments);
        }
        List<Value> given = arguments.subList(1, arguments.size());
        Optional<Method> method = ActorClasses.methods(type)
                .filter(each -> each.getName().equals(callee.name()) && !each.getDeclaringClass().isHidden()
                        && Callee.ofMethod(each).type().equals(callee.type()))
                .findFirst();
        Class<?> first = !given.isEmpty() && given.getFirst() instanceof Made made ? made.type() : null;
        List<Call> behind = method.isEmpty() ? null : beans.behind(receiver, method.get(), first);
        if (behind != null) {
            if (behind.isEmpty()) {
                handOver(caller, callee, arguments);
            }
            return behind.stream().map(each -> stand(each, caller, callee, given)).reduce(objects::merge).orElse(OTHER);
        } else if (type.isHidden()) {
            callLambda(receiver, given);
            return enter(caller, callee, type.getInterfaces()[0], arguments);
        } else if (Proxy.isProxyClass(type)) { // only a default method has code
            Class<?> declaring = Stream.of(type.getInterfaces())
                    .filter(each -> finder.load(callee.owner()).isAssignableFrom(each) && !KnownCode.isOfJdk(each)
                            && !finder.targets(callee, each).isEmpty())
                    .findFirst()
                    .orElseThrow(() -> new Finding(uses(caller, callee)));
            return enter(caller, callee, declaring, arguments);
        }
        return enter(caller, callee, type, arguments);
    }

    /** A lambda has no class file. So each lambda counts that its class makes with the same interface and captures. */
    private void callLambda(Object lambda, List<Value> arguments) {
        Class<?> type = lambda.getClass();
        Class<?> host = finder.load(ClassDesc.of(type.getName().replaceFirst("\\$\\$Lambda.*", "")));
        List<Field> fields = List.of(type.getDeclaredFields());
        List<Value> captured = new ArrayList<>();
        fields.forEach(field -> captured
                .addAll(Collections.nCopies(TypeKind.from(field.getType()).slotSize(), objects.read(field, lambda))));
        arguments.forEach(objects::lose);
        List<ClassDesc> types = fields.stream().map(field -> Callee.describe(field.getType())).toList();
        List<InvokeDynamicInstruction> sites = finder.methods(host)
                .stream()
                .flatMap(method -> method.code().stream().flatMap(code -> code.elementStream()))
                .flatMap(step -> step instanceof InvokeDynamicInstruction site ? Stream.of(site) : Stream.empty())
                .filter(site -> Callee.of(site).isPresent() && site.typeSymbol().parameterList().equals(types)
                        && finder.load(site.typeSymbol().returnType()).isInstance(lambda))
                .toList();
        if (sites.isEmpty()) {
            throw new Finding("kay does not find the code of a lambda of " + host.getSimpleName());
        }
        sites.forEach(site -> link(host.getSimpleName(), Callee.of(site).orElseThrow(), captured));
    }

    /** A lambda counts as called where it is made. Nobody knows who gets its result. */
    private void link(String caller, Callee target, List<Value> captured) {
        List<Value> slots = new ArrayList<>(captured);
        if (target.kind() == Callee.Kind.CONSTRUCTOR) {
            slots.addFirst(objects.made(finder.load(target.owner())));
        }
        objects.lose(call(caller, target, padded(target, slots)));
    }

    /** The receiver is any object that the scan has lost sight of, or data that harmless code has returned. */
    private Value callAny(String caller, Callee callee, Class<?> owner, List<Value> arguments) {
        List<Value> receivers = new ArrayList<>(objects.mayBe(owner));
        if (owner.isArray() || KnownCode.isOfJdk(owner)) {
            var _ = callJdk(caller, callee, arguments);
        } else if (owner.isAnnotationPresent(ActorType.class)) {
            handOver(caller, callee, arguments);
        } else if (!finder.targets(callee, owner).isEmpty()) {
            objects.lose(enter(caller, callee, owner, arguments));
        } else if (receivers.isEmpty() && unresolved == null && !KnownCode.isGetter(callee)) {
            unresolved = new Finding(uses(caller, callee) + ", whose code kay does not know");
        }
        callEach(caller, callee, receivers, arguments);
        return OTHER;
    }

    private void callEach(String caller, Callee callee, List<Value> receivers, List<Value> arguments) {
        for (Value receiver : receivers) {
            List<Value> slots = new ArrayList<>(arguments);
            slots.set(0, receiver);
            List<Object> key = List.of(callee, slots);
            if (!KnownCode.isPure(callee) && dispatching.add(key)) {
                objects.lose(call(caller, callee, slots));
                dispatching.remove(key);
            }
        }
    }

    private Value enter(String caller, Callee callee, Class<?> type, List<Value> arguments) {
        if (type.isInterface() && callee.kind() == Callee.Kind.VIRTUAL && KnownCode.isOfJdk(type)) {
            arguments.forEach(objects::lose); // a lambda, whose code is followed by itself
            return OTHER;
        } else if (type.isArray() || KnownCode.isOfJdk(type)) {
            return callJdk(caller, callee, arguments);
        }
        List<Found> targets = finder.targets(callee, type);
        if (targets.isEmpty() && type.isInterface()) { // likewise
            arguments.forEach(objects::lose);
            return OTHER;
        } else if (targets.isEmpty()) {
            throw new Finding(uses(caller, callee) + ", whose code kay does not know");
        }
        return targets.stream()
                .limit(targets.getFirst().owner().isInterface() ? targets.size() : 1)
                .map(target -> KnownCode.isOfJdk(target.owner()) || KnownCode.joinsTransaction(target.owner())
                        ? inherit(caller, callee, target.owner(), arguments)
                        : follow(caller, callee, target, arguments))
                .reduce(objects::merge)
                .orElseThrow();
    }

    private Value inherit(String caller, Callee callee, Class<?> owner, List<Value> arguments) {
        Callee declared = new Callee(Callee.describe(owner), callee.name(), callee.type(), callee.kind());
        return KnownCode.isOfJdk(owner) ? callJdk(caller, declared, arguments) : call(caller, declared, arguments);
    }

    private Value callJdk(String caller, Callee callee, List<Value> arguments) {
        Class<?> owner = finder.load(callee.owner());
        Object shared = !arguments.isEmpty() && arguments.getFirst() instanceof Shared first ? first.object() : null;
        if (shared != null && callee.kind() != Callee.Kind.CONSTRUCTOR && KnownCode.mayChange(shared, callee)) {
            throw new Finding(uses(caller, callee) + " on an object that outlasts the transaction");
        } else if (!KnownCode.staysInProcess(owner, callee.name())) {
            throw new Finding(uses(caller, callee));
        } else if (shared != null && callee.hasReceiver()) {
            objects.loseContent(shared);
            handOver(caller, callee, Stream.concat(Stream.of(OTHER), arguments.stream().skip(1)).toList());
            return KnownCode.returnsView(shared, callee) ? arguments.getFirst() : OTHER;
        }
        handOver(caller, callee, arguments);
        return OTHER;
    }

    /** Code that the scan does not read may keep its arguments, and call those that it takes by an interface. */
    private void handOver(String caller, Callee callee, List<Value> arguments) {
        int slot = callee.kind() == Callee.Kind.STATIC ? 0 : 1;
        for (ClassDesc parameter : callee.type().parameterList()) {
            Value argument = arguments.get(slot);
            slot += TypeKind.from(parameter).slotSize();
            objects.lose(argument);
            Class<?> type = finder.load(parameter);
            for (Callee callback : KnownCode.callbacks(type)) {
                callEach(caller, callback, argument.equals(OTHER) ? objects.mayBe(type) : List.of(argument),
                        padded(callback, List.of()));
            }
        }
    }

    /** A finding within a library is told as the call of that library, which the user can find. */
    private Value follow(String caller, Callee callee, Found method, List<Value> arguments) {
        Run run = new Run(method, List.copyOf(arguments));
        Value known = results.putIfAbsent(run, OTHER);
        if (known != null) {
            if (running.contains(run)) {
                recursive.add(run);
            }
            return known;
        } else if (results.size() > MOST_RUNS) {
            throw new Finding("it goes through more methods than kay follows");
        } else if (entered.add(method)) {
            finder.enter(method);
        }
        running.add(run);
        try {
            Value result = new Flow(method).resultFor(arguments);
            if (recursive.contains(run)) {
                objects.lose(result);
            }
            results.put(run, result);
            return result;
        } catch (Finding inside) {
            throw vendor(method.owner()).equals(vendor(finder.actor)) || callee.name().startsWith("lambda$") ? inside
                    : new Finding(uses(caller, callee));
        } finally {
            running.remove(run);
        }
    }

    private static List<String> vendor(Class<?> type) {
        return Stream.of(type.getPackageName().split("\\.", -1)).limit(2).toList();
    }

    private static String uses(String caller, Callee callee) {
        String owner = callee.owner().displayName().replace('$', '.');
        return caller + (callee.kind() == Callee.Kind.CONSTRUCTOR ? " makes a " + owner
                : " uses " + owner + "." + callee.name());
    }

    /** Follows the objects through one method. */
    private final class Flow extends MethodFlow<Value> {

        private final String name;
        private @Nullable Value result;

        Flow(Found found) {
            super(found.model(), OTHER);
            this.name = found.shown();
        }

        Value resultFor(List<Value> arguments) {
            run(0, arguments);
            return result == null ? OTHER : result;
        }

        @Override
        Value merge(Value one, Value another) {
            return objects.merge(one, another);
        }

        @Override
        void step(int at, Instruction instruction) {
            switch (instruction) {
                case FieldInstruction field -> access(field);
                case InvokeInstruction call ->
                    push(call.typeSymbol().returnType(), call(name, Callee.ofCall(call), take(slotsOf(call))));
                case InvokeDynamicInstruction dynamic -> link(dynamic);
                case NewObjectInstruction made -> slots.add(objects.made(finder.load(made.className().asSymbol())));
                case NewPrimitiveArrayInstruction _,NewReferenceArrayInstruction _,NewMultiArrayInstruction _ -> {
                    var _ = apply(instruction);
                    slots.set(slots.size() - 1, new Made(Object[].class));
                }
                case ArrayLoadInstruction _ -> {
                    if (apply(instruction).getFirst() instanceof Shared array) {
                        objects.loseContent(array.object());
                    }
                }
                case ArrayStoreInstruction store -> {
                    List<Value> operands = apply(instruction);
                    objects.lose(operands.getLast());
                    requireOwn(operands.getFirst(), store.typeKind() == TypeKind.REFERENCE ? Object[].class
                            : finder.load(store.typeKind().upperBound().arrayType()), "an array");
                }
                case ReturnInstruction _ ->
                    apply(instruction).forEach(value -> result = result == null ? value : merge(result, value));
                default -> {
                    var _ = apply(instruction); // the others compute, or only look at an object
                }
            }
        }

        private void access(FieldInstruction access) {
            Class<?> owner = finder.load(access.owner().asSymbol());
            String field = access.name().stringValue();
            switch (access.opcode()) {
                case GETSTATIC -> push(access.typeSymbol(),
                        KnownCode.isOfJdk(owner) ? OTHER : objects.read(field(owner, field), null));
                case GETFIELD -> push(access.typeSymbol(), objects.readOf(slots.removeLast(), field(owner, field)));
                case PUTSTATIC -> throw new Finding(name + " changes the field " + field);
                default -> {
                    List<Value> operands = apply(access);
                    objects.lose(operands.getLast());
                    requireOwn(operands.getFirst(), owner, "the field " + field);
                }
            }
        }

        private void requireOwn(Value changed, Class<?> type, String what) {
            if (changed instanceof Shared
                    || (changed.equals(OTHER) && objects.mayBe(type).stream().anyMatch(Shared.class::isInstance))) {
                throw new Finding(name + " changes " + what);
            }
        }

        private static Field field(Class<?> owner, String name) {
            return ActorClasses.hierarchy(owner)
                    .flatMap(type -> Stream.of(type.getDeclaredFields()))
                    .filter(field -> field.getName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new Finding("kay does not find the field " + name));
        }

        private void link(InvokeDynamicInstruction dynamic) {
            List<Value> captured = take(slotsOf(dynamic.typeSymbol()));
            ClassDesc type = dynamic.typeSymbol().returnType();
            Optional<Callee> target = Callee.of(dynamic);
            if (target.isPresent()) {
                EffectScan.this.link(name, target.get(), captured);
            } else if (!KnownCode.isOfJdk(finder.load(dynamic.bootstrapMethod().owner()))) {
                throw new Finding(name + " has code that is linked when it runs");
            }
            push(type, target.isPresent() ? objects.made(finder.load(type)) : OTHER);
        }

        private void push(ClassDesc type, Value value) {
            slots.addAll(Collections.nCopies(TypeKind.from(type).slotSize(), type.isPrimitive() ? OTHER : value));
        }
    }
}
