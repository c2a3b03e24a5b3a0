package io.kay.internal.dispatch.plain;

import java.lang.classfile.Attributes;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.kay.annotation.Spawn;
import io.kay.sim.SeededRandom;

/**
 * What the bytecode of one method does with {@code this}. It counts as handed out by any instruction that is not named
 * here, and also once it is stored in a local variable.
 */
final class MethodScan extends MethodFlow<Object> {

    /** What a slot holds, unless that is a {@link Constant}. */
    private enum Slot {
        THIS,
        /** The object around an inner class. */
        OUTER,
        /** The {@link SeededRandom} of a field. */
        RANDOM,
        OTHER
    }

    /**
     * One instruction that uses a field of any object.
     *
     * @param foreign whether the object is neither {@code this} nor the one around it
     * @param constant what is written, if that is a constant
     */
    record Access(String owner, String name, boolean writes, boolean foreign, @Nullable Constant constant) {}

    private static final ClassDesc SEEDED_RANDOM = ClassDesc.of(SeededRandom.class.getName());

    private final Class<?> declaring;

    /** By the number of the instruction. */
    final Map<Integer, Access> accesses = new TreeMap<>();
    /** The methods that are called on {@code this} or bound to it, each as its name and descriptor. */
    final Set<String> calls = new HashSet<>();
    /** The call {@code this(…)} or {@code super(…)} of a constructor. */
    @Nullable InvokeInstruction delegate;
    /** Whether a lambda keeps {@code this}. */
    boolean captures;
    /** Whether {@code this} goes where the scan cannot follow. */
    boolean escapes;
    /** Whether {@code this} may be in a local variable, so that an access which seems foreign may not be. */
    boolean aliased;
    /** Whether it does anything with the {@link SeededRandom} of a field but to draw from it. */
    boolean handsOutRandom;

    MethodScan(Class<?> declaring, MethodModel method) {
        super(method, Slot.OTHER);
        this.declaring = declaring;
        escapes = method.flags().has(AccessFlag.NATIVE)
                && (declaring != Object.class || method.methodName().equalsString("clone"));
        try {
            if (!code.isEmpty()) {
                run(0, method.flags().has(AccessFlag.STATIC) ? List.of() : List.of(Slot.THIS));
            }
        } catch (RuntimeException _) { // bytecode that no compiler of Java writes
            escapes = true;
            aliased = true;
        }
    }

    @Override
    Object merge(Object one, Object another) {
        if (one.equals(another)) {
            return one;
        }
        lose(one);
        lose(another);
        return Slot.OTHER;
    }

    @Override
    void step(int at, Instruction instruction) {
        switch (instruction) {
            case StoreInstruction store -> {
                aliased |= slots.getLast() == Slot.THIS || slots.getLast() == Slot.OUTER;
                var _ = consume(store.typeKind());
                push(store.typeKind(), Slot.OTHER);
                apply(store).forEach(this::lose);
            }
            case ConstantInstruction constant ->
                push(constant.typeKind(), Constant.literal(declaring, constant.constantValue()));
            case FieldInstruction field when field.opcode() != Opcode.PUTSTATIC -> access(at, field);
            case InvokeInstruction invoke -> invoke(invoke);
            case InvokeDynamicInstruction dynamic -> link(dynamic);
            case ConvertInstruction convert -> push(convert.toType(), consume(convert.fromType()));
            case NewObjectInstruction _ -> slots.add(Constant.opaque());
            case NewPrimitiveArrayInstruction array -> newArray(array.typeKind().upperBound().arrayType(), 1);
            case NewReferenceArrayInstruction array -> newArray(array.componentType().asSymbol().arrayType(), 1);
            case NewMultiArrayInstruction arrays -> newArray(arrays.arrayType().asSymbol(), arrays.dimensions());
            case ArrayStoreInstruction store -> storeElement(store);
            default -> apply(instruction).forEach(this::lose);
        }
    }

    private void access(int at, FieldInstruction field) {
        TypeKind kind = TypeKind.from(field.typeSymbol());
        String name = field.name().stringValue();
        if (field.opcode() == Opcode.GETSTATIC) {
            push(kind, isConstructor() ? Constant.of(declaring, field) : null);
            return;
        }
        boolean writes = field.opcode() == Opcode.PUTFIELD;
        Constant written = writes && consume(kind) instanceof Constant constant ? constant : null;
        Object receiver = slots.removeLast();
        accesses.put(at, new Access(field.owner().asInternalName(), name, writes,
                receiver != Slot.THIS && receiver != Slot.OUTER, written));
        push(writes ? TypeKind.VOID : kind, name.startsWith("this$") ? Slot.OUTER
                : field.typeSymbol().equals(SEEDED_RANDOM) ? Slot.RANDOM : Slot.OTHER);
    }

    private void invoke(InvokeInstruction invoke) {
        Callee callee = Callee.ofCall(invoke);
        List<Object> arguments = new ArrayList<>();
        callee.type().parameterList().reversed().forEach(type -> arguments.addFirst(consume(TypeKind.from(type))));
        Object receiver = callee.kind() == Callee.Kind.STATIC ? null : slots.removeLast();
        handsOutRandom |= receiver == Slot.RANDOM && !KnownCode.onlyDraws(callee);
        boolean constructs = callee.kind() == Callee.Kind.CONSTRUCTOR;
        if (receiver == Slot.THIS && constructs) {
            delegate = invoke;
        } else if (receiver == Slot.THIS) {
            calls.add(callee.signature());
        }
        if (receiver != null && !constructs) {
            arguments.addFirst(receiver);
        }
        Constant result = isConstructor() && receiver != Slot.THIS ? Constant.of(declaring, invoke, arguments) : null;
        if (constructs && receiver instanceof Constant) {
            Collections.replaceAll(slots, receiver, result == null ? Slot.OTHER : result);
        }
        push(TypeKind.from(callee.type().returnType()), result);
    }

    /** A lambda or method reference whose receiver is {@code this} counts as a call that may come at any time. */
    private void link(InvokeDynamicInstruction dynamic) {
        List<Object> captured = apply(dynamic);
        Optional<Callee> target = Callee.of(dynamic).filter(Callee::hasReceiver);
        boolean isBound = !captured.isEmpty() && captured.getFirst() == Slot.THIS && target.isPresent();
        if (isBound) {
            captures = true;
            calls.add(target.orElseThrow().signature());
        }
        captured.stream().skip(isBound ? 1 : 0).forEach(this::lose);
    }

    private void newArray(ClassDesc type, int dimensions) {
        List<Object> lengths = new ArrayList<>();
        for (int i = 0; i < dimensions; i++) {
            lengths.addFirst(consume(TypeKind.INT));
        }
        push(TypeKind.REFERENCE, Constant.array(declaring, type, lengths));
    }

    private void storeElement(ArrayStoreInstruction store) {
        Object element = consume(store.typeKind());
        Object index = consume(TypeKind.INT);
        Object array = slots.removeLast();
        if (array instanceof Constant filled && index instanceof Constant at && element instanceof Constant value) {
            filled.store(at, value);
        } else {
            Collections.replaceAll(slots, array, Slot.OTHER);
        }
    }

    /** Takes an operand whose further way the scan does not follow. */
    private Object consume(TypeKind kind) {
        Object value = take(kind.slotSize()).getLast();
        lose(value);
        return value;
    }

    private void lose(Object value) {
        escapes |= value == Slot.THIS;
        handsOutRandom |= value == Slot.RANDOM;
    }

    private void push(TypeKind kind, @Nullable Object value) {
        slots.addAll(Collections.nCopies(kind.slotSize(), value == null ? Slot.OTHER : value));
    }

    /**
     * Whether each path through the method assigns or clears a field before it does anything else with it.
     *
     * @param users those of the {@link #calls} that may use the field
     */
    boolean beginsByReplacing(String field, Set<String> users) {
        Set<Integer> seen = new HashSet<>();
        for (Deque<Integer> open = new ArrayDeque<>(List.of(0)); !open.isEmpty();) {
            int at = open.pop();
            if (!seen.add(at)) {
                continue;
            }
            Access access = accesses.get(at);
            if (access == null || access.foreign() || !access.name().equals(field)) {
                if (code.get(at) instanceof ReturnInstruction || users.contains(callee(code.get(at)))) {
                    return false;
                }
                mayFollow(at).forEach(open::push);
            } else if (!access.writes() && !callee(code.get(at + 1)).equals("clear()V")) {
                return false;
            }
        }
        return true;
    }

    /** Whether a constructor does no more than give cheap values to state, and arguments or constants to other fields. */
    boolean onlyFillsFields(Set<String> state) {
        for (int at = 0; at < code.size(); at++) {
            Access next = accesses.get(at + 1);
            boolean goesToState = next != null && next.writes() && state.contains(next.name());
            boolean harmless = switch (code.get(at)) {
                case LoadInstruction _,ConstantInstruction _,StackInstruction _,ReturnInstruction _ -> true;
                case NewObjectInstruction _,TypeCheckInstruction _ -> true;
                case FieldInstruction field ->
                    field.opcode() == Opcode.PUTFIELD || (field.opcode() == Opcode.GETSTATIC
                            && (goesToState || (next != null && next.constant() != null)));
                case InvokeInstruction call when call.equals(delegate) -> true;
                case InvokeInstruction call -> KnownCode.isNullCheck(Callee.ofCall(call))
                        || (goesToState && KnownCode.makesCheapValue(Callee.ofCall(call)));
                default -> false;
            };
            if (!harmless) {
                return false;
            }
        }
        return true;
    }

    /** Whether it may remove or replace something in another object, as far as the names of its calls tell. */
    boolean mayRemove() {
        return accesses.values().stream().anyMatch(access -> access.writes() && access.foreign()) || code.stream()
                .anyMatch(each -> each instanceof InvokeInstruction invoke
                        && !invoke.owner().asInternalName().matches("java/(lang|math|time)/.*")
                        && invoke.name().stringValue().matches("clear|fill|retainAll|replaceAll|remove.*|set.*"));
    }

    /** The name and descriptor of the method that an instruction calls or makes a lambda of; otherwise empty. */
    private static String callee(Instruction instruction) {
        return Callee.of(instruction).map(Callee::signature).orElse("");
    }

    String name() {
        return method.methodName().stringValue();
    }

    /** Whether this has the name and the parameter of a field's setter, which generated code can override. */
    boolean isSetterOf(Field field) {
        return declaring == field.getDeclaringClass()
                && (method.flags().has(AccessFlag.PUBLIC) || method.flags().has(AccessFlag.PROTECTED))
                && (name().equals(field.getName()) || name().equalsIgnoreCase("set" + field.getName()))
                && method.methodType().stringValue().startsWith("(" + field.getType().descriptorString() + ")")
                && method.findAttribute(Attributes.exceptions()).isEmpty();
    }

    /** Reflection does not show this annotation. */
    boolean isSpawn() {
        return method.findAttribute(Attributes.runtimeInvisibleAnnotations())
                .stream()
                .flatMap(marks -> marks.annotations().stream())
                .anyMatch(mark -> mark.className().equalsString(Spawn.class.descriptorString()));
    }

    boolean isConstructor() {
        return method.methodName().equalsString("<init>");
    }
}
