package io.kay.internal.dispatch.plain;

import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.UserCode;

/**
 * An expression in a constructor that has the same value for each instance. It can be evaluated without running the constructor,
 * whose beans do not exist yet when stored instances are upgraded.
 */
final class Constant {

    /** The literal. A field that is initialized with it counts as having no initializer. */
    static final Constant NULL = new Constant(() -> null);

    private final UserCode.Call<Object> value;
    /** What the initializer of an array stores in it, by index. */
    private final Map<Constant, Constant> elements = new LinkedHashMap<>();

    private Constant(UserCode.Call<Object> value) {
        this.value = value;
    }

    static Constant literal(Class<?> user, ConstantDesc literal) {
        if (literal.equals(ConstantDescs.NULL)) {
            return NULL;
        }
        return new Constant(() -> literal instanceof ClassDesc type ? load(user, type)
                : literal instanceof Number || literal instanceof String ? literal : null);
    }

    /** A new array of a type; null unless its lengths are constants. */
    static @Nullable Constant array(Class<?> user, ClassDesc type, List<Object> lengths) {
        return !lengths.stream().allMatch(Constant.class::isInstance) ? null : new Constant(() -> {
            Class<?> element = load(user, type);
            int[] sizes = new int[lengths.size()];
            for (int i = 0; i < sizes.length; i++) {
                sizes[i] = (int) Objects.requireNonNull(
                        apply(MethodHandles.identity(int.class), List.of(lengths.get(i))));
                element = Objects.requireNonNull(element.componentType());
            }
            return Array.newInstance(element, sizes);
        });
    }

    void store(Constant index, Constant element) {
        elements.put(index, element);
    }

    /** An object that is not constructed yet. Its value is null. */
    static Constant opaque() {
        return new Constant(() -> null);
    }

    /** The value of a static field; null unless the field is final. */
    static @Nullable Constant of(Class<?> user, FieldInstruction field) {
        VarHandle handle = UserCode
                .call(() -> lookup(user).findStaticVarHandle(load(user, field.owner()), field.name().stringValue(),
                        load(user, field.typeSymbol())))
                .value();
        return handle == null || handle.isAccessModeSupported(VarHandle.AccessMode.SET) ? null
                : new Constant(() -> handle.get());
    }

    /** The result of a call; null unless it makes a value of constants. */
    static @Nullable Constant of(Class<?> user, InvokeInstruction call, List<Object> arguments) {
        String name = call.name().stringValue();
        boolean constructs = name.equals("<init>");
        if (!arguments.stream().allMatch(Constant.class::isInstance) || !new ConstantCalls().allows(user, call)) {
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

    private @Nullable Object evaluate() throws Throwable {
        Object made = value.call();
        for (Map.Entry<Constant, Constant> element : elements.entrySet()) {
            var _ = apply(MethodHandles.arrayElementSetter(Objects.requireNonNull(made).getClass()).bindTo(made),
                    List.of(element.getKey(), element.getValue()));
        }
        return made;
    }

    /** Bytecode has ints for booleans and chars, so the arguments are cast. */
    private static @Nullable Object apply(MethodHandle target, List<Object> arguments) throws Throwable {
        List<@Nullable Object> values = new ArrayList<>();
        for (Object argument : arguments) {
            values.add(((Constant) argument).evaluate());
        }
        return MethodHandles.explicitCastArguments(target.asFixedArity(), target.type().generic())
                .invokeWithArguments(values);
    }

    private static MethodHandles.Lookup lookup(Class<?> user) throws IllegalAccessException {
        Constant.class.getModule().addReads(user.getModule());
        return MethodHandles.privateLookupIn(user, MethodHandles.lookup());
    }

    private static Class<?> load(Class<?> user, ClassDesc type) {
        return MethodType.fromMethodDescriptorString("()" + type.descriptorString(), user.getClassLoader())
                .returnType();
    }

    static Class<?> load(Class<?> user, ClassEntry named) throws ClassNotFoundException {
        return Class.forName(named.asInternalName().replace('/', '.'), false, user.getClassLoader());
    }
}
