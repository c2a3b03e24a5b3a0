package io.kay.internal.processor.check.code;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;

import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Mirrors;

/** Finds what a value is made of, and whether a part of that is drawn anew each time. */
record ValueInputs(Mirrors mirrors, SourceIndex source) {

    private static final Pattern VARYING_IN_JDK =
            Pattern.compile("java\\.(time\\.\\w+\\.now|time\\.(Clock|InstantSource)\\.(instant|millis)"
                    + "|lang\\.(System\\.(currentTimeMillis|nanoTime)|(Strict)?Math\\.random)|util\\.UUID\\.randomUUID"
                    + "|.*Random\\w*\\.(next|generate)\\w*"
                    + "|util\\.concurrent\\.atomic\\.\\w+\\.(getAnd\\w+|\\w+AndGet))");
    /** The usual names of other methods that give another value at each call. */
    private static final Pattern VARYING =
            Pattern.compile(".*\\.(now|(random|next|generate|getAnd)([A-Z]\\w*)?|\\w+AndGet|new(Id|Uuid|UUID))");

    /** All that is evaluated for a value. Lambdas run later, and static fields are the same for all. */
    List<TreePath> of(TreePath value) {
        List<TreePath> inputs = new ArrayList<>();
        collect(value, inputs, new HashSet<>());
        return inputs;
    }

    private void collect(TreePath value, List<TreePath> inputs, Set<Element> seen) {
        SourceIndex.inside(value).filter(part -> function(part).equals(function(value))).forEach(part -> {
            inputs.add(part);
            Element named = part.getLeaf() instanceof MemberReferenceTree ? null : source.element(part);
            if (named != null && !isStaticField(named) && seen.add(named)) {
                source.values(named).forEach(other -> collect(other, inputs, seen));
            }
        });
    }

    private static Optional<Tree> function(TreePath path) {
        return SourceIndex.around(path, Tree.Kind.LAMBDA_EXPRESSION, Tree.Kind.METHOD).map(TreePath::getLeaf);
    }

    static boolean isStaticField(Element element) {
        return element.getKind().isField() && element.getModifiers().contains(Modifier.STATIC);
    }

    boolean varies(TreePath input) {
        String callee = source.callee(input);
        return switch (input.getLeaf()) {
            case UnaryTree count when count.getKind().name().endsWith("CREMENT") ->
                source.element(new TreePath(input, count.getExpression())) instanceof VariableElement counter
                        && isStaticField(counter);
            case NewClassTree creation -> creation.getArguments().isEmpty() && callee.equals("java.util.Date.<init>");
            // A method of this source is judged by its body, which is among the inputs.
            default -> callee.startsWith("java.") ? VARYING_IN_JDK.matcher(callee).matches()
                    : VARYING.matcher(callee).matches() && !isSetting(input)
                            && source.values(source.element(input)).isEmpty();
        };
    }

    /** A record of settings may have a component such as {@code nextDelay}. */
    boolean isSetting(TreePath call) {
        return source.element(call) instanceof ExecutableElement method
                && mirrors.elements().recordComponentFor(method) != null;
    }
}
