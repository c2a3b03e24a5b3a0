package io.kay.plain;

import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDesc;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.guard.UserCode;

/**
 * An expression in a constructor that has the same value for each instance. It can be evaluated without running the constructor,
 * whose beans do not exist yet when stored instances are upgraded.
 */
final class Constant {

    /** The classes whose methods make constants of constants, except the methods below. */
    private static final Pattern VALUES = Pattern
            .compile("java/lang/(Boolean|Byte|Short|Character|Integer|Long|Float|Double|String)|java/math/BigDecimal"
                    + "|java/time/(Instant|Duration|LocalDate)|java/util/(UUID|Arrays|Collections|\\w*(List|Set|Map))"
                    + "|io/kay/(Id|KeyAddress)");
    private static final Set<String> VARYING = Set.of("now", "randomUUID", "getBoolean", "getInteger", "getLong");

    private final UserCode.Call<Object> value;

    private Constant(UserCode.Call<Object> value) {
        this.value = value;
    }

    static Constant literal(ConstantDesc literal) {
        return new Constant(() -> literal instanceof Number || literal instanceof String ? literal : null);
    }

    /** An array, or an object that is not constructed yet. Its value is null. */
    static Constant opaque() {
        return new Constant(() -> null);
    }

    /** The value of a static field; null unless the field is final. */
    static @Nullable Constant of(Class<?> user, FieldInstruction field) {
        VarHandle handle = UserCode
                .call(() -> lookup(user).findStaticVarHandle(load(user, field.owner()), field.name().stringValue(),
                        MethodType.fromMethodDescriptorString("()" + field.type().stringValue(), user.getClassLoader())
                                .returnType()))
                .value();
        return handle == null || handle.isAccessModeSupported(VarHandle.AccessMode.SET) ? null
                : new Constant(() -> handle.get());
    }

    /** The result of a call; null unless it makes a value or a record of constants. */
    static @Nullable Constant of(Class<?> user, InvokeInstruction call, List<Object> arguments) {
        String name = call.name().stringValue();
        boolean constructs = name.equals("<init>");
        if (!arguments.stream().allMatch(Constant.class::isInstance) || VARYING.contains(name) || !(VALUES
                .matcher(call.owner().asInternalName())
                .matches()
                || (constructs
                        && Objects.equals(true, UserCode.call(() -> load(user, call.owner()).isRecord()).value())))) {
            return null;
        }
        return new Constant(() -> {
            Class<?> owner = load(user, call.owner());
            MethodType type = MethodType.fromMethodDescriptorString(call.type().stringValue(), user.getClassLoader());
            MethodHandle target = constructs ? lookup(user).findConstructor(owner, type)
                    : call.opcode() == Opcode.INVOKESTATIC ? lookup(user).findStatic(owner, name, type)
                            : lookup(user).findVirtual(owner, name, type);
            return apply(target, arguments);
        });
    }

    /** Evaluates the expression for a field of a class. */
    UserCode.Outcome<Object> as(Class<?> type) {
        return UserCode.call(() -> apply(MethodHandles.identity(type), List.of(this)));
    }

    /** Bytecode has ints for booleans and chars, so the arguments are cast. */
    private static @Nullable Object apply(MethodHandle target, List<Object> arguments) throws Throwable {
        List<@Nullable Object> values = new ArrayList<>();
        for (Object argument : arguments) {
            values.add(((Constant) argument).value.call());
        }
        return MethodHandles.explicitCastArguments(target.asFixedArity(), target.type().generic())
                .invokeWithArguments(values);
    }

    private static MethodHandles.Lookup lookup(Class<?> user) throws IllegalAccessException {
        Constant.class.getModule().addReads(user.getModule());
        return MethodHandles.privateLookupIn(user, MethodHandles.lookup());
    }

    private static Class<?> load(Class<?> user, ClassEntry named) throws ClassNotFoundException {
        return Class.forName(named.asInternalName().replace('/', '.'), false, user.getClassLoader());
    }
}
