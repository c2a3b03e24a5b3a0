package io.kay.internal.dispatch.plain;

import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds what a method does with one value. Variables, casts and boxing leave it the same value. */
final class ValueTrace extends MethodFlow<ValueTrace.Holds> {

    private static final Pattern BOXING = Pattern.compile("java/lang/(Boolean|Byte|Short|Character|Integer|Long|Float"
            + "|Double)\\.valueOf\\(.\\).*|(?i:java/lang/(boolean|byte|short|char|int|long|float|double)[a-z]*"
            + "\\.\\2Value\\(\\).)");

    /** Whether a slot holds the value. */
    enum Holds {
        NO, YES, PERHAPS
    }

    /** The operands of each instruction that uses the value, by the number of the instruction. */
    final Map<Integer, List<Holds>> uses = new TreeMap<>();
    private boolean returnsIt;
    private boolean returnsOther;

    private ValueTrace(MethodModel method) {
        super(method, Holds.NO);
    }

    /** Traces the last parameter of a method, or {@code this} if it has none. */
    static ValueTrace ofLastParameter(MethodModel method) {
        int count = slotsOf(method.methodTypeSymbol()) + (method.flags().has(AccessFlag.STATIC) ? 0 : 1);
        List<Holds> arguments = new ArrayList<>(Collections.nCopies(count, Holds.NO));
        if (count > 0) {
            arguments.set(count - 1, Holds.YES);
        }
        ValueTrace trace = new ValueTrace(method);
        trace.run(0, arguments);
        return trace;
    }

    /** Traces the result of an invocation that this trace has reached, through all that can run after it. */
    ValueTrace ofResult(int at) {
        InvokeInstruction call = (InvokeInstruction) code.get(at);
        List<Holds> after = new ArrayList<>(Collections.nCopies(slotsBefore(at) - slotsOf(call), Holds.NO));
        after.addAll(Collections.nCopies(resultSlots(call), Holds.YES));
        ValueTrace trace = new ValueTrace(method);
        trace.run(at + 1, after);
        return trace;
    }

    boolean reaches(int at) {
        return slotsBefore(at) >= 0;
    }

    boolean mayReturnIt() {
        return returnsIt;
    }

    /** Whether the method may return another value, or none. */
    boolean mayReturnOther() {
        return returnsOther;
    }

    @Override
    Holds merge(Holds one, Holds another) {
        return one == another ? one : Holds.PERHAPS;
    }

    @Override
    void step(int at, Instruction instruction) {
        if (instruction instanceof InvokeInstruction call && BOXING
                .matcher(call.owner().asInternalName() + "." + call.name().stringValue() + call.type().stringValue())
                .matches()) {
            slots.addAll(Collections.nCopies(resultSlots(call), take(slotsOf(call)).getFirst()));
            return;
        }
        List<Holds> operands = apply(instruction);
        boolean isUsed = operands.stream().anyMatch(operand -> operand != Holds.NO);
        if (instruction instanceof ReturnInstruction) {
            returnsIt |= isUsed;
            returnsOther |= !operands.contains(Holds.YES);
        } else if (isUsed) {
            uses.put(at, operands);
        }
    }

    static int resultSlots(InvokeInstruction call) {
        return TypeKind.from(call.typeSymbol().returnType()).slotSize();
    }
}
