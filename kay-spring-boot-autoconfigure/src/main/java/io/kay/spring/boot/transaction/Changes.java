package io.kay.spring.boot.transaction;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.core.ResolvableType;

import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.extension.HandlerMethods;
import io.kay.guard.ActorClasses;

/**
 * Guesses whether a message changes its instance. Its sender never learns that, so the handler's class file must tell.
 * Only a warning depends on the guess.
 */
final class Changes {

    private static final Pattern CHANGING = Pattern.compile("(add|put|set|remove|clear|retain|replaceAll|compute|merge"
            + "|poll|offer|push|pop|send|publish|spawn|create|cancel|schedule|broadcast)([A-Z]\\w*)?");
    private static final Pattern OF_KAY = Pattern.compile("io\\.kay\\.(events|turn)\\.");
    private static final ClassValue<Boolean> LIKELY = new ClassValue<>() {

        @Override
        protected Boolean computeValue(Class<?> message) {
            return !OF_KAY.matcher(message.getName()).lookingAt() && (!Question.class.isAssignableFrom(message)
                    || handler(message).filter(method -> changes(recipient(message), method)).isPresent());
        }
    };

    private Changes() {}

    static boolean isLikely(Class<?> message) {
        return LIKELY.get(message);
    }

    static String describe(Class<?> message) {
        return handler(message).map(method -> recipient(message).getSimpleName() + "." + method.getName())
                .orElse(message.getSimpleName());
    }

    private static Class<?> recipient(Class<?> message) {
        Class<?> kind = Spawning.class.isAssignableFrom(message) ? Spawning.class
                : KeyedSpawning.class.isAssignableFrom(message) ? KeyedSpawning.class : Message.class;
        return ResolvableType.forClass(message).as(kind).getGeneric().toClass();
    }

    private static Optional<Method> handler(Class<?> message) {
        return BeanClasses.methods(recipient(message))
                .stream()
                .filter(method -> HandlerMethods.handles(method, message))
                .findFirst();
    }

    private static boolean changes(Class<?> actor, Method handler) {
        List<ClassModel> files = Stream
                .<Class<?>>iterate(actor, type -> type != null && type != Object.class, Class::getSuperclass)
                .flatMap(type -> ActorClasses.file(type).stream())
                .toList();
        return handler.getReturnType() == void.class || handler.getReturnType() == Fate.class
                || changes(files, handler.getName(), new HashSet<>());
    }

    private static boolean changes(List<ClassModel> files, String name, Set<String> seen) {
        return seen.add(name) && files.stream()
                .flatMap(file -> file.methods().stream())
                .filter(method -> method.methodName().equalsString(name))
                .flatMap(method -> method.code().stream())
                .anyMatch(code -> changes(files, code.elementList(), seen));
    }

    private static boolean changes(List<ClassModel> files, List<CodeElement> code, Set<String> seen) {
        boolean collects = code.stream()
                .anyMatch(step -> step instanceof NewObjectInstruction created
                        && created.className().asInternalName().matches("java/util/\\w*(List|Set|Map|Deque|Joiner)"));
        return code.stream().anyMatch(step -> switch (step) {
            case FieldInstruction field -> field.opcode() == Opcode.PUTFIELD;
            case InvokeDynamicInstruction dynamic -> dynamic.bootstrapArgs()
                    .stream()
                    .anyMatch(argument -> argument instanceof DirectMethodHandleDesc lambda
                            && changes(files, lambda.methodName(), seen));
            case InvokeInstruction call when !call.name().equalsString("<init>") -> isChange(call, collects)
                    || (files.stream().anyMatch(file -> file.thisClass().matches(call.owner().asSymbol()))
                            && changes(files, call.name().stringValue(), seen));
            default -> false;
        });
    }

    /** A method that makes a collection is taken to fill only that. */
    private static boolean isChange(InvokeInstruction call, boolean collects) {
        String owner = call.owner().asInternalName();
        boolean named = CHANGING.matcher(call.name().stringValue()).matches();
        if (call.opcode() == Opcode.INVOKESTATIC || owner.matches(".*/Log(ger)?")) {
            return false;
        }
        return owner.startsWith("java/") ? named && owner.startsWith("java/util/") && !collects
                : named || call.type().stringValue().endsWith(")V");
    }
}
