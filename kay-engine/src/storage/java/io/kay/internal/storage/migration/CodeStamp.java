package io.kay.internal.storage.migration;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.AnnotationConstantValueEntry;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.zip.CRC32;

import io.kay.internal.guard.ActorClasses;

/**
 * A checksum that changes with the code of some methods, and with the code that they call outside the JDK. It covers
 * the instructions and constants of each class that they reach, but not its line numbers. Used once.
 */
final class CodeStamp {

    /** The nearest classes come first. The limit keeps a start from reading half of a library. */
    private static final int MAX_CLASSES = 32;

    private final CRC32 sum = new CRC32();
    private final Map<Class<?>, Optional<ClassModel>> files = new HashMap<>();
    private final Set<Methods> known = new HashSet<>();
    private final Deque<Methods> waiting = new ArrayDeque<>();

    /** All methods of a class that have one name. */
    private record Methods(Class<?> owner, String name) {}

    /** The stamp of a class and its superclasses, without the code that they call. */
    static String ofClass(Class<?> type) {
        CodeStamp stamp = new CodeStamp();
        for (Class<?> each = type; each != null && each.getClassLoader() != null; each = each.getSuperclass()) {
            var _ = stamp.read(each);
        }
        return stamp.finish();
    }

    /** Whether a record has a constructor that does more than assign its components. */
    static boolean hasOwnConstructor(Class<?> record) {
        return ActorClasses.file(record)
                .map(file -> !code(file, "<init>").stream().allMatch(CodeStamp::onlyAssigns))
                .orElse(true);
    }

    private static boolean onlyAssigns(CodeElement step) {
        return !(step instanceof Instruction instruction) || step instanceof LoadInstruction
                || instruction.opcode() == Opcode.PUTFIELD || instruction.opcode() == Opcode.RETURN
                || (step instanceof InvokeInstruction call && call.owner().name().equalsString("java/lang/Record"));
    }

    private static List<CodeElement> code(ClassModel file, String name) {
        return file.methods()
                .stream()
                .filter(method -> method.methodName().equalsString(name))
                .flatMap(method -> method.code().stream().flatMap(CodeModel::elementStream))
                .toList();
    }

    void add(String text) {
        sum.update(text.getBytes(StandardCharsets.UTF_8));
        sum.update(0);
    }

    /** Adds the methods with a name that a class declares or inherits. */
    void add(Class<?> owner, String method) {
        ClassLoader loader = owner.getClassLoader();
        Methods methods = new Methods(owner, method);
        if (loader != null && !loader.equals(ClassLoader.getPlatformClassLoader()) && known.add(methods)) {
            waiting.add(methods);
        }
    }

    String finish() {
        for (Methods next = waiting.poll(); next != null; next = waiting.poll()) {
            if (files.size() < MAX_CLASSES || files.containsKey(next.owner)) {
                follow(next);
            }
        }
        return Long.toHexString(sum.getValue());
    }

    private void follow(Methods methods) {
        Class<?> owner = methods.owner;
        List<CodeElement> code =
                files.computeIfAbsent(owner, this::read).map(file -> code(file, methods.name)).orElse(List.of());
        for (CodeElement step : code) {
            switch (step) {
                case InvokeInstruction call -> add(owner, call.owner(), call.name().stringValue());
                case FieldInstruction field when field.opcode() == Opcode.GETSTATIC ->
                    add(owner, field.owner(), "<clinit>");
                case InvokeDynamicInstruction lambda -> lambda.invokedynamic().bootstrap().arguments().forEach(each -> {
                    if (each instanceof MethodHandleEntry handle) {
                        MemberRefEntry target = handle.reference();
                        add(owner, target.owner(), target.name().stringValue());
                    }
                });
                default -> {
                    // It leads to no other code.
                }
            }
        }
        if (code.isEmpty() && owner.getSuperclass() != null) {
            add(owner.getSuperclass(), methods.name);
        }
    }

    private void add(Class<?> caller, ClassEntry owner, String method) {
        String name = owner.asInternalName().replace('/', '.');
        try {
            add(Class.forName(name, false, caller.getClassLoader()), method);
        } catch (ClassNotFoundException | LinkageError _) { // a library may name optional classes
            add("no " + name);
        }
    }

    private Optional<ClassModel> read(Class<?> type) {
        Optional<ClassModel> found = ActorClasses.file(type);
        // Code that cannot be read may have changed since any other process.
        found.ifPresentOrElse(this::add, () -> add(UUID.randomUUID().toString()));
        return found;
    }

    private void add(ClassModel file) {
        for (PoolEntry entry : file.constantPool()) {
            if (entry instanceof AnnotationConstantValueEntry constant) {
                add(constant.constantValue().toString());
            }
        }
        for (MethodModel method : file.methods()) {
            method.findAttribute(Attributes.code()).ifPresent(code -> sum.update(code.codeArray()));
        }
    }
}
