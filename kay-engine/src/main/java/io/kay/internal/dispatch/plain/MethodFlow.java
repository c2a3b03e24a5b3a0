package io.kay.internal.dispatch.plain;

import java.lang.classfile.Attributes;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.NopInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import io.kay.internal.dispatch.plain.MethodFinder.Finding;

/**
 * The walker of bytecode. It follows values through the stack, the local variables and all branches of one method,
 * until nothing changes. A subclass says what a slot may hold, and what the instructions that it knows make of that.
 * Of any other instruction it gets the operands, and has to count them as lost. Code that the walker cannot follow at
 * all is a {@link Finding}. It serves one scan, on one thread.
 *
 * @param <V> what a slot may hold
 */
abstract class MethodFlow<V> {

    final MethodModel method;
    /** The index in this list is the number of an instruction. */
    final List<Instruction> code = new ArrayList<>();
    /** The local variables, followed by the stack. */
    List<V> slots = List.of();

    private final V other;
    private final int locals;
    private final List<ExceptionCatch> catches;
    private final Map<Label, Integer> labels = new HashMap<>();
    private final Map<Integer, List<V>> before = new HashMap<>();
    private final Deque<Integer> unvisited = new ArrayDeque<>();

    /** @param other a value that is of no interest to the scan */
    MethodFlow(MethodModel method, V other) {
        this.method = method;
        this.other = other;
        Optional<CodeAttribute> body = method.findAttribute(Attributes.code());
        locals = body.map(CodeAttribute::maxLocals).orElse(0);
        catches = body.map(CodeAttribute::exceptionHandlers).orElse(List.of());
        for (CodeElement element : body.map(CodeAttribute::elementList).orElse(List.of())) {
            if (element instanceof LabelTarget target) {
                labels.put(target.label(), code.size());
            } else if (element instanceof Instruction instruction) {
                code.add(instruction);
            }
        }
    }

    /** What a slot holds where two branches meet. */
    abstract V merge(V one, V another);

    /** Applies an instruction to the slots. It leaves those that it has no interest in to {@link #apply}. */
    abstract void step(int at, Instruction instruction);

    /** Begins at an instruction. At the first one, the slots are the arguments. */
    final void run(int start, List<V> initial) {
        if (code.isEmpty()) {
            throw new Finding(method.methodName() + " is abstract or native");
        }
        slots = new ArrayList<>(initial);
        pushOthers(Math.max(0, locals - slots.size()));
        flowTo(start, slots);
        while (!unvisited.isEmpty()) {
            int at = unvisited.pop();
            slots = new ArrayList<>(Objects.requireNonNull(before.get(at)));
            for (ExceptionCatch handler : catchesAround(at)) {
                List<V> caught = new ArrayList<>(slots.subList(0, locals));
                caught.add(other);
                flowTo(number(handler.handler()), caught);
            }
            step(at, code.get(at));
            successors(at).forEach(next -> flowTo(next, slots));
        }
    }

    /** How many slots are in use before an instruction; -1 if the run has not reached it. */
    final int slotsBefore(int at) {
        List<V> known = before.get(at);
        return known == null ? -1 : known.size();
    }

    final List<ExceptionCatch> catchesAround(int at) {
        return catches.stream()
                .filter(handler -> number(handler.tryStart()) <= at && at < number(handler.tryEnd()))
                .toList();
    }

    /** The numbers of the instructions that may run after one, also by an exception. */
    final List<Integer> mayFollow(int at) {
        return Stream.concat(successors(at).stream(), catchesAround(at).stream().map(each -> number(each.handler())))
                .toList();
    }

    private int number(Label label) {
        return labels.getOrDefault(label, code.size());
    }

    private void flowTo(int instruction, List<V> values) {
        List<V> known = before.get(instruction);
        List<V> merged = new ArrayList<>(values);
        for (int i = 0; known != null && i < merged.size(); i++) {
            merged.set(i, merge(merged.get(i), known.get(i)));
        }
        if (!merged.equals(known)) {
            before.put(instruction, merged);
            unvisited.push(instruction);
        }
    }

    private List<Integer> successors(int at) {
        return switch (code.get(at)) {
            case BranchInstruction branch -> branch.opcode().name().startsWith("IF")
                    ? List.of(number(branch.target()), at + 1)
                    : List.of(number(branch.target()));
            case TableSwitchInstruction table -> targets(table.cases(), table.defaultTarget());
            case LookupSwitchInstruction lookup -> targets(lookup.cases(), lookup.defaultTarget());
            case ReturnInstruction _,ThrowInstruction _ -> List.of();
            default -> List.of(at + 1);
        };
    }

    private List<Integer> targets(List<SwitchCase> cases, Label otherwise) {
        return Stream.concat(cases.stream().map(SwitchCase::target), Stream.of(otherwise)).map(this::number).toList();
    }

    /**
     * Applies an instruction whose result is of no interest. Returns the slots that it has used up. Those that it only
     * moves, casts or drops are not among them.
     */
    final List<V> apply(Instruction instruction) {
        switch (instruction) {
            case LoadInstruction load ->
                slots.addAll(Collections.nCopies(load.typeKind().slotSize(), slots.get(load.slot())));
            case StoreInstruction store -> {
                for (int i = store.typeKind().slotSize() - 1; i >= 0; i--) {
                    slots.set(store.slot() + i, slots.removeLast());
                }
            }
            case StackInstruction _ -> rearrange(slots, instruction.opcode());
            case IncrementInstruction increment -> {
                return List.of(slots.set(increment.slot(), other));
            }
            default -> {
                return instruction.opcode() == Opcode.CHECKCAST ? List.of() : compute(instruction);
            }
        }
        return List.of();
    }

    private List<V> compute(Instruction instruction) {
        String name = instruction.opcode().name();
        return switch (instruction) {
            case InvokeInstruction call -> replace(slotsOf(call), TypeKind.from(call.typeSymbol().returnType()));
            case InvokeDynamicInstruction dynamic ->
                replace(slotsOf(dynamic.typeSymbol()), TypeKind.from(dynamic.typeSymbol().returnType()));
            case FieldInstruction field -> {
                int owner = name.endsWith("STATIC") ? 0 : 1;
                TypeKind value = TypeKind.from(field.typeSymbol());
                yield name.startsWith("GET") ? replace(owner, value) : take(owner + value.slotSize());
            }
            case ArrayLoadInstruction load -> replace(2, load.typeKind());
            case ArrayStoreInstruction store -> take(2 + store.typeKind().slotSize());
            case ConstantInstruction constant -> replace(0, constant.typeKind());
            case OperatorInstruction operator -> replace(operandSlots(operator), result(operator));
            case ConvertInstruction convert -> replace(convert.fromType().slotSize(), convert.toType());
            case NewObjectInstruction _ -> replace(0, TypeKind.REFERENCE);
            case TypeCheckInstruction _,NewPrimitiveArrayInstruction _,NewReferenceArrayInstruction _ ->
                replace(1, TypeKind.REFERENCE);
            case NewMultiArrayInstruction arrays -> replace(arrays.dimensions(), TypeKind.REFERENCE);
            case BranchInstruction _ -> take(name.startsWith("IF_") ? 2 : name.startsWith("IF") ? 1 : 0);
            case TableSwitchInstruction _,LookupSwitchInstruction _,ThrowInstruction _,MonitorInstruction _ -> take(1);
            case ReturnInstruction end -> take(end.typeKind().slotSize());
            case NopInstruction _ -> List.of();
            default -> throw new Finding("it has the instruction " + name);
        };
    }

    private static int operandSlots(OperatorInstruction operator) {
        return switch (operator.opcode()) {
            case ARRAYLENGTH -> 1;
            case INEG, LNEG, FNEG, DNEG -> operator.typeKind().slotSize();
            case LSHL, LSHR, LUSHR -> 3;
            default -> 2 * operator.typeKind().slotSize();
        };
    }

    private static TypeKind result(OperatorInstruction operator) {
        return switch (operator.opcode()) {
            case ARRAYLENGTH, LCMP, DCMPL, DCMPG -> TypeKind.INT;
            default -> operator.typeKind();
        };
    }

    private static <T> void rearrange(List<T> stack, Opcode opcode) {
        int top = stack.size();
        switch (opcode) {
            case POP -> stack.removeLast();
            case POP2 -> stack.subList(top - 2, top).clear();
            case SWAP -> Collections.swap(stack, top - 1, top - 2);
            case DUP -> duplicate(stack, 1, 0);
            case DUP_X1 -> duplicate(stack, 1, 1);
            case DUP_X2 -> duplicate(stack, 1, 2);
            case DUP2 -> duplicate(stack, 2, 0);
            case DUP2_X1 -> duplicate(stack, 2, 1);
            default -> duplicate(stack, 2, 2);
        }
    }

    private static <T> void duplicate(List<T> stack, int slots, int under) {
        int first = stack.size() - slots;
        stack.addAll(first - under, new ArrayList<>(stack.subList(first, stack.size())));
    }

    /** The slots of the receiver and the arguments. */
    static int slotsOf(InvokeInstruction call) {
        return slotsOf(call.typeSymbol()) + (call.opcode() == Opcode.INVOKESTATIC ? 0 : 1);
    }

    static int slotsOf(MethodTypeDesc type) {
        return type.parameterList().stream().mapToInt(each -> TypeKind.from(each).slotSize()).sum();
    }

    final List<V> take(int count) {
        List<V> top = slots.subList(slots.size() - count, slots.size());
        List<V> taken = new ArrayList<>(top);
        top.clear();
        return taken;
    }

    private List<V> replace(int count, TypeKind result) {
        List<V> taken = take(count);
        pushOthers(result.slotSize());
        return taken;
    }

    private void pushOthers(int count) {
        slots.addAll(Collections.nCopies(count, other));
    }
}
