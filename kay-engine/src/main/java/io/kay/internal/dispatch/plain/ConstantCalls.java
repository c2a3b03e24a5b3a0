package io.kay.internal.dispatch.plain;

import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

import io.kay.internal.guard.ActorClasses;
import io.kay.internal.guard.UserCode;
import io.kay.internal.row.form.Form;

/** Decides whether a call makes a constant of constants. An object serves one decision, on one thread. */
final class ConstantCalls {

    /** The methods of these classes do, and of those that have a {@link Form}, except the methods below. */
    private static final Pattern VALUES = Pattern
            .compile("java/lang/(Boolean|Byte|Short|Character|Integer|Long|Float|Double|String)|java/math/BigDecimal"
                    + "|java/time/(Instant|Duration|LocalDate)|io/kay/(Id|KeyAddress)"
                    + "|java/util/(UUID|Optional|Objects|Arrays|Collections|\\w*(List|Set|Map))");
    private static final Set<String> VARYING = Set.of("now", "randomUUID", "getBoolean", "getInteger", "getLong",
            "getDefault", "systemDefault", "shuffle");

    /** A static array or collection may be a counter or a registry, although its field is final. */
    private static final Pattern COLLECTION = Pattern.compile("\\[.*|Ljava/util/.*(List|Set|Map);");

    private final Set<String> followed = new HashSet<>();

    boolean allows(Class<?> user, InvokeInstruction call) {
        boolean constructs = call.name().equalsString("<init>");
        boolean varies = VARYING.contains(call.name().stringValue());
        if (VALUES.matcher(call.owner().asInternalName()).matches()) {
            return !varies;
        }
        Class<?> owner = UserCode.<Class<?>>call(() -> Constant.load(user, call.owner())).value();
        if (owner == null) {
            return false;
        } else if (Form.ofJdk(owner).isPresent()) {
            // Without arguments, a constructor takes its value from the machine, as new Date() does.
            return !varies && !(constructs && call.typeSymbol().parameterCount() == 0);
        } else if (constructs
                && (owner == Object.class || owner.isRecord() || Throwable.class.isAssignableFrom(owner))) {
            return true;
        }
        return (constructs || call.opcode() == Opcode.INVOKESTATIC) && !owner.getName().startsWith("java.")
                && (!followed.add(owner.getName() + "." + call.name() + call.type()) || allowsBody(owner, call));
    }

    /** Reads a constructor or a static method of the application, such as Lombok writes for a builder's default. */
    private boolean allowsBody(Class<?> owner, InvokeInstruction call) {
        return ActorClasses.file(owner)
                .stream()
                .flatMap(file -> file.methods().stream())
                .filter(method -> method.methodName().equals(call.name()) && method.methodType().equals(call.type()))
                .findFirst()
                .flatMap(MethodModel::code)
                .filter(code -> code.elementStream()
                        .allMatch(step -> allowsStep(owner, step, call.name().equalsString("<init>"))))
                .isPresent();
    }

    private boolean allowsStep(Class<?> owner, CodeElement step, boolean inConstructor) {
        return switch (step) {
            case InvokeInstruction call -> allows(owner, call);
            case InvokeDynamicInstruction dynamic -> dynamic.name().equalsString("makeConcatWithConstants");
            case FieldInstruction field when field.opcode() == Opcode.GETSTATIC ->
                Constant.of(owner, field) != null && !COLLECTION.matcher(field.type().stringValue()).matches();
            case FieldInstruction field -> inConstructor && field.opcode() != Opcode.PUTSTATIC
                    && field.owner().name().equalsString(owner.getName().replace('.', '/'));
            default -> true;
        };
    }
}
