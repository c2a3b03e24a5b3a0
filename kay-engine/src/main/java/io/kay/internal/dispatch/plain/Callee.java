package io.kay.internal.dispatch.plain;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;

/** The method that an instruction calls, or of which it makes a lambda. */
record Callee(ClassDesc owner, String name, MethodTypeDesc type, Kind kind) {

    enum Kind { STATIC, CONSTRUCTOR, SPECIAL, VIRTUAL }

    private static final ClassDesc LAMBDAS = ClassDesc.of("java.lang.invoke.LambdaMetafactory");

    static Callee ofCall(InvokeInstruction call) {
        Kind kind = call.opcode() == Opcode.INVOKESTATIC ? Kind.STATIC
                : call.opcode() != Opcode.INVOKESPECIAL ? Kind.VIRTUAL
                        : call.name().equalsString("<init>") ? Kind.CONSTRUCTOR : Kind.SPECIAL;
        return new Callee(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol(), kind);
    }

    /** A virtual call of a method. */
    static Callee ofMethod(Method method) {
        return new Callee(describe(method.getDeclaringClass()), method.getName(),
                MethodTypeDesc.of(describe(method.getReturnType()),
                        Stream.of(method.getParameterTypes()).map(Callee::describe).toList()),
                Kind.VIRTUAL);
    }

    static ClassDesc describe(Class<?> type) {
        return ClassDesc.ofDescriptor(type.descriptorString());
    }

    /** Empty for any other instruction, also for a dynamic one that is no lambda of the JDK. */
    static Optional<Callee> of(CodeElement step) {
        if (step instanceof InvokeDynamicInstruction dynamic && dynamic.bootstrapMethod().owner().equals(LAMBDAS)
                && dynamic.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target) {
            return Optional.of(new Callee(target.owner(), target.methodName(),
                    MethodTypeDesc.ofDescriptor(target.lookupDescriptor()),
                    Kind.valueOf(target.kind().name().replace("INTERFACE_", ""))));
        }
        return step instanceof InvokeInstruction call ? Optional.of(ofCall(call)) : Optional.empty();
    }

    /** Whether its first operand is an object that exists already. */
    boolean hasReceiver() {
        return kind == Kind.VIRTUAL || kind == Kind.SPECIAL;
    }

    String signature() {
        return name + type.descriptorString();
    }

    /** With the binary name of its class, as in {@code java.util.Map$Entry.getKey()Ljava/lang/Object;}. */
    String fullName() {
        return (owner.isArray() ? "[]" : owner.packageName() + "." + owner.displayName()) + "." + signature();
    }
}
