package io.kay.internal.processor.check.declaration;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;
import javax.tools.JavaFileObject;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.Trees;

import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;

/**
 * Finds out which state the methods of one actor type assign on each path, and which they may read before. It follows
 * their calls by name and number of arguments, as bodies have no types yet when processors run. Where that leaves a
 * doubt, a field counts as assigned.
 */
final class FieldFlow {

    /**
     * What a method does to the state.
     *
     * @param assigned the fields that have a value whenever it returns
     * @param readEarly those that it may read before it assigns them
     */
    record Effect(Set<String> assigned, Set<String> readEarly) {

        static final Effect NONE = new Effect(Set.of(), Set.of());
    }

    private final Mirrors mirrors;
    private final Trees trees;
    private final Members members;
    private final Set<String> state;
    private final Map<ExecutableElement, Effect> known = new HashMap<>();
    private final Set<ExecutableElement> running = new HashSet<>();

    /** Follows the fields and the accessors with some names. */
    FieldFlow(Mirrors mirrors, Trees trees, Members members, Set<String> state) {
        this.mirrors = mirrors;
        this.trees = trees;
        this.members = members;
        this.state = state;
    }

    Set<String> state() {
        return state;
    }

    /** The fields to which an initializer, or the constructor that kay calls, gives a value. */
    Set<String> initialized() {
        Set<String> found = new HashSet<>();
        for (TypeElement type : mirrors.hierarchy(members.type())) {
            ClassTree declared = trees.getTree(type);
            if (declared != null) {
                for (Tree member : declared.getMembers()) {
                    if (member instanceof VariableTree field && field.getInitializer() != null
                            && !mayBeNull(field.getInitializer(), declared)) {
                        found.add(field.getName().toString());
                    } else if (member instanceof BlockTree block && !block.isStatic()) {
                        found.addAll(new AssignmentScanner(this, type).of(List.of(), block).assigned);
                    }
                }
            }
        }
        Members.eligibleConstructors(members.type()).forEach(constructor -> found.addAll(of(constructor).assigned));
        return found;
    }

    /** Whether an initializer shows a null, itself or in a constant of its class. */
    private static boolean mayBeNull(Tree value, ClassTree declared) {
        return switch (value) {
            case ParenthesizedTree inner -> mayBeNull(inner.getExpression(), declared);
            case TypeCastTree cast -> mayBeNull(cast.getExpression(), declared);
            case ConditionalExpressionTree choice ->
                mayBeNull(choice.getTrueExpression(), declared) || mayBeNull(choice.getFalseExpression(), declared);
            case IdentifierTree name -> declared.getMembers()
                    .stream()
                    .anyMatch(member -> member instanceof VariableTree constant
                            && constant.getName().equals(name.getName()) && constant.getInitializer() != null
                            && constant.getInitializer().getKind() == Tree.Kind.NULL_LITERAL);
            default -> value.getKind() == Tree.Kind.NULL_LITERAL;
        };
    }

    Effect of(ExecutableElement method) {
        Effect effect = known.get(method);
        if (effect == null) {
            running.add(method);
            effect = scan(method);
            running.remove(method);
            known.put(method, effect);
        }
        return effect;
    }

    private Effect scan(ExecutableElement method) {
        TypeElement owner = Members.declaring(method);
        Set<String> name = Set.of(method.getSimpleName().toString());
        if (method.getModifiers().contains(Modifier.ABSTRACT)) { // an accessor
            return method.getParameters().isEmpty() ? new Effect(Set.of(), name) : new Effect(name, Set.of());
        }
        MethodTree declared = trees.getTree(method);
        if (declared == null || declared.getBody() == null) {
            return owner.getQualifiedName().toString().startsWith("java.") ? Effect.NONE : ofClassFile(method);
        }
        Effect effect = new AssignmentScanner(this, owner).of(declared.getParameters(), declared.getBody());
        if (method.getKind() != ElementKind.CONSTRUCTOR || declared.getBody()
                .getStatements()
                .stream()
                .anyMatch(statement -> statement.toString().matches("(?s)(this|super)\\(.*"))) {
            return effect;
        }
        Set<String> assigned = new HashSet<>(effect.assigned);
        assigned.addAll(call(superclass(owner), "<init>", count -> count == 0).assigned);
        return new Effect(assigned, effect.readEarly);
    }

    /** A method of a library counts as assigning each field that it assigns on any path. */
    private Effect ofClassFile(ExecutableElement method) {
        JavaFileObject file = mirrors.elements().getFileObjectOf(Members.declaring(method));
        if (file == null || file.getKind() != JavaFileObject.Kind.CLASS) {
            return new Effect(state, Set.of());
        }
        List<CodeElement> code;
        try (InputStream in = file.openInputStream()) {
            code = ClassFile.of()
                    .parse(in.readAllBytes())
                    .methods()
                    .stream()
                    .filter(each -> each.methodName().equalsString(method.getSimpleName().toString())
                            && each.methodTypeSymbol().parameterCount() == method.getParameters().size())
                    .flatMap(each -> each.code().stream())
                    .flatMap(CodeModel::elementStream)
                    .filter(Instruction.class::isInstance)
                    .toList();
        } catch (IOException | IllegalArgumentException _) {
            return new Effect(state, Set.of());
        }
        Set<String> assigned = new HashSet<>();
        for (int i = 1; i < code.size(); i++) {
            if (code.get(i) instanceof FieldInstruction field && field.opcode() == Opcode.PUTFIELD
                    && ((Instruction) code.get(i - 1)).opcode() != Opcode.ACONST_NULL
                    && supertype(field.owner().asInternalName()).isPresent()) {
                assigned.add(field.name().stringValue());
            } else if (code.get(i) instanceof InvokeInstruction call) {
                supertype(call.owner().asInternalName()).ifPresent(owner -> {
                    String name = call.name().stringValue();
                    IntPredicate arguments = count -> count == call.typeSymbol().parameterCount();
                    assigned.addAll((call.opcode() == Opcode.INVOKESPECIAL ? call(owner, name, arguments)
                            : callOnThis(owner, name, arguments)).assigned);
                });
            }
        }
        return new Effect(assigned, Set.of());
    }

    private Optional<TypeElement> supertype(String internalName) {
        return mirrors.hierarchy(members.type())
                .stream()
                .filter(type -> mirrors.elements().getBinaryName(type).contentEquals(internalName.replace('/', '.')))
                .findFirst();
    }

    TypeElement superclass(TypeElement type) {
        return type.getSuperclass().getKind() == TypeKind.DECLARED ? mirrors.element(type.getSuperclass()) : type;
    }

    /** A call from the code of a class, which the actor type may have overridden. */
    Effect callOnThis(TypeElement from, String name, IntPredicate arguments) {
        return either(members.all()
                .stream()
                .filter(method -> !method.getModifiers().contains(Modifier.PRIVATE)
                        || Members.declaring(method).equals(from)),
                name, arguments);
    }

    /** A call of the very method or constructor of a class, as by {@code super}. */
    Effect call(TypeElement of, String name, IntPredicate arguments) {
        return either(name.equals("<init>") ? ElementFilter.constructorsIn(of.getEnclosedElements()).stream()
                : new Members(mirrors, of).all().stream(), name, arguments);
    }

    /** What overloads that differ only in their types may assign, and what all of them read. */
    private Effect either(Stream<ExecutableElement> methods, String name, IntPredicate arguments) {
        return methods
                .filter(method -> method.getSimpleName().contentEquals(name) && !running.contains(method)
                        && (method.isVarArgs() || arguments.test(method.getParameters().size())))
                .toList()
                .stream()
                .map(this::of)
                .reduce((one, other) -> {
                    Effect both = new Effect(new HashSet<>(one.assigned), new HashSet<>(one.readEarly));
                    both.assigned.addAll(other.assigned);
                    both.readEarly.retainAll(other.readEarly);
                    return both;
                })
                .orElse(Effect.NONE);
    }

    /** Whether some names are all constants of an enum that the actor type stores or takes, also inside a record. */
    boolean areAllConstants(Set<String> names) {
        return Stream
                .<Element>concat(mirrors.variableFields(members.type()).stream(),
                        members.all().stream().flatMap(method -> method.getParameters().stream()))
                .flatMap(variable -> parts(variable).flatMap(part -> Stream.concat(Stream.of(part), parts(part))))
                .filter(part -> part.getKind() == ElementKind.ENUM_CONSTANT)
                .map(Members::declaring)
                .distinct()
                .anyMatch(type -> type.getEnclosedElements()
                        .stream()
                        .allMatch(part -> part.getKind() != ElementKind.ENUM_CONSTANT
                                || names.contains(part.getSimpleName().toString())));
    }

    /** The fields and constants of a variable's class. */
    private Stream<Element> parts(Element variable) {
        return variable.asType().getKind() != TypeKind.DECLARED ? Stream.empty()
                : ElementFilter.fieldsIn(mirrors.element(variable.asType()).getEnclosedElements())
                        .stream()
                        .map(Element.class::cast);
    }
}
