package io.kay.internal.dispatch.plain;

import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.kay.internal.dispatch.plain.MethodFinder.Finding;
import io.kay.internal.dispatch.plain.MethodFinder.Found;

/**
 * Proves from bytecode that a handler neither changes nor keeps any mutable part of its message. It follows these parts through the
 * stack, the local variables and each method that gets one. A lambda may keep a part if it only reads it. Any doubt is a {@link Finding}.
 */
final class ArgumentScan {

    private static final String UNKNOWN = "passes it to code that kay cannot follow";

    /** What a slot may hold. */
    private enum Value {
        OTHER,
        /** Certainly the actor, so that a call on it can be followed. */
        ACTOR,
        /** An array of the message, whose elements cannot change. */
        FLAT,
        /** Any part of the message that may change, or contain such a part. */
        DEEP;

        boolean isShared() {
            return this == FLAT || this == DEEP;
        }

        Value or(Value other) {
            Value wider = compareTo(other) > 0 ? this : other;
            return this == other || wider.isShared() ? wider : OTHER;
        }
    }

    private record Call(Found method, List<Value> arguments) {}

    private final MethodFinder finder;
    private final Map<Call, Value> results = new HashMap<>();

    ArgumentScan(MethodFinder finder) {
        this.finder = finder;
    }

    void requireOnlyReads(Class<?> message) {
        for (Found handler : finder.handlers(message)) {
            List<Value> arguments = new ArrayList<>(List.of(Value.ACTOR));
            for (ClassDesc type : handler.model().methodTypeSymbol().parameterList()) {
                boolean isOfMessage = arguments.size() == 1 || finder.isCall(message);
                push(arguments, type, isOfMessage ? Value.DEEP : Value.OTHER);
            }
            if (follow(handler, arguments).isShared()) {
                throw new Finding(handler.shown() + " returns it");
            }
        }
    }

    /** Adds the slots of a value, as far as its declared type lets it be a mutable part. */
    private void push(List<Value> slots, ClassDesc type, Value value) {
        Value narrowed = value;
        if (value.isShared()) {
            Class<?> declared = finder.load(type);
            narrowed = isImmutable(declared, new HashSet<>()) ? Value.OTHER
                    : declared.isArray() && isImmutable(declared.componentType(), new HashSet<>()) ? Value.FLAT : value;
        }
        slots.addAll(Collections.nCopies(TypeKind.from(type).slotSize(), narrowed));
    }

    private static boolean isImmutable(Class<?> type, Set<Class<?>> records) {
        return KnownCode.isImmutable(type) || (type.isRecord() && (!records.add(type)
                || Arrays.stream(type.getRecordComponents()).allMatch(part -> isImmutable(part.getType(), records))));
    }

    /** Returns what a method may return. A recursive call counts as returning a part. */
    private Value follow(Found method, List<Value> arguments) {
        Call call = new Call(method, List.copyOf(arguments));
        Value result = results.putIfAbsent(call, Value.DEEP);
        if (result == null) {
            finder.enter(method);
            result = new Flow(method).resultFor(arguments);
            results.put(call, result);
        }
        return result;
    }

    /** Follows the parts of the message through one method. */
    private final class Flow extends MethodFlow<Value> {

        private final Found found;
        private Value result = Value.OTHER;

        Flow(Found found) {
            super(found.model(), Value.OTHER);
            this.found = found;
        }

        Value resultFor(List<Value> arguments) {
            run(0, arguments);
            return result;
        }

        @Override
        Value merge(Value one, Value another) {
            return one.or(another);
        }

        @Override
        void step(int at, Instruction instruction) {
            switch (instruction) {
                case FieldInstruction field -> access(field);
                case ArrayLoadInstruction load -> {
                    boolean mayChange = pop(2) == Value.DEEP && load.typeKind() == TypeKind.REFERENCE;
                    slots.addAll(Collections.nCopies(load.typeKind().slotSize(), mayChange ? Value.DEEP : Value.OTHER));
                }
                case ArrayStoreInstruction store -> {
                    refuse(pop(store.typeKind().slotSize()), "keeps it in an array");
                    refuse(pop(2), "changes it");
                }
                case InvokeInstruction call ->
                    push(slots, call.typeSymbol().returnType(), call(Callee.ofCall(call), take(slotsOf(call))));
                case InvokeDynamicInstruction dynamic -> link(dynamic);
                case TypeCheckInstruction cast when cast.opcode() == Opcode.CHECKCAST ->
                    push(slots, cast.type().asSymbol(), pop(1));
                case MonitorInstruction _ -> refuse(pop(1), "synchronizes on it");
                case ReturnInstruction end -> result = result.or(pop(end.typeKind().slotSize()));
                case ThrowInstruction _ -> refuse(pop(1), "throws it");
                case BranchInstruction _,TypeCheckInstruction _,OperatorInstruction _ -> {
                    var _ = apply(instruction); // these only look at an identity, a class or a length
                }
                default -> apply(instruction).forEach(operand -> refuse(operand, UNKNOWN));
            }
        }

        private void access(FieldInstruction field) {
            switch (field.opcode()) {
                case GETSTATIC -> push(slots, field.typeSymbol(), Value.OTHER);
                case GETFIELD -> push(slots, field.typeSymbol(), pop(1).isShared() ? Value.DEEP : Value.OTHER);
                default -> {
                    refuse(pop(TypeKind.from(field.typeSymbol()).slotSize()),
                            "keeps it in the field " + field.name().stringValue());
                    refuse(pop(field.opcode() == Opcode.PUTFIELD ? 1 : 0), "changes it");
                }
            }
        }

        /** A lambda counts as called with what it captures. Nobody knows who gets its result. */
        private void link(InvokeDynamicInstruction dynamic) {
            List<Value> arguments = take(slotsOf(dynamic.typeSymbol()));
            if (arguments.stream().anyMatch(Value::isShared)) {
                // A serializable lambda hands out what it has captured.
                Callee target = Callee.of(dynamic)
                        .filter(callee -> callee.kind() != Callee.Kind.CONSTRUCTOR
                                && dynamic.bootstrapMethod().methodName().equals("metafactory"))
                        .orElseThrow(() -> finding(UNKNOWN));
                int operands = slotsOf(target.type()) + (target.hasReceiver() ? 1 : 0);
                arguments.addAll(Collections.nCopies(operands - arguments.size(), Value.OTHER));
                refuse(call(target, arguments), "returns it from a lambda");
            }
            push(slots, dynamic.typeSymbol().returnType(), Value.OTHER);
        }

        private Value call(Callee callee, List<Value> arguments) {
            boolean onlyFirst = arguments.stream().skip(1).noneMatch(Value::isShared);
            if (arguments.stream().noneMatch(Value::isShared)
                    || (!arguments.contains(Value.DEEP) && KnownCode.readsArrays(callee, onlyFirst))) {
                return Value.OTHER;
            } else if (onlyFirst && KnownCode.readsCollection(callee)) {
                return Value.DEEP;
            }
            Class<?> owner = finder.load(callee.owner());
            Finding passed = finding("passes it to " + owner.getSimpleName() + "." + callee.name());
            try {
                return finder.targets(callee, arguments.getFirst() == Value.ACTOR ? finder.actor : null)
                        .stream()
                        .map(target -> follow(target, arguments))
                        .reduce(Value::or)
                        .orElseThrow(() -> passed);
            } catch (Finding inside) {
                throw KnownCode.isOfJdk(owner) ? passed : inside;
            }
        }

        /** Returns what any of the removed slots may hold. */
        private Value pop(int count) {
            return take(count).stream().reduce(Value::or).orElse(Value.OTHER);
        }

        private void refuse(Value value, String deed) {
            if (value.isShared()) {
                throw finding(deed);
            }
        }

        private Finding finding(String deed) {
            return new Finding(found.shown() + " " + deed);
        }
    }
}
