package io.kay.internal.dispatch.plain;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;

/**
 * Gives generated code the private fields that a plain class declares, by a hidden class in the nest of that class. A
 * {@code VarHandle} for each field would use up much of what HotSpot inlines into one loop.
 */
public final class FieldAccess {

    private FieldAccess() {}

    /** Implements an interface whose methods are like {@code int get$x(Actor it)} and {@code void set$x(Actor it, int value)}. */
    public static <T> T of(MethodHandles.Lookup generated, Class<?> actor, Class<T> accessors) {
        ClassDesc owner = describe(actor);
        byte[] bytes = ClassFile.of().build(ClassDesc.of(actor.getName() + "__Access"), file -> {
            file.withInterfaceSymbols(describe(accessors))
                    .withMethodBody(ConstantDescs.INIT_NAME, ConstantDescs.MTD_void, ClassFile.ACC_PUBLIC,
                            code -> code.aload(0)
                                    .invokespecial(ConstantDescs.CD_Object, ConstantDescs.INIT_NAME,
                                            ConstantDescs.MTD_void)
                                    .return_());
            for (Method method : accessors.getDeclaredMethods()) {
                MethodTypeDesc type = MethodTypeDesc.ofDescriptor(
                        MethodType.methodType(method.getReturnType(), method.getParameterTypes()).descriptorString());
                String field = method.getName().substring("get$".length());
                file.withMethodBody(method.getName(), type, ClassFile.ACC_PUBLIC,
                        code -> access(code.aload(1), owner, field, type));
            }
        });
        try {
            MethodHandles.Lookup hidden = MethodHandles.privateLookupIn(actor, generated)
                    .defineHiddenClass(bytes, true, MethodHandles.Lookup.ClassOption.NESTMATE);
            return accessors
                    .cast(hidden.findConstructor(hidden.lookupClass(), MethodType.methodType(void.class)).invoke());
        } catch (Throwable e) { // a handle declares all of them
            throw new IllegalStateException("The fields of " + actor.getName() + " cannot be reached. Load it and "
                    + generated.lookupClass().getName() + " with the same class loader", e);
        }
    }

    private static void access(CodeBuilder code, ClassDesc owner, String field, MethodTypeDesc method) {
        if (method.parameterCount() == 1) {
            code.getfield(owner, field, method.returnType()).return_(TypeKind.from(method.returnType()));
        } else {
            ClassDesc type = method.parameterType(1);
            code.loadLocal(TypeKind.from(type), 2).putfield(owner, field, type).return_();
        }
    }

    private static ClassDesc describe(Class<?> type) {
        return ClassDesc.ofDescriptor(type.descriptorString());
    }
}
