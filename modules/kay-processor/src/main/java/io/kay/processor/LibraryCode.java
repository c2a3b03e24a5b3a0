package io.kay.processor;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.annotation.processing.Filer;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.TypeMirror;
import javax.tools.JavaFileObject;
import javax.tools.StandardLocation;

/**
 * Reads from class files what a static method of a library or of another module does. It follows only static methods and
 * their lambdas. Through objects, nearly every library reaches a logger or a cache, and right code would be refused.
 */
final class LibraryCode {

    /** Stands among the invoked methods if the code adds to a static number and makes no use of the result. */
    static final String COUNTS = "a static counter";

    private static final Pattern NOT_FOLLOWED = Pattern.compile("(java|jdk|sun|io/kay)/.*");
    private static final Pattern COUNTERS = Pattern.compile("java/util/concurrent/atomic/\\w+");
    private static final Pattern ADDS = Pattern.compile("(?i).*(add|crement|accumulate).*");
    private static final Set<Opcode> SUMS = Set.of(Opcode.IADD, Opcode.LADD, Opcode.ISUB, Opcode.LSUB);

    private final Mirrors mirrors;
    private final Filer filer;
    private final Map<String, Optional<ClassModel>> classes = new HashMap<>();
    private final Map<ExecutableElement, Set<String>> known = new HashMap<>();

    LibraryCode(Mirrors mirrors, Filer filer) {
        this.mirrors = mirrors;
        this.filer = filer;
    }

    /** Whether a method is static, and its class is compiled already. */
    static boolean isOfLibrary(Mirrors mirrors, ExecutableElement method) {
        JavaFileObject file = method.getModifiers().contains(Modifier.STATIC)
                ? mirrors.elements().getFileObjectOf(Members.declaring(method))
                : null;
        return file != null && file.getKind() == JavaFileObject.Kind.CLASS;
    }

    /** The method itself and all that it invokes, named as {@code java.nio.file.Files.write}. */
    Set<String> reach(ExecutableElement method) {
        return known.computeIfAbsent(method, _ -> {
            String parameters = method.getParameters()
                    .stream()
                    .map(parameter -> descriptor(mirrors.types().erasure(parameter.asType())))
                    .collect(Collectors.joining("", "(", ")"));
            Walk walk = new Walk();
            walk.invoke(internalName(Members.declaring(method).asType()), method.getSimpleName().toString(),
                    type -> type.startsWith(parameters));
            return walk.reached;
        });
    }

    private final class Walk {

        final Set<String> reached = new HashSet<>();
        private final Set<String> entered = new HashSet<>();

        void invoke(String owner, String name, Predicate<String> hasType) {
            reached.add(owner.replace('/', '.') + "." + name);
            for (MethodModel method : load(owner).map(ClassModel::methods).orElse(List.of())) {
                String type = method.methodType().stringValue();
                if (method.flags().has(AccessFlag.STATIC) && method.methodName().equalsString(name)
                        && hasType.test(type) && entered.add(owner + "." + name + type)) {
                    method.code()
                            .ifPresent(code -> read(code.elementStream()
                                    .filter(Instruction.class::isInstance)
                                    .map(Instruction.class::cast)
                                    .toList()));
                }
            }
        }

        private void read(List<Instruction> code) {
            List<String> statics = new ArrayList<>();
            for (int i = 0; i < code.size(); i++) {
                switch (code.get(i)) {
                    case FieldInstruction field -> {
                        if (field.opcode() == Opcode.GETSTATIC) {
                            statics.add(field.type().stringValue());
                        } else if (field.opcode() == Opcode.PUTSTATIC && SUMS.contains(code.get(i - 1).opcode())) {
                            reached.add(COUNTS);
                        }
                    }
                    case InvokeInstruction call -> {
                        String owner = call.owner().asInternalName();
                        if (COUNTERS.matcher(owner).matches() && statics.contains("L" + owner + ";")
                                && ADDS.matcher(call.name()).matches() && isDropped(call, code.get(i + 1))) {
                            reached.add(COUNTS);
                        }
                        invoke(owner, call.name().stringValue(), call.type()::equalsString);
                    }
                    case InvokeDynamicInstruction lambda -> lambda.bootstrapArgs().forEach(argument -> {
                        if (argument instanceof DirectMethodHandleDesc body) {
                            String owner = body.owner().descriptorString();
                            invoke(owner.substring(1, owner.length() - 1), body.methodName(),
                                    body.lookupDescriptor()::equals);
                        }
                    });
                    default -> {}
                }
            }
        }
    }

    /** Whoever uses the result draws a number, as a generator of ids does. A gap in those does no harm. */
    private static boolean isDropped(InvokeInstruction call, Instruction next) {
        return call.type().stringValue().endsWith(")V") || next.opcode() == Opcode.POP || next.opcode() == Opcode.POP2;
    }

    /** Bypasses javac's own loading, which warns of each optional dependency that a library lacks. */
    private Optional<ClassModel> load(String name) {
        return NOT_FOLLOWED.matcher(name).matches() ? Optional.empty() : classes.computeIfAbsent(name, _ -> {
            try (InputStream in =
                    filer.getResource(StandardLocation.CLASS_PATH, "", name + ".class").openInputStream()) {
                return Optional.of(ClassFile.of().parse(in.readAllBytes()));
            } catch (IOException | IllegalArgumentException | UnsupportedOperationException _) {
                return Optional.empty();
            }
        });
    }

    private String internalName(TypeMirror type) {
        return mirrors.elements().getBinaryName(mirrors.element(type)).toString().replace('.', '/');
    }

    private String descriptor(TypeMirror type) {
        return switch (type.getKind()) {
            case ARRAY -> "[" + descriptor(((ArrayType) type).getComponentType());
            case DECLARED -> "L" + internalName(type) + ";";
            case BOOLEAN -> "Z";
            case LONG -> "J";
            default -> type.getKind().name().substring(0, 1);
        };
    }
}
