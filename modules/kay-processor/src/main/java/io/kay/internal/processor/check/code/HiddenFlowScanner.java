package io.kay.internal.processor.check.code;

import java.util.List;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.read.HiddenMarks;
import io.kay.internal.processor.read.ParameterMarks;
import io.kay.internal.processor.read.ValueClasses;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Places;

/**
 * Refuses a parameter of a handler, or a component of a message, that is not hidden and goes into a field or a
 * component that is: queues, watches and panics would show the value all the same. It follows the initializers of
 * variables and the methods that copy or tidy a value, but no other computation.
 */
public final class HiddenFlowScanner extends CodeScanner {

    /** The methods and constructors of the JDK whose result is their first argument, wrapped or copied. */
    private static final Pattern WRAPPER = Pattern.compile("Optional\\.of(Nullable)?|Objects\\.requireNonNull(Else)?"
            + "|(List|Set|Map|Arrays)\\.copyOf|(ArrayList|HashSet|HashMap)\\.<init>");
    /** Those whose result is nearly their receiver. */
    private static final Pattern TIDIER = Pattern.compile("String\\.(trim|strip|to(Lower|Upper)Case)");

    private final Trees trees;
    private final Mirrors mirrors;
    private final HiddenMarks marks;
    private final ActorParts parts;
    private final Findings findings;

    public HiddenFlowScanner(Trees trees, Mirrors mirrors, ActorParts parts, Findings findings) {
        this.trees = trees;
        this.mirrors = mirrors;
        this.marks = new HiddenMarks(mirrors);
        this.parts = parts;
        this.findings = findings;
    }

    /** {@code passwordHash = hash}. */
    @Override
    public @Nullable Void visitAssignment(AssignmentTree assignment, @Nullable Void unused) {
        check(assignment.getExpression(), assignment.getVariable());
        return super.visitAssignment(assignment, null);
    }

    /** {@code hashes.add(hash)}, {@code hash(message.hash())} and {@code hashes().add(message.hash())}. */
    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        if (!call.getArguments().isEmpty()) {
            check(call.getArguments().getLast(), call);
            if (element(call) instanceof ExecutableElement setter
                    && setter.getReturnType().getKind() == TypeKind.VOID) {
                checkNamed(call.getArguments().getLast(), setter, setter);
            }
            if (call.getMethodSelect() instanceof MemberSelectTree member
                    && Names.INSERTIONS.contains(member.getIdentifier().toString())) {
                check(call.getArguments().getLast(), member.getExpression());
            }
        }
        return super.visitMethodInvocation(call, null);
    }

    /** {@code new Login(message.hash())}. */
    @Override
    public @Nullable Void visitNewClass(NewClassTree creation, @Nullable Void unused) {
        if (trees.getElement(getCurrentPath()) instanceof ExecutableElement constructor
                && mirrors.elements().isCanonicalConstructor(constructor)) {
            TypeElement record = Members.declaring(constructor);
            List<? extends RecordComponentElement> components = record.getRecordComponents();
            for (int i = 0; i < Math.min(components.size(), creation.getArguments().size()); i++) {
                Element shown = shown(creation.getArguments().get(i));
                if (shown != null && marks.hides(record, components.get(i))) {
                    report(creation.getArguments().get(i), shown,
                            Names.display(record) + "." + components.get(i).getSimpleName());
                }
            }
        } else if (trees.getElement(getCurrentPath()) instanceof ExecutableElement constructor) {
            for (int i = 0; i < Math.min(constructor.getParameters().size(), creation.getArguments().size()); i++) {
                checkNamed(creation.getArguments().get(i), constructor, constructor.getParameters().get(i));
            }
        }
        return super.visitNewClass(creation, null);
    }

    private void check(ExpressionTree value, ExpressionTree target) {
        Element shown = shown(value);
        Element state = element(target);
        if (shown != null && state != null && isHidden(state)) {
            report(value, shown, Members.path(state));
        }
    }

    /** A setter, or a parameter of a constructor, is taken to fill the field after which it is named. */
    private void checkNamed(ExpressionTree value, ExecutableElement called, Element named) {
        Element shown = shown(value);
        if (shown != null) {
            marks.fieldNamed(Members.declaring(called), named.getSimpleName())
                    .filter(this::isHidden)
                    .ifPresent(field -> report(value, shown, Members.path(field)));
        }
    }

    /** The field that {@code form.pin} or {@code form.getPin()} reads, if it is shown; else null. */
    private @Nullable Element shownField(MemberSelectTree member) {
        Element read = element(member);
        return read != null && read.getEnclosingElement() instanceof TypeElement type
                && !ValueClasses.isForeign(type) && shown(member.getExpression()) != null
                && !marks.hides(type, read.getSimpleName())
                        ? marks.fieldNamed(type, read.getSimpleName())
                                .filter(field -> type.getKind() == ElementKind.CLASS && !isHidden(field))
                                .orElse(null)
                        : null;
    }

    private boolean isHidden(Element state) {
        if (state.getKind() != ElementKind.METHOD || !state.getModifiers().contains(Modifier.ABSTRACT)) {
            return state.getKind() == ElementKind.FIELD && mirrors.has(state, Names.HIDDEN);
        }
        // The class around the call may mark an accessor that it inherits.
        TreePath around = getCurrentPath();
        while (!(around.getLeaf() instanceof ClassTree)) {
            around = around.getParentPath();
        }
        TypeElement declaring = Members.declaring(state);
        return marks.hides(trees.getElement(around) instanceof TypeElement heir
                && mirrors.hierarchy(heir).contains(declaring) ? heir : declaring, state.getSimpleName());
    }

    /** A parameter, or the last accessor of {@code message.a().b()}, unless a step to it is hidden or a key. */
    private @Nullable Element shown(ExpressionTree value) {
        ExpressionTree origin = origin(value);
        if (origin != null) {
            return shown(origin);
        } else if (value instanceof ConditionalExpressionTree choice) {
            Element first = shown(choice.getTrueExpression());
            return first != null ? first : shown(choice.getFalseExpression());
        } else if (value instanceof IdentifierTree name) {
            return element(name) instanceof VariableElement variable
                    && variable.getEnclosingElement() instanceof ExecutableElement method
                    && isShownParameter(variable, method) ? variable : null;
        } else if (value instanceof MemberSelectTree field) {
            return shownField(field);
        }
        if (!(value instanceof MethodInvocationTree call && call.getArguments().isEmpty()
                && call.getMethodSelect() instanceof MemberSelectTree member)) {
            return null;
        }
        if (!(element(call) instanceof ExecutableElement accessor) || !HiddenMarks.isAccessor(accessor)) {
            return shownField(member);
        }
        if (mirrors.has(accessor, Names.KEY) || marks.hides(Members.declaring(accessor), accessor.getSimpleName())) {
            return null;
        }
        return MessageDeclaration.of(Members.declaring(accessor), mirrors).isPresent()
                || shown(member.getExpression()) != null ? accessor : null;
    }

    /** The expression whose value another one only passes on; else null. */
    private @Nullable ExpressionTree origin(ExpressionTree value) {
        return switch (value) {
            case ParenthesizedTree inner -> inner.getExpression();
            case TypeCastTree cast -> cast.getExpression();
            case IdentifierTree name when element(name) instanceof VariableElement variable
                    && variable.getKind() == ElementKind.LOCAL_VARIABLE
                    && trees.getTree(variable) instanceof VariableTree declared
                    && !isInside(name, declared) ->
                declared.getInitializer();
            case NewClassTree copy when calls(copy, WRAPPER) && copy.getArguments().size() == 1
                    && !isNumber(copy.getArguments().getFirst()) ->
                copy.getArguments().getFirst();
            case MethodInvocationTree call when calls(call, WRAPPER) && !call.getArguments().isEmpty() ->
                call.getArguments().getFirst();
            case MethodInvocationTree call when calls(call, TIDIER)
                    && call.getMethodSelect() instanceof MemberSelectTree member ->
                member.getExpression();
            default -> null;
        };
    }

    /** Java allows a variable in its own initializer, after an assignment there. */
    private boolean isInside(Tree use, VariableTree declared) {
        return TreePath.getPath(new TreePath(getCurrentPath(), declared), use) != null;
    }

    private boolean isNumber(ExpressionTree value) {
        TypeMirror type = trees.getTypeMirror(new TreePath(getCurrentPath(), value));
        return type == null || type.getKind().isPrimitive();
    }

    private boolean calls(ExpressionTree call, Pattern methods) {
        return element(call) instanceof ExecutableElement method && methods.matcher(Members.path(method)).matches();
    }

    /** Whether a variable is an unmarked parameter that becomes a component of a generated message. */
    private boolean isShownParameter(VariableElement variable, ExecutableElement method) {
        return parts.isHandler(method) && !mirrors.has(method, Names.RECEIVE)
                && method.getParameters().contains(variable)
                && new ParameterMarks(mirrors, Members.declaring(method)).bearer(variable, "Hidden").isEmpty();
    }

    private @Nullable Element element(ExpressionTree expression) {
        return trees.getElement(new TreePath(getCurrentPath(), expression));
    }

    private void report(ExpressionTree where, Element shown, String hidden) {
        findings.refuse(new TreePath(getCurrentPath(), where), shown, Places.path(shown) + " goes into " + hidden
                + ", which is @Hidden, but queues, watches and panics show the message; annotate "
                + Places.path(shown) + " with @Hidden too");
    }
}
