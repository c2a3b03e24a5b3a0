package io.kay.internal.processor.check.code;

import java.util.regex.Pattern;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeKind;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.MutableTypes;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Members;

/** Recognizes the uses of a mutable object that plainly leave it as it is. Any other use may change it. */
record ValueReads(SourceIndex source, MutableTypes types) {

    private static final Pattern READS = Pattern.compile("(get(?!And|Next|OrCreate)|is|has|contains|to)([A-Z]\\w*)?"
            + "|(floor|ceiling|higher|lower|first|last)(Key|Entry)?|keySet|values|length|equals|hashCode|compareTo"
            + "|size|indexOf|format|parse|before|after");
    private static final Pattern READS_ARGUMENTS = Pattern.compile("java\\.util\\.(Objects\\.(equals|hash\\w*)"
            + "|Arrays\\.(binarySearch|equals|toString|copyOf\\w*|stream)|\\w+\\.copyOf)|java\\.lang\\.String\\..*");

    boolean onlyReads(TreePath use) {
        TreePath user = use.getParentPath();
        if (new ValueChanges(source).change(use).isPresent()) {
            return false;
        }
        return switch (user.getLeaf()) {
            case BinaryTree _ -> true;
            case ArrayAccessTree _ -> isValueOrOnlyRead(user);
            case EnhancedForLoopTree loop -> holdsValues(use)
                    || source.uses(source.element(new TreePath(user, loop.getVariable())))
                            .stream()
                            .allMatch(this::onlyReads);
            case MemberSelectTree select when source.element(user) instanceof ExecutableElement method ->
                select.getIdentifier().toString().matches("stream|forEach") ? holdsValues(use)
                        : isReader(method) && isValueOrOnlyRead(user.getParentPath());
            case MemberSelectTree _ -> isValueOrOnlyRead(user);
            case MethodInvocationTree _ -> READS_ARGUMENTS.matcher(source.callee(user)).matches() && holdsValues(use);
            default -> false;
        };
    }

    /** Whether the name of a method says that it changes nothing. */
    static boolean isReader(ExecutableElement method) {
        return method.getReturnType().getKind() != TypeKind.VOID && (READS.matcher(method.getSimpleName()).matches()
                || (method.getParameters().isEmpty() && Members.declaring(method)
                        .getEnclosedElements()
                        .stream()
                        .anyMatch(field -> field.getKind().isField()
                                && field.getSimpleName().equals(method.getSimpleName()))));
    }

    private boolean isValueOrOnlyRead(TreePath part) {
        return source.type(part).filter(type -> !types.isMutable(type) && !types.isCollection(type)).isPresent()
                || onlyReads(part);
    }

    private boolean holdsValues(TreePath container) {
        return source.type(container).filter(types::holdsOnlyValues).isPresent();
    }
}
