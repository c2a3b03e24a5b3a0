package io.kay.processor;

import java.util.List;
import java.util.function.BiConsumer;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

/**
 * Warns where a component of a message that is not hidden goes straight into a field or a component that is: queues,
 * watches and panics would show the value all the same. It does not follow variables or computations.
 */
final class HiddenFlowScanner extends TreePathScanner<@Nullable Void, @Nullable Void> {

    private final Trees trees;
    private final Mirrors mirrors;
    private final HiddenMarks marks;
    private final BiConsumer<TreePath, String> warnings;

    HiddenFlowScanner(Trees trees, Mirrors mirrors, BiConsumer<TreePath, String> warnings) {
        this.trees = trees;
        this.mirrors = mirrors;
        this.marks = new HiddenMarks(mirrors);
        this.warnings = warnings;
    }

    /** {@code hash(message.hash())} and {@code hashes().add(message.hash())}. */
    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        ExecutableElement shown = call.getArguments().isEmpty() ? null : shownComponent(call.getArguments().getLast());
        if (shown != null) {
            ExecutableElement state = call.getMethodSelect() instanceof MemberSelectTree member
                    && member.getExpression() instanceof MethodInvocationTree getter
                    && StoredTexts.INSERTIONS.contains(member.getIdentifier().toString()) ? method(getter)
                            : method(call);
            if (state != null && state.getModifiers().contains(Modifier.ABSTRACT) && isHidden(state)) {
                warn(call.getArguments().getLast(), shown, Members.path(state));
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
                ExecutableElement shown = shownComponent(creation.getArguments().get(i));
                if (shown != null && marks.hides(record, components.get(i))) {
                    warn(creation.getArguments().get(i), shown,
                            Names.display(record) + "." + components.get(i).getSimpleName());
                }
            }
        }
        return super.visitNewClass(creation, null);
    }

    /** The class around the call may mark a field that it inherits. */
    private boolean isHidden(ExecutableElement state) {
        TreePath around = getCurrentPath();
        while (!(around.getLeaf() instanceof ClassTree)) {
            around = around.getParentPath();
        }
        TypeElement declaring = Members.declaring(state);
        return marks.hides(trees.getElement(around) instanceof TypeElement heir
                && mirrors.hierarchy(heir).contains(declaring) ? heir : declaring, state.getSimpleName());
    }

    /** The last accessor of {@code message.a().b()}, if neither of them is hidden or a key; else null. */
    private @Nullable ExecutableElement shownComponent(ExpressionTree value) {
        if (!(value instanceof MethodInvocationTree call && call.getArguments().isEmpty()
                && call.getMethodSelect() instanceof MemberSelectTree member)) {
            return null;
        }
        ExecutableElement accessor = method(call);
        if (accessor == null || !HiddenMarks.isAccessor(accessor) || mirrors.has(accessor, Names.KEY)
                || marks.hides(Members.declaring(accessor), accessor.getSimpleName())) {
            return null;
        }
        return MessageDeclaration.of(Members.declaring(accessor), mirrors).isPresent()
                || shownComponent(member.getExpression()) != null ? accessor : null;
    }

    private @Nullable ExecutableElement method(MethodInvocationTree call) {
        return trees.getElement(new TreePath(getCurrentPath(), call)) instanceof ExecutableElement method ? method
                : null;
    }

    private void warn(ExpressionTree where, ExecutableElement shown, String hidden) {
        warnings.accept(new TreePath(getCurrentPath(), where), Members.path(shown) + " goes into " + hidden
                + ", which is @Hidden, but queues, watches and panics show the message; annotate "
                + Members.path(shown) + " with @Hidden too");
    }
}
