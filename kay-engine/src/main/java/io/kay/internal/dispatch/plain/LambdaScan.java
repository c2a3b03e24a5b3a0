package io.kay.internal.dispatch.plain;

import java.io.IOException;
import java.io.InputStream;
import java.lang.IllegalArgumentException;
import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.lang.classfile.ClassFile;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.kay.KayException;
import io.kay.internal.dispatch.plain.MethodFinder.Finding;
import io.kay.internal.dispatch.plain.ValueTrace.Holds;

/**
 * Finds out from bytecode whether a lambda means what kay records of it. The lambda runs on a stand-in, whose methods
 * return 0 or null, so it may only drop a result or return it unchanged. A lambda's class has no file, but while the
 * stand-in is being called, the stack leads to the methods that have its code. One scan serves one such call.
 *
 * <p>A mistake ends the scan with a {@link Finding}, whose text continues the words "The lambda".
 */
final class LambdaScan {

    private static final StackWalker STACK =
            StackWalker.getInstance(Set.of(Option.RETAIN_CLASS_REFERENCE, Option.SHOW_HIDDEN_FRAMES));
    private static final Set<String> OF_OBJECT = Set.of("getClass", "toString", "hashCode", "equals");
    /** What is known of each place in a class, as a lambda that is scanned at each call passes the same ones. */
    private static final ClassValue<Map<String, Outcome>> PLACES = new ClassValue<>() {
        @Override
        protected Map<String, Outcome> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    /** What a method does with the result of an invocation. Each is worse than those before it. */
    private enum Outcome {
        RETURNED, DROPPED, PERHAPS_RETURNED, USED, UNREADABLE, CAUGHT
    }

    private final StandIn standIn;
    private final Class<?> lambda;
    private final boolean asks;
    /** From the method of the stand-in outwards, to the one that kay has called. */
    private final List<StackFrame> frames;

    /**
     * @param asks whether the lambda must return the result of its call
     * @param runner the type whose method runs the lambda
     */
    LambdaScan(StandIn standIn, Class<?> lambda, boolean asks, Class<?> runner) {
        this.standIn = standIn;
        this.lambda = lambda;
        this.asks = asks;
        this.frames = STACK.walk(all -> all.dropWhile(frame -> !isOfStandIn(frame))
                .takeWhile(frame -> !runner.isAssignableFrom(frame.getDeclaringClass()))
                .toList());
    }

    private static boolean isOfStandIn(StackFrame frame) {
        return Reference.class.isAssignableFrom(frame.getDeclaringClass());
    }

    /**
     * Checks all branches of the lambda's own code. Returns whether that covers each use of its class. It does not if
     * the lambda hands the stand-in to other code, or if that code depends on what the lambda has captured.
     */
    boolean checkBody() {
        if (!frames.getLast().getDeclaringClass().isAssignableFrom(lambda)) {
            return false; // another lambda or thread has got the stand-in
        }
        for (StackFrame frame : frames.reversed().subList(lambda.isHidden() ? 1 : 0, frames.size())) {
            if (isOfStandIn(frame)) {
                return true;
            }
            MethodModel method = read(frame).orElse(null);
            if (method == null) {
                return false;
            } else if (!method.flags().has(AccessFlag.BRIDGE)) {
                boolean isAlwaysThisCode = !lambda.isHidden() || lambda.getDeclaredFields().length == 0
                        || method.flags().has(AccessFlag.STATIC) || method.flags().has(AccessFlag.PRIVATE);
                return isAlwaysThisCode && checkUses(frame.getDeclaringClass(), ValueTrace.ofLastParameter(method));
            }
        }
        return false;
    }

    private boolean checkUses(Class<?> owner, ValueTrace method) {
        boolean isComplete = true;
        for (Map.Entry<Integer, List<Holds>> use : method.uses.entrySet()) {
            List<Holds> operands = use.getValue();
            boolean isReceiver =
                    operands.getFirst() == Holds.YES && operands.stream().skip(1).allMatch(Holds.NO::equals);
            switch (method.code.get(use.getKey())) {
                case InvokeInstruction call when isReceiver && call.opcode() != Opcode.INVOKESTATIC ->
                    checkCall(owner, method, use.getKey(), call);
                case FieldInstruction field when isReceiver && field.opcode() != Opcode.PUTSTATIC ->
                    throw new Finding("uses the field " + standIn.member(field.name().stringValue()));
                case BranchInstruction _,TypeCheckInstruction _ -> {}
                default -> isComplete = false;
            }
        }
        return isComplete;
    }

    private void checkCall(Class<?> owner, ValueTrace method, int at, InvokeInstruction call) {
        String name = call.name().stringValue();
        if (OF_OBJECT.contains(name)) {
            return;
        } else if (!standIn.overrides(name)) {
            throw new Finding("calls " + standIn.member(name) + ", which is no handler");
        } else if (method.ofResult(at).reaches(at)) {
            throw new Finding("calls " + standIn.member(name) + " in a loop");
        }
        require(outcome(owner, method, at), ValueTrace.resultSlots(call) > 0, name, owner);
    }

    /** Checks what each method on the stack will do with the result of the call that is being made. */
    void checkCallers() {
        String name = frames.getFirst().getMethodName();
        boolean hasResult = !frames.getFirst().getDescriptor().endsWith(")V");
        if (hasResult && !frames.getLast().getDeclaringClass().isAssignableFrom(lambda)) {
            throw new Finding("leaves the call of " + standIn.member(name) + " to another lambda or thread");
        }
        for (int i = 1; i < frames.size(); i++) {
            StackFrame frame = frames.get(i);
            String callee = frames.get(i - 1).getMethodName();
            if (!onlyForwards(frame.getDeclaringClass())) {
                Outcome outcome = PLACES.get(frame.getDeclaringClass())
                        .computeIfAbsent(frame.getMethodName() + frame.getDescriptor() + frame.getByteCodeIndex(),
                                _ -> outcome(frame, callee));
                require(outcome, hasResult, name, frame.getDeclaringClass());
                hasResult &= outcome != Outcome.DROPPED;
            }
        }
    }

    /** The classes of lambdas, method handles and reflection pass a result on as it is. */
    private static boolean onlyForwards(Class<?> owner) {
        return owner.isHidden() || owner.getPackageName().matches("java\\.lang\\.(invoke|reflect)|jdk\\.internal\\..*");
    }

    private void require(Outcome outcome, boolean hasResult, String name, Class<?> owner) {
        String call = standIn.member(name);
        if (outcome == Outcome.CAUGHT) {
            throw new Finding("catches the failure of " + call);
        } else if (hasResult && outcome == Outcome.USED) {
            throw new Finding("uses the result of " + call);
        } else if (hasResult && outcome == Outcome.UNREADABLE) {
            throw new Finding("may use the result of " + call + " in " + owner.getName()
                    + ", whose class file is missing or has changed");
        } else if (hasResult && asks && outcome != Outcome.RETURNED) {
            throw new Finding("may return another value than the result of " + call);
        }
    }

    /** An agent such as JaCoCo moves the instructions. Then each invocation with the callee's name may be the one. */
    private static Outcome outcome(StackFrame frame, String callee) {
        ValueTrace method = read(frame).map(ValueTrace::ofLastParameter).orElse(null);
        if (method == null) {
            return Outcome.UNREADABLE;
        }
        List<Outcome> named = new ArrayList<>();
        int offset = 0;
        for (int at = 0; at < method.code.size(); at++) {
            Instruction instruction = method.code.get(at);
            if (instruction instanceof InvokeInstruction call && method.reaches(at) && (call.name().equalsString(callee)
                    || call.owner().asInternalName().equals("java/lang/invoke/MethodHandle"))) {
                named.add(outcome(frame.getDeclaringClass(), method, at));
                if (offset == frame.getByteCodeIndex()) {
                    return named.getLast();
                }
            }
            offset += instruction.sizeInBytes();
        }
        Outcome worst = named.stream().max(Outcome::compareTo).orElse(Outcome.UNREADABLE);
        return worst == Outcome.DROPPED && named.contains(Outcome.RETURNED) ? Outcome.PERHAPS_RETURNED : worst;
    }

    private static Outcome outcome(Class<?> owner, ValueTrace method, int at) {
        if (method.catchesAround(at)
                .stream()
                .flatMap(handler -> handler.catchType().stream())
                .anyMatch(caught -> isOfKay(caught, owner))) {
            return Outcome.CAUGHT;
        }
        ValueTrace result = method.ofResult(at);
        return !result.uses.isEmpty() ? Outcome.USED
                : !result.mayReturnIt() ? Outcome.DROPPED
                        : result.mayReturnOther() ? Outcome.PERHAPS_RETURNED : Outcome.RETURNED;
    }

    private static boolean isOfKay(ClassEntry exception, Class<?> user) {
        try {
            return KayException.class.isAssignableFrom(
                    Class.forName(exception.asInternalName().replace('/', '.'), false, user.getClassLoader()));
        } catch (ClassNotFoundException _) {
            return false;
        }
    }

    private static Optional<MethodModel> read(StackFrame frame) {
        Class<?> owner = frame.getDeclaringClass();
        try (InputStream file = owner.getResourceAsStream("/" + owner.getName().replace('.', '/') + ".class")) {
            return file == null ? Optional.empty()
                    : ClassFile.of()
                            .parse(file.readAllBytes())
                            .methods()
                            .stream()
                            .filter(method -> method.methodName().equalsString(frame.getMethodName())
                                    && method.methodType().equalsString(frame.getDescriptor())
                                    && method.code().isPresent())
                            .findFirst();
        } catch (IOException | IllegalArgumentException _) { // such as a file that its loader decrypts
            return Optional.empty();
        }
    }
}
